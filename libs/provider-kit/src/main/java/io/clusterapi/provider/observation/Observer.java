package io.clusterapi.provider.observation;

import io.clusterapi.loop.operation.CallNotes;
import io.clusterapi.loop.operation.FailedCall;
import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.loop.runtime.WatchRequestListener;
import io.clusterapi.provider.driver.CloudException;
import io.clusterapi.provider.driver.PartDriver;
import io.clusterapi.provider.observation.Group.Lane;
import io.clusterapi.provider.part.Account;
import io.clusterapi.provider.part.PartPhase;
import io.clusterapi.provider.part.PartWatchRequest;
import io.clusterapi.provider.part.Sighting;
import io.clusterapi.provider.part.Sighting.Presence;
import io.smallrye.mutiny.Uni;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jboss.logging.Logger;

/**
 * Describes the parts of all owners in batches: one call covers many parts of the same account and
 * kind. So the number of calls grows with the batches and not with the machines. Differences from
 * the known state become observations of the cluster.
 *
 * <p>Calls for parts at rest get only a share of the cloud's limits ({@link
 * io.clusterapi.provider.limit.Urgency}). If an account has more parts than that share can read in
 * an interval, they are read in turn, the longest due first.
 */
public final class Observer implements WatchRequestListener {
  private static final Logger LOG = Logger.getLogger(Observer.class);

  /** Parts that are due within this time are included in the current call. */
  private static final Duration TOGETHER = Duration.ofMillis(50);

  /** Receives the sightings, as observations of the cluster they belong to. */
  @FunctionalInterface
  public interface Notices {
    void deliver(ClusterKey clusterKey, String key, Object observation);
  }

  private record Change(ClusterKey clusterKey, String key, Sighting sighting) {}

  private final Map<String, PartDriver> drivers;
  private final Notices notices;
  private final ScheduledExecutorService scheduler;
  private final Clock clock;
  private final Clock pace;
  private final ObservationSchedule schedule;
  private BiConsumer<ClusterKey, FailedCall> failedCalls = (_, _) -> {};
  private ReadGuard guard = (_, owners, read) -> read.apply(owners.keySet());
  private final Map<Group.Key, Group> groups = new HashMap<>();
  private final Map<String, List<Watched>> byOwner = new HashMap<>();
  private final CompressedRequests requests = new CompressedRequests();

  public Observer(
      Collection<? extends PartDriver> drivers,
      Notices notices,
      ScheduledExecutorService scheduler,
      Clock clock,
      ObservationSchedule schedule) {
    this(drivers, notices, scheduler, clock, clock, schedule);
  }

  /**
   * @param clock the time of day
   * @param pace a monotonic clock, for intervals and the age of parts
   */
  public Observer(
      Collection<? extends PartDriver> drivers,
      Notices notices,
      ScheduledExecutorService scheduler,
      Clock clock,
      Clock pace,
      ObservationSchedule schedule) {
    this.drivers =
        drivers.stream().collect(Collectors.toMap(PartDriver::kind, Function.identity()));
    this.notices = notices;
    this.scheduler = scheduler;
    this.clock = clock;
    this.pace = pace;
    this.schedule = schedule;
  }

  public Observer guardedBy(ReadGuard guard) {
    this.guard = guard;
    return this;
  }

  /** Reports each failed call of an observation to the clusters that it was made for. */
  public Observer reportingTo(BiConsumer<ClusterKey, FailedCall> failedCalls) {
    this.failedCalls = failedCalls;
    return this;
  }

  @Override
  public synchronized void observe(
      ClusterKey clusterKey, String ownerUid, Map<String, Object> watchRequests) {
    Map<String, Watched> before = new TreeMap<>();
    byOwner.getOrDefault(ownerUid, List.of()).forEach(watched -> before.put(watched.key, watched));
    Map<String, Watched> after = new TreeMap<>();
    for (Object watchRequest : watchRequests.values()) {
      if (watchRequest instanceof PartWatchRequest part && drivers.containsKey(part.kind())) {
        after.put(part.key(), watch(clusterKey, part, before.get(part.key())));
      }
    }
    for (Watched watched : before.values()) {
      if (after.get(watched.key) != watched) {
        watched.leave();
        forgetIfIdle(watched.group);
      }
    }
    if (after.isEmpty()) {
      byOwner.remove(ownerUid);
    } else {
      byOwner.put(ownerUid.intern(), List.copyOf(after.values()));
    }
  }

