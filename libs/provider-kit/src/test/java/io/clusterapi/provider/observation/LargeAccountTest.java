package io.clusterapi.provider.observation;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.provider.contract.PretendTime;
import io.clusterapi.provider.driver.CloudException;
import io.clusterapi.provider.driver.LimitedCalls;
import io.clusterapi.provider.driver.PartDriver;
import io.clusterapi.provider.driver.PartTry;
import io.clusterapi.provider.limit.CallClass;
import io.clusterapi.provider.limit.RateLimiter;
import io.clusterapi.provider.part.Account;
import io.clusterapi.provider.part.PartOutcome;
import io.clusterapi.provider.part.PartPhase;
import io.clusterapi.provider.part.PartWatchRequest;
import io.clusterapi.provider.part.Sighting;
import io.clusterapi.provider.part.Sighting.Presence;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Counts the calls for an account whose cloud answers for one cluster at a time. */
class LargeAccountTest {
  private static final Account ACCOUNT = new Account("here", "default");

  /** The limit of AWS for reads of load balancers. */
  private static final CallClass READS = new CallClass("read", 10, 40);

  private final PretendTime time = new PretendTime();
  private final RateLimiter limiter = new RateLimiter(time, time.clock());
  private final LimitedCalls calls =
      new LimitedCalls(limiter, 64, (_, failure) -> (CloudException) failure);

  /** The cluster of each call. */
  private final List<String> asked = new ArrayList<>();

  private final Map<String, Presence> cloud = new HashMap<>();
  private final Map<String, Sighting> heard = new HashMap<>();
  private final Observer observer =
      new Observer(
          List.of(new Targets()),
          (cluster, _, sighting) -> heard.put(cluster.cluster(), (Sighting) sighting),
          time,
          time.clock(),
          ObservationSchedule.DEFAULT);

  @Test
  void tenThousandClustersAtRestTakeAFifthOfTheLimitAndAllGetTheirTurn() {
    rest(10_000);

    pass(Duration.ofMinutes(10));
    assertThat(asked).hasSizeBetween(1_000, 2 * 600 + 8);

    pass(Duration.ofMinutes(80));
    assertThat(Set.copyOf(asked)).hasSize(10_000);
  }

  @Test
  void aSmallFleetIsReadOnceInEachTurn() {
    rest(200);

    pass(Duration.ofMinutes(30).plusSeconds(30));

    assertThat(asked).hasSize(3 * 200);
  }

  @Test
  void theCallsAtRestLeaveTheBurstToWork() {
    rest(10_000);
    pass(Duration.ofSeconds(61));

    for (int call = 0; call < READS.burst() * 3 / 4; call++) {
      assertThat(work()).isDone();
    }
  }

  @Test
  void noCallAtRestIsMadeWhileWorkWaits() {
    rest(10_000);
    pass(Duration.ofSeconds(90));
    List<CompletableFuture<Void>> storm = new ArrayList<>();
    for (int call = 0; call < READS.burst() + 60 * READS.perSecond(); call++) {
      storm.add(work());
    }
    asked.clear();

    pass(Duration.ofMillis(60_200));
    assertThat(storm).allMatch(CompletableFuture::isDone);
    assertThat(asked).isEmpty();

    pass(Duration.ofSeconds(5));
    assertThat(asked).isNotEmpty();
  }

  @Test
  void aNewPartIsReadAloneAndAtOnce() {
    rest(10_000);
    pass(Duration.ofSeconds(90));
    asked.clear();

    watch("new", "machine", PartPhase.PENDING);
    pass(Duration.ofMillis(200));

    assertThat(heard).containsOnlyKeys("new");
    assertThat(asked).contains("new").hasSizeLessThanOrEqualTo(2);
  }

  @Test
  void aMissingPartIsReadAgainBeforeTheOthersThatAreDue() {
    rest(10_000);
    pass(Duration.ofSeconds(61));
    String missing = asked.getFirst();
    cloud.put(missing, Presence.GONE);
    observer.observeNow("machine-" + missing);

    pass(ObservationSchedule.DEFAULT.doubt().plusSeconds(1));

    assertThat(heard.get(missing).presence()).isEqualTo(Presence.GONE);
  }

  @Test
  void thePartsOfAClusterShareTheirCall() {
    for (int i = 0; i < 1_000; i++) {
      for (String machine : List.of("a", "b", "c", "d")) {
        watch("cluster-" + i, machine, PartPhase.READY);
      }
    }

    pass(Duration.ofMinutes(10).plusSeconds(59));

    assertThat(asked).hasSize(1_000).doesNotHaveDuplicates();
  }

  private CompletableFuture<Void> work() {
    return limiter.acquire(ACCOUNT, READS).subscribeAsCompletionStage();
  }

  private void rest(int clusters) {
    for (int i = 0; i < clusters; i++) {
      watch("cluster-" + i, "machine", PartPhase.READY);
    }
  }

  private void watch(String cluster, String machine, PartPhase phase) {
    // Like UIDs, these owners sort in another order than their clusters.
    String owner = machine + "-" + cluster;
    observer.observe(
        new ClusterKey("ns", cluster),
        owner,
        Map.of(
            "target",
            new PartWatchRequest(
                ACCOUNT, "target", owner, "target", cluster, phase, Map.of(), "", Map.of(), 0)));
  }

  private void pass(Duration length) {
    Instant end = time.instant().plus(length);
    while (time.next().filter(next -> !next.isAfter(end)).isPresent()) {
      time.advanceTo(time.next().orElseThrow());
      time.runDue();
    }
    time.advanceTo(end);
  }

  private final class Targets implements PartDriver {
    @Override
    public String kind() {
      return "target";
    }

    @Override
    public int intervalsPerObservation() {
      return 10;
    }

    @Override
    public Uni<List<Sighting>> observe(Account account, List<PartWatchRequest> parts) {
      return Multi.createFrom()
          .items(parts.stream().map(PartWatchRequest::id).distinct())
          .onItem()
          .transformToUniAndConcatenate(id -> calls.call(account, READS, "Read", () -> read(id)))
          .collect()
          .asList();
    }

    private Uni<Sighting> read(String id) {
      asked.add(id);
      return Uni.createFrom()
          .item(Sighting.of(id, cloud.getOrDefault(id, Presence.READY), Map.of()));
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
  }
}
