package io.clusterapi.aws;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.aws.cloud.client.AwsClients;
import io.clusterapi.aws.planning.EksKinds;
import io.clusterapi.aws.planning.PartKinds;
import io.clusterapi.events.PoolLaunch;
import io.clusterapi.model.infrastructure.aws.AWSCluster;
import io.clusterapi.model.infrastructure.aws.AWSMachinePool;
import io.clusterapi.model.infrastructure.aws.AWSMachineSpec;
import io.clusterapi.model.infrastructure.aws.AWSMachineTemplate;
import io.clusterapi.model.infrastructure.aws.AWSManagedControlPlane;
import io.clusterapi.model.infrastructure.aws.AWSManagedControlPlaneSpec;
import io.clusterapi.model.infrastructure.aws.AWSManagedMachinePool;
import io.clusterapi.model.infrastructure.aws.NetworkSpec;
import io.clusterapi.provider.contract.OnSimulator;
import io.clusterapi.provider.contract.PoolRun;
import io.clusterapi.provider.contract.ProviderRun;
import io.clusterapi.provider.contract.Surroundings;
import io.clusterapi.provider.driver.PartDriver;
import io.clusterapi.provider.secret.BootstrapData;
import io.clusterapi.simulator.Simulator;
import io.smallrye.mutiny.Uni;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.async.AsyncResponseTransformer;
import software.amazon.awssdk.services.ec2.model.Instance;

/**
 * Pools, EKS and S3 against moto: made, changed and deleted. The provider's planners, drivers and
 * clients are the real ones. moto names hosts at amazonaws.com, so nothing here resolves or calls
 * the address of a load balancer or cluster.
 */
@Tag("ci")
class MotoTest extends OnSimulator<MotoTest.Fixture> {
  private static final String IMAGE = "ami-0123456789abcdef0";
  private static Moto moto;
  private static URI address;

  /** Sends all calls to moto, and lacks the drivers that call a cluster's Kubernetes API. */
  static final class Fixture extends NodeGroupFixture {
    @Override
    URI address(Simulator simulator) {
      return address;
    }

