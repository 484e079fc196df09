package io.clusterapi.loop.runtime;

import io.clusterapi.loop.fairness.Limit;
import io.clusterapi.loop.fairness.Places;
import io.clusterapi.loop.fairness.QueueOrder;
import io.clusterapi.loop.fairness.Storms;
import io.clusterapi.loop.messaging.Intake;
import io.clusterapi.loop.persistence.Commits;
import io.clusterapi.loop.persistence.JournalEntry;
import io.clusterapi.loop.persistence.ReceivedStates.ReceivedState;
import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.Effect;
import io.clusterapi.loop.runtime.snapshot.ClusterStates;
import io.clusterapi.loop.runtime.snapshot.Seniority;
import io.clusterapi.loop.runtime.snapshot.SharedEntries;
import io.clusterapi.loop.runtime.snapshot.SharedReaders;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.smallrye.mutiny.Context;
import io.smallrye.mutiny.Uni;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/**
 * The work queue. It has one place per cluster: all inputs of a cluster are taken together and in
 * order, and one reconciliation of a cluster runs at a time. Clusters with changes go before
 * clusters with background work, and take turns by {@link QueueOrder}. Clusters with an expiring
 * result go first of all, without the pace of a storm: the start of their operation was paced.
 */
@ApplicationScoped
public class WorkQueue implements Intake {
  private final Reconciler run;
  private final ClusterStates clusters;
  private final StateFilter filter;
  private final SharedReaders readers;
  private final Seniority seniority;
  private final int atOnce;
  private final Places urgentPlaces;
  private final Storms storms;
  private final Limit pace;

  private final Map<ClusterKey, QueuedCluster> queue = new HashMap<>();
  private final QueueOrder<QueuedCluster> expiring = new QueueOrder<>();
  private final QueueOrder<QueuedCluster> urgent = new QueueOrder<>();
  private final Deque<QueuedCluster> background = new ArrayDeque<>();
  private final UncheckedClusters unchecked = new UncheckedClusters();
  private final AtomicInteger reloadsUnderWay = new AtomicInteger();
  private int active;
  private int activeUrgent;
  private boolean started;
  private boolean stopped;

  private static final class QueuedCluster {
    final ClusterKey key;
    final List<Input> inputs = new ArrayList<>();
    boolean queued;
    boolean queuedUrgent;
    boolean hasExpiringResult;
    boolean active;

    QueuedCluster(ClusterKey key) {
      this.key = key;
    }
  }

  /**
   * @param atOnce {@code capi.reconcile.at-once}: clusters planned and committed at the same time
   */
  WorkQueue(
      Reconciler run,
      ClusterStates clusters,
      StateFilter filter,
      SharedReaders readers,
      Seniority seniority,
      Storms storms,
      Commits commits,
      MeterRegistry metrics,
      @ConfigProperty(name = "capi.reconcile.at-once", defaultValue = "32") int atOnce) {
    this.run = run;
    this.clusters = clusters;
    this.filter = filter;
    this.readers = readers;
    this.seniority = seniority;
    this.atOnce = atOnce;
    this.urgentPlaces = new Places(atOnce);
    this.storms = storms;
    this.pace = storms.pace(this::dispatch);
    commits.onCommit(this::committed);
    Gauge.builder("capi.reconcile.waiting", () -> waiting())
        .description("Clusters that are waiting to be reconciled")
        .register(metrics);
    Gauge.builder("capi.storm.pause", () -> storms.pause().toNanos() / 1e9)
        .baseUnit("seconds")
        .description(
            "Delay that is added between the reconciliations of a busy namespace, so that other"
                + " namespaces get enough CPU")
        .register(metrics);
  }

  /** Starts reconciliations. Until then inputs are collected. */
  void start() {
    synchronized (this) {
      started = true;
    }
    dispatch();
  }

  synchronized void stop() {
    stopped = true;
  }

