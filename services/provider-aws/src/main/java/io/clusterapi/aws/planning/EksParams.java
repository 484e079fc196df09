package io.clusterapi.aws.planning;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.clusterapi.model.infrastructure.aws.AWSManagedControlPlaneSpec;
import io.clusterapi.model.infrastructure.aws.NodeadmConfigSpec;
import io.fabric8.kubernetes.api.model.EnvVar;
import java.util.List;
import java.util.Map;

/** Parameters and attributes of the parts of an EKS cluster. They are stored as JSON. */
public final class EksParams {
  /** Attribute of the cluster: the URL of its API server. */
  public static final String ENDPOINT = "endpoint";

  /** Attribute of the cluster: the certificate of its CA, as PEM in base64. */
  public static final String AUTHORITY = "authority";

  /** Attribute of the cluster: the security group that EKS has made for the nodes. */
  public static final String SECURITY_GROUP = "securityGroup";

  public static final String SERVICE_RANGE = "serviceRange";
  public static final String ISSUER = "issuer";
  public static final String ARN = "arn";
  public static final String STATUS = "status";

  /** Attribute of the cluster, the settings and an add-on: the version that runs. */
  public static final String VERSION = "version";

  /** Attribute of the settings: the ID of EKS' update in progress; empty for none. */
  public static final String UPDATE = "update";

  /** Attribute of an add-on: its problems, one a line. */
  public static final String ISSUES = "issues";

  /** Attribute of a node role: the role's ARN. */
  public static final String ROLE = "role";

  /**
   * Attribute of a node role: namespace and name of the Cluster, whose kubeconfig reads aws-auth.
   */
  public static final String CLUSTER_KEY = "clusterKey";

  private EksParams() {}

  /** An existing IAM role. The part's identifier is its ARN. */
  public record Role(String name) {}

  /**
   * An IAM role that the provider makes. The part's identifier is its ARN.
   *
   * @param service the principal that may assume it
   * @param required names of AWS' policies that EKS demands of it
   * @param additional ARNs of the user's policies
   */
  public record OwnRole(
      String name,
      String service,
      List<String> required,
      List<String> additional,
      Map<String, String> tags) {}

  /**
   * @param subnets keys of their parts
   * @param securityGroup key of its part
   * @param addons whether EKS installs its usual add-ons
   * @param creatorIsAdmin whether the provider's identity administers the cluster
   * @param settings those of a new cluster
   */
  public record Cluster(
      String name,
      List<String> subnets,
      String securityGroup,
      boolean ipv6,
      String serviceRange,
      boolean addons,
      boolean creatorIsAdmin,
      Settings settings,
      Map<String, String> tags) {}

  /**
   * The fields that EKS changes by updates, in its words. A null leaves the field to EKS.
   *
   * @param logs the enabled types
   * @param key the KMS key
   * @param tier the scaling tier of the control plane
   */
  public record Settings(
      String version,
      boolean publicAccess,
      boolean privateAccess,
      List<String> publicRanges,
      List<String> logs,
      String key,
      String authenticationMode,
      String supportType,
      @JsonInclude(JsonInclude.Include.NON_NULL) String tier) {}

  /**
   * @param program gets the tokens; null for a token in the file
   * @param renewal changes when the token must be renewed
   */
  public record Kubeconfig(
      String secret,
      String cluster,
      String endpoint,
      String authority,
      String program,
      long renewal) {}

  /**
   * @param roleRemoved whether a role has left the declaration. Otherwise an undeclared role stays
   */
  public record Addon(
      AWSManagedControlPlaneSpec.Addon declared,
      Map<String, String> tags,
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean roleRemoved) {}

  public record AccessEntry(
      AWSManagedControlPlaneSpec.AccessEntry declared, Map<String, String> tags) {}

  /**
   * An EKS Pod Identity association.
   *
   * @param targetRole empty for none
   */
  public record PodIdentity(
      String namespace,
      String serviceAccount,
      String role,
      String targetRole,
      Map<String, String> tags) {}

  /**
   * Lets the role of an instance profile register Nodes.
   *
   * @param byEntry with an access entry instead of aws-auth
   * @param leaving identifiers of the node groups and access entries that are being deleted. Each
   *     may take the right with it, so the part is applied again when one has gone
   */
  public record NodeRole(
      String profile,
      boolean byEntry,
      Map<String, String> tags,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> leaving) {}

  /**
   * Changes in kube-system.
   *
   * @param cniVersion of the add-on, whose update may undo the environment
   */
  public record Workload(
      AWSManagedControlPlaneSpec.IAMAuthenticatorConfig mappings,
      List<EnvVar> cniEnvironment,
      String cniVersion,
      boolean withoutCni,
      boolean withoutProxy) {}

  public record OidcProvider(String issuer, Map<String, String> tags) {}

  /** An OIDC issuer whose users may sign in. Only its tags can change. */
  public record IdentityProvider(
      AWSManagedControlPlaneSpec.OIDCIdentityProviderConfig declared, Map<String, String> tags) {}

  /**
   * The bootstrap data of a NodeadmConfig.
   *
   * @param launch the bootstrap revision of a pool's launch, whose change has the Secrets of the
   *     spec read again; null for a Machine, or without Secrets
   */
  public record Nodeadm(
      String secret,
      String cluster,
      String endpoint,
      String authority,
      String serviceRange,
      NodeadmConfigSpec spec,
      @JsonInclude(JsonInclude.Include.NON_NULL) String launch) {}
}
