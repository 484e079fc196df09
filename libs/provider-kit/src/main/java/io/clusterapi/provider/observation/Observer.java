package io.clusterapi.provider.observation;

import io.clusterapi.loop.operation.CallNotes;
import io.clusterapi.loop.operation.FailedCall;
import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.loop.runtime.WatchRequestListener;
import io.clusterapi.provider.driver.CloudException;
import io.clusterapi.provider.driver.PartDriver;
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
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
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

  private record Group(Account account, String kind) {}

  private record Address(String ownerUid, String key) {
    static final Comparator<Address> ORDER =
        Comparator.comparing(Address::ownerUid).thenComparing(Address::key);
  }

  private static final class Watched {
    final ClusterKey clusterKey;
    final Address address;
    PartWatchRequest watchRequest;
    int looks;
    long dueAt;

    /**
     * When the present state was first reported: as the time of day, but not before the part's last
     * change, and on the pace clock.
     */
    long heardAs;

    long heardAt;

    /** When a part in use was first not found; 0 if the last observation found it. */
    long absentSince;

    /** Whether a change was announced after the last observation began. */
    boolean announced;

    Watched(ClusterKey clusterKey, Address address, PartWatchRequest watchRequest) {
      this.clusterKey = clusterKey;
      this.address = address;
      this.watchRequest = watchRequest;
    }
  }

  /**
   * The observed parts of one account and kind. There may be thousands, of which one call or change
   * concerns a few.
   */
  private static final class GroupState {
    private final Map<Address, Watched> watched = new HashMap<>();
    private final TreeSet<Watched> byDue =
        new TreeSet<>(
            Comparator.<Watched>comparingLong(each -> each.dueAt)
                .thenComparing(each -> each.address, Address.ORDER));
    private final Group group;
    boolean calling;

    /** Whether the last call found the credentials refused. */
    boolean refused;

    long timerAt = Long.MAX_VALUE;

    GroupState(Group group) {
      this.group = group;
    }

    Watched find(Address address) {
      return watched.get(address);
    }

    void put(Watched each, long dueAt) {
      remove(each.address);
      each.dueAt = dueAt;
      watched.put(each.address, each);
      byDue.add(each);
    }

    void remove(Address address) {
      Watched before = watched.remove(address);
      if (before != null) {
        byDue.remove(before);
      }
    }
  }

  private final Map<String, PartDriver> drivers;
  private final Notices notices;
  private final ScheduledExecutorService scheduler;
  private final Clock clock;
  private final Clock pace;
  private final ObservationSchedule schedule;
  private BiConsumer<ClusterKey, FailedCall> failedCalls = (cluster, call) -> {};
  private final Map<Group, GroupState> groups = new HashMap<>();
  private final Map<String, Map<String, Group>> byOwner = new HashMap<>();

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

  /** Reports each failed call of an observation to the clusters that it was made for. */
  public Observer reportingTo(BiConsumer<ClusterKey, FailedCall> failedCalls) {
    this.failedCalls = failedCalls;
    return this;
  }

  @Override
  public synchronized void observe(
      ClusterKey clusterKey, String ownerUid, Map<String, Object> watchRequests) {
    Map<String, Group> before = byOwner.getOrDefault(ownerUid, Map.of());
    Map<String, Group> after = new HashMap<>();
    for (Object watchRequest : watchRequests.values()) {
      if (watchRequest instanceof PartWatchRequest part && drivers.containsKey(part.kind())) {
        Group group = new Group(part.account(), drivers.get(part.kind()).kind());
        // A thousand clusters have 34,000 parts, so equal groups and keys are shared.
        group = groups.computeIfAbsent(group, GroupState::new).group;
        Address address = new Address(part.ownerUid().intern(), part.key().intern());
        after.put(address.key(), group);
        watch(group, clusterKey, address, part);
      }
    }
    before.forEach(
        (key, group) -> {
          if (!group.equals(after.get(key))) {
            GroupState state = groups.get(group);
            if (state != null) {
              state.remove(new Address(ownerUid, key));
              forgetIfIdle(group, state);
            }
          }
        });
    if (after.isEmpty()) {
      byOwner.remove(ownerUid);
    } else {
      byOwner.put(ownerUid.intern(), Map.copyOf(after));
    }
  }

  /** Observes an owner's parts at once, because the cloud has announced a change of them. */
  public synchronized void observeNow(String ownerUid) {
    byOwner
        .getOrDefault(ownerUid, Map.of())
        .forEach(
            (key, group) -> {
              GroupState state = groups.get(group);
              Watched watched = state.find(new Address(ownerUid, key));
              watched.announced = true;
              state.put(watched, pace.millis());
              arm(group, state);
            });
  }

  /** Observes the parts of these accounts at once, because their credentials have changed. */
  public synchronized void observeNow(Set<Account> accounts) {
    if (!accounts.isEmpty()) {
      observeNow(state -> accounts.contains(state.group.account()));
    }
  }

  private void observeNow(Predicate<GroupState> chosen) {
    for (GroupState state : groups.values().stream().filter(chosen).toList()) {
      state.refused = false;
      for (Watched watched : List.copyOf(state.watched.values())) {
        watched.announced = true;
        state.put(watched, pace.millis());
      }
      arm(state.group, state);
    }
  }

  // Accounts come and go with their clusters. A timer that is still set finds its group missing, or
  // a new one with a timer of its own.
  private void forgetIfIdle(Group group, GroupState state) {
    if (state.watched.isEmpty() && !state.calling) {
      groups.remove(group);
    }
  }

  /** The number of accounts and kinds with observed parts, or with a call in progress. */
  synchronized int groups() {
    return groups.size();
  }

  private void watch(Group group, ClusterKey clusterKey, Address address, PartWatchRequest part) {
    GroupState state = groups.get(group);
    Watched watched = state.find(address);
    boolean known = watched != null && watched.watchRequest.id().equals(part.id());
    boolean unchanged = known && watched.watchRequest.asOf() == part.asOf();
    long heardAs = unchanged ? watched.heardAs : Math.max(clock.millis(), part.asOf());
    long heardAt = unchanged ? watched.heardAt : pace.millis();
    boolean same = known && watched.watchRequest.phase() == part.phase();
    if (!same) {
      watched = new Watched(clusterKey, watched == null ? address : watched.address, part);
    }
    if (watched.watchRequest == part || !watched.watchRequest.equals(part)) {
      watched.watchRequest = part.kept(group.account(), group.kind());
    }
    watched.heardAs = heardAs;
    watched.heardAt = heardAt;
    if (same) {
      return;
    }
    state.put(watched, nextLook(group, watched));
    arm(group, state);
  }

  // Parts in use are observed at common instants. So 500 machines that became ready at 500
  // different times cost five calls a minute, not five hundred.
  private long nextLook(Group group, Watched watched) {
    long now = pace.millis();
    if (watched.announced) {
      return now;
    }
    PartPhase phase = watched.watchRequest.phase();
    if (phase == PartPhase.PENDING || phase == PartPhase.TERMINATING) {
      return now + schedule.pending(watched.looks).toMillis();
    }
    long steady = schedule.steady().toMillis();
    // Somebody waits for the repair of a broken part, so that one is observed at every interval.
    int turns = phase == PartPhase.READY ? drivers.get(group.kind()).intervalsPerObservation() : 1;
    long turn = Math.floorMod(watched.clusterKey.toString().hashCode(), turns);
    long instant = now / steady + 1;
    return (instant + Math.floorMod(turn - instant, turns)) * steady;
  }

  private void arm(Group group, GroupState state) {
    if (state.calling || state.byDue.isEmpty()) {
      return;
    }
    long due = state.byDue.first().dueAt;
    if (due >= state.timerAt) {
      return;
    }
    state.timerAt = due;
    // Vert.x refuses a timer of 0 ms with an exception, and the group would never be observed
    // again.
    long wait = Math.max(1, due - pace.millis());
    scheduler.schedule(() -> look(group, due), wait, TimeUnit.MILLISECONDS);
  }

  private void look(Group group, long armedFor) {
    List<PartWatchRequest> batch;
    long askedAt;
    synchronized (this) {
      GroupState state = groups.get(group);
      if (state == null || state.calling || state.timerAt != armedFor) {
        return;
      }
      state.timerAt = Long.MAX_VALUE;
      askedAt = pace.millis();
      batch = due(group, state, askedAt);
      if (batch.isEmpty()) {
        arm(group, state);
        return;
      }
      state.calling = true;
      batch.forEach(part -> state.find(new Address(part.ownerUid(), part.key())).announced = false);
    }
    PartDriver driver = drivers.get(group.kind());
    CallNotes notes = new CallNotes();
    Uni.createFrom()
        .deferred(() -> driver.observe(group.account(), batch))
        .onItemOrFailure()
        .invoke((sightings, failure) -> report(group, batch, notes.calls(failure != null)))
        .subscribe()
        .with(
            notes.context(),
            sightings -> answered(group, batch, sightings, askedAt),
            failure -> {
              // The next observation follows anyway, and operations report a cloud that does not
              // answer.
              LOG.debugf(
                  "Describing %d %s in %s failed: %s",
                  batch.size(), group.kind(), group.account(), failure.getMessage());
              failed(group, batch, failure, askedAt);
            });
  }

  private void report(Group group, List<PartWatchRequest> batch, List<FailedCall> calls) {
    if (calls.isEmpty()) {
      return;
    }
    List<ClusterKey> clusters = findClusters(group, batch);
    // The action and the message may name resources of any tenant of the batch.
    boolean shared =
        clusters.stream().map(ClusterKey::namespace).distinct().count() > 1
            || batch.stream().anyMatch(part -> findWatched(group, part) == null);
    for (FailedCall call : calls) {
      FailedCall shown =
          new FailedCall(
              "Observing each " + group.kind(),
              call.code(),
              shared ? "The message may name other namespaces' resources" : call.message(),
              call.receipt());
      clusters.forEach(cluster -> failedCalls.accept(cluster, shown));
    }
  }

  private List<ClusterKey> findClusters(Group group, List<PartWatchRequest> batch) {
    return batch.stream()
        .map(part -> findWatched(group, part))
        .filter(Objects::nonNull)
        .map(watched -> watched.clusterKey)
        .distinct()
        .toList();
  }

  private synchronized Watched findWatched(Group group, PartWatchRequest part) {
    return groups.get(group).find(new Address(part.ownerUid(), part.key()));
  }

  private void answered(
      Group group, List<PartWatchRequest> batch, List<Sighting> sightings, long askedAt) {
    synchronized (this) {
      if (groups.get(group).refused) {
        // The cluster shows the refusal until its last part has been observed again.
        observeNow(state -> state.refused && state.group.account().equals(group.account()));
      }
    }
    // The driver's own sighting of a part comes later in the list, and so counts.
    List<Sighting> all = new ArrayList<>();
    batch.stream()
        .filter(part -> part.refusal() != null)
        .forEach(part -> all.add(Sighting.unseen(part.id(), null)));
    all.addAll(sightings);
    finished(group, batch, all, askedAt);
  }

  private void failed(Group group, List<PartWatchRequest> batch, Throwable failure, long askedAt) {
    Optional<String> refusal = CloudException.findRefusal(failure).map(Throwable::getMessage);
    synchronized (this) {
      groups.get(group).refused |= refusal.isPresent();
    }
    finished(
        group,
        batch,
        refusal.stream()
            .flatMap(text -> batch.stream().map(part -> Sighting.unseen(part.id(), text)))
            .toList(),
        askedAt);
  }

  private List<PartWatchRequest> due(Group group, GroupState state, long now) {
    int limit = drivers.get(group.kind()).batch();
    return state.byDue.stream()
        .takeWhile(watched -> watched.dueAt <= now + TOGETHER.toMillis())
        .limit(limit)
        .map(watched -> watched.watchRequest)
        .toList();
  }

  private void finished(
      Group group, List<PartWatchRequest> batch, List<Sighting> sightings, long askedAt) {
    Map<String, Sighting> byId = new HashMap<>();
    sightings.forEach(sighting -> byId.put(sighting.id(), sighting));
    record Change(ClusterKey clusterKey, String key, Sighting sighting) {}
    List<Change> changes = new ArrayList<>();
    synchronized (this) {
      GroupState state = groups.get(group);
      for (PartWatchRequest asked : batch) {
        Watched watched = state.find(new Address(asked.ownerUid(), asked.key()));
        if (watched == null || !watched.watchRequest.id().equals(asked.id())) {
          continue;
        }
        watched.looks++;
        state.put(watched, nextLook(group, watched));
        Sighting sighting = byId.get(asked.id());
        if (sighting != null && doubtful(watched, sighting, pace.millis())) {
          state.put(watched, pace.millis() + schedule.doubt().toMillis());
          continue;
        }
        if (sighting != null && differs(sighting, watched.watchRequest)) {
          changes.add(
              new Change(
                  watched.clusterKey,
                  Sighting.observationKey(asked.ownerUid(), asked.key()),
                  sighting.answering(asked, watched.heardAs + askedAt - watched.heardAt)));
        }
      }
      state.calling = false;
      arm(group, state);
      forgetIfIdle(group, state);
    }
    changes.forEach(item -> notices.deliver(item.clusterKey(), item.key(), item.sighting()));
  }

  /**
   * Whether a part in use is missing but not yet for long enough. Lists and searches are sometimes
   * stale, and a host that counts as gone is replaced: the new one would run beside the old one.
   */
  private boolean doubtful(Watched watched, Sighting sighting, long now) {
    boolean absent =
        sighting.presence() == Presence.GONE || sighting.presence() == Presence.UNKNOWN;
    if (!absent || watched.watchRequest.phase() != PartPhase.READY) {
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
