package io.clusterapi.aws;

import io.clusterapi.aws.planning.EksKinds;
import io.clusterapi.aws.planning.EksParams;
import io.clusterapi.aws.planning.PartKinds;
import io.clusterapi.model.Kind;
import io.clusterapi.model.infrastructure.aws.AWSMachineTemplate;
import io.clusterapi.model.infrastructure.aws.AWSManagedCluster;
import io.clusterapi.model.infrastructure.aws.AWSManagedClusterTemplate;
import io.clusterapi.model.infrastructure.aws.AWSManagedControlPlaneTemplate;
import io.clusterapi.model.infrastructure.aws.NodeadmConfig;
import io.clusterapi.model.infrastructure.aws.NodeadmConfigTemplate;
import io.clusterapi.provider.contract.OptionalFieldsContract;
import io.clusterapi.provider.lifecycle.Marks;
import io.clusterapi.provider.part.PartRequest;
import io.fabric8.kubernetes.api.model.OwnerReference;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;

/** Every optional field of the kinds of EKS may be left out. */
@Tag("ci")
class EksOptionalFieldsTest extends OptionalFieldsContract {
  EksOptionalFieldsTest() {
    super(
        new AwsService(),
        List.of(
            EksFixture.controlPlane(
                "demo", "accessConfig: {authenticationMode: api_and_config_map}"),
            forNodeadm(),
            AwsFixture.pool("pool"),
            EksFixture.admit(
                AWSManagedControlPlaneTemplate.class,
                "planes",
                "{template: {spec: {region: eu-central-1, accessConfig: {authenticationMode: api_and_config_map}}}}"),
            EksFixture.admit(AWSManagedCluster.class, "demo", "{}"),
            EksFixture.admit(AWSManagedClusterTemplate.class, "clusters", "{template: {spec: {}}}"),
            ofMachine(EksFixture.admit(NodeadmConfig.class, "w-0", "{}")),
            EksFixture.admit(NodeadmConfigTemplate.class, "nodes", "{template: {}}")));
  }

  /** The provider refuses other machines in EKS. They take the key of the control plane. */
  private static AWSMachineTemplate forNodeadm() {
    return EksFixture.admit(
        AWSMachineTemplate.class,
        "demo",
        "{template: {spec: {instanceType: m5.large, iamInstanceProfile: nodes, cloudInit: {insecureSkipSecretsManager: true}}}}");
  }

  private static NodeadmConfig ofMachine(NodeadmConfig config) {
    Marks.label(config, Marks.CLUSTER_NAME, "demo");
    config
        .getMetadata()
        .setOwnerReferences(
            List.of(
                new OwnerReference(
                    "cluster.x-k8s.io/v1beta2", true, true, "Machine", "w-0", "uid-of-w-0")));
    return config;
  }

  static boolean isOfEks(Kind kind) {
    return kind.kind().matches("(AWSManaged|Nodeadm|AWSFargate).*");
  }

  @Override
  protected boolean isSampled() {
    return true;
  }

  @Override
  protected boolean covers(Kind kind) {
    return isOfEks(kind) && !NodeGroupOptionalFieldsTest.isCovered(kind);
  }

  @Override
  protected String listedAs(String path) {
    return path.replace("AWSManagedControlPlane spec.", "AWSCluster spec.");
  }

  @Override
  protected Map<String, String> attributes(PartRequest request) {
    return describe(request);
  }

  /** In one zone the provider would refuse the cluster, and plan none of its workers. */
  static Map<String, String> describe(PartRequest request) {
    if (request.kind().equals(PartKinds.ZONES)) {
      return Map.of("zones", "eu-central-1a,eu-central-1b");
    }
    return request.kind().equals(EksKinds.CLUSTER)
        ? Map.of(
            EksParams.ENDPOINT,
            "https://eks.example",
            EksParams.VERSION,
            "1.35",
            EksParams.SECURITY_GROUP,
            "sg-0c33")
        : AwsOptionalFieldsTest.describe(request);
  }

  @Override
  protected Map<String, String> values() {
    Map<String, String> values = new HashMap<>();
    Map.of(
            "version",
            "\"v1.35.3\"",
            "secondaryCidrBlock",
            "\"100.64.0.0/16\"",
            "network.vpc.secondaryCidrBlocks",
            "[{\"ipv4CidrBlock\":\"100.64.0.0/16\"}]",
            "identityRef",
            "{\"kind\":\"AWSClusterControllerIdentity\",\"name\":\"default\"}",
            "encryptionConfig",
            "{\"provider\":\"alias/key\",\"resources\":[\"secrets\"]}",
            "roleAdditionalPolicies",
            "[\"arn:aws:iam::aws:policy/A\"]",
            "endpointAccess",
            "{\"public\":true,\"private\":true,\"publicCIDRs\":[\"192.0.2.0/24\"]}",
            "oidcIdentityProviderConfig",
            """
            {"identityProviderConfigName":"a","issuerUrl":"https://a.example","clientId":"a","usernameClaim":"a","usernamePrefix":"a",
             "groupsClaim":"a","groupsPrefix":"a","requiredClaims":{"a":"b"},"tags":{"a":"b"}}
            """,
            "podIdentityAssociations",
            """
            [{"serviceAccountNamespace":"a","serviceAccountName":"a","roleARN":"%s","targetRoleARN":"%s"}]
            """
                .formatted(EksFixture.POD_ROLE, EksFixture.ADMIN),
            "accessEntries",
            """
            [{"principalARN":"%s","type":"standard","username":"a","kubernetesGroups":["a"],
              "accessPolicies":[{"policyARN":"%s","accessScope":{"type":"namespace","namespaces":["a"]}}]}]
            """
                .formatted(EksFixture.ADMIN, EksFixture.ADMIN_POLICY))
        .forEach((field, json) ->
            values.put("AWSManagedControlPlaneTemplate spec.template.spec." + field, json));
    Map.of(
            "featureGates",
            "{\"FastImagePull\":true}",
            "kubelet.config",
            "{\"maxPods\":58}",
            "containerd.baseRuntimeSpec",
            "{\"root\":{\"readonly\":true}}")
        .forEach(
            (field, json) -> values.put("NodeadmConfigTemplate spec.template.spec." + field, json));
    return values;
  }

  /** An existing network needs both its VPC and its subnets. The other fields are kubeadm's. */
  @Override
  protected Set<String> never() {
    Set<String> fields =
        new HashSet<>(
            Set.of(
                "AWSManagedControlPlane spec.network.subnets",
                "AWSManagedControlPlane spec.network.vpc.id"));
    for (String spec :
        List.of("NodeadmConfig spec.", "NodeadmConfigTemplate spec.template.spec.")) {
      Stream.of(
              "diskSetup.filesystems.replaceFS",
              "diskSetup.partitions.diskLayout",
              "files.contentFormat")
          .forEach(field -> fields.add(spec + field));
    }
    return fields;
  }
}
