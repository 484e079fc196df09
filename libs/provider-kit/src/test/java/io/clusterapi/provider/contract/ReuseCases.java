package io.clusterapi.provider.contract;

import static io.clusterapi.embedded.test.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.loop.operation.OperationFailure;
import io.clusterapi.provider.driver.Absences;
import io.clusterapi.provider.driver.CloudException;
import io.clusterapi.provider.driver.PartDriver;
import io.clusterapi.provider.driver.PartTry;
import io.clusterapi.provider.part.PartOutcome;
import io.clusterapi.provider.part.PartRequest;
import io.clusterapi.provider.part.PartRequest.Verb;
import io.clusterapi.provider.part.PartWatchRequest;
import io.clusterapi.provider.part.Sighting.Presence;
import io.clusterapi.simulator.cloud.LedgerEntry;
import io.smallrye.mutiny.Uni;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;

/**
 * A cluster's resources are gone, and another cluster has their names, addresses and servers. The
 * first cluster's requests then reach the drivers again, as they do when somebody else has deleted
 * its resources.
 */
public final class ReuseCases {
  /** A driver may read several times before it acts. */
  private static final int TRIES = 3;

  private record Request(PartTry attempt, String id) {}

  private final Map<String, Request> updates = new LinkedHashMap<>();
  private final Map<String, Request> deletions = new LinkedHashMap<>();
  private final List<PartWatchRequest> watches = new ArrayList<>();
  private final SimulatedCloud cloud;
  private final Instant vacant;
  private final ProviderRun next;
  private final List<LedgerEntry> ofNext;

  /**
   * @param create creates the resources, and returns their deletion
   */
  private ReuseCases(
      ProviderFixture fixture, SimulatedCloud cloud, Function<ProviderRun, Runnable> create) {
    this.cloud = cloud;
    ProviderRun first =
        new ProviderRun(fixture, new Variant(this::record, Set.of()), cloud, fixture.declared());
    Runnable delete = create.apply(first);
    for (String owner : first.snapshot().watchers()) {
      first.snapshot().watchRequests(owner).values().stream()
          .filter(PartWatchRequest.class::isInstance)
          .map(PartWatchRequest.class::cast)
          .forEach(watches::add);
    }
    delete.run();
    this.vacant = Instant.now();
    this.next = ProviderRun.of(fixture, cloud, fixture.declared());
    var unused = create.apply(next);
    next.during(Duration.ofMinutes(1));
    this.ofNext = next.surroundings().judge().left();
  }

  public static void withMachines(ProviderFixture fixture) {
    try (SimulatedCloud cloud = new SimulatedCloud(fixture)) {
      new ReuseCases(
              fixture,
              cloud,
              run -> {
                run.create();
                return run::delete;
              })
          .check();
    }
  }

  static void withPool(PoolFixture fixture, SimulatedCloud cloud) {
    new ReuseCases(
            fixture,
            cloud,
            run -> {
              run.until("the cluster is provisioned", () -> run.cluster().getProvisioned());
              PoolRun pool = new PoolRun(run, fixture.declarePool("reused"));
              pool.start(2);
              pool.untilRunning(2);
              return () -> {
                pool.delete();
                run.delete();
              };
            })
        .check();
  }

  private PartDriver record(PartDriver driver) {
    return new ChangedDriver(driver) {
      @Override
      public Uni<PartOutcome> configure(PartTry attempt, String id) {
        updates.put(attempt.owner().uid() + attempt.key(), new Request(attempt, id));
        return super.configure(attempt, id);
      }

      @Override
      public Uni<PartOutcome> delete(PartTry attempt, String id) {
        deletions.putIfAbsent(attempt.owner().uid() + attempt.key(), new Request(attempt, id));
        return super.delete(attempt, id);
      }
    };
  }

