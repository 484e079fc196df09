package io.clusterapi.azure.aks;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.azure.AzureFixture;
import io.clusterapi.azure.cloud.AzureHostInventory;
import io.clusterapi.azure.lifecycle.aks.DeprecatedAdapters;
import io.clusterapi.azure.planning.AksAccounts;
import io.clusterapi.azure.planning.ArmType;
import io.clusterapi.events.ClusterDesired;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.model.infrastructure.azure.AzureClusterIdentity;
import io.clusterapi.model.infrastructure.azure.AzureManagedCluster;
import io.clusterapi.model.infrastructure.azure.AzureManagedControlPlane;
import io.clusterapi.model.infrastructure.azure.AzureManagedMachinePool;
import io.clusterapi.provider.contract.PoolRun;
import io.clusterapi.provider.contract.ProviderRun;
import io.clusterapi.provider.part.Account;
import io.clusterapi.provider.part.Parts;
import io.clusterapi.simulator.cloud.Fault;
import io.clusterapi.simulator.cloud.LedgerEntry;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The deprecated kinds run on the controllers of their successors. */
@Tag("ci")
class AzureManagedKindsTest extends OnAks {
  private static final String NEXT = "v1.34.3";

  @Test
  void aClusterScalesUpgradesRestsAndLeavesNothing() {
    ProviderRun run =
        beginWith(
            """
            sshPublicKey: '', oidcIssuerProfile: {enabled: true}, additionalTags: {team: a},
            aadProfile: {managed: true, adminGroupObjectIDs: [00000000-0000-0000-0000-000000000009]},
            disableLocalAccounts: true, autoscalerProfile: {}, autoUpgradeProfile: {upgradeChannel: patch},
            virtualNetwork: {resourceGroup: Our_Networks,
              subnet: {serviceEndpoints: [{service: Microsoft.Storage, locations: [westeurope]}]}}
            """);
    AksFixture.settle(run);
    assertThat(plane(run).getStatus().conditions)
        .map(condition -> condition.type + "=" + condition.status)
        .contains(
            "Ready=True",
            "ResourceGroupReady=True",
            "VNetReady=True",
            "SubnetsReady=True",
            "ManagedClusterRunning=True");
    assertThat(plane(run).getStatus().oidcIssuerProfile.issuerURL).startsWith("https://");
    assertThat(run.object(AzureManagedCluster.class, "demo").getSpec().controlPlaneEndpoint.host)
        .isEqualTo(fixture.describe().at("/properties/fqdn").asText());
    assertThat(run.clusterParts().get("secret/demo-kubeconfig-user").ready()).isTrue();

    PoolRun pool =
        addPool(
            run,
            "osDiskSizeGB: 0, taints: [{key: a, value: b, effect: NoSchedule}], kubeletConfig: {podMaxPids: 99}");
    pool.scale(2);
    assertThat(run.object(AzureManagedMachinePool.class, "work").getSpec().providerIDList)
        .hasSameElementsAs(pool.ids());
    run.edit(plane(run), next -> next.getSpec().version = NEXT);
    run.until("it is upgraded", () -> NEXT.equals(plane(run).getStatus().version));
    pool.requestVersion(NEXT);
    pool.untilVersion(NEXT);
    AksFixture.settle(run);
    assertThat(plane(run).getStatus().autoUpgradeVersion).isEqualTo(NEXT);

    int before = writes();
    run.restart();
    run.during(A_ROUND);
    assertThat(writes()).isEqualTo(before);
    pool.change(request -> request.setDiscarded(true));
    remove(run);
    assertThat(live()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"theirs", "missing"})
  void anExistingGroupAndNetworkAreUsedAndStayAsTheyAre(String subnet) {
    ProviderRun run =
        beginWith(
            "additionalTags: {team: a}, virtualNetwork: {name: net, subnet: {name: %s}}"
                .formatted(subnet));
    makeByHand(ArmType.GROUP, "", "location: westeurope");
    makeByHand(
        ArmType.NETWORK,
        "net",
        "{location: westeurope, properties: {addressSpace: {addressPrefixes: [10.128.0.0/9]}}}");
    makeByHand(ArmType.SUBNET, "net/theirs", "properties: {addressPrefix: 10.230.0.0/16}");
    List<LedgerEntry> before = live();

    AksFixture.settle(run);
    PoolRun pool = addPool(run, "subnetName: theirs");
    assertThat(fixture.describe().findValuesAsText("vnetSubnetID"))
        .map(id -> id.replaceFirst(".*/", ""))
        .containsExactlyInAnyOrder(subnet, "theirs");
    pool.change(request -> request.setDiscarded(true));
    remove(run);

    assertThat(live()).isEqualTo(before);
    assertThat(calls("network:PUT virtualNetworks")).isOne();
    assertThat(calls("network:PUT virtualNetworks/subnets"))
        .isEqualTo(subnet.equals("theirs") ? 1 : 2);
  }

  @Test
  void nothingIsMadeUntilTheIdentityAndTheClustersRangeFit() {
    ProviderRun run = beginWith("dnsServiceIP: 172.20.5.10");
    allow(run, "other");
    untilSaid(run, "does not allow the namespace default");
    allow(run, "default");
    untilSaid(run, "spec.dnsServiceIP is 172.20.5.10");
    assertThat(cloud.simulator().faults().calls()).isEmpty();

    ClusterDesired cluster = run.snapshot().view(ClusterDesired.class).orElseThrow();
    run.snapshot()
        .publish(
            ClusterDesired.newBuilder(cluster).setServiceCidrs(List.of("172.20.0.0/16")).build());
    AksFixture.settle(run);
    assertThat(fixture.describe().at("/properties/networkProfile/dnsServiceIP").asText())
        .isEqualTo("172.20.5.10");
  }

