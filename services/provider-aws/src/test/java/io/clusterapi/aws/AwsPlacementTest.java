package io.clusterapi.aws;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.model.infrastructure.aws.AWSCluster;
import io.clusterapi.model.infrastructure.aws.AWSMachine;
import io.clusterapi.model.infrastructure.aws.AWSMachineTemplate;
import io.clusterapi.model.infrastructure.aws.NetworkSpec;
import io.clusterapi.model.infrastructure.aws.NetworkSpec.SubnetSpec;
import io.clusterapi.provider.contract.OnSimulator;
import io.clusterapi.provider.contract.ProviderRun;
import io.clusterapi.provider.lifecycle.HostPlacement;
import io.clusterapi.provider.lifecycle.Marks;
import io.clusterapi.provider.part.PartState;
import io.clusterapi.simulator.cloud.Fault;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The subnets of an existing network, and the hosts in them. */
@Tag("ci")
class AwsPlacementTest extends OnSimulator<AwsFixture> {
  private static final String A = "eu-central-1a";
  private static final String B = "eu-central-1b";
  private static final String C = "eu-central-1c";
  private static final String ROLE = "sigs.k8s.io/cluster-api-provider-aws/role";

  private UsersNetwork network;

  AwsPlacementTest() {
    super(new AwsFixture());
  }

  @BeforeEach
  void makeNetwork() {
    network = new UsersNetwork(fixture.clients(cloud.simulator()).ec2(AwsFixture.ACCOUNT));
  }

  @Test
  void aSubnetOfAnotherZoneGivesNoHostAndBothZonesAreNamed() {
    String unlisted = network.subnet('a');
    ProviderRun run =
        provisioned(
            network.cluster(network.subnet('a'), network.subnet('b')),
            AwsFiles.templateIn(unlisted));

    assertThat(start(run, "near", A)).isEqualTo(unlisted);
    run.provision("far", false, B);
    run.during(Duration.ofMinutes(1));

    assertThat(made("instance")).isOne();
    untilSaid(run, "spec.subnet.id", unlisted, A, B);
    run.delete();
  }

  /**
   * A Machine without a failure domain stores the parameters that releases up to 0.5 stored for
   * all.
   */
  @Test
  void aStoredHostInTheWrongZoneIsNotTouchedAndGetsAWarning() {
    String subnet = network.subnet('a');
    ProviderRun run =
        provisioned(network.cluster(subnet, network.subnet('b')), AwsFiles.templateIn(subnet));
    start(run, "old", "");
    PartState before = run.machineParts("old").get("instance");

    run.edit(
        run.object(AWSMachine.class, "old"), next -> Marks.annotate(next, Marks.FAILURE_DOMAIN, B));
    run.restart();
    run.during(Duration.ofMinutes(1));

    assertThat(run.machineParts("old")).containsEntry("instance", before);
    assertThat(run.complaints())
        .singleElement()
        .asString()
        .startsWith(HostPlacement.CONDITION)
        .contains(A, B);
  }

  @Test
  void aControlPlaneRunsInTheZoneOfItsSubnetWithAWarning() {
    String subnet = network.subnet('a');
    ProviderRun run =
        provisioned(network.cluster(subnet, network.subnet('b')), AwsFiles.templateIn(subnet));
    run.provision("cp-0", true, B);
    // Release 0.6 left a control plane's Machine in the same state as this worker.
    run.provision("cp-1", false, B);
    untilSaid(run, "spec.subnet.id", A, B);
    run.during(Duration.ofSeconds(10));
    run.edit(
        run.object(AWSMachine.class, "cp-1"), next -> Marks.label(next, Marks.CONTROL_PLANE, ""));
    run.during(Duration.ofMinutes(1));

    assertThat(made("instance")).isEqualTo(2);
    assertThat(run.machine("cp-0").getFailureDomain()).isEqualTo(A);
    assertThat(run.complaints())
        .hasSize(2)
        .allSatisfy(
            text -> assertThat(text).contains(HostPlacement.CONDITION, "spec.subnet.id", A, B));
    run.delete();
  }

