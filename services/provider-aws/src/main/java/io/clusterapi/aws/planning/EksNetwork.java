package io.clusterapi.aws.planning;

import io.clusterapi.model.Groups;
import io.clusterapi.model.infrastructure.aws.AWSCluster;
import io.clusterapi.model.infrastructure.aws.AWSClusterSpec;
import io.clusterapi.model.infrastructure.aws.AWSClusterStatus;
import io.clusterapi.model.infrastructure.aws.AWSManagedControlPlane;
import io.clusterapi.model.infrastructure.aws.AWSManagedControlPlaneSpec;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;

/**
 * An AWSManagedControlPlane in the shape of an AWSCluster, for the code that networks, machines and
 * pools share. It is never stored. It has the control plane's metadata, and so its parts.
 */
@Group(Groups.INFRASTRUCTURE)
@Version(Groups.V1BETA2)
@SuppressWarnings("serial")
public final class EksNetwork extends AWSCluster {
  private final String eksName;
  private final String podRange;

  public EksNetwork(AWSManagedControlPlane plane) {
    AWSManagedControlPlaneSpec declared = plane.getSpec();
    AWSClusterSpec network = new AWSClusterSpec();
    network.network = declared.network;
    network.region = declared.region;
    network.partition = declared.partition;
    network.sshKeyName = declared.sshKeyName;
    network.additionalTags = declared.additionalTags;
    network.imageLookupFormat = declared.imageLookupFormat;
    network.imageLookupOrg = declared.imageLookupOrg;
    network.imageLookupBaseOS = declared.imageLookupBaseOS;
    network.bastion = declared.bastion;
    network.identityRef = declared.identityRef;
    setMetadata(plane.getMetadata());
    setSpec(network);
    setStatus(new AWSClusterStatus());
    getStatus().ready = plane.getStatus() != null && Boolean.TRUE.equals(plane.getStatus().ready);
    eksName = declared.eksClusterName;
    podRange = declared.secondaryCidrBlock;
  }

  /** The further range of the VPC for Pods; null for none. */
  String podRange() {
    return podRange;
  }

  /** The cluster's name in EKS. */
  public String eksName() {
    return eksName;
  }
}
