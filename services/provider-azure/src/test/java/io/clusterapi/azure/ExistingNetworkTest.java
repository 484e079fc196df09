package io.clusterapi.azure;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.azure.cloud.AzureCalls;
import io.clusterapi.azure.planning.ArmType;
import io.clusterapi.azure.planning.AzureTags;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.admission.gate.Admission;
import io.clusterapi.model.infrastructure.azure.AzureCluster;
import io.clusterapi.model.infrastructure.azure.NetworkSpec;
import io.clusterapi.model.infrastructure.azure.NetworkSpec.SubnetSpec;
import io.clusterapi.model.schema.FieldValidation;
import io.clusterapi.provider.contract.OnSimulator;
import io.clusterapi.provider.contract.ProviderRun;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The ranges of a network that the user names, and which may exist or not. */
class ExistingNetworkTest extends OnSimulator<AzureFixture> {
  private static final String IN_OTHER_GROUP =
      "\"networkSpec\":{\"vnet\":{\"resourceGroup\":\"wires\"}}";
  private static final String PLAIN =
      """
      "networkSpec":{"vnet":{"name":"campus"},
       "subnets":[{"name":"s0","role":"control-plane"},{"name":"s1","role":"node"}]}
      """;

  ExistingNetworkTest() {
    super(new AzureFixture());
  }

  @Test
  void theSpecShowsAzuresRangesAndTakesAFurtherSubnet() {
    ProviderRun run = inCampus(PLAIN);
    untilReady(run);
    assertThat(ranges(run)).containsExactly("192.168.0.0/20", "192.168.0.0/24", "192.168.1.0/24");

    edit(run, network -> network.subnets.add(subnet("s2", "192.168.2.0/24")));
    run.until("the subnet is found", () -> network(run).subnets.get(2).id != null);
    edit(run, network -> network.subnets.forEach(subnet -> subnet.cidrBlocks = null));

    assertThat(ranges(run)).endsWith("192.168.1.0/24", "192.168.2.0/24");
  }

  @Test
  void wrongRangesStayRefuseNothingAndCanBeCorrected() {
    ProviderRun run =
        inCampus(
            PLAIN
                .replace("\"campus\"", "\"campus\",\"cidrBlocks\":[\"10.0.0.0/8\"]")
                .replace("\"s1\"", "\"s1\",\"cidrBlocks\":[\"10.1.0.0/16\"]"));
    untilReady(run);
    assertThat(ranges(run)).contains("10.0.0.0/8", "10.1.0.0/16");

    edit(run, network -> network.subnets.add(subnet("s2", "192.168.2.0/24")));
    edit(run, network -> network.vnet.cidrBlocks = List.of("192.168.0.0/20"));
    edit(run, network -> network.subnets.get(1).cidrBlocks = List.of("192.168.1.0/24"));
    untilReady(run);

    assertThat(ranges(run)).allMatch(range -> range.startsWith("192.168."));
  }

  @Test
  void aNewNetworkGetsTheDefaultsAndRoomForTheDeclaredSubnets() {
    ProviderRun run = declare(PLAIN.replace("\"s0\"", "\"s0\",\"cidrBlocks\":[\"172.30.0.0/24\"]"));
    untilReady(run);

    assertThat(ranges(run))
        .containsExactly("10.0.0.0/8", "172.30.0.0/24", "172.30.0.0/24", "10.1.0.0/16");
  }

  @Test
  void aNewNetworkWithoutRoomForADefaultAsksForTheRange() {
    ProviderRun run =
        declare(
            PLAIN.replace(
                "\"campus\"", "\"campus\",\"cidrBlocks\":[\"10.0.0.0/16\",\"10.7.0.0/16\"]"));
    untilSaid(run, "spec.networkSpec.subnets[1].cidrBlocks", "set a range");

    edit(run, network -> network.subnets.get(1).cidrBlocks = List.of("10.7.0.0/24"));

    untilReady(run);
  }

  @Test
  void aMisspelledSubnetCanBeCorrected() {
    ProviderRun run = inCampus(PLAIN.replace("s1", "sl"));
    untilSaid(run, "subnet-sl", "correct the reference");

    edit(run, network -> network.subnets.get(1).name = "s1");

    untilReady(run);
  }

  @Test
  void aPrivateAddressThatAzureRefusesCanBeCorrected() {
    ProviderRun run =
        inCampus(PLAIN.replace("\"vnet\"", "\"apiServerLB\":{\"type\":\"Internal\"},\"vnet\""));
    untilSaid(run, "LoadBalancersReady", "10.0.0.100");

    edit(run, network -> network.apiServerLB.frontendIPs.getFirst().privateIP = "192.168.0.9");
    untilReady(run);

    String id = ArmType.DNS_RECORD.id(AzureFixture.SUBSCRIPTION, "demo", "demo.capz.io/apiserver");
    assertThat(
            AzureCalls.get(fixture.calls(), AzureFixture.ACCOUNT, ArmType.DNS_RECORD, id)
                .findValuesAsText("ipv4Address"))
        .containsExactly("192.168.0.9");
  }