  @Test
  void addedSubnetsAreUsedAndRemovedOnesGetNoNewHosts() {
    List<String> ofB = twoSubnets('b');
    String first = ofB.get(1);
    String added = network.subnet('a');
    ProviderRun run = provisioned(network.cluster(first), AwsFixture.template());
    start(run, "old", "");
    PartState host = run.machineParts("old").get("instance");

    list(run, ofB.get(0), added, first);
    assertThat(stored(run).getStatus().failureDomains).containsOnlyKeys(A, B);
    assertThat(start(run, "new", A)).isEqualTo(added);

    list(run, ofB.get(0), "subnet-0123456789abcdef0");
    untilSaid(run, "SubnetsReady", "subnet-0123456789abcdef0");
    list(run, ofB.get(0));

    assertThat(run.complaints()).isEmpty();
    assertThat(stored(run).getStatus().failureDomains).containsOnlyKeys(B);
    assertThat(start(run, "newer", "")).isEqualTo(ofB.get(0));
    assertThat(balancerSubnets(run)).containsExactlyInAnyOrder(first, added);
    assertThat(run.clusterParts().get("subnet-private-" + B).id()).isEqualTo(first);
    assertThat(run.machineParts("old")).containsEntry("instance", host);
    run.delete();
  }

  @Test
  void declaredValuesStayAndTheWrongOnesAreNamed() {
    String subnet = network.subnet('a');
    AWSCluster cluster = network.cluster("inner");
    cluster.getSpec().network.vpc.cidrBlock = "10.0.0.0/16";
    SubnetSpec entry = cluster.getSpec().network.subnets.getFirst();
    entry.resourceID = subnet;
    entry.availabilityZone = C;
    entry.routeTableId = "rtb-0a11";
    entry.tags = Map.of("team", "edge");

    ProviderRun run = provisioned(cluster);

    assertThat(stored(run).getSpec().network)
        .usingRecursiveComparison()
        .ignoringExpectedNullFields()
        .isEqualTo(cluster.getSpec().network);
    assertThat(run.complaints())
        .singleElement()
        .asString()
        .contains("vpc.cidrBlock", "10.9.0.0/16", "subnets[inner].availabilityZone", A);
  }

  @Test
  void hostsTakeTheFirstListedSubnetThatIsNotForPods() {
    List<String> ids = Stream.generate(() -> network.subnet('a')).limit(3).sorted().toList();
    AWSCluster cluster = network.cluster(ids.get(0), ids.get(2), ids.get(1));
    cluster.getSpec().network.subnets.getFirst().tags =
        Map.of(NetworkSpec.ASSOCIATION, NetworkSpec.FOR_PODS);

    ProviderRun run = provisioned(cluster, AwsFixture.template());

    assertThat(start(run, "w-0", A)).isEqualTo(ids.get(2));
    assertThat(balancerSubnets(run)).containsExactly(ids.get(2));
  }

  @Test
  void filtersSkipSubnetsForPods() {
    List<String> ids = twoSubnets('a');
    network.tag(ids.get(0), NetworkSpec.ASSOCIATION, NetworkSpec.FOR_PODS);

    ProviderRun run = provisioned(network.cluster(ids.get(1)), AwsFiles.templateInZone("*-1a"));

    assertThat(start(run, "w-0", A)).isEqualTo(ids.get(1));
  }

  @Test
  void filtersPreferAPublicSubnetForAPublicAddress() {
    List<String> ids = twoSubnets('a');
    network.tag(ids.get(1), ROLE, "public");
    AWSMachineTemplate template = AwsFiles.templateInZone(A);
    template.getSpec().template.spec.publicIP = true;

    ProviderRun run = provisioned(network.cluster(ids.get(0), ids.get(1)), template);

    assertThat(start(run, "w-0", A)).isEqualTo(ids.get(1));
    assertThat(stored(run).getSpec().network.subnets.get(1).isPublic).isTrue();
  }

  @Test
  void aMissingPublicSubnetIsNamedAndCanBeAdded() {
    List<String> ids = twoSubnets('a');
    network.tag(ids.get(1), ROLE, "public");
    AWSMachineTemplate template = AwsFixture.template();
    template.getSpec().template.spec.publicIP = true;
    ProviderRun run = provisioned(network.cluster(ids.get(0)), template);

    run.provision("w-0", false, A);
    run.during(Duration.ofSeconds(10));
    assertThat(run.complaints()).anyMatch(text -> text.contains("no public subnet in " + A));

    list(run, ids.get(0), ids.get(1));
    run.until("it runs", () -> run.provisioned("w-0"));
  }

