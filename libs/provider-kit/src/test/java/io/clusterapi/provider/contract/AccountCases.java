package io.clusterapi.provider.contract;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.loop.plan.Effect;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.move.Difference;
import io.clusterapi.provider.driver.AccountVerifier;
import io.clusterapi.provider.lifecycle.Marks;
import io.clusterapi.provider.part.AccountRecord;
import io.clusterapi.provider.part.PartState;
import io.clusterapi.provider.part.Parts;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The provider reaches an empty account: a second simulated cloud that takes its credentials. */
public final class AccountCases {
  /** Longer than a provider doubts that a resource is missing. */
  private static final Duration LONG = Duration.ofMinutes(3);

  private final ProviderFixture fixture;
  private final ProviderRun run;
  private final SimulatedCloud empty;
  private final Map<String, Integer> furnishing;

  private AccountCases(ProviderFixture fixture, SimulatedCloud own, SimulatedCloud empty) {
    this.fixture = fixture;
    this.empty = empty;
    this.furnishing = empty.simulator().faults().calls();
    this.run = ProviderRun.of(fixture, own, fixture.declared());
    run.create();
  }

  static void play(ProviderFixture fixture, Consumer<AccountCases> story) {
    try (SimulatedCloud empty = new SimulatedCloud(fixture);
        SimulatedCloud own = new SimulatedCloud(fixture)) {
      story.accept(new AccountCases(fixture, own, empty));
    }
  }

  /** The message of the infrastructure cluster's or the managed control plane's condition. */
  public static Optional<String> findMismatch(ProviderRun run) {
    return run.clusterObjects().stream()
        .flatMap(object -> Mapper.toTree(object).at("/status/conditions").valueStream())
        .filter(condition -> condition.path("reason").asText().equals(AccountRecord.MISMATCH))
        .map(condition -> condition.path("message").asText())
        .findFirst();
  }

  void idleScalingAndDeleting() {
    // The absence of a younger resource would not count anyway.
    run.during(Duration.ofMinutes(11));
    JsonNode status = Mapper.toTree(run.machineObject("cp-0")).path("status");
    nothingChanges(() -> {});
    assertThat(findMismatch(run).orElseThrow())
        .contains(":" + empty.simulator().port(), ":" + run.surroundings().simulator().port());
    assertThat(Mapper.toTree(run.machineObject("cp-0")).path("status")).isEqualTo(status);
    assertThat(run.survey(surveyor -> surveyor.compare(run.snapshot(), true)).differences())
        .as("what a restore reports")
        .extracting(Difference::type)
        .containsOnly(Difference.Type.UNCHECKED);
    heal();
    assertThat(run.complaints()).noneMatch(text -> text.startsWith("Ready"));

    replaceAWorker();

    run.machines().forEach(run::deprovision);
    run.until("the machines are gone", () -> run.machines().isEmpty());
    if (!run.surroundings().judge().left().isEmpty()) {
      // The pools of a managed cluster may leave their resources to its deletion, without a call.
      nothingChanges(run::deleteCluster, run::clusterObjects);
      heal();
    }
    run.delete();
  }

  void storedByAnEarlierRelease() {
    run.during(Duration.ofMinutes(1));
    rewriteRecords(_ -> null);
    replaceAWorker();
    assertThat(stored().filter(parts -> !parts.empty()).map(parts -> parts.accountRecord().name()))
        .doesNotContainNull();
    run.delete();
  }

  void movedEndpoint() {
    run.during(Duration.ofMinutes(1));
    rewriteRecords(record -> new AccountRecord(record.scope(), "its former address", null));
    run.restart();
    run.beforeEachAct(() -> assertThat(findMismatch(run)).isEmpty());
    run.provision("w-1", false, "");
    run.until("the machine is provisioned", () -> run.provisioned("w-1"));
    assertThat(stored().filter(parts -> !parts.empty()).map(parts -> parts.accountRecord().name()))
        .doesNotContain("its former address");
    run.delete();
  }