  @Test
  void aMissingGroupOfTheNetworkComesAndGoesWithTheCluster() {
    ProviderRun run = declare(IN_OTHER_GROUP);
    untilReady(run);
    assertThat(live())
        .filteredOn(entry -> entry.id().endsWith("/wires"))
        .extracting(entry -> entry.tags().get(AzureTags.OWNER_UID))
        .as("a mark that release 0.5 leaves alone")
        .containsExactly(run.clusterObject().getMetadata().getUid() + "-network");
    run.restart();

    run.delete();

    assertThat(live()).isEmpty();
  }

  @Test
  void theNetworksGroupStaysWhileItHoldsAResourceOfOthers() {
    ProviderRun run = declare(IN_OTHER_GROUP);
    untilReady(run);
    make("wires", ArmType.ROUTE_TABLE, "theirs", "{}");

    run.deleteCluster();
    run.until("the cluster is gone", run::gone);

    assertThat(namesLeft()).containsExactlyInAnyOrder("wires", "theirs");
  }

  /** The identity may have rights on the network alone. */
  @Test
  void anExistingGroupOfTheNetworkIsNoPartOfTheCluster() {
    ProviderRun run = declare(IN_OTHER_GROUP);
    make("wires", ArmType.GROUP, "", "{}");
    untilReady(run);
    assertThat(run.clusterParts().values())
        .filteredOn(part -> part.kind().equals(ArmType.GROUP.part()))
        .hasSize(1);

    run.deleteCluster();
    run.until("the cluster is gone", run::gone);

    assertThat(namesLeft()).containsExactly("wires");
  }

  @Test
  void anIdentifierChangesOnlyWithTheNameThatItEndsIn() {
    String other = ArmType.ROUTE_TABLE.id(AzureFixture.SUBSCRIPTION, "demo", "other");
    ProviderRun run =
        declare(
            """
            "networkSpec":{"subnets":[{"name":"a","role":"cluster","routeTable":{"name":"r","id":"%s"}}]}
            """
                .formatted(other));
    untilReady(run);
    assertThat(network(run).subnets.getFirst().routeTable.id).isEqualTo(other);

    edit(
        run,
        network -> {
          SubnetSpec subnet = network.subnets.getFirst();
          subnet.routeTable.name = "next";
          subnet.natGateway.name = "next";
          subnet.natGateway.ip.name = "next";
        });
    untilReady(run);

    assertThat(network(run).subnets.getFirst().routeTable.id).isEqualTo(other);
    assertThat(network(run).subnets.getFirst().natGateway.id).endsWith("/next");
  }

  private List<String> namesLeft() {
    return live().stream().map(entry -> entry.id().replaceFirst(".*/", "")).toList();
  }

  private ProviderRun declare(String fields) {
    return ProviderRun.of(fixture, cloud, AzureNetworksFixture.objects(AzureFixture.NAME, fields));
  }

  private ProviderRun inCampus(String fields) {
    ProviderRun run = declare(fields);
    make(ArmType.GROUP, "", "{}");
    make(
        ArmType.NETWORK, "campus", "{\"addressSpace\":{\"addressPrefixes\":[\"192.168.0.0/20\"]}}");
    for (int i = 0; i < 3; i++) {
      make(ArmType.SUBNET, "campus/s" + i, "{\"addressPrefix\":\"192.168.%d.0/24\"}".formatted(i));
    }
    return run;
  }

  private void make(ArmType type, String name, String properties) {
    make("demo", type, name, properties);
  }

  private void make(String group, ArmType type, String name, String properties) {
    AzureCalls.put(
        fixture.calls(),
        AzureFixture.ACCOUNT,
        type,
        type.id(AzureFixture.SUBSCRIPTION, group, name),
        "{\"location\":\"westeurope\",\"properties\":%s}".formatted(properties));
  }

  private static void untilReady(ProviderRun run) {
    run.tick();
    run.until(
        "the cluster is ready", () -> run.cluster().getProvisioned() && run.complaints().isEmpty());
  }

  /** An edit that goes through admission. */
  private static void edit(ProviderRun run, Consumer<NetworkSpec> change) {
    AzureCluster stored = run.object(AzureCluster.class, AzureFixture.NAME);
    AzureCluster sent = Mapper.copy(stored, AzureCluster.class);
    change.accept(sent.getSpec().networkSpec);
    ObjectNode admitted =
        Admission.admit(
                Kinds.of(AzureCluster.class),
                Mapper.toTree(sent),
                Optional.of(Mapper.toTree(stored)),
                FieldValidation.STRICT)
            .object();
    run.edit(stored, next -> next.setSpec(Mapper.fromTree(admitted, AzureCluster.class).getSpec()));
  }

  private static SubnetSpec subnet(String name, String range) {
    SubnetSpec subnet = new SubnetSpec();
    subnet.name = name;
    subnet.role = "node";
    subnet.cidrBlocks = List.of(range);
    return subnet;
  }

  private static NetworkSpec network(ProviderRun run) {
    return run.object(AzureCluster.class, AzureFixture.NAME).getSpec().networkSpec;
  }

  private static List<String> ranges(ProviderRun run) {
    return Stream.concat(
            network(run).vnet.cidrBlocks.stream(),
            network(run).subnets.stream().flatMap(subnet -> subnet.cidrBlocks.stream()))
        .toList();
  }
}