  /** Observes an owner's parts at once, because the cloud has announced a change of them. */
  public synchronized void observeNow(String ownerUid) {
    announce(byOwner.getOrDefault(ownerUid, List.of()));
  }

  /** Observes the parts of these accounts at once, because their credentials have changed. */
  public synchronized void observeNow(Set<Account> accounts) {
    if (!accounts.isEmpty()) {
      observeNow(group -> accounts.contains(group.key.account()));
    }
  }

  private void observeNow(Predicate<Group> chosen) {
    for (Group group : groups.values().stream().filter(chosen).toList()) {
      group.refused = false;
      announce(group.parts());
    }
  }

  private void announce(List<Watched> parts) {
    long now = pace.millis();
    for (Watched watched : parts) {
      watched.announced = true;
      watched.schedule(now);
      arm(watched.lane());
    }
  }

  // Accounts come and go with their clusters. A timer that is still set finds its lane empty.
  private void forgetIfIdle(Group group) {
    if (group.isIdle()) {
      groups.remove(group.key, group);
    }
  }

  /** The number of accounts and kinds with observed parts, or with a call in progress. */
  synchronized int groups() {
    return groups.size();
  }

  /**
   * @param before the entry of the owner's part with this key; null if there is none
   */
  private Watched watch(ClusterKey clusterKey, PartWatchRequest part, Watched before) {
    PartDriver driver = drivers.get(part.kind());
    Group group =
        groups.computeIfAbsent(
            new Group.Key(part.account(), driver.kind()), key -> new Group(key, driver));
    PartWatchRequest old = before != null && before.group == group ? before.request() : null;
    boolean known = old != null && old.id().equals(part.id());
    boolean unchanged = known && old.asOf() == part.asOf();
    boolean same = known && old.phase() == part.phase() && before.clusterKey.equals(clusterKey);
    Watched watched = same ? before : new Watched(group, clusterKey, part);
    watched.heardAs = unchanged ? before.heardAs : Math.max(clock.millis(), part.asOf());
    watched.heardAt = unchanged ? before.heardAt : pace.millis();
    if (!same || !old.equals(part)) {
      watched.packed = requests.pack(part);
      watched.confirmedAt = Watched.NEVER;
    }
    if (!same) {
      if (before != null) {
        before.leave();
      }
      watched.refused = part.refusal() != null;
      watched.schedule(nextLook(watched));
      arm(watched.lane());
    }
    return watched;
  }

  // Parts in use are observed at common instants. So 500 machines that became ready at 500
  // different times cost five calls a minute, not five hundred.
  private long nextLook(Watched watched) {
    long now = pace.millis();
    if (watched.announced) {
      return now;
    }
    if (watched.isChanging()) {
      return now + schedule.pending(watched.looks).toMillis();
    }
    long steady = schedule.steady().toMillis();
    // Somebody waits for the repair of a broken part, so that one is observed at every interval.
    int turns =
        watched.phase == PartPhase.READY ? watched.group.driver.intervalsPerObservation() : 1;
    long turn = Math.floorMod(watched.clusterKey.toString().hashCode(), turns);
    long instant = now / steady + 1;
    long waitForProof = watched.awaitsProof() ? steady / 2 : 0;
    return (instant + Math.floorMod(turn - instant, turns)) * steady + waitForProof;
  }

  private void arm(Lane lane) {
    if (lane.calling || lane.byDue.isEmpty()) {
      return;
    }
    long due = lane.byDue.first().dueAt();
    if (due >= lane.timerAt) {
      return;
    }
    lane.timerAt = due;
    // Vert.x refuses a timer of 0 ms with an exception, and the lane would never be observed again.
    long wait = Math.max(1, due - pace.millis());
    scheduler.schedule(() -> look(lane, due), wait, TimeUnit.MILLISECONDS);
  }

