package io.clusterapi.model.infrastructure.aws;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterapi.model.schema.OneOf;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.kubernetes.api.model.EnvVar;
import java.util.List;
import java.util.Map;

/** Desired state of an EKS cluster and its network. */
public class AWSManagedControlPlaneSpec {
  @JsonPropertyDescription("Name of the cluster in EKS. Default NAMESPACE_NAME. Immutable.")
  @Size(max = 100)
  public String eksClusterName;

  @JsonPropertyDescription(
      "Identity used to call AWS. Default: the AWSClusterControllerIdentity named default.")
  public AWSIdentityReference identityRef;

  @JsonPropertyDescription("VPC, subnets and security groups.")
  public NetworkSpec network;

  @JsonPropertyDescription("Secondary CIDR block of the VPC for Pods, with a subnet in each zone.")
  public String secondaryCidrBlock;

  @JsonPropertyDescription("AWS region. Immutable.")
  public String region;

  @JsonPropertyDescription("AWS partition, such as aws or aws-cn.")
  public String partition;

  @JsonPropertyDescription("Name of the EC2 key pair; empty for none.")
  public String sshKeyName;

  @JsonPropertyDescription(
      "Kubernetes version; EKS ignores the patch number. Default: EKS chooses.")
  @Pattern("^v?[0-9]{1,3}\\.[0-9]{1,3}(\\.[0-9]{1,3})?$")
  public String version;

  @JsonPropertyDescription(
      "Existing IAM role of the cluster. Default eks-controlplane.cluster-api-provider-aws.sigs.k8s.io.")
  @Size(min = 2, max = 64)
  public String roleName;

  @JsonPropertyDescription(
      "ARNs of additional IAM policies. If set, the provider creates the role. The"
          + " policies must be listed in the setting capi.aws.role-policies.")
  @Size(max = 20)
  public List<String> roleAdditionalPolicies;

  @JsonPropertyDescription("Path of a role that the provider creates. Not supported.")
  public String rolePath;

  @JsonPropertyDescription(
      "Permissions boundary of a role that the provider creates. Not supported.")
  public String rolePermissionsBoundary;

  @JsonPropertyDescription("Logs of the control plane that go to CloudWatch.")
  public Logging logging;

  @JsonPropertyDescription("Encryption with a KMS key. Immutable once set.")
  public EncryptionConfig encryptionConfig;

  @JsonPropertyDescription("Additional tags for every AWS resource that the provider creates.")
  public Map<String, String> additionalTags;

  @JsonPropertyDescription("Additional entries for the aws-auth ConfigMap.")
  public IAMAuthenticatorConfig iamAuthenticatorConfig;

  @JsonPropertyDescription("The networks from which the API server can be reached.")
  public EndpointAccess endpointAccess;

  @JsonPropertyDescription("Address of the API server; set from EKS.")
  public AWSClusterSpec.ControlPlaneEndpoint controlPlaneEndpoint;

  @JsonPropertyDescription(
      "Name pattern of the machine image, with the variables {{.BaseOS}} and {{.K8sVersion}}.")
  public String imageLookupFormat;

  @JsonPropertyDescription("AWS account that owns the image.")
  public String imageLookupOrg;

  @JsonPropertyDescription("Operating system of the image to look up.")
  public String imageLookupBaseOS;

  @JsonPropertyDescription("Bastion host for SSH access to the VPC.")
  public AWSClusterSpec.Bastion bastion;

  @JsonPropertyDescription("The program that the user kubeconfig runs to get tokens.")
  @Default("iam-authenticator")
  @OneOf({"iam-authenticator", "aws-cli"})
  public String tokenMethod;

  @JsonPropertyDescription("Whether IAM gets an OIDC provider for the cluster's service accounts.")
  @Default("false")
  public Boolean associateOIDCProvider;

  @JsonPropertyDescription("EKS add-ons.")
  @Size(max = 50)
  public List<Addon> addons;

  @JsonPropertyDescription("An OIDC identity provider that authenticates users of the cluster.")
  public OIDCIdentityProviderConfig oidcIdentityProviderConfig;

  @JsonPropertyDescription("How IAM principals get access.")
  public AccessConfig accessConfig;

  @JsonPropertyDescription(
      "IAM principals with access to the cluster. Requires the authentication mode api or"
          + " api_and_config_map.")
  @Size(max = 200)
  public List<AccessEntry> accessEntries;