  @Override
  public boolean isUnread(ReceivedState received) {
    return filter.isUnread(keyOf(received), received);
  }

  @Override
  public void views(List<ReceivedState> states) {
    for (ReceivedState received : states) {
      ClusterKey clusterKey = keyOf(received);
      synchronized (this) {
        if (queue.containsKey(clusterKey) || !takeWithoutPlanning(clusterKey, received)) {
          add(clusterKey, new Input.Viewed(received), true);
        }
      }
    }
    dispatch();
  }

  private static ClusterKey keyOf(ReceivedState received) {
    return new ClusterKey(received.key().namespace(), received.key().cluster());
  }

  /** The readers of a shared state are woken even if no shared object depends on it. */
  private boolean takeWithoutPlanning(ClusterKey clusterKey, ReceivedState received) {
    boolean taken =
        filter.take(clusterKey, received, (key, uid) -> submit(key, new Input.Due(uid)));
    if (taken && clusterKey.isShared()) {
      unchecked.sharedChanged(clusterKey.namespace());
      readers
          .of(clusterKey.namespace(), received.state().getClass(), received.key().name())
          .forEach(reader -> add(reader, new Input.SharedChange(received.state()), true));
    }
    return taken;
  }

  @Override
  public Uni<Void> command(
      ClusterKey clusterKey, String id, Function<ClusterSnapshot, List<Effect>> apply) {
    return Uni.createFrom()
        .emitter(emitter -> submit(clusterKey, new Input.Commanded(id, apply, emitter)));
  }

  /** Plans every object of a cluster, as background work. */
  void replan(ClusterKey clusterKey) {
    submit(clusterKey, new Input.Replan(), false);
  }

  /** Reads a cluster again. Completes when all its earlier inputs are committed. */
  CompletableFuture<Void> reload(ClusterKey key) {
    Input.Reload reload = new Input.Reload(new CompletableFuture<>());
    submit(key, reload);
    return reload.done();
  }

  /**
   * Reloads the clusters of a move or a handover. They stand still until all are done, so no storm
   * is paced meanwhile.
   */
  CompletableFuture<Void> reload(Collection<ClusterKey> keys) {
    reloadsUnderWay.incrementAndGet();
    return CompletableFuture.allOf(
            keys.stream().map(this::reload).toArray(CompletableFuture[]::new))
        .whenComplete((_, _) -> reloadsUnderWay.decrementAndGet())
        // A caller's timeout must not skip the step before.
        .copy();
  }

  /** The clusters that are being reconciled or wait for it, also for their first check. */
  synchronized Set<ClusterKey> busy() {
    Set<ClusterKey> keys = new HashSet<>(queue.keySet());
    keys.addAll(unchecked.keys());
    return keys;
  }

  UncheckedClusters unchecked() {
    return unchecked;
  }

  void submit(ClusterKey clusterKey, Input input) {
    submit(clusterKey, input, true);
  }

  private void submit(ClusterKey clusterKey, Input input, boolean soon) {
    add(clusterKey, input, soon);
    dispatch();
  }

  private synchronized void add(ClusterKey clusterKey, Input input, boolean soon) {
    // A replica that gets a cluster reads and plans all of it. A reload waits for a running turn.
    if (clusters.isElsewhere(clusterKey) && !(input instanceof Input.Reload)) {
      return;
    }
    QueuedCluster queued = queue.computeIfAbsent(clusterKey, QueuedCluster::new);
    if (unchecked.take(clusterKey)) {
      queued.inputs.add(new Input.Replan());
    }
    queued.inputs.add(input);
    queued.hasExpiringResult |= input instanceof Input.Ended ended && ended.expiring();
    queue(queued, soon);
    promote(queued);
  }

  private void promote(QueuedCluster queued) {
    if (queued.hasExpiringResult && urgent.remove(queued)) {
      expiring.add(queued, seniority.rank(queued.key));
    }
  }