    @Override
    BootstrapData bootstrapData(Surroundings around) {
      return (_, _) ->
          Uni.createFrom()
              .item(AwsIgnitionFixture.config("2.3.0").getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public List<PartDriver> drivers(Surroundings around) {
      return super.drivers(around).stream()
          .filter(driver -> !Set.of(EksKinds.NODE_ROLE, EksKinds.WORKLOAD).contains(driver.kind()))
          .toList();
    }
  }

  MotoTest() {
    super(new Fixture());
  }

  @BeforeAll
  static void startMoto(@TempDir Path folder) throws IOException {
    Optional<Path> program = Moto.findProgram();
    Assumptions.assumeTrue(program.isPresent(), "needs moto_server: see CONTRIBUTING.md");
    moto = new Moto(program.get(), folder);
    address = moto.awaitAddress();
  }

  @AfterAll
  static void stopMoto() {
    if (moto != null) {
      moto.close();
    }
  }

  @BeforeEach
  void emptyMoto() throws IOException, InterruptedException {
    HttpRequest reset =
        HttpRequest.newBuilder(address.resolve("/moto-api/reset"))
            .POST(HttpRequest.BodyPublishers.noBody())
            .build();
    assertThat(
            HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .proxy(HttpClient.Builder.NO_PROXY)
                .build()
                .send(reset, HttpResponse.BodyHandlers.discarding())
                .statusCode())
        .isEqualTo(200);
  }

  @AfterEach
  void nothingIsLeft() {
    var ec2 = aws().ec2(AwsFixture.ACCOUNT);
    assertThat(ec2.describeVpcs().join().vpcs()).allMatch(vpc -> vpc.isDefault());
    assertThat(ec2.describeAddresses().join().addresses()).isEmpty();
    assertThat(ec2.describeEgressOnlyInternetGateways().join().egressOnlyInternetGateways())
        .isEmpty();
    assertThat(ec2.describeLaunchTemplates().join().launchTemplates()).isEmpty();
    assertThat(instances()).isEmpty();
    assertThat(
            aws()
                .autoScaling(AwsFixture.ACCOUNT)
                .describeAutoScalingGroups()
                .join()
                .autoScalingGroups())
        .isEmpty();
    assertThat(
            aws().loadBalancing(AwsFixture.ACCOUNT).describeLoadBalancers().join().loadBalancers())
        .isEmpty();
    assertThat(aws().s3(AwsFixture.ACCOUNT).listBuckets().join().buckets()).isEmpty();
    assertThat(aws().eks(AwsFixture.ACCOUNT).listClusters().join().clusters()).isEmpty();
    assertThat(cloud.simulator().faults().calls()).as("calls to the simulator").isEmpty();
  }

  private AwsClients aws() {
    return fixture.clients(cloud.simulator());
  }

  private List<Instance> instances() {
    return aws().ec2(AwsFixture.ACCOUNT).describeInstances().join().reservations().stream()
        .flatMap(reservation -> reservation.instances().stream())
        .filter(instance -> !instance.state().nameAsString().equals("terminated"))
        .toList();
  }

  private ProviderRun start(AWSCluster cluster) {
    cluster.getSpec().controlPlaneLoadBalancer.dnsResolutionCheck = "None";
    // moto fails on Calico's rule for IP in IP, because it demands ports for every protocol.
    cluster.getSpec().network.cni = new NetworkSpec.CNISpec();
    cluster.getSpec().network.cni.cniIngressRules = List.of();
    AWSMachineTemplate template = AwsFixture.template();
    template.getSpec().template.spec.ami = image();
    aws()
        .iam(AwsFixture.ACCOUNT)
        .createInstanceProfile(r -> r.instanceProfileName(AwsIgnitionFixture.PROFILE))
        .join();
    return provisioned(cluster, template);
  }

  private static AWSMachineSpec.AMIReference image() {
    AWSMachineSpec.AMIReference image = new AWSMachineSpec.AMIReference();
    image.id = IMAGE;
    return image;
  }

  @Test
  void aSecondLoadBalancerComesAndGoes() {
    ProviderRun run = start(AwsIgnitionFixture.withBucket());
    allowPlainHttp();
    SecondBalancer second = new SecondBalancer(run, aws());
    run.provision("cp-0", true, "");
    run.provision("cp-1", true, "");

    second.declare("{name: second, additionalListeners: [{port: 9345}]}");
    second.awaitTargets(6443, "cp-0", "cp-1");
    run.deprovision("cp-0");
    second.awaitTargets(9345, "cp-1");

    second.declare(null);
    second.awaitReady();
    var elb = aws().loadBalancing(AwsFixture.ACCOUNT);
    assertThat(elb.describeLoadBalancers().join().loadBalancers()).hasSize(1);
    assertThat(elb.describeTargetGroups().join().targetGroups()).hasSize(1);
    run.delete();
  }

  @Test
  void aPoolGetsAndLosesItsFiltersPolicyHooksAndTags() {
    ProviderRun run = start(AwsFixture.oneZone());
    String plain = "{awsLaunchTemplate: {instanceType: m5.large, ami: {id: " + IMAGE + "}}, %s}";
    String options =
        """
        subnets: [{filters: [{name: 'tag:kubernetes.io/role/elb', values: ['1']}]}],
        mixedInstancesPolicy: {}, additionalTags: {old: a},
        lifecycleHooks: [{name: end, lifecycleTransition: 'autoscaling:EC2_INSTANCE_TERMINATING'}]\
        """;
    PoolRun pool =
        new PoolRun(
            run, EksFixture.admit(AWSMachinePool.class, "workers", plain.formatted(options)));
    pool.start(0);
    run.until(
        "the group exists", () -> pool.parts().ready(PartKinds.KEY_SCALING_GROUP).isPresent());
    var scaling = aws().autoScaling(AwsFixture.ACCOUNT);
    var before = scaling.describeAutoScalingGroups().join().autoScalingGroups().getFirst();
    String name = before.autoScalingGroupName();
    assertThat(before.vpcZoneIdentifier())
        .isEqualTo(run.clusterParts().get(PartKinds.subnet(true, AwsFixture.ZONE)).id());
    assertThat(before.mixedInstancesPolicy()).isNotNull();
    assertThat(
            scaling
                .describeLifecycleHooks(r -> r.autoScalingGroupName(name))
                .join()
                .lifecycleHooks())
        .hasSize(1);

    AWSMachinePool without = EksFixture.admit(AWSMachinePool.class, "workers", plain.formatted(""));
    pool.edit(AWSMachinePool.class, next -> next.setSpec(without.getSpec()));
    pool.untilApplied();
    var after = scaling.describeAutoScalingGroups().join().autoScalingGroups().getFirst();
    assertThat(after.vpcZoneIdentifier()).isNotEqualTo(before.vpcZoneIdentifier());
    assertThat(after.mixedInstancesPolicy()).isNull();
    assertThat(after.tags()).noneMatch(tag -> tag.key().equals("old"));
    assertThat(
            scaling
                .describeLifecycleHooks(r -> r.autoScalingGroupName(name))
                .join()
                .lifecycleHooks())
        .isEmpty();
    pool.delete();
    run.delete();
  }

  @Test
  void aPoolInADualStackNetworkScalesAndRolls() {
    ProviderRun run = start(AwsIpv6Fixture.dualStack());
    AWSMachinePool declared = AwsFixture.pool("workers");
    declared.getSpec().awsLaunchTemplate.ami = image();
    PoolRun pool = new PoolRun(run, declared);
    pool.start(2);
    pool.untilRunning(2);
    List<String> first = pool.ids();
    pool.bootstrap("data-1", "first");
    pool.untilApplied();
    assertThat(pool.outdated()).isEmpty();

    // moto fails to launch any version but the first if it has user data.
    pool.change(
        request -> request.setLaunch(PoolLaunch.newBuilder().setVersion("v1.35.3").build()));
    pool.edit(
        AWSMachinePool.class, next -> next.getSpec().awsLaunchTemplate.instanceType = "m5.xlarge");
    run.until("both are outdated", () -> pool.outdated().equals(first));
    pool.change(request -> request.setCapacity(3));
    pool.untilRunning(3);
    pool.release(first.get(0));
    pool.untilRunning(3);
    pool.change(request -> request.setCapacity(2));
    pool.untilApplied();
    assertThat(instances()).as("before the release").hasSize(3);
    pool.release(first.get(1));
    pool.untilRunning(2);
    assertThat(instances())
        .extracting(Instance::instanceTypeAsString)
        .containsExactly("m5.xlarge", "m5.xlarge");

    // machine-svc releases all instances first. Unlike AWS, moto would leave protected ones
    // running.
    pool.change(request -> request.setCapacity(0).setReleased(pool.ids()));
    pool.untilRunning(0);
    pool.delete();
    run.delete();
  }

  @Test
  void anIgnitionConfigIsInTheBucketUntilTheNodeJoins() {
    ProviderRun run = start(AwsIgnitionFixture.withBucket());
    var s3 = aws().s3(AwsFixture.ACCOUNT);
    String bucket = AwsIgnitionFixture.BUCKET;
    allowPlainHttp();
    run.provision("w-0", false, "");
    run.until(
        "it runs or fails",
        () ->
            run.provisioned("w-0")
                || run.machineParts("w-0").values().stream().anyMatch(part -> part.failures() > 0));
    assertThat(run.complaints()).isEmpty();
    String key =
        s3.listObjectsV2(r -> r.bucket(bucket).prefix("namespaces/default/node/"))
            .join()
            .contents()
            .getFirst()
            .key();
    assertThat(
            s3.getObject(r -> r.bucket(bucket).key(key), AsyncResponseTransformer.toBytes())
                .join()
                .asUtf8String())
        .contains("/etc/booted");
    run.joined("w-0");
    run.until(
        "the config is gone",
        () ->
            s3.listObjectsV2(r -> r.bucket(bucket).prefix("namespaces/default/node/"))
                .join()
                .contents()
                .isEmpty());

    run.edit(
        run.object(AWSCluster.class, AwsFixture.NAME),
        next -> next.getSpec().s3Bucket.nodesIAMInstanceProfiles = List.of("others"));
    run.restart();
    run.until(
        "the policy has changed",
        () ->
            s3.getBucketPolicy(r -> r.bucket(bucket))
                .handle((answer, _) -> answer != null && answer.policy().contains("role/others"))
                .join());
    allowPlainHttp();
    run.delete();
  }

  /** The bucket's policy demands TLS, so moto refuses objects over plain HTTP. */
  private void allowPlainHttp() {
    var s3 = aws().s3(AwsFixture.ACCOUNT);
    assertThat(s3.getBucketPolicy(r -> r.bucket(AwsIgnitionFixture.BUCKET)).join().policy())
        .contains("aws:SecureTransport");
    s3.deleteBucketPolicy(r -> r.bucket(AwsIgnitionFixture.BUCKET)).join();
  }

  /** moto's node groups have no instances, and it can update no version. */
  @Test
  void anEksClusterHasANodeGroupAndAFargateProfile() {
    for (String role : List.of("eks-controlplane", "eks-nodegroup", "eks-fargate")) {
      aws()
          .iam(AwsFixture.ACCOUNT)
          .createRole(r ->
              r.roleName(role + ".cluster-api-provider-aws.sigs.k8s.io")
                  .assumeRolePolicyDocument("{}"))
          .join();
    }
    ProviderRun run =
        provisioned(EksFixture.controlPlane("demo", ""), NodeGroupFixture.profile("pods"));
    PoolRun pool =
        new PoolRun(
            run,
            NodeGroupFixture.nodeGroup(
                "workers",
                "labels: {old: a}, taints: [{key: old, value: a, effect: no-execute}], awsLaunchTemplate: {instanceType: m5.large}"));
    pool.start(1);
    run.until(
        "both are made",
        () ->
            NodeGroupFixture.isReady(run, "pods")
                && pool.report().map(report -> report.getCapacity()).isPresent());
    assertThat(fixture.describe(run).version()).isEqualTo("1.35");

    pool.change(request -> request.setCapacity(3));
    pool.edit(
        AWSManagedMachinePool.class,
        next -> {
          next.getSpec().labels = Map.of("new", "b");
          next.getSpec().taints = null;
        });
    run.until("the size has changed", () -> pool.report().orElseThrow().getCapacity() == 3);
    assertThat(fixture.describe(run, "workers").labels()).isEqualTo(Map.of("new", "b"));
    assertThat(fixture.describe(run, "workers").taints()).isEmpty();

    run.edit(
        run.object(AWSManagedControlPlane.class, "demo"), next -> next.setSpec(withAuditLog(run)));
    run.restart();
    run.until(
        "the log is on",
        () ->
            fixture.describe(run).logging().clusterLogging().stream()
                .anyMatch(
                    setup -> setup.enabled() && setup.typesAsStrings().equals(List.of("audit"))));
    pool.delete();
    run.delete();
  }

  private static AWSManagedControlPlaneSpec withAuditLog(ProviderRun run) {
    AWSManagedControlPlaneSpec spec =
        EksFixture.controlPlane(
                "demo",
                "logging: {audit: true, apiServer: false, authenticator: false, controllerManager: false, scheduler: false}")
            .getSpec();
    spec.network = run.object(AWSManagedControlPlane.class, "demo").getSpec().network;
    return spec;
  }
}
