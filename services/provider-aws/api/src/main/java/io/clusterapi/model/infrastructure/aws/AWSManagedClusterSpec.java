package io.clusterapi.model.infrastructure.aws;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;

/** Desired state of an AWSManagedCluster. */
public class AWSManagedClusterSpec {
  @JsonPropertyDescription("Address of the API server; copied from the control plane.")
  public AWSClusterSpec.ControlPlaneEndpoint controlPlaneEndpoint;
}
