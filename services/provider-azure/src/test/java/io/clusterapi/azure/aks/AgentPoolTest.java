package io.clusterapi.azure.aks;

import static io.clusterapi.azure.aks.AgentPoolFixture.NEXT;
import static io.clusterapi.azure.aks.AksFixture.agentPool;
import static io.clusterapi.provider.contract.ProviderFixture.NAME;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.azure.lifecycle.aks.AsoAdapters;
import io.clusterapi.azure.planning.aks.AgentPool;
import io.clusterapi.events.MachinePoolDesired;
import io.clusterapi.events.Meta;
import io.clusterapi.events.PoolInstancesDesired;
import io.clusterapi.events.PoolInstancesObserved;
import io.clusterapi.model.Groups;
import io.clusterapi.model.infrastructure.azure.AzureASOManagedControlPlane;
import io.clusterapi.model.infrastructure.azure.AzureASOManagedMachinePool;
import io.clusterapi.provider.contract.PoolContract;
import io.clusterapi.provider.contract.PoolRun;
import io.clusterapi.provider.contract.ProviderRun;
import io.clusterapi.rollout.PoolSettings;
import io.clusterapi.rollout.PoolTerms;
import io.clusterapi.simulator.azure.aks.AksControls;
import io.clusterapi.simulator.cloud.Fault;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("ci")
class AgentPoolTest extends PoolContract<AgentPoolFixture> {
  private static final Duration A_WHILE = Duration.ofMinutes(3);
  private static final String POOLS = AksFixture.CLUSTERS + "/agentPools";
  private static final String USER = "mode: User, ";

  private ProviderRun run;

  AgentPoolTest() {
    super(new AgentPoolFixture());
  }

  private PoolRun start(String name, String spec, int count) {
    if (run == null) {
      run = cluster();
    }
    PoolRun pool = new PoolRun(run, agentPool(NAME, name, spec));
    pool.start(count);
    return pool;
  }

  private PoolRun running(String spec, int count) {
    PoolRun pool = start("work", spec, count);
    pool.untilRunning(count);
    return pool;
  }

  private void edit(PoolRun pool, String spec) {
    pool.edit(
        AzureASOManagedMachinePool.class,
        next -> next.getSpec().resources = agentPool(NAME, "work", spec).getSpec().resources);
    run.during(A_WHILE);
  }

  private AksControls aks() {
    return cloud.simulator().aks();
  }

  private int calls(String call) {
    return cloud.simulator().faults().calls().getOrDefault(call, 0);
  }

  private int writes() {
    return fixture.changingCalls().stream().mapToInt(this::calls).sum();
  }

  private void assertNoWrite() {
    int before = writes();
    run.during(A_WHILE);
    assertThat(writes()).as("writes of pools").isEqualTo(before);
  }

  private PoolInstancesObserved report(String pool) {
    return run.snapshot()
        .view(PoolInstancesObserved.class, "AzureASOManagedMachinePool", pool)
        .orElseThrow();
  }

  private PoolTerms terms(String pool) {
    return PoolTerms.of(report(pool).getMeta().getAnnotations()).orElseThrow();
  }

  private PoolInstancesDesired.Builder request(String pool) {
    return PoolInstancesDesired.newBuilder(
        run.snapshot().view(PoolInstancesDesired.class, "MachinePool", pool).orElseThrow());
  }

  private void publishOwner(String pool, Consumer<Meta> change) {
    Meta meta = request(pool).build().getMeta();
    change.accept(meta);
    run.snapshot()
        .publish(
            MachinePoolDesired.newBuilder()
                .setMeta(meta)
                .setReplicas(1)
                .setVersion(fixture.version())
                .build());
    run.during(A_WHILE);
  }

  private void discard(String pool) {
    run.snapshot().publish(request(pool).setDiscarded(true).build());
  }

  private void untilGone(String pool) {
    run.until(
        pool + " is gone",
        () -> run.snapshot().lookUp(AzureASOManagedMachinePool.class, pool).isEmpty());
  }

  @Test
  void aSpotPoolLosesItsDeclaredLabelsTaintsAndTagsButKeepsThoseOfAks() {
    String spot = USER + "scaleSetPriority: Spot, spotMaxPrice: -1";
    PoolRun pool =
        running(
            spot + ", nodeLabels: {team: a}, nodeTaints: ['team=a:NoSchedule'], tags: {team: a}",
            1);
    assertNoWrite();

    edit(pool, spot);

    assertThat(fixture.describe("work").toString())
        .doesNotContain("team")
        .contains("scalesetpriority=spot");
    assertNoWrite();
  }

  @Test
  void aWindowsPoolWithOmittedDefaultsScalesToZeroAndBack() {
    PoolRun pool =
        running(
            USER + "osType: Windows, scaleSetPriority: Regular, osDiskSizeGB: 0, nodeTaints: []",
            2);
    pool.release(pool.ids().getFirst());
    pool.scale(0);
    run.during(A_WHILE);
    assertNoWrite();

    pool.scale(1);

    assertThat(pool.ids().getFirst()).contains("/resourceGroups/mc_demo_demo_westeurope/");
  }

