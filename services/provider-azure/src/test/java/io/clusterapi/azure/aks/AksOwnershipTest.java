package io.clusterapi.azure.aks;

import static io.clusterapi.azure.aks.AksFixture.network;
import static io.clusterapi.azure.aks.AksFixture.settle;
import static io.clusterapi.azure.aks.AksFixture.subnet;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.azure.WorkloadResources;
import io.clusterapi.azure.cloud.AzureHostInventory;
import io.clusterapi.azure.planning.ArmType;
import io.clusterapi.azure.planning.AzureTags;
import io.clusterapi.model.infrastructure.azure.AzureASOManagedCluster;
import io.clusterapi.provider.contract.Previews;
import io.clusterapi.provider.contract.ProviderRun;
import io.clusterapi.simulator.cloud.Fault;
import io.clusterapi.simulator.cloud.LedgerEntry;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("ci")
class AksOwnershipTest extends OnAks {
  private static final String NETWORKS = "Microsoft.Network/virtualNetworks";
  private static final String SUBNETS = NETWORKS + "/subnets";

  private static ObjectNode with(String policy, ObjectNode entry) {
    entry
        .withObject("/metadata")
        .set("annotations", AksFixture.yaml("serviceoperator.azure.com/reconcile-" + policy));
    return entry;
  }

  private void makeNetworkByHand(String subnet) {
    makeByHand(ArmType.GROUP, "", "location: westeurope");
    makeByHand(
        ArmType.NETWORK,
        "net",
        "{location: westeurope, properties: {addressSpace: {addressPrefixes: [10.224.0.0/12]}}}");
    makeByHand(ArmType.SUBNET, "net/" + subnet, "properties: {addressPrefix: 10.230.0.0/16}");
  }

  private static void declareNetwork(ProviderRun run, JsonNode... entries) {
    run.edit(
        run.object(AzureASOManagedCluster.class, "demo"),
        next ->
            next.getSpec().resources =
                Stream.concat(Stream.<JsonNode>of(AksFixture.group()), Stream.of(entries))
                    .toList());
  }

  @Test
  void anothersNetworkAndSubnetAreRefusedUntilTheyAreOnlyRead() {
    ProviderRun run = begin("", network("net"), subnet("net"));
    makeNetworkByHand("nodes");
    List<LedgerEntry> before = live();
    untilSaid(run, "VirtualNetwork net", "reconcile-policy: skip");
    declareNetwork(run, with("policy: skip", network("net")), subnet("net"));
    untilSaid(run, "VirtualNetworksSubnet nodes", "reconcile-policy: skip");
    declareNetwork(
        run, with("policy: skip", network("net")), with("policy-if-exists: skip", subnet("net")));
    settle(run);
    run.during(A_ROUND);
    remove(run);
    assertThat(live()).isEqualTo(before);
    assertThat(calls("network:PUT virtualNetworks")).isOne();
    assertThat(calls("network:PUT virtualNetworks/subnets")).isOne();
  }

  @Test
  void anOwnSubnetLeavesAnothersNetworkAlsoAfterALostAnswer() {
    ProviderRun run = begin("");
    declareNetwork(run, with("policy: skip", network("net")), subnet("net"));
    makeNetworkByHand("theirs");
    List<LedgerEntry> before = live();
    faults(once("network:PUT virtualNetworks/subnets", Fault.Kind.FAIL_AFTER));
    run.until("the subnet exists", () -> count(SUBNETS) == 2);
    run.restart();
    settle(run);
    remove(run);
    assertThat(live()).isEqualTo(before);
  }

  @Test
  void anothersSubnetOutlivesAnEditAndKeepsNetworkAndGroup() {
    ProviderRun run = ready("", network("net"), subnet("net"));
    makeByHand(ArmType.SUBNET, "net/theirs", "properties: {addressPrefix: 10.230.0.0/16}");
    ObjectNode tagged = network("net");
    tagged.withObject("/spec/tags").put("team", "a");
    declareNetwork(run, tagged, subnet("net"));
    run.during(Duration.ofMinutes(1));
    assertThat(calls("network:PUT virtualNetworks")).isEqualTo(2);
    assertThat(count(SUBNETS)).isEqualTo(2);
    remove(run);
    assertThat(live())
        .extracting(entry -> entry.id().replaceFirst(".*/", ""))
        .containsExactlyInAnyOrder("demo", "net", "theirs");
  }

  @Test
  void aRemovedEntryIsDeletedAndAPolicyCountsEvenIfItComesWithTheDeletion() {
    ProviderRun run = ready("", network("net"), subnet("net"));
    declareNetwork(run, network("net"));
    run.until("the subnet is gone", () -> count(SUBNETS) == 0);
    declareNetwork(run, with("policy: detach-on-delete", network("net")));
    remove(run);
    assertThat(count(NETWORKS)).isOne();
  }

  @Test
  void aMissingOwnerIsNamedAndDeletesNothing() {
    ProviderRun run = ready("", network("net"), subnet("net"));
    declareNetwork(run, subnet("net"));
    untilSaid(run, "spec.resources[1].spec.owner", "VirtualNetwork net");
    run.during(Duration.ofMinutes(1));
    assertThat(count(SUBNETS)).isOne();
    run.delete();
  }

  @Test
  void aClusterWithoutTheTagIsNeitherChangedNorDeletedNorOpened() {
    ProviderRun run = ready("");
    fixture.changeInAzure("{}", "/tags/" + AzureTags.OWNER_UID);
    declare(
        run,
        "tags: {team: b}, operatorSpec: {secrets: {adminCredentials: {name: demo-admin, key: a}}}");
    untilSaid(run, "lacks the ownership tag");
    assertThat(calls("containerservice:POST managedClusters/listClusterAdminCredential")).isOne();
    remove(run);
    assertThat(calls(PUT)).isEqualTo(2);
    assertThat(count(AksFixture.CLUSTERS)).isOne();
  }

  @Test
  void theInventoryOfARestoredPlaneShowsTheClusterWithItsMark() {
    ProviderRun run = ready("");
    assertThat(new AzureHostInventory(fixture.calls()).list(AksFixture.LOGIN))
        .singleElement()
        .asString()
        .contains(AksFixture.plane(run).getMetadata().getUid());
  }

  @Test
  void aVolumeHoldsTheDeletionUntilTheUserConsents() {
    ProviderRun run = ready("");
    String disk = fixture.inNodeGroup().disk();
    String advice = "AzureASOManagedControlPlane demo with azure.clusterapi.io/delete-volumes=true";
    assertThat(Previews.take(run).parts())
        .filteredOn(entry -> entry.id().equals(disk))
        .singleElement()
        .satisfies(entry -> assertThat(entry.detail()).contains("the deletion waits", advice));
    faults(fault("compute:GET disks", Fault.Kind.ERROR, 1, 0));

    run.deleteCluster();

    untilSaid(run, "cannot tell whether", "contains volumes");
    faults();
    untilSaid(run, "pvc-1", "move them to another resource group", advice);
    run.during(Duration.ofMinutes(2));
    assertThat(live()).map(LedgerEntry::id).contains(disk);

    WorkloadResources.consent(run, AksFixture.plane(run), "true");
    run.until("the cluster is gone", run::gone);
    assertThat(live()).isEmpty();
  }
}
