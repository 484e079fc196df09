package io.clusterapi.provider.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.events.PoolInstance;
import io.clusterapi.events.PoolInstancesDesired;
import io.clusterapi.events.PoolInstancesObserved;
import io.clusterapi.events.PoolLaunch;
import io.clusterapi.events.Reference;
import io.clusterapi.model.Groups;
import io.clusterapi.provider.part.Parts;
import io.clusterapi.simulator.cloud.LedgerEntry;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** One pool in the cluster of a {@link ProviderRun}. The test plays machine-svc. */
public final class PoolRun {
  private final ProviderRun run;
  private final HasMetadata pool;
  private final PoolInstancesDesired.Builder request;
  private final long firstTick;
  private final int others;

  /** Declares the infrastructure pool, and a MachinePool of its name that requests nothing yet. */
  public PoolRun(ProviderRun run, HasMetadata pool) {
    this.run = run;
    this.pool = pool;
    this.firstTick =
        run.surroundings().simulator().ledger().all().stream()
            .mapToLong(LedgerEntry::tick)
            .max()
            .orElse(0);
    this.others = run.surroundings().judge().left().size();
    this.request = request(pool);
    run.snapshot().add(pool);
    change(_ -> {});
  }

  static PoolInstancesDesired.Builder request(HasMetadata pool) {
    String name = pool.getMetadata().getName();
    return PoolInstancesDesired.newBuilder()
        .setMeta(Declaring.meta("MachinePool", name))
        .setInfrastructureRef(
            Reference.newBuilder()
                .setApiGroup(Groups.INFRASTRUCTURE)
                .setKind(pool.getKind())
                .setName(name)
                .build());
  }

  static PoolLaunch launch(String secret, String revision) {
    return PoolLaunch.newBuilder()
        .setVersion("v1.35.3")
        .setDataSecretName(secret)
        .setBootstrapRevision(revision)
        .build();
  }

  public void change(Consumer<PoolInstancesDesired.Builder> change) {
    change.accept(request);
    run.snapshot().publish(request.build());
  }

  /** Provides bootstrap data for new instances, in a new Secret. */
  public void bootstrap(String secret, String revision) {
    run.surroundings().secrets().bootstrapData(ProviderCluster.KEY.namespace(), secret);
    change(next -> next.setLaunch(launch(secret, revision)));
  }

  /** Requests the first instances. */
  public void start(int capacity) {
    bootstrap("data-0", "first");
    change(next -> next.setCapacity(capacity));
  }

  public void scale(int capacity) {
    change(next -> next.setCapacity(capacity));
    untilRunning(capacity);
  }

  public void requestVersion(String version) {
    change(next ->
        next.setLaunch(PoolLaunch.newBuilder(next.getLaunch()).setVersion(version).build()));
  }

  public void untilVersion(String version) {
    run.until(
        "the instances run " + version,
        () ->
            !instances().isEmpty()
                && instances().stream()
                    .allMatch(instance -> instance.getVersion().equals(version)));
  }

  /** Changes the infrastructure pool, as a user does. */
  public <P extends HasMetadata> void edit(Class<P> type, Consumer<P> edit) {
    run.edit(run.object(type, pool.getMetadata().getName()), edit);
  }

  public Optional<PoolInstancesObserved> report() {
    return run.snapshot()
        .view(PoolInstancesObserved.class, pool.getKind(), pool.getMetadata().getName());
  }

  /** The stored parts of the pool. */
  public Parts parts() {
    return run.snapshot()
        .memory(run.object(pool.getClass(), pool.getMetadata().getName()), Parts.class)
        .orElse(Parts.NONE);
  }

  public List<PoolInstance> instances() {
    return report().map(PoolInstancesObserved::getInstances).orElse(List.of());
  }

  public List<String> ids() {
    return instances().stream().map(PoolInstance::getProviderId).toList();
  }

  public List<String> outdated() {
    return instances().stream()
        .filter(PoolInstance::getOutdated)
        .map(PoolInstance::getProviderId)
        .toList();
  }

  public void untilRunning(int count) {
    run.until(
        count + " instances run",
        () ->
            instances().size() == count
                && instances().stream()
                    .allMatch(instance -> instance.getRunning() && !instance.getTerminating()));
  }

  public void untilSaid(String words) {
    run.until(
        "the pool says: " + words,
        () -> report().filter(found -> found.getReady().getMessage().contains(words)).isPresent());
  }

  /** Runs until no operation is under way. */
  public void untilApplied() {
    run.tick();
    run.until("the request is applied", () -> run.snapshot().operations().isEmpty());
  }

  public void release(String providerId) {
    change(next -> next.setReleased(List.of(providerId)));
    run.until(providerId + " has ended", () -> !ids().contains(providerId));
    change(next -> next.setReleased(List.of()));
  }

  /** How many hosts the cloud has started since the pool was declared. */
  public long started() {
    return run.surroundings().simulator().ledger().all().stream()
        .filter(entry ->
            entry.tick() > firstTick
                && entry.action().equals(LedgerEntry.CREATE)
                && run.fixture().host(entry))
        .count();
  }

  /** Deletes the pool, and checks that nothing of it is left. */
  public void delete() {
    change(next -> next.setDiscarded(true));
    run.until(
        "the pool is gone",
        () -> run.snapshot().lookUp(pool.getClass(), pool.getMetadata().getName()).isEmpty());
    assertThat(report()).isEmpty();
    assertThat(run.surroundings().judge().left()).hasSize(others);
  }
}