  @Test
  void theAutoscalersCountStaysUntilMachineSvcHasTakenItOver() {
    String scaled = USER + "enableAutoScaling: true, minCount: 1, maxCount: 5";
    PoolRun pool = running(USER, 2);
    edit(pool, scaled);
    assertThat(terms("work").autoscaled()).isTrue();
    aks().autoscale(NAME, "work", 4);
    assertNoWrite();
    assertThat(report("work").getCapacity()).isEqualTo(4);
    pool.change(request -> request.setAutoscaled(true));
    edit(pool, scaled + ", nodeLabels: {team: a}");

    edit(pool, USER);

    assertThat(AgentPool.hasAutoscaler(fixture.describe("work"))).isFalse();
    assertThat(pool.ids()).hasSize(4);
    pool.change(request -> request.setAutoscaled(false));
    pool.scale(1);
  }

  @Test
  void aVersionWaitsForTheControlPlaneAndAnAutomaticUpgradeStays() {
    PoolRun pool = running(USER, 1);
    pool.requestVersion("v1.36.1");
    pool.untilSaid("1.36.1 until the control plane, which runs 1.36.0");
    pool.scale(2);
    assertThat(AsoAdapters.FAMILY.firstPools().findLagging("1.37", run.snapshot())).isEmpty();
    assertThat(AsoAdapters.FAMILY.firstPools().findLagging("1.38", run.snapshot())).isPresent();

    aks().upgrade(NAME, "1.36.2");
    pool.untilVersion("v1.36.2");
    pool.scale(3);
    run.during(A_WHILE);

    assertNoWrite();
    assertThat(fixture.describe("work").path("orchestratorVersion").asText()).isEqualTo("1.36.2");
    assertThat(pool.outdated()).isEmpty();
  }

  @Test
  void theWorkloadRuntimeChangesInPlace() {
    PoolRun pool = running(USER + "workloadRuntime: WasmWasi", 1);
    edit(pool, USER + "workloadRuntime: OCIContainer");

    assertThat(fixture.describe("work").path("workloadRuntime").asText()).isEqualTo("OCIContainer");
  }

  @Test
  void aHoldKeepsVersionAndImageBackButNeitherSizeNorLabels() {
    PoolRun pool = running(USER + "osSKU: Ubuntu", 1);
    pool.change(request -> request.getMeta().setAnnotations(Map.of(PoolSettings.RELEASED, "")));
    pool.requestVersion(NEXT);
    pool.scale(2);
    edit(pool, USER + "osSKU: AzureLinux, nodeLabels: {team: a}");
    assertThat(fixture.describe("work").toString())
        .contains("team")
        .doesNotContain("1.36.0", "AzureLinux");
    PoolSettings settings =
        PoolSettings.of(report("work").getMeta().getAnnotations()).orElseThrow();
    assertThat(settings.waits()).isTrue();

    pool.change(request ->
        request.getMeta().setAnnotations(Map.of(PoolSettings.RELEASED, settings.fingerprint())));

    pool.untilVersion(NEXT);
    assertThat(fixture.describe("work").path("osSKU").asText()).isEqualTo("AzureLinux");
  }

  @Test
  void aFailedCreationAndAFailedUpgradeShowTheirCausesAndAreRepeated() {
    PoolRun pool = start("work", USER, 1);
    aks().failNext(NAME, "AllocationFailed");
    pool.untilSaid("AllocationFailed");
    pool.untilRunning(1);
    run.during(A_WHILE);
    aks().failNext(NAME, "PodDrainFailure");
    pool.requestVersion(NEXT);
    pool.untilSaid("PodDrainFailure");
    assertThat(pool.outdated()).hasSize(1);

    pool.untilVersion(NEXT);

    assertThat(report("work").getReady().getMessage()).isEmpty();
  }

  @Test
  void providerIdsFollowTheAutoscalerWhileAksRefusesAWrite() {
    String scaled = USER + "enableAutoScaling: true, minCount: 2, maxCount: 5";
    PoolRun pool = start("work", scaled + ", tags: {team: a}", 1);
    pool.untilRunning(2);
    aks().busy(NAME, true);
    int before = writes();
    edit(pool, scaled);
    pool.untilSaid("OperationNotAllowed");
    assertThat(writes() - before).isLessThan(6);

    aks().autoscale(NAME, "work", 3);
    pool.untilRunning(3);

    aks().busy(NAME, false);
    run.until("the tag is gone", () -> !fixture.describe("work").path("tags").has("team"));
  }

  @Test
  void aStoppedClusterGetsNoWrite() {
    PoolRun pool = running(USER, 1);
    aks().stop(NAME);
    assertNoWrite();
    pool.untilSaid("is stopped");

    aks().start(NAME);

    pool.scale(2);
  }

  @Test
  void aNamesakeIsNeitherChangedNorDeleted() {
    run = cluster();
    fixture.put("work", USER + "count: 1, vmSize: Standard_D2s_v3");
    start("work", USER, 2).untilSaid("does not belong to this object");

    discard("work");
    untilGone("work");

    assertThat(writes()).isOne();
  }

