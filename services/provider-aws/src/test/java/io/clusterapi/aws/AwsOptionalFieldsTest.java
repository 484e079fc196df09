package io.clusterapi.aws;

import io.clusterapi.aws.planning.ExistingNetwork;
import io.clusterapi.aws.planning.Ipv6;
import io.clusterapi.aws.planning.PartKinds;
import io.clusterapi.model.Kind;
import io.clusterapi.model.infrastructure.aws.AWSClusterControllerIdentity;
import io.clusterapi.model.infrastructure.aws.AWSClusterControllerIdentitySpec;
import io.clusterapi.model.infrastructure.aws.AWSClusterRoleIdentity;
import io.clusterapi.model.infrastructure.aws.AWSClusterRoleIdentitySpec;
import io.clusterapi.model.infrastructure.aws.AWSClusterStaticIdentity;
import io.clusterapi.model.infrastructure.aws.AWSClusterStaticIdentitySpec;
import io.clusterapi.model.infrastructure.aws.AWSClusterTemplate;
import io.clusterapi.model.infrastructure.aws.AWSClusterTemplateSpec;
import io.clusterapi.model.infrastructure.aws.AWSIdentityReference;
import io.clusterapi.model.infrastructure.aws.AWSMachinePoolTemplate;
import io.clusterapi.model.infrastructure.aws.AWSMachineTemplate;
import io.clusterapi.model.infrastructure.aws.AllowedNamespaces;
import io.clusterapi.provider.contract.OptionalFieldsContract;
import io.clusterapi.provider.part.PartRequest;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;

/** Every optional field of the AWS kinds may be left out. */
@Tag("ci")
class AwsOptionalFieldsTest extends OptionalFieldsContract {
  private static final String POOL = "AWSMachinePoolTemplate spec.template.spec.";

  AwsOptionalFieldsTest() {
    super(
        new AwsService(),
        List.of(
            AwsFixture.oneZone(),
            onHost(),
            AwsFixture.pool("pool"),
            EksFixture.admit(
                AWSMachinePoolTemplate.class,
                "pools",
                "{template: {spec: {maxSize: 10, awsLaunchTemplate: {instanceType: m5.large}}}}"),
            clusterTemplate(),
            controllerIdentity(),
            staticIdentity(),
            roleIdentity()));
  }

  private static <T extends HasMetadata> T named(T object, String name) {
    object.setMetadata(new ObjectMetaBuilder().withName(name).build());
    return object;
  }

  /** A machine can name its host only with this tenancy. */
  private static AWSMachineTemplate onHost() {
    AWSMachineTemplate template = AwsFixture.template();
    template.getSpec().template.spec.tenancy = "host";
    return template;
  }

  private static AWSClusterTemplate clusterTemplate() {
    AWSClusterTemplate template = named(new AWSClusterTemplate(), "clusters");
    template.setSpec(new AWSClusterTemplateSpec());
    template.getSpec().template = new AWSClusterTemplateSpec.Template();
    template.getSpec().template.spec = AwsFixture.cluster().getSpec();
    return template;
  }

  private static AWSClusterControllerIdentity controllerIdentity() {
    AWSClusterControllerIdentity identity = named(new AWSClusterControllerIdentity(), "default");
    identity.setSpec(new AWSClusterControllerIdentitySpec());
    identity.getSpec().allowedNamespaces = new AllowedNamespaces();
    return identity;
  }

  private static AWSClusterStaticIdentity staticIdentity() {
    AWSClusterStaticIdentity identity = named(new AWSClusterStaticIdentity(), "keys");
    identity.setSpec(new AWSClusterStaticIdentitySpec());
    identity.getSpec().secretRef = "keys";
    return identity;
  }

  private static AWSClusterRoleIdentity roleIdentity() {
    AWSClusterRoleIdentity identity = named(new AWSClusterRoleIdentity(), "role");
    identity.setSpec(new AWSClusterRoleIdentitySpec());
    identity.getSpec().roleARN = "arn:aws:iam::123456789012:role/builder";
    identity.getSpec().sourceIdentityRef = new AWSIdentityReference();
    identity.getSpec().sourceIdentityRef.kind = "AWSClusterControllerIdentity";
    identity.getSpec().sourceIdentityRef.name = "default";
    return identity;
  }

  @Override
  protected boolean isSampled() {
    return true;
  }

  @Override
  protected String listedAs(String path) {
    return path.replace("secondaryControlPlane", "controlPlane");
  }

  @Override
  protected boolean covers(Kind kind) {
    return !EksOptionalFieldsTest.isOfEks(kind);
  }

  @Override
  protected Map<String, String> attributes(PartRequest request) {
    return describe(request);
  }

