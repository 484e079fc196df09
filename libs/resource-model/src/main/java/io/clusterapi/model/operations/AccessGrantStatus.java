package io.clusterapi.model.operations;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterapi.model.schema.Format;

/** The certificate, and the way to the Cluster. Nothing here is secret. */
public class AccessGrantStatus extends ProgressStatus {
  @JsonPropertyDescription("The client certificate, as PEM.")
  public String certificate;

  @JsonPropertyDescription("The certificate's serial number, in hexadecimal.")
  public String serialNumber;

  @JsonPropertyDescription("When the certificate expires.")
  @Format("date-time")
  public String expiresAt;

  @JsonPropertyDescription("URL of the Cluster's API server.")
  public String server;

  @JsonPropertyDescription(
      "Server name in the API server's certificate, if it differs from the host in the URL.")
  public String serverName;

  @JsonPropertyDescription("CA certificates that verify the API server, as PEM.")
  public String authorities;
}