  @Test
  void mistakesAcrossObjectsAreNamed() {
    PoolRun counted = start("counted", USER + "count: 3", 1);
    publishOwner("counted", _ -> {});
    counted.untilSaid("spec.resources[0].spec.count is 3, but MachinePool counted declares 1");
    new PoolRun(run, agentPool("other", "stray", USER))
        .untilSaid("references ManagedCluster other");
    assertThat(writes()).isZero();

    PoolRun pool = start("work", USER, 1);
    pool.change(request -> request.setFailureDomains(List.of("2")));
    pool.untilRunning(1);
    publishOwner(
        "work", meta -> meta.setAnnotations(Map.of(Groups.RESTARTED_AT_ANNOTATION, "now")));
    pool.untilSaid("AKS does not support a rolling restart of MachinePool work");
    pool.change(request -> request.setFailureDomains(List.of("1")));
    pool.untilSaid("AKS cannot move an agent pool out of its original zones [2]");
  }

  @Test
  void aPoolWithOtherCredentialsIsNotEvenCreatedWithTheCluster() {
    AzureASOManagedMachinePool pool = agentPool(NAME, "work", USER);
    pool.getSpec()
        .resources
        .getFirst()
        .withObject("/metadata/annotations")
        .put("serviceoperator.azure.com/credential-from", "mine");
    run = provisioned(AgentPoolFixture.declare(pool).toArray(HasMetadata[]::new));
    run.during(A_WHILE);

    assertThat(report("work").getReady().getMessage()).contains("references Secret mine");
    assertThat(made(POOLS)).isOne();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aPoolThatIsDeletedDuringTheClustersCreationDoesNotStay(boolean answered) {
    run = run(AgentPoolFixture.declare(agentPool(NAME, "work", USER)).toArray(HasMetadata[]::new));
    if (!answered) {
      faults(once("containerservice:PUT managedClusters", Fault.Kind.FAIL_AFTER));
    }
    run.until("AKS has both pools", () -> count(POOLS) == 2);

    discard("work");
    untilGone("work");
    run.during(A_WHILE);

    assertThat(count(POOLS)).isOne();
  }

  @Test
  void theOnlyMachineOfASystemPoolGetsItsSuccessorFirst() {
    PoolRun pool = running("mode: System", 1);

    pool.release(pool.ids().getFirst());
    run.during(A_WHILE);

    assertThat(pool.ids()).hasSize(1);
    assertThat(pool.started()).isEqualTo(2);
  }

  @Test
  void theLastSystemPoolsWaitForAnother() {
    running("mode: System", 1);
    assertThat(terms("work").keptBecause())
        .as("before the provider hears of a deletion")
        .isNotNull();
    publishOwner("work", meta -> meta.setDeletedAt(run.now()));
    assertThat(terms("work").keptBecause()).isNull();
    publishOwner("system", meta -> meta.setDeletedAt(run.now()));
    assertThat(terms("system").keptBecause()).contains("last System pool");
    discard("work");
    untilGone("work");
    discard("system");
    assertNoWrite();
    assertThat(report("system").getReady().getMessage()).contains("last System pool");

    start("next", "mode: System", 1);

    untilGone("system");
    assertThat(count(POOLS)).isOne();
  }

  @Test
  void twentyPoolsComeAndGoWithTheirClusterAndShareItsRead() {
    HasMetadata[] pools =
        IntStream.range(1, 20)
            .mapToObj(i -> agentPool(NAME, "p" + i, USER))
            .toArray(HasMetadata[]::new);
    run = provisioned(AgentPoolFixture.declare(pools).toArray(HasMetadata[]::new));
    run.snapshot().publish(request("p1").setCapacity(30).build());
    run.until(
        "all have their machines",
        () ->
            run.snapshot().views(PoolInstancesObserved.class).stream()
                    .mapToInt(pool -> pool.getInstances().size())
                    .sum()
                == 49);
    run.during(A_WHILE);
    int before = calls("containerservice:GET managedClusters");
    run.during(A_WHILE);
    assertThat(calls("containerservice:GET managedClusters") - before).isLessThanOrEqualTo(8);

    run.deleteCluster();
    run.until("the cluster is gone", run::gone);

    assertThat(writes()).isOne();
    assertThat(live()).isEmpty();
  }

  @Test
  void aPoolAtTheLimitOfTheSkewTakesAStepBetween() {
    List<HasMetadata> declared = AgentPoolFixture.declare();
    ((AzureASOManagedControlPlane) declared.get(1)).getSpec().version = fixture.version();
    run = provisioned(declared.toArray(HasMetadata[]::new));
    PoolRun pool = start("work", USER, 1);
    pool.requestVersion("v1.33.3");
    pool.untilRunning(1);
    run.edit(AksFixture.plane(run), plane -> plane.getSpec().version = NEXT);
    untilSaid(run, "Agent pool work runs 1.33.3");

    pool.requestVersion(NEXT);

    pool.untilVersion(NEXT);
  }
}