  void killedInACreation() {
    run.during(Duration.ofMinutes(1));
    long before = run.surroundings().judge().hosts();
    run.provision("w-1", false, "");
    run.stopWhen(() -> run.surroundings().judge().hosts() > before);
    run.until(
        "the host exists, but is not stored", () -> run.surroundings().judge().hosts() > before);
    run.killWhen(() -> false);
    nothingChanges(() -> {});
    heal();
    run.until("the machine is provisioned", () -> run.provisioned("w-1"));
    assertThat(run.surroundings().judge().hosts()).isEqualTo(before + 1);
    run.delete();
  }

  void pool() {
    PoolRun pool = new PoolRun(run, ((PoolFixture) fixture).declarePool("pool"));
    pool.start(2);
    pool.untilRunning(2);
    run.during(Duration.ofMinutes(11));
    List<String> instances = pool.ids();
    nothingChanges(() -> pool.change(request -> request.setCapacity(3)));
    assertThat(pool.ids()).containsAll(instances);
    heal();
    pool.untilRunning(3);
    assertThat(pool.started()).isEqualTo(3);
    run.during(Duration.ofMinutes(1));
    nothingChanges(() -> pool.change(request -> request.setDiscarded(true)));
    heal();
    run.until("the pool is gone", () -> pool.report().isEmpty());
    run.delete();
  }

  void accepted() {
    run.during(Duration.ofMinutes(11));
    accept("true");
    nothingChanges(() -> run.machines().forEach(run::deprovision));
    accept(findMismatch(run).orElseThrow().replaceFirst(".*=", ""));
    run.until("the machines are given up", () -> run.machines().isEmpty());
    assertThat(findMismatch(run)).isEmpty();
    run.deleteCluster();
    run.until("the cluster is gone", run::gone);
  }

  private void accept(String code) {
    run.edit(run.clusterObject(), next -> Marks.annotate(next, AccountVerifier.ACCEPT, code));
  }

  private void replaceAWorker() {
    long hosts = run.surroundings().judge().hosts();
    nothingChanges(() -> {
      run.provision("w-1", false, "");
      run.deprovision("w-0");
    });
    heal();
    run.until(
        "the worker is replaced", () -> run.provisioned("w-1") && !run.machines().contains("w-0"));
    assertThat(run.surroundings().judge().hosts()).isEqualTo(hosts);
  }

  private void nothingChanges(Runnable request) {
    nothingChanges(request, this::owners);
  }

  private void nothingChanges(Runnable request, Supplier<List<HasMetadata>> owners) {
    List<String> known = resources(owners.get());
    run.restartOn(empty.simulator());
    request.run();
    run.during(LONG);
    assertThat(resources(owners.get())).as("resources that the provider knows").isEqualTo(known);
    assertThat(CallLog.more(furnishing, empty.simulator().faults().calls()))
        .noneMatch(fixture::changes);
    assertThat(findMismatch(run)).as("among %s", run.complaints()).isPresent();
  }

  private void heal() {
    run.restart();
    Instant limit = run.now().plusSeconds(61);
    run.until("the mismatch ends", () -> findMismatch(run).isEmpty());
    assertThat(run.now()).isBefore(limit);
  }

  private List<String> resources(List<HasMetadata> owners) {
    return owners.stream()
        .flatMap(owner -> run.snapshot().memory(owner, Parts.class).stream())
        .flatMap(parts -> parts.parts().values().stream())
        .filter(part -> !part.adopted() && part.id() != null)
        .map(PartState::id)
        .sorted()
        .toList();
  }

  private Stream<Parts> stored() {
    return owners().stream().map(owner -> run.snapshot().memory(owner, Parts.class).orElseThrow());
  }

  private List<HasMetadata> owners() {
    return run.snapshot().list(HasMetadata.class).stream()
        .filter(owner ->
            run.snapshot()
                .memory(owner, JsonNode.class)
                .filter(memory -> memory.has("parts"))
                .isPresent())
        .toList();
  }

  private void rewriteRecords(UnaryOperator<AccountRecord> change) {
    for (HasMetadata owner : owners()) {
      Parts old = run.snapshot().memory(owner, Parts.class).orElseThrow();
      run.snapshot()
          .store(
              new Effect.Remember(
                  owner,
                  new Parts(
                      old.parts(),
                      old.predecessor(),
                      old.settings(),
                      old.identity(),
                      change.apply(old.accountRecord()))));
    }
  }
}