  private void queue(QueuedCluster queued, boolean soon) {
    if (queued.active || (queued.queued && (queued.queuedUrgent || !soon))) {
      return;
    }
    if (queued.queued) {
      background.remove(queued);
    }
    queued.queued = true;
    queued.queuedUrgent = soon;
    if (soon) {
      storms.enter(queued.key);
      urgent.add(queued, seniority.rank(queued.key));
    } else {
      background.add(queued);
    }
  }

  private void dispatch() {
    while (true) {
      QueuedCluster queued;
      synchronized (this) {
        if (!started || stopped || active >= atOnce) {
          return;
        }
        queued = expiring.poll(urgentPlaces).or(this::pollUrgent).orElseGet(this::pollBackground);
        if (queued == null) {
          return;
        }
        queued.queued = false;
        queued.active = true;
        active++;
        activeUrgent += queued.queuedUrgent ? 1 : 0;
      }
      Context context = seniority.rank(queued.key).mark(Context.empty());
      run.run(queued.key, this).subscribe().with(context, _ -> ended(queued), _ -> ended(queued));
    }
  }

  private Optional<QueuedCluster> pollUrgent() {
    return reloadsUnderWay.get() > 0 ? urgent.poll(urgentPlaces) : urgent.poll(urgentPlaces, pace);
  }

  /**
   * Beside clusters with changes, background work gets one place. The planners' threads prefer old
   * clusters, so many resting ones would keep a young one from its turn.
   */
  private QueuedCluster pollBackground() {
    return activeUrgent > 0 && active > activeUrgent ? null : background.poll();
  }

  /**
   * Takes the waiting inputs of a cluster. Called when its reconciliation gets a thread, and not
   * earlier: what arrives in between is planned with the rest. With 30 clusters in creation on 2
   * cores, this saves a quarter of all reconciliations.
   */
  synchronized List<Input> take(ClusterKey clusterKey) {
    QueuedCluster queued = queue.get(clusterKey);
    List<Input> inputs = List.copyOf(queued.inputs);
    queued.inputs.clear();
    queued.hasExpiringResult = false;
    return inputs;
  }

  private void ended(QueuedCluster queued) {
    synchronized (this) {
      active--;
      if (queued.queuedUrgent) {
        activeUrgent--;
        urgentPlaces.free(queued.key);
        storms.leave(queued.key);
      }
      while (!queued.inputs.isEmpty()
          && queued.inputs.getFirst() instanceof Input.Viewed viewed
          && takeWithoutPlanning(queued.key, viewed.received())) {
        queued.inputs.removeFirst();
      }
      queued.active = false;
      if (queued.inputs.isEmpty()) {
        queue.remove(queued.key);
      } else {
        queue(queued, true);
        promote(queued);
      }
    }
    dispatch();
  }

  /** Passes commits to the clusters they affect, except the cluster that made them. */
  private void committed(List<JournalEntry> entries, ClusterKey origin) {
    for (JournalEntry entry : entries) {
      if (!entry.isResource() && !SharedEntries.isShared(entry)) {
        continue;
      }
      ClusterKey target = entry.clusterKey();
      if (!target.equals(origin)) {
        submit(target, new Input.Committed(entry));
      }
      if (entry.formerCluster() != null) {
        ClusterKey left = new ClusterKey(target.namespace(), entry.formerCluster());
        if (!left.equals(origin)) {
          submit(left, new Input.Committed(entry));
        }
      }
    }
  }

  /**
   * Wakes the clusters that read a shared object. Called after the shared state holds the change: a
   * cluster that is woken earlier could plan with the old state and would not be woken again.
   */
  void wakeReaders(String namespace, Class<?> type, String name, Object change) {
    unchecked.sharedChanged(namespace);
    for (ClusterKey reader : readers.of(namespace, type, name)) {
      submit(reader, new Input.SharedChange(change));
    }
  }

  private synchronized int waiting() {
    return expiring.size() + urgent.size() + background.size();
  }
}