  private void look(Lane lane, long armedFor) {
    List<Asked> batch;
    long askedAt;
    synchronized (this) {
      if (lane.calling || lane.timerAt != armedFor) {
        return;
      }
      lane.timerAt = Long.MAX_VALUE;
      askedAt = pace.millis();
      batch = due(lane, askedAt);
      if (batch.isEmpty()) {
        arm(lane);
        return;
      }
      lane.calling = true;
      batch.forEach(asked -> asked.watched().announced = false);
    }
    Group group = lane.group;
    CallNotes notes = new CallNotes();
    Uni.createFrom()
        .deferred(() -> Asked.read(group, batch, guard))
        .onItemOrFailure()
        .invoke((_, failure) -> report(group, batch, notes.calls(failure != null)))
        .subscribe()
        .with(
            lane.urgency.addTo(notes.context()),
            sightings -> answered(lane, batch, sightings, askedAt),
            failure -> {
              // The next observation follows anyway, and operations report a cloud that does not
              // answer.
              LOG.debugf(
                  "Describing %d %s in %s failed: %s",
                  batch.size(), group.key.kind(), group.key.account(), failure.getMessage());
              failed(lane, batch, failure, askedAt);
            });
  }

  private static List<Asked> due(Lane lane, long now) {
    List<Asked> batch = new ArrayList<>();
    int limit = lane.group.driver.batch();
    for (Watched watched : lane.byDue) {
      if (batch.size() == limit || watched.dueAt() > now + TOGETHER.toMillis()) {
        break;
      }
      batch.add(Asked.of(watched, now));
    }
    return batch;
  }

  private void report(Group group, List<Asked> batch, List<FailedCall> calls) {
    if (calls.isEmpty()) {
      return;
    }
    // The action and the message may name resources of any tenant of the batch.
    boolean shared =
        batch.stream().map(asked -> asked.watched().clusterKey.namespace()).distinct().count() > 1;
    List<ClusterKey> clusters = findClusters(batch);
    for (FailedCall call : calls) {
      FailedCall shown =
          new FailedCall(
              "Observing each " + group.key.kind(),
              call.code(),
              shared
                  ? "The cloud's error message is hidden, because it may mention resources of other namespaces"
                  : call.message(),
              call.receipt());
      clusters.forEach(cluster -> failedCalls.accept(cluster, shown));
    }
  }

  private synchronized List<ClusterKey> findClusters(List<Asked> batch) {
    return batch.stream()
        .map(Asked::watched)
        .filter(watched -> byOwner.containsKey(watched.ownerUid))
        .map(watched -> watched.clusterKey)
        .distinct()
        .toList();
  }

  private void answered(Lane lane, List<Asked> batch, List<Sighting> sightings, long askedAt) {
    // The driver's own sighting of a part comes later in the list, and so counts.
    List<Sighting> all = new ArrayList<>();
    batch.stream()
        .map(Asked::request)
        .filter(part -> part.refusal() != null)
        .forEach(part -> all.add(Sighting.unseen(part.id(), null)));
    all.addAll(sightings);
    synchronized (this) {
      batch.forEach(asked -> asked.watched().refused = false);
      if (lane.group.refused) {
        // The cluster shows the refusal until its last part has been observed again.
        Account account = lane.group.key.account();
        observeNow(group -> group.refused && group.key.account().equals(account));
      }
    }
    finished(lane, batch, all, askedAt);
  }

  private void failed(Lane lane, List<Asked> batch, Throwable failure, long askedAt) {
    Optional<String> refusal = CloudException.findRefusal(failure).map(Throwable::getMessage);
    List<Sighting> unseen = new ArrayList<>();
    if (refusal.isPresent()) {
      synchronized (this) {
        lane.group.refused = true;
        batch.forEach(asked -> asked.watched().refused = true);
      }
      batch.forEach(asked -> unseen.add(Sighting.unseen(asked.request().id(), refusal.get())));
    }
    finished(lane, batch, unseen, askedAt);
  }