  @JsonPropertyDescription(
      "IAM roles of ServiceAccounts, through EKS Pod Identity. Pods get their credentials from the"
          + " add-on eks-pod-identity-agent.")
  @Size(max = 200)
  public List<PodIdentityAssociation> podIdentityAssociations;

  @JsonPropertyDescription("Settings of the DaemonSet aws-node.")
  public VpcCni vpcCni;

  @JsonPropertyDescription("Whether a new cluster gets the VPC CNI, kube-proxy and CoreDNS.")
  @Default("true")
  public Boolean bootstrapSelfManagedAddons;

  @JsonPropertyDescription("Whether the control plane uses only the private subnets.")
  @Default("false")
  public Boolean restrictPrivateSubnets;

  @JsonPropertyDescription("Settings of the DaemonSet kube-proxy.")
  public KubeProxy kubeProxy;

  @JsonPropertyDescription("Whether the cluster enters extended support, or EKS upgrades it.")
  @OneOf({"extended", "standard"})
  public String upgradePolicy;

  @JsonPropertyDescription("Capacity of the control plane. Default: EKS scales it automatically.")
  public ControlPlaneScalingConfig controlPlaneScalingConfig;

  public static class ControlPlaneScalingConfig {
    @JsonPropertyDescription("Scaling tier. AWS charges extra for each tier except standard.")
    @Required
    @Default("standard")
    @OneOf({"standard", "tier-xl", "tier-2xl", "tier-4xl", "tier-8xl"})
    public String tier;
  }

  public static class PodIdentityAssociation {
    @JsonPropertyDescription("Name of the ServiceAccount in the workload cluster.")
    @Required
    public String serviceAccountName;

    @JsonPropertyDescription("Namespace of the ServiceAccount.")
    @Required
    @Default("default")
    public String serviceAccountNamespace;

    @JsonPropertyDescription(
        "ARN of an IAM role in the cluster's account that trusts pods.eks.amazonaws.com.")
    @Required
    public String roleARN;

    @JsonPropertyDescription("ARN of a role that roleARN then assumes, in any account.")
    public String targetRoleARN;
  }

  public static class Logging {
    @JsonPropertyDescription("The log of the API server.")
    @Default("false")
    public Boolean apiServer;

    @JsonPropertyDescription("The audit log.")
    @Default("false")
    public Boolean audit;

    @JsonPropertyDescription("The log of the IAM authenticator.")
    @Default("false")
    public Boolean authenticator;

    @JsonPropertyDescription("The log of the controller manager.")
    @Default("false")
    public Boolean controllerManager;

    @JsonPropertyDescription("The log of the scheduler.")
    @Default("false")
    public Boolean scheduler;
  }

  public static class EncryptionConfig {
    @JsonPropertyDescription("ARN or alias of the KMS key.")
    public String provider;

    @JsonPropertyDescription("The resources to encrypt. EKS supports only secrets.")
    public List<String> resources;
  }

  public static class IAMAuthenticatorConfig {
    @JsonPropertyDescription("Mappings from IAM roles to Kubernetes users.")
    @Size(max = 200)
    public List<RoleMapping> mapRoles;

    @JsonPropertyDescription("Mappings from IAM users to Kubernetes users.")
    @Size(max = 200)
    public List<UserMapping> mapUsers;
  }

  public static class RoleMapping {
    @JsonPropertyDescription("ARN of the role.")
    @Required
    @Size(min = 31, max = 2048)
    public String rolearn;

    @JsonPropertyDescription("Name of the Kubernetes user.")
    @Required
    public String username;

    @JsonPropertyDescription("Kubernetes groups of the user.")
    @Required
    public List<String> groups;
  }

  public static class UserMapping {
    @JsonPropertyDescription("ARN of the IAM user.")
    @Required
    @Size(min = 31, max = 2048)
    public String userarn;

    @JsonPropertyDescription("Name of the Kubernetes user.")
    @Required
    public String username;

    @JsonPropertyDescription("Kubernetes groups of the user.")
    @Required
    public List<String> groups;
  }

  public static class EndpointAccess {
    @JsonPropertyDescription(
        "Whether the API server can be reached from the internet. Default true.")
    @JsonProperty("public")
    public Boolean publicAccess;

