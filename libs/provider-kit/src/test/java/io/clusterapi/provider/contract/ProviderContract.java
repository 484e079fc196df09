package io.clusterapi.provider.contract;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.loop.testing.Samples;
import io.clusterapi.model.Mapper;
import io.clusterapi.provider.lifecycle.Marks;
import io.clusterapi.provider.part.PartState;
import io.clusterapi.simulator.cloud.LedgerEntry;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.DynamicContainer;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;

/**
 * The contract of every provider, under any fault: at most one resource for each part at any time,
 * at most one host for each machine, no leftovers after a deletion, and no change to other owners'
 * resources. The simulated cloud's ledger is the evidence. A provider's test subclasses this with
 * its fixture; most cases are derived from the provider's own calls.
 */
@TestInstance(Lifecycle.PER_CLASS)
public abstract class ProviderContract {
  /** The turns of a provider's further fixtures, which mostly repeat the calls of its first. */
  protected static final int FURTHER_FIXTURE = 7;

  /** The cases of a family in one run. */
  private static final int SAMPLE = 2;

  private final ProviderFixture fixture;
  private final Clouds clouds;
  private final ContractCases cases;
  private final LifeCases lives;
  private final int turns;

  protected ProviderContract(ProviderFixture fixture) {
    this(fixture, 1);
  }

  /**
   * @param turns in how many runs a family takes part once
   */
  protected ProviderContract(ProviderFixture fixture, int turns) {
    this.turns = turns;
    this.fixture = fixture;
    this.clouds = new Clouds(fixture);
    this.cases = new ContractCases(fixture, clouds);
    this.lives = new LifeCases(fixture, cases);
  }

  @AfterAll
  void stop() {
    clouds.close();
    fixture.close();
  }

  /**
   * One case of each family. Most families have a case for each call; AWS has fifty calls, and
   * their cases differ little.
   */
  @TestFactory
  List<DynamicContainer> keepsTheContract() {
    return families(inTurn -> inTurn.limit(1));
  }

  /** The rest of each family's sample, or of all its cases. */
  @Tag("ci")
  @TestFactory
  List<DynamicContainer> keepsMoreOfTheContract() {
    return families(inTurn -> (Samples.allRun() ? inTurn : inTurn.limit(SAMPLE)).skip(1));
  }

  @Tag("ci")
  @Test
  void aDeletionDestroysWhatItsPreviewShows() {
    Previews.withPlantedResources(fixture);
  }

  @Tag("ci")
  @TestFactory
  List<DynamicTest> aRejectedCallLeaksNothing() {
    return Samples.hasTurn("rejected", turns)
        ? Samples.of(cases.rejectedAndDeleted(), SAMPLE)
        : List.of();
  }

  @Tag("ci")
  @Test
  void deletingAClusterLeavesALaterNeighborWhole() {
    NeighborCases.theFirstIsDeleted(fixture);
  }

  @Tag("ci")
  @Test
  void deletingAClusterLeavesAnEarlierNeighborWhole() {
    NeighborCases.theSecondIsDeleted(fixture);
  }

  @Tag("ci")
  @Test
  void ownershipIsProvedAgainSoThatTheNextUserOfANameOrServerIsNotHarmed() {
    ReuseCases.withMachines(fixture);
  }

  @Tag("ci")
  @TestFactory
  List<DynamicTest> aSlowCloudGetsFewerCalls() {
    return oncePerClient(() -> CallCases.aSlowCloudGetsFewerCalls(cases.run(fixture.declared())));
  }

  @Tag("ci")
  @TestFactory
  List<DynamicTest> everyCallIsLoggedWithoutASecret() {
    return oncePerClient(() -> CallCases.everyCallIsLoggedWithoutASecret(fixture));
  }

  @TestFactory
  List<DynamicTest> noCaKeyIsReadableAfterTheJoinOrLeftAfterTheDeletion() {
    return oncePerClient(() -> new KeyCases(cases.run(fixture.declared())).noCopyStays());
  }

  /** All fixtures of a provider have the same client. */
  private List<DynamicTest> oncePerClient(Runnable test) {
    return turns == 1 ? withMachines(test) : List.of();
  }

  @TestFactory
  List<DynamicTest> aRefusedCredentialIsTriedTooSeldomToLockItsAccount() {
    return forEachLogin(LoginCases::aRefusedCredentialIsTriedSeldom);
  }

  @TestFactory
  List<DynamicTest> anEditedCredentialCountsAtOnce() {
    return forEachLogin(LoginCases::anEditedCredentialCountsAtOnce);
  }

  @TestFactory
  List<DynamicTest> anEmptyAccountChangesNothingAndTheRightOneHeals() {
    return withAccounts(Map.of("idle, scaling and deleting", AccountCases::idleScalingAndDeleting));
  }

  @Tag("ci")
  @TestFactory
  List<DynamicTest> aClusterStaysInItsAccount() {
    Map<String, Consumer<AccountCases>> stories = new TreeMap<>();
    stories.put("if an earlier release stored it", AccountCases::storedByAnEarlierRelease);
    stories.put("if the endpoint moves", AccountCases::movedEndpoint);
    stories.put("after a kill in a creation", AccountCases::killedInACreation);
    stories.put("until a user accepts another", AccountCases::accepted);
    if (fixture instanceof PoolFixture && !(fixture instanceof ManagedFixture)) {
      stories.put("with its pool", AccountCases::pool);
    }
    return withAccounts(stories);
  }

