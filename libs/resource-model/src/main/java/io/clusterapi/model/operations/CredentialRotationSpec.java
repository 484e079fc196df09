package io.clusterapi.model.operations;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterapi.model.schema.OneOf;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.List;

/** Which credentials are replaced, and how far the rotation may go. */
public class CredentialRotationSpec {
  public static final String CLUSTER_CA = "ClusterCA";
  public static final String ETCD_CA = "EtcdCA";
  public static final String FRONT_PROXY_CA = "FrontProxyCA";
  public static final String SERVICE_ACCOUNT_KEY = "ServiceAccountKey";
  public static final List<String> TARGETS =
      List.of(CLUSTER_CA, ETCD_CA, FRONT_PROXY_CA, SERVICE_ACCOUNT_KEY);

  public static final String TRUST = "Trust";
  public static final String SWITCH = "Switch";
  public static final String RETIRE = "Retire";
  public static final String UNDO = "Undo";

  @JsonPropertyDescription("Name of the Cluster, in this namespace.")
  @Required
  @Size(min = 1, max = 63)
  public String clusterName;

  @JsonPropertyDescription(
      "The Cluster's metadata.uid. Defaults to the UID of the named Cluster when the rotation is"
          + " created.")
  @Size(min = 1, max = 63)
  public String clusterUID;

  @JsonPropertyDescription("The credentials to replace. Immutable.")
  @Required
  @Size(min = 1, max = 4)
  public List<@OneOf({CLUSTER_CA, ETCD_CA, FRONT_PROXY_CA, SERVICE_ACCOUNT_KEY}) String> targets;

  @JsonPropertyDescription(
      "The last phase that may run. Default Switch. Undo rolls back to the old credentials, and is"
          + " possible until Retire begins.")
  @OneOf({TRUST, SWITCH, RETIRE, UNDO})
  public String advanceTo;

  @JsonPropertyDescription(
      "New credentials that you supply. Required for each target whose current Secret you"
          + " supplied.")
  @Size(max = 4)
  public List<Replacement> replacements;

  @JsonPropertyDescription(
      "Retires the old ServiceAccount signing key even if token Secrets are still signed with it.")
  public Boolean ignoreTokenSecrets;

  public static class Replacement {
    @JsonPropertyDescription("One of spec.targets.")
    @Required
    @OneOf({CLUSTER_CA, ETCD_CA, FRONT_PROXY_CA, SERVICE_ACCOUNT_KEY})
    public String target;

    @JsonPropertyDescription("A Secret of this namespace with tls.crt and tls.key.")
    @Required
    @Size(min = 1, max = 253)
    public String secretName;
  }
}
