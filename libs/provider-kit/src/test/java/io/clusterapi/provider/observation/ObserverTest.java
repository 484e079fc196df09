package io.clusterapi.provider.observation;

import static io.clusterapi.embedded.test.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.provider.contract.PretendTime;
import io.clusterapi.provider.driver.PartDriver;
import io.clusterapi.provider.driver.PartTry;
import io.clusterapi.provider.limit.SteadyClock;
import io.clusterapi.provider.part.Account;
import io.clusterapi.provider.part.PartOutcome;
import io.clusterapi.provider.part.PartPhase;
import io.clusterapi.provider.part.PartWatchRequest;
import io.clusterapi.provider.part.Sighting;
import io.clusterapi.provider.part.Sighting.Presence;
import io.smallrye.mutiny.Uni;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ObserverTest {
  private static final Account ACCOUNT = new Account("here", "default");
  private static final ClusterKey SLICE = new ClusterKey("ns", "one");
  private static final ObservationSchedule SCHEDULE =
      new ObservationSchedule(
          Duration.ofMillis(20),
          Duration.ofMillis(80),
          Duration.ofMillis(300),
          Duration.ofMillis(100));

  private final PretendTime time = new PretendTime();
  private final ScheduledExecutorService scheduler = Executors.newSingleThreadScheduledExecutor();
  private final Map<String, Presence> cloud = new ConcurrentHashMap<>();
  private final List<Integer> batches = new CopyOnWriteArrayList<>();
  private final Map<String, Sighting> observations = new ConcurrentHashMap<>();
  private volatile int intervalsPerObservation = 1;
  private volatile Runnable lookEnded = () -> {};
  private final Observer observer =
      new Observer(
          List.of(new Describing()),
          (_, key, observation) -> observations.put(key, (Sighting) observation),
          time,
          time.clock(),
          SCHEDULE);

  @AfterEach
  void stop() {
    scheduler.shutdownNow();
  }

  @Test
  void knownStatesAreNotReportedAgain() {
    cloud.put("id-0", Presence.READY);
    watch(0, PartPhase.READY);
    runUntil(() -> batches.size() >= 3);
    assertThat(observations).isEmpty();
  }

  @Test
  void anAnnouncedChangeIsObservedBeforeTheInterval() {
    Duration day = Duration.ofDays(1);
    Observer rare =
        new Observer(
            List.of(new Describing()),
            (_, key, observation) -> observations.put(key, (Sighting) observation),
            time,
            time.clock(),
            new ObservationSchedule(day, day, day, day));
    cloud.put("id-0", Presence.BROKEN);
    watch(rare, 0, PartPhase.READY);
    rare.observeNow("somebody-else");
    rare.observeNow("owner-0");
    runUntil(() -> observations.containsKey("owner-0/part"));
    assertThat(batches).containsExactly(1);
  }

  @Test
  void anAccountWithoutPartsIsRemoved() {
    for (int i = 0; i < 3; i++) {
      cloud.put("id-" + i, Presence.PENDING);
      watch(i, PartPhase.PENDING);
    }
    runUntil(() -> batches.size() >= 2);
    assertThat(observer.groups()).isEqualTo(1);
    for (int i = 0; i < 3; i++) {
      observer.observe(SLICE, "owner-" + i, Map.of());
    }
    // If an observation is in progress, the group is removed when it ends.
    runUntil(() -> observer.groups() == 0);
    cloud.put("id-4", Presence.READY);
    watch(4, PartPhase.PENDING);
    runUntil(() -> observations.containsKey("owner-4/part"));
  }

  @Test
  void settingTheClockBackDelaysNoObservation() {
    AtomicReference<Instant> now = new AtomicReference<>(Instant.now());
    Observer steady = beside(now);
    cloud.put("id-0", Presence.PENDING);
    watch(steady, 0, PartPhase.PENDING);
    await().until(() -> batches.size() >= 2);
    now.set(now.get().minus(Duration.ofHours(1)));
    int before = batches.size();
    await().until(() -> batches.size() >= before + 3);
    cloud.put("id-0", Presence.READY);
    await().until(() -> !observations.isEmpty());
  }

  @Test
  void settingTheClockDoesNotChangeTheAgeOfAPart() {
    for (int step : List.of(1, -1)) {
      Instant made = Instant.now();
      AtomicReference<Instant> now = new AtomicReference<>(made);
      int part = step + 1;
      cloud.put("id-" + part, Presence.PENDING);
      watch(beside(now), part, PartPhase.PENDING, made.toEpochMilli());
      int before = batches.size();
      await().until(() -> batches.size() > before);
      now.set(made.plus(Duration.ofHours(step)));
      cloud.put("id-" + part, Presence.UNKNOWN);
      await().until(() -> observations.containsKey("owner-" + part + "/part"));
      Sighting sighting = observations.get("owner-" + part + "/part");
      assertThat(sighting.knownAsOf()).isEqualTo(made.toEpochMilli());
      assertThat(sighting.at() - made.toEpochMilli())
          .isBetween(0L, Duration.ofMinutes(30).toMillis());
    }
  }

  @Test
  void aPendingPartIsReportedOnceReady() {
    cloud.put("id-0", Presence.PENDING);
    watch(0, PartPhase.PENDING);
    runUntil(() -> batches.size() >= 2);
    assertThat(observations).isEmpty();
    cloud.put("id-0", Presence.READY);
    runUntil(() -> observations.containsKey("owner-0/part"));
    assertThat(observations.get("owner-0/part").ownerUid()).isEqualTo("owner-0");
    assertThat(observations.get("owner-0/part").at()).isPositive();
  }

  @Test
  void manyReadyPartsAreDescribedInFewCalls() {
    for (int i = 0; i < 250; i++) {
      cloud.put("id-" + i, Presence.READY);
      watch(i, PartPhase.READY);
    }
    runUntil(() -> batches.stream().mapToInt(Integer::intValue).sum() >= 500);
    assertThat(batches).hasSizeLessThanOrEqualTo(9).contains(100);
  }

  @Test
  void partsThatNeedACallPerClusterAreSpreadOverTheIntervals() {
    intervalsPerObservation = 4;
    Instant begun = time.instant();
    for (int i = 0; i < 40; i++) {
      cloud.put("id-" + i, Presence.READY);
      watch(observer, new ClusterKey("ns", "cluster-" + i), i, PartPhase.READY, 0);
    }
    runUntil(() -> batches.stream().mapToInt(Integer::intValue).sum() >= 80);
    long instants = Duration.between(begun, time.instant()).dividedBy(SCHEDULE.steady()) + 1;
    assertThat(batches).as("at most so many of 40 at one instant").allMatch(size -> size <= 20);
    assertThat(instants).as("two looks at each").isGreaterThanOrEqualTo(5);
  }

  @Test
  void aBrokenPartIsObservedAtEveryInterval() {
    intervalsPerObservation = 100;
    cloud.put("id-0", Presence.READY);
    watch(0, PartPhase.FAILED);
    time.runFor(SCHEDULE.steady());
    assertThat(observations).isNotEmpty();
  }

  @Test
  void aPartInUseIsGoneAfterTwoFailedObservations() {
    cloud.put("id-0", Presence.UNKNOWN);
    watch(0, PartPhase.READY);
    runUntil(() -> !observations.isEmpty());
    assertThat(batches).hasSizeGreaterThanOrEqualTo(2);
  }

  @Test
  void aSingleFailedObservationOfAPartInUseIsIgnored() {
    cloud.put("id-0", Presence.GONE);
    lookEnded = () -> cloud.put("id-0", Presence.READY);
    watch(0, PartPhase.READY);
    runUntil(() -> batches.size() >= 3);
    assertThat(observations).isEmpty();
  }

  @Test
  void partsThatNobodyWatchesAreNotObserved() {
    cloud.put("id-0", Presence.PENDING);
    watch(0, PartPhase.PENDING);
    runUntil(() -> !batches.isEmpty());
    observer.observe(SLICE, "owner-0", Map.of());
    int before = batches.size();
    time.runFor(SCHEDULE.steady());
    assertThat(batches).hasSize(before);
  }

  private void runUntil(BooleanSupplier fact) {
    for (int step = 0; !fact.getAsBoolean(); step++) {
      assertThat(step).as("steps of 10 ms").isLessThan(1_000);
      time.runFor(Duration.ofMillis(10));
    }
  }

  private void watch(int number, PartPhase phase) {
    watch(observer, number, phase);
  }

  /** An observer with this time of day and a monotonic clock for its intervals. */
  private Observer beside(AtomicReference<Instant> now) {
    Clock wall =
        new Clock() {
          @Override
          public Instant instant() {
            return now.get();
          }

          @Override
          public ZoneId getZone() {
            return ZoneOffset.UTC;
          }

          @Override
          public Clock withZone(ZoneId zone) {
            return this;
          }
        };
    return new Observer(
        List.of(new Describing()),
        (_, key, observation) -> observations.put(key, (Sighting) observation),
        scheduler,
        wall,
        new SteadyClock(wall),
        SCHEDULE);
  }

  private static void watch(Observer observer, int number, PartPhase phase) {
    watch(observer, number, phase, 0);
  }

  private static void watch(Observer observer, int number, PartPhase phase, long asOf) {
    watch(observer, SLICE, number, phase, asOf);
  }

  private static void watch(
      Observer observer, ClusterKey clusterKey, int number, PartPhase phase, long asOf) {
    String owner = "owner-" + number;
    observer.observe(
        clusterKey,
        owner,
        Map.of(
            "part/part",
            new PartWatchRequest(
                ACCOUNT,
                "thing",
                owner,
                "part",
                "id-" + number,
                phase,
                Map.of(),
                "{}",
                Map.of(),
                asOf)));
  }

  private final class Describing implements PartDriver {
    @Override
    public String kind() {
      return "thing";
    }

    @Override
    public Uni<Optional<String>> find(PartTry attempt) {
      throw new AssertionError("not asked for");
    }

    @Override
    public Uni<String> create(PartTry attempt) {
      throw new AssertionError("not asked for");
    }

    @Override
    public Uni<PartOutcome> configure(PartTry attempt, String id) {
      throw new AssertionError("not asked for");
    }

    @Override
    public Uni<PartOutcome> delete(PartTry attempt, String id) {
      throw new AssertionError("not asked for");
    }

    @Override
    public int intervalsPerObservation() {
      return intervalsPerObservation;
    }

    @Override
    public Uni<List<Sighting>> observe(Account account, List<PartWatchRequest> parts) {
      batches.add(parts.size());
      List<Sighting> seen =
          parts.stream()
              .map(part -> Sighting.of(part.id(), cloud.get(part.id()), Map.of()))
              .toList();
      lookEnded.run();
      return Uni.createFrom().item(seen);
    }
  }
}