  @Test
  void anIdentityThatIsNotLentNeitherScalesNorDeletes() {
    ProviderRun run = beginWith("");
    AksFixture.settle(run);
    PoolRun pool = addPool(run, "");
    int before = writes();

    run.edit(plane(run), next -> next.getSpec().identityRef.namespace = "other");
    pool.change(request -> request.setCapacity(3));
    untilSaid(run, "other/id is missing or does not allow");
    IntStream.range(0, 20).forEach(_ -> run.tick());
    pool.change(request -> request.setDiscarded(true));
    run.deleteCluster();
    IntStream.range(0, 20).forEach(_ -> run.tick());

    assertThat(writes()).isEqualTo(before);
  }

  @Test
  void onlyAListedNamespaceGetsTheTokenOfALentIdentity() {
    AzureManagedControlPlane plane =
        AzureManagedFiles.plane(
            "disableLocalAccounts: true, aadProfile: {managed: true, adminGroupObjectIDs: []}");
    plane.getSpec().identityRef.namespace = "lender";
    AzureClusterIdentity identity = fixture.as(AzureFixture.IDENTITY);
    ClusterSnapshot snapshot = lending(identity, beginWith("").snapshot(), Parts.NONE);
    var adapter = DeprecatedAdapters.FAMILY.plane();

    assertThat(adapter.refusal(plane, snapshot).orElseThrow().message())
        .contains("spec.disableLocalAccounts", "lender/id");
    identity.getSpec().allowedNamespaces.list = List.of("default");
    assertThat(adapter.refusal(plane, snapshot)).isEmpty();
  }

  @Test
  void aStoredIdentityForAllNamespacesKeepsOnlyItsPresentUsers() {
    AzureManagedControlPlane plane = AzureManagedFiles.plane("");
    plane.getSpec().identityRef.namespace = "lender";
    AzureClusterIdentity identity = fixture.as(AzureFixture.IDENTITY);
    // Earlier releases stored no annotation.
    identity.getMetadata().setAnnotations(Map.of());
    ClusterSnapshot own = beginWith("").snapshot();
    var adapter = DeprecatedAdapters.FAMILY.plane();
    Parts served = Parts.NONE.plannedWith(adapter.account(plane, own));

    for (Parts parts : List.of(Parts.NONE, Parts.NONE.plannedWith(new Account("", "default/id")))) {
      assertThat(adapter.denial(plane, lending(identity, own, parts))).isPresent();
    }
    assertThat(adapter.denial(plane, lending(identity, own, served))).isEmpty();
    identity.getSpec().allowedNamespaces.list = List.of("lender");
    assertThat(adapter.denial(plane, lending(identity, own, served))).isPresent();
  }

  /** The harness has only one namespace. */
  private static ClusterSnapshot lending(
      AzureClusterIdentity identity, ClusterSnapshot own, Parts stored) {
    return (ClusterSnapshot)
        Proxy.newProxyInstance(
            ClusterSnapshot.class.getClassLoader(),
            new Class<?>[] {ClusterSnapshot.class},
            (_, method, arguments) ->
                switch (method.getName()) {
                  case "sharedIn" -> Optional.of(identity);
                  case "memory" -> Optional.of(stored);
                  default -> method.invoke(own, arguments);
                });
  }

  @Test
  void aRestoredPlaneSearchesWithoutTheRightToMachines() {
    AksFixture.settle(beginWith(""));
    Account account = DeprecatedAdapters.FAMILY.plane().account(AzureManagedFiles.plane(""), null);
    faults(
        new Fault(
            "compute:*",
            Fault.Kind.ERROR,
            null,
            0,
            null,
            0,
            403,
            "AuthorizationFailed",
            null,
            null));

    assertThat(new AzureHostInventory(fixture.calls()).list(account))
        .singleElement()
        .asString()
        .contains("/managedClusters/demo");
  }

  @Test
  void theAccountHasTheDeclaredCloud() {
    AzureManagedControlPlane plane = AzureManagedFiles.plane("azureEnvironment: AzureChinaCloud");

    assertThat(AksAccounts.environment(DeprecatedAdapters.FAMILY.plane().account(plane, null)))
        .isEqualTo("AzureChinaCloud");
  }

  private ProviderRun beginWith(String fields) {
    return run(AzureManagedFiles.cluster(fields, "").toArray(HasMetadata[]::new));
  }

  private static PoolRun addPool(ProviderRun run, String fields) {
    PoolRun pool = new PoolRun(run, AzureManagedFiles.pool("work", "mode: User, " + fields));
    pool.start(1);
    pool.requestVersion(AksFixture.VERSION);
    pool.untilRunning(1);
    return pool;
  }

  private static AzureManagedControlPlane plane(ProviderRun run) {
    return run.object(AzureManagedControlPlane.class, "demo");
  }

  private static void allow(ProviderRun run, String namespace) {
    run.edit(
        run.object(AzureClusterIdentity.class, "id"),
        next -> next.getSpec().allowedNamespaces.list = List.of(namespace));
  }

  private int writes() {
    return cloud.simulator().faults().calls().keySet().stream()
        .filter(call -> call.matches(".*:(PUT|PATCH|DELETE) .*"))
        .mapToInt(this::calls)
        .sum();
  }
}