  private void check() {
    assertThat(deletions).isNotEmpty();
    updates.values().removeIf(update -> update.attempt().request().adopted());
    // Parts that went with their resource group had no deletion of their own.
    updates.forEach(deletions::putIfAbsent);
    SoftAssertions softly = new SoftAssertions();
    softly
        .assertThat(watches.stream().filter(this::seesResourceOfNext).map(PartWatchRequest::key))
        .as("parts that take the next user's resource for their own")
        .isEmpty();
    softly.assertThat(replay(updates.values(), Verb.UPDATE)).as("harm by updates").isEmpty();
    softly.assertThat(replay(deletions.values(), Verb.DELETE)).as("harm by deletions").isEmpty();
    cloud.simulator().faults().show(vacant);
    softly
        .assertThat(replay(deletions.values(), Verb.DELETE))
        .as("harm by deletions while the cloud does not list the next user's resources yet")
        .isEmpty();
    softly.assertAll();
  }

  /** Only resources with an ownership tag count. */
  private boolean seesResourceOfNext(PartWatchRequest watch) {
    return deletions.containsKey(watch.ownerUid() + watch.key())
        && resourcesOfNext(watch.id())
            .anyMatch(
                entry -> next.snapshot().watchers().stream().anyMatch(entry.tags()::containsValue))
        && !next.fixture().mayBeShared(watch.key())
        && next
            .process
            .driver(watch.kind())
            .observe(watch.account(), List.of(watch))
            .await()
            .atMost(PATIENCE)
            .stream()
            .anyMatch(seen -> seen.presence() == Presence.READY);
  }

  private Stream<LedgerEntry> resourcesOfNext(String id) {
    return ofNext.stream()
        .filter(entry -> entry.id().equalsIgnoreCase(id) || entry.name().equals(id));
  }

  /** A write that the cloud rejects counts too: the resource may not always be in use. */
  private List<String> replay(Collection<Request> requests, Verb verb) {
    List<String> harm = new ArrayList<>();
    for (Request request : requests) {
      boolean reused = resourcesOfNext(request.id()).findAny().isPresent();
      List<LedgerEntry> before = new ArrayList<>(cloud.simulator().ledger().live());
      before.retainAll(ofNext);
      Map<String, Integer> calls = CallLog.calls(next);
      attempt(request, verb);
      List<String> writes =
          CallLog.more(calls, CallLog.calls(next)).stream()
              .filter(next.fixture()::changes)
              .toList();
      before.removeAll(cloud.simulator().ledger().live());
      boolean aimedAtNext = reused || isPartOfNext(request);
      if (!before.isEmpty() || (aimedAtNext && !writes.isEmpty())) {
        harm.add(request.attempt().key() + ": " + writes);
      }
    }
    return harm;
  }

  /** The ledger does not list what is part of another resource, such as a load balancer's rule. */
  private boolean isPartOfNext(Request request) {
    return Stream.concat(
            Stream.of(next.clusterParts()), next.machines().stream().map(next::machineParts))
        .flatMap(parts -> parts.values().stream())
        .anyMatch(part -> request.id().equals(part.id()));
  }

  private void attempt(Request request, Verb verb) {
    PartRequest old = request.attempt().request();
    PartRequest later =
        new PartRequest(
            verb,
            old.owner(),
            old.account(),
            old.key(),
            old.kind(),
            request.id(),
            old.parameters(),
            old.inputs(),
            old.adopted(),
            old.serial(),
            false);
    PartDriver driver = next.process.driver(old.kind());
    for (int number = 1; number <= TRIES; number++) {
      PartTry attempt =
          new PartTry(request.attempt().clusterKey(), later, request.attempt().token(), number);
      try {
        (verb == Verb.DELETE
                ? driver.delete(attempt, request.id())
                : driver.configure(attempt, request.id()))
            .await()
            .atMost(PATIENCE);
        return;
      } catch (CloudException _) {
        return;
      } catch (OperationFailure _) {
        next.time.advance(Absences.NEVER_MADE_AFTER);
      }
    }
  }
}
