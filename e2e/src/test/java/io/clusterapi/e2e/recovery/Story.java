package io.clusterapi.e2e.recovery;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.Semaphore;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.clusterctl.OperationObjects;
import io.clusterapi.e2e.recovery.Disaster.Activity;
import io.clusterapi.e2e.recovery.Disaster.Fault;
import io.clusterapi.e2e.stack.CloudLedger.Entry;
import io.clusterapi.e2e.stack.Commands;
import io.clusterapi.e2e.stack.Stack;
import io.clusterapi.local.Component;
import io.clusterapi.simulation.Simulation;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/** One activity on one cluster, the disaster that interrupts it, and the recovery. */
final class Story {
  private static final Duration LOOK = Duration.ofSeconds(1);
  private static final Duration ENDS_WITHIN = Duration.ofMinutes(4);

  /** Beyond the first minutes, in which a process that cannot read a cluster's marker waits. */
  private static final Duration OLD_PLANE_RUNS = Duration.ofMinutes(6);

  private final Disaster disaster;
  private final Stack first;
  private final Path backup;
  private final Repository repository;
  private final Witness witness;
  private final Semaphore records = new Semaphore(0);

  Story(Disaster disaster, Stack first, Path folder) throws IOException {
    this.disaster = disaster;
    this.first = first;
    this.backup = folder.resolve("plane.capi");
    this.repository = new Repository(disaster.ofClass());
    this.witness = new Witness(first, repository);
  }

  /** Returns how the cluster has ended. */
  String run() throws Exception {
    prepare();
    if (disaster.saved() < 0) {
      save();
    }
    first.plane().log().listen(record -> records.release());
    begin();
    if (disaster.saved() >= 0) {
      awaitRecords(disaster.saved());
      save();
    }
    awaitRecords(disaster.struck() - Math.max(0, disaster.saved()));
    witness.noteOutdated(Repository.cluster(first).machines());
    String stage = repository.isReached(first) ? "after the end" : "in the middle";
    System.out.printf("%s The fault strikes %s%n", now(), stage);
    listComponents().forEach(first.local()::kill);
    witness.noteFault();
    Stack plane = first.secondPlane();
    String report = new Operator(plane, repository).recover("restore " + backup, first, witness);
    if (report.isEmpty()) {
      awaitDeclared(plane);
    }
    witness.judge(Repository.cluster(plane).machines(), report);
    if (disaster.fault() == Fault.RETURNS) {
      bringBack(plane);
    }
    return stage + ", " + (report.isEmpty() ? "recovered" : "held and reported");
  }

  private void prepare() {
    if (disaster.activity() == Activity.CREATION) {
      return;
    }
    if (disaster.activity() == Activity.SCALING && disaster.variant() == 0) {
      repository.workers = 3;
    }
    repository.sync(first);
    awaitDeclared(first);
  }

  private void begin() {
    switch (disaster.activity()) {
      case CREATION -> repository.controlPlane = disaster.variant() == 0 ? 3 : 1;
      case SCALING -> {
        repository.workers = disaster.variant() == 0 ? 1 : 3;
        repository.controlPlane = disaster.variant() == 1 ? 3 : 1;
      }
      case UPGRADE -> {
        repository.version = Repository.NEW;
        repository.workers = disaster.variant() == 0 ? 2 : 1;
      }
      case ROTATION -> repository.rotates = true;
      case DELETION -> repository.deleted = true;
    }
    repository.sync(first);
  }

  private void save() {
    System.out.print(now() + " ");
    Commands.clusterctl(first.local().kubeconfig(), 0, "backup " + backup);
  }

  /** The old management plane starts with its data, and must leave the cloud and etcd alone. */
  private void bringBack(Stack successor) {
    List<Entry> before = awaitQuiet();
    List<Component> components = listComponents();
    for (int i = components.size() - 1; i >= 0; i--) {
      first.local().startService(components.get(i));
    }
    System.out.println(now() + " The old management plane has returned");
    LockSupport.parkNanos(OLD_PLANE_RUNS.toNanos());
    List<Entry> after = witness.history();
    assertThat(after.subList(before.size(), after.size()))
        .as("writes after the old management plane has returned")
        .isEmpty();
    components.forEach(first.local()::kill);
  }

  /** Providers remove bootstrap data a moment after a Machine is ready. */
  private List<Entry> awaitQuiet() {
    List<Entry> before = List.of();
    for (List<Entry> now = witness.history(); !now.equals(before); now = witness.history()) {
      before = now;
      LockSupport.parkNanos(LOOK.multipliedBy(3).toNanos());
    }
    return before;
  }

  /** Those of the first management plane, in the order in which they stop. */
  private List<Component> listComponents() {
    return first.local().options().components().stream()
        .filter(one -> one != Component.SIMULATOR)
        .sorted(Comparator.comparing(one -> one == Component.KAFKA || one == Component.POSTGRES))
        .toList();
  }

  private void awaitDeclared(Stack plane) {
    Instant start = Instant.now();
    while (!repository.isReached(plane)) {
      Duration waited = Duration.between(start, Instant.now());
      if (waited.compareTo(ENDS_WITHIN) > 0) {
        throw new AssertionError(
            "The cluster has not reached its declared state. %s%s"
                .formatted(
                    repository.findRotation(plane).map(OperationObjects::describe).orElse(""),
                    Repository.cluster(plane).description()));
      }
      LockSupport.parkNanos(LOOK.plus(waited.dividedBy(5)).toNanos());
    }
    System.out.println(now() + " The cluster is as declared");
  }

  /** Returns earlier if the activity has ended. */
  private void awaitRecords(int count) throws InterruptedException {
    while (!records.tryAcquire(count, LOOK.toMillis(), TimeUnit.MILLISECONDS)) {
      if (repository.isReached(first)) {
        System.out.printf("The activity has ended %d records early%n", count - records.availablePermits());
        return;
      }
      assertThat(Instant.now()).as("the end of the activity").isBefore(Simulation.BEGINNING.plus(ENDS_WITHIN));
    }
  }

  /** The virtual time, as the trace of the last steps shows it. */
  static String now() {
    return "%.3f s".formatted(Duration.between(Simulation.BEGINNING, Instant.now()).toMillis() / 1e3);
  }
}