  @Test
  void noApiServerStartsInAZoneWithoutTheLoadBalancer() {
    AWSCluster cluster = network.cluster(network.subnet('a'));
    cluster.getSpec().controlPlaneLoadBalancer.subnets = List.of(network.subnet('c'));
    ProviderRun run = provisioned(cluster, AwsFixture.template());

    run.provision("cp-0", true, "");
    run.during(Duration.ofSeconds(10));

    assertThat(made("instance")).isZero();
    untilSaid(run, "load balancer", C);
  }

  @Test
  void aDeletionFindsTheMisplacedHostOfALostCall() {
    String subnet = network.subnet('a');
    ProviderRun run =
        provisioned(network.cluster(subnet, network.subnet('b')), AwsFiles.templateIn(subnet));
    faults(fault("ec2:RunInstances", Fault.Kind.FAIL_AFTER, 1, 0), denied("ec2:DescribeInstances"));
    run.provision("old", false, "");
    run.until("the call is lost", () -> made("instance") == 1);
    run.edit(
        run.object(AWSMachine.class, "old"), next -> Marks.annotate(next, Marks.FAILURE_DOMAIN, B));
    run.restart();
    run.during(Duration.ofSeconds(5));
    assertThat(run.machineParts("old").get("instance").id()).isNull();

    run.deprovision("old");
    run.tick();
    faults();
    run.until("it is gone", () -> run.machines().isEmpty());

    assertThat(made("instance")).isOne();
    assertThat(count("instance")).isZero();
  }

  @ParameterizedTest
  @CsvSource({"shop.example lab.example, shop.example", "eu-central-1.compute.internal,"})
  void aMachineHasItsNameInTheDhcpDomain(String declared, String added) {
    network.nameDomain(declared);
    ProviderRun run = run(network.cluster(network.subnet('a')), AwsFixture.template());
    run.until("the cluster is provisioned", () -> run.cluster().getProvisioned());
    start(run, "w-0", A);

    String own = fixture.instance(run, "w-0").privateDnsName();
    assertThat(run.object(AWSMachine.class, "w-0").getStatus().addresses)
        .filteredOn(one -> one.type.equals("InternalDNS"))
        .map(one -> one.address)
        .isEqualTo(
            added == null
                ? List.of(own)
                : List.of(own, own.replace("eu-central-1.compute.internal", added)));
    assertThat(run.complaints()).isEmpty();
    assertThat(cloud.simulator().faults().calls()).containsEntry("ec2:DescribeDhcpOptions", 1);
  }

  @Test
  void aMissingRightToReadTheDhcpDomainIsReported() {
    network.nameDomain("shop.example");
    ProviderRun run = run(network.cluster(network.subnet('a')), AwsFixture.template());
    faults(denied("ec2:DescribeDhcpOptions"));

    run.until(
        "the right is named",
        () -> run.complaints().stream().anyMatch(text -> text.contains("DescribeDhcpOptions")));

    faults();
    run.until("the cluster is provisioned", () -> run.cluster().getProvisioned());
  }

  private static Fault denied(String action) {
    return new Fault(
        action, Fault.Kind.ERROR, null, 0, null, 0, 403, "UnauthorizedOperation", null, null);
  }

  private List<String> twoSubnets(char zone) {
    return Stream.of(network.subnet(zone), network.subnet(zone)).sorted().toList();
  }

  private static void list(ProviderRun run, String... ids) {
    run.edit(stored(run), next -> next.getSpec().network.subnets = UsersNetwork.entries(ids));
    run.during(Duration.ofSeconds(30));
    assertThat(stored(run).getSpec().network.subnets)
        .extracting(entry -> entry.id)
        .containsExactly(ids);
  }

  /** Starts a worker, and returns its subnet. */
  private String start(ProviderRun run, String machine, String zone) {
    run.provision(machine, false, zone);
    run.until("it runs", () -> run.provisioned(machine));
    run.joined(machine);
    return fixture.instance(run, machine).subnetId();
  }

  private static List<String> balancerSubnets(ProviderRun run) {
    return stored(run).getStatus().networkStatus.apiServerElb.subnetIds;
  }

  private static AWSCluster stored(ProviderRun run) {
    return run.object(AWSCluster.class, AwsFixture.NAME);
  }
}