  static Map<String, String> describe(PartRequest request) {
    return switch (request.kind()) {
      case PartKinds.ZONES -> Map.of("zones", AwsFixture.ZONE);
      case PartKinds.VPC ->
          Map.of(
              "cidr",
              "10.0.0.0/16",
              Ipv6.RANGE,
              request.parameters().contains("ipv6") ? "2001:db8:1:100::/56" : "",
              "subnets",
              ExistingNetwork.describe("subnet-0a11", "eu-central-1a", true, "10.0.0.0/24")
                  + ","
                  + ExistingNetwork.describe("subnet-0b22", "eu-central-1a", false, "10.0.1.0/24"));
      case PartKinds.SUBNET ->
          Map.of(
              "cidr",
              "10.0.0.0/24",
              "zone",
              "eu-central-1a",
              "public",
              Boolean.toString(request.key().contains("public")));
      case PartKinds.LOAD_BALANCER, PartKinds.CLASSIC_LOAD_BALANCER ->
          Map.of("dnsName", "api.example", "name", "api");
      case PartKinds.INSTANCE -> Map.of("zone", "eu-central-1a", "state", "running");
      default -> Map.of();
    };
  }

  @Override
  protected Map<String, String> values() {
    Map<String, String> values = new HashMap<>();
    for (String kind :
        List.of(
            "AWSClusterControllerIdentity", "AWSClusterStaticIdentity", "AWSClusterRoleIdentity")) {
      values.put(
          kind + " spec.allowedNamespaces.selector.matchExpressions",
          """
          [{"key":"kubernetes.io/metadata.name","operator":"In","values":["default"]}]
          """);
    }
    for (String machine : List.of("AWSMachine spec", "AWSMachineTemplate spec.template.spec")) {
      String disk = "{\"deviceName\":\"/dev/sdb\",\"size\":20,\"type\":\"gp3\",\"throughput\":125}";
      values.put(machine + ".hostID", "\"h-0123456789abcdef0\"");
      values.put(machine + ".ignition", "{\"version\":\"3.1\"}");
      values.put(machine + ".rootVolume", disk);
      values.put(machine + ".nonRootVolumes", "[" + disk + "]");
    }
    values.put(
        "AWSCluster spec.identityRef",
        "{\"kind\":\"AWSClusterControllerIdentity\",\"name\":\"default\"}");
    values.put(
        "AWSClusterTemplate spec.template.spec.s3Bucket",
        "{\"name\":\"bucket\",\"presignedURLDuration\":\"1h\"}");
    String volume = "{\"deviceName\":\"/dev/sdb\",\"size\":20,\"type\":\"gp3\",\"throughput\":125}";
    values.put(POOL + "awsLaunchTemplate.rootVolume", volume);
    values.put(POOL + "awsLaunchTemplate.nonRootVolumes", "[" + volume + "]");
    values.put(POOL + "awsLaunchTemplate.additionalSecurityGroups", "[{\"id\":\"sg-0a11\"}]");
    values.put(
        "AWSClusterTemplate spec.template.spec.network.vpc.secondaryCidrBlocks",
        "[{\"ipv4CidrBlock\":\"100.64.0.0/16\"}]");
    values.put(
        "AWSClusterTemplate spec.template.spec.controlPlaneLoadBalancer.additionalListeners",
        """
        [{"port":9345,"protocol":"TCP","targetGroupIPType":"ipv4","healthCheck":{"protocol":"HTTP","port":"9346","path":"/up",
          "intervalSeconds":10,"timeoutSeconds":5,"thresholdCount":2,"unhealthyThresholdCount":2}}]
        """);
    values.put(
        "AWSClusterTemplate spec.template.spec.secondaryControlPlaneLoadBalancer.additionalListeners",
        values.get(
            "AWSClusterTemplate spec.template.spec.controlPlaneLoadBalancer.additionalListeners"));
    values.put(
        "AWSClusterTemplate spec.template.spec.secondaryControlPlaneLoadBalancer",
        "{\"name\":\"second\"}");
    values.put(
        POOL + "subnets",
        "[{\"id\":\"subnet-0b22\"},{\"filters\":[{\"name\":\"tag:a\",\"values\":[\"b\"]}]}]");
    values.put(POOL + "ignition", "{\"version\":\"3.1\"}");
    values.put(
        POOL + "lifecycleHooks",
        """
        [{"name":"a","lifecycleTransition":"autoscaling:EC2_INSTANCE_LAUNCHING","heartbeatTimeout":"5m",
          "defaultResult":"CONTINUE","notificationTargetARN":"a","roleARN":"a","notificationMetadata":"a"}]
        """);
    values.put(POOL + "defaultCoolDown", "\"5m\"");
    values.put(POOL + "defaultInstanceWarmup", "\"5m\"");
    values.put("AWSMachine spec.cloudInit", "{\"secretCount\":1,\"secretPrefix\":\"demo\"}");
    return values;
  }

  /**
   * Fields that no object has by themselves: a template has no instance, and an existing network
   * needs both its VPC and its subnets ({@link AwsOptionsTest} has one).
   */
  @Override
  protected Set<String> never() {
    return Set.of(
        "AWSCluster spec.network.subnets",
        "AWSCluster spec.network.vpc.id",
        POOL + "providerID",
        POOL + "providerIDList",
        "AWSMachineTemplate spec.template.spec.cloudInit.secretCount",
        "AWSMachineTemplate spec.template.spec.cloudInit.secretPrefix",
        "AWSMachineTemplate spec.template.spec.providerID");
  }
}