  private List<DynamicTest> withAccounts(Map<String, Consumer<AccountCases>> stories) {
    return stories.entrySet().stream()
        .filter(story -> Samples.hasTurn(story.getKey(), turns))
        .map(story ->
            DynamicTest.dynamicTest(
                story.getKey(), () -> AccountCases.play(fixture, story.getValue())))
        .toList();
  }

  /** A further fixture of a provider gets its credentials as the first does. */
  private List<DynamicTest> forEachLogin(Consumer<LoginCases> act) {
    return fixture.logins().stream()
        .filter(_ -> turns == 1)
        .map(login ->
            DynamicTest.dynamicTest(
                login.name(),
                () -> {
                  try (SimulatedCloud cloud = new SimulatedCloud(fixture)) {
                    act.accept(new LoginCases(fixture, login, cloud));
                  } finally {
                    login.write().accept(login.right());
                  }
                }))
        .toList();
  }

  @TestFactory
  List<DynamicTest> aSecondApplyOfTheUsersFileChangesNothing() {
    return new DeclarationCases(fixture, cases).secondApplies();
  }

  @TestFactory
  List<DynamicTest> noHostIsOutsideItsFailureDomainInSilence() {
    return new DeclarationCases(fixture, cases).placements();
  }

  @TestFactory
  List<DynamicTest> aMachineWithAProviderIdGetsNoSecondHost() {
    return withMachines(this::declareAProviderId);
  }

  /** A managed cluster has no single machines. */
  private List<DynamicTest> withMachines(Runnable test) {
    return fixture instanceof ManagedFixture
        ? List.of()
        : List.of(DynamicTest.dynamicTest("with machines", test::run));
  }

  private void declareAProviderId() {
    ProviderRun run = cases.run(fixture.declared());
    run.until("the cluster is provisioned", () -> run.cluster().getProvisioned());
    run.provision("w-0", false, "");
    HasMetadata machine = run.machineObject("w-0");
    ObjectNode named = Mapper.toTree(machine);
    named.withObjectProperty("spec").put("providerID", "cloud:///made-by-another");
    run.snapshot().put(Mapper.fromTree(named, machine.getClass()));

    run.until("it says why", () -> run.complaints().toString().contains("not create a duplicate"));

    assertThat(run.machineParts("w-0")).isEmpty();
    assertThat(run.surroundings().judge().hosts()).isZero();
    run.delete();
  }

  @Test
  void infrastructureOfAnotherProgramGoesWithItsClusterWithoutACall() {
    ProviderRun run = cases.run(fixture.declared());

    deleteAsManagedElsewhere(run);

    assertThat(run.attempts()).as("operations tried").isZero();
  }

  @Tag("ci")
  @Test
  void infrastructureThatWasHandedToAnotherProgramKeepsItsResources() {
    try (SimulatedCloud cloud = new SimulatedCloud(fixture)) {
      ProviderRun run = ProviderRun.of(fixture, cloud, fixture.declared());
      run.until("the cluster is provisioned", () -> run.cluster().getProvisioned());
      run.during(Duration.ofMinutes(2));
      List<String> parts = run.clusterParts().values().stream().map(PartState::id).toList();
      List<String> made = liveIds(run).stream().filter(parts::contains).toList();

      deleteAsManagedElsewhere(run);

      assertThat(liveIds(run).stream().filter(parts::contains)).hasSameSizeAs(made);
    }
  }

  private static void deleteAsManagedElsewhere(ProviderRun run) {
    for (HasMetadata object : run.clusterObjects()) {
      run.edit(object, next -> Marks.annotate(next, Marks.MANAGED_BY, "terraform"));
    }
    run.tick();
    run.deleteCluster();
    run.until("the infrastructure cluster is gone", run::gone);
  }

  private static List<String> liveIds(ProviderRun run) {
    return run.surroundings().judge().left().stream().map(LedgerEntry::id).toList();
  }

  @Test
  void objectsThatAreDeclaredAgainAdoptTheirResourcesAndDeleteThem() {
    if (fixture instanceof ManagedFixture) {
      RedeclarationCases.aManagedClusterIsAdopted(cases.run(fixture.declared()));
    } else {
      RedeclarationCases.successorsAdoptAndDeleteEverything(cases.run(fixture.declared()));
    }
  }

  @Tag("ci")
  @Test
  void anInfrastructureClusterOfAnotherNameAdoptsItsClustersResources() {
    RedeclarationCases.theClustersNameDecides(cases.run(fixture.declared()));
  }

  @Tag("ci")
  @Test
  void aClusterThatIsRestoredOnAnotherPlaneStopsBeforeAnythingIsMade() {
    RedeclarationCases.anotherPlaneStops(fixture);
  }

  @Tag("ci")
  @TestFactory
  List<DynamicTest> aLaterNamespaceOfTheSameNameAdoptsNothing() {
    return withMachines(this::declareInALaterNamespace);
  }

  private void declareInALaterNamespace() {
    try (SimulatedCloud cloud = new SimulatedCloud(fixture)) {
      RedeclarationCases.aLaterNamespaceOfTheSameNameAdoptsNothing(
          ProviderRun.of(fixture, cloud, fixture.declared()));
    }
  }

  private List<DynamicContainer> families(UnaryOperator<Stream<DynamicTest>> choice) {
    return Arrays.stream(Family.values())
        .filter(family -> Samples.hasTurn(family.name(), turns))
        .map(family ->
            DynamicContainer.dynamicContainer(
                family.title(),
                choice.apply(Samples.inTurn(family.all(cases, lives), SAMPLE).stream())))
        .toList();
  }
}