    @JsonPropertyDescription(
        "CIDR blocks that may access the public endpoint. Default: all addresses.")
    public List<String> publicCIDRs;

    @JsonPropertyDescription("Whether the API server has addresses in the VPC. Default false.")
    @JsonProperty("private")
    public Boolean privateAccess;
  }

  public static class Addon {
    @JsonPropertyDescription("Name of the add-on, such as vpc-cni.")
    @Required
    @Size(min = 2, max = 100)
    public String name;

    @JsonPropertyDescription("Version of the add-on, such as v1.19.2-eksbuild.1.")
    @Required
    public String version;

    @JsonPropertyDescription("Settings of the add-on, as JSON or YAML.")
    public String configuration;

    @JsonPropertyDescription(
        "How EKS resolves conflicts with fields that were changed in the cluster.")
    @Default("overwrite")
    @OneOf({"overwrite", "none", "preserve"})
    public String conflictResolution;

    @JsonPropertyDescription("IAM role of the add-on's service account.")
    public String serviceAccountRoleARN;

    @JsonPropertyDescription(
        "Whether the add-on's objects stay in the cluster when the add-on is deleted.")
    public Boolean preserveOnDelete;
  }

  public static class OIDCIdentityProviderConfig {
    @JsonPropertyDescription("Audience of the tokens.")
    public String clientId;

    @JsonPropertyDescription("The claim with the user's groups.")
    public String groupsClaim;

    @JsonPropertyDescription("Prefix of the groups.")
    public String groupsPrefix;

    @JsonPropertyDescription("Name of the configuration in EKS.")
    public String identityProviderConfigName;

    @JsonPropertyDescription("URL of the issuer.")
    public String issuerUrl;

    @JsonPropertyDescription("Claims that each token must have.")
    public Map<String, String> requiredClaims;

    @JsonPropertyDescription("The claim with the user's name.")
    public String usernameClaim;

    @JsonPropertyDescription("Prefix of the user names.")
    public String usernamePrefix;

    @JsonPropertyDescription("Tags by key.")
    public Map<String, String> tags;
  }

  public static class AccessConfig {
    @JsonPropertyDescription(
        "Authentication mode. It can change only in the order config_map,"
            + " api_and_config_map, api.")
    @Default("config_map")
    @OneOf({"config_map", "api_and_config_map", "api"})
    public String authenticationMode;

    @JsonPropertyDescription("Whether the identity that creates the cluster is its administrator.")
    @Default("true")
    public Boolean bootstrapClusterCreatorAdminPermissions;
  }

  public static class AccessEntry {
    @JsonPropertyDescription("ARN of the IAM role or user.")
    @Required
    public String principalARN;

    @JsonPropertyDescription("Type of the access entry.")
    @Default("standard")
    @OneOf({
      "standard",
      "ec2_linux",
      "ec2_windows",
      "fargate_linux",
      "ec2",
      "hybrid_linux",
      "hyperpod_linux"
    })
    public String type;

    @JsonPropertyDescription("Kubernetes groups of the principal.")
    public List<String> kubernetesGroups;

    @JsonPropertyDescription("Name of the Kubernetes user.")
    public String username;

    @JsonPropertyDescription("EKS access policies of the principal.")
    @Size(max = 20)
    public List<AccessPolicy> accessPolicies;
  }

  public static class AccessPolicy {
    @JsonPropertyDescription("ARN of the access policy.")
    @Required
    public String policyARN;

    @JsonPropertyDescription("Where the policy applies.")
    @Required
    public AccessScope accessScope;
  }

  public static class AccessScope {
    @JsonPropertyDescription("The whole cluster, or some namespaces.")
    @Default("cluster")
    @OneOf({"cluster", "namespace"})
    public String type;

    @JsonPropertyDescription("Namespaces of the workload cluster, for the type namespace.")
    @Size(min = 1)
    public List<String> namespaces;
  }

  public static class VpcCni {
    @JsonPropertyDescription("Whether the provider deletes the VPC CNI.")
    @Default("false")
    public Boolean disable;

    @JsonPropertyDescription("Environment variables of the container aws-node.")
    public List<EnvVar> env;
  }

  public static class KubeProxy {
    @JsonPropertyDescription("Whether the provider deletes kube-proxy.")
    @Default("false")
    public Boolean disable;
  }
}