  private void finished(Lane lane, List<Asked> batch, List<Sighting> sightings, long askedAt) {
    Map<String, Sighting> byId = new HashMap<>();
    sightings.forEach(sighting -> byId.put(sighting.id(), sighting));
    List<Change> changes = new ArrayList<>();
    synchronized (this) {
      for (Asked asked : batch) {
        // A part that has left the lane has a later observation, which this one must not replace.
        if (asked.watched().lane() == lane) {
          take(asked, byId.get(asked.request().id()), askedAt).ifPresent(changes::add);
          arm(asked.watched().lane());
        }
      }
      lane.calling = false;
      arm(lane);
      forgetIfIdle(lane.group);
    }
    changes.forEach(item -> notices.deliver(item.clusterKey(), item.key(), item.sighting()));
  }

  /**
   * Schedules the part's next observation, and returns what its owner must hear.
   *
   * @param sighting null if the call told nothing of the part
   */
  private Optional<Change> take(Asked asked, Sighting sighting, long askedAt) {
    Watched watched = asked.watched();
    watched.looks++;
    boolean differs = sighting != null && differs(sighting, watched.request());
    if (sighting != null && watched.phase == PartPhase.READY) {
      watched.confirmedAt = differs ? Watched.NEVER : askedAt;
      rescheduleInputs(asked, sighting, differs);
    }
    if (sighting != null && doubtful(watched, sighting, pace.millis())) {
      watched.schedule(pace.millis() + schedule.doubt().toMillis());
      return Optional.empty();
    }
    watched.schedule(nextLook(watched));
    if (!differs) {
      return Optional.empty();
    }
    return Optional.of(
        new Change(
            watched.clusterKey,
            Sighting.observationKey(watched.ownerUid, watched.key),
            sighting.answering(asked.request(), watched.heardAs + askedAt - watched.heardAt)));
  }

  /**
   * A proven input skips its turn. The inputs of a changed part are read at once, since they may be
   * the cause.
   */
  private void rescheduleInputs(Asked asked, Sighting sighting, boolean differs) {
    if (!differs && sighting.proven().isEmpty()) {
      return;
    }
    for (Watched input : byOwner.getOrDefault(asked.watched().ownerUid, List.of())) {
      String id = asked.request().inputs().get(input.key);
      if (id == null
          || !input.awaitsProof()
          || !input.group.key.account().equals(asked.request().account())) {
        continue;
      }
      if (differs) {
        input.schedule(pace.millis());
      } else if (sighting.proven().contains(id) && input.request().id().equals(id)) {
        input.schedule(nextLook(input));
      }
      arm(input.lane());
    }
  }

  /**
   * Whether a part in use is missing but not yet for long enough. Lists and searches are sometimes
   * stale, and a host that counts as gone is replaced: the new one would run beside the old one.
   */
  private boolean doubtful(Watched watched, Sighting sighting, long now) {
    boolean absent =
        sighting.presence() == Presence.GONE || sighting.presence() == Presence.UNKNOWN;
    if (!absent || watched.phase != PartPhase.READY) {
      watched.absentSince = 0;
      return false;
    }
    if (watched.absentSince == 0) {
      watched.absentSince = now;
    }
    return now - watched.absentSince < schedule.doubt().toMillis();
  }

  static boolean differs(Sighting sighting, PartWatchRequest known) {
    if (sighting.presence() == Presence.UNSEEN) {
      return !Objects.equals(sighting.message(), known.refusal());
    }
    if (known.refusal() != null) {
      return true;
    }
    boolean attributes =
        !known.attributes().entrySet().containsAll(sighting.attributes().entrySet());
    return switch (sighting.presence()) {
      case READY ->
          sighting.drifted()
              || attributes
              || known.phase() == PartPhase.ABSENT
              || known.phase() == PartPhase.PENDING
              || known.phase() == PartPhase.FAILED
              || known.phase() == PartPhase.TERMINATING;
      case PENDING -> attributes || known.phase() == PartPhase.READY;
      case BROKEN -> known.phase() != PartPhase.FAILED;
      case UNKNOWN -> known.phase() != PartPhase.ABSENT;
      default -> true;
    };
  }
}
