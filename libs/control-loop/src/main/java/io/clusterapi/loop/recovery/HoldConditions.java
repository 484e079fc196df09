package io.clusterapi.loop.recovery;

import static io.clusterapi.loop.recovery.LossDetector.await;

import io.clusterapi.loop.persistence.Commits;
import io.clusterapi.loop.persistence.JournalEntry;
import io.clusterapi.loop.persistence.MoveReason;
import io.clusterapi.loop.persistence.ResourceQuery;
import io.clusterapi.loop.persistence.ResourceStore;
import io.clusterapi.loop.persistence.StoredResource;
import io.clusterapi.loop.persistence.move.MoveRows;
import io.clusterapi.loop.persistence.move.PausedCondition;
import io.clusterapi.loop.persistence.recovery.DatabaseCheckRows;
import io.clusterapi.loop.plan.ServiceDefinition;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.core.Cluster;
import io.clusterapi.model.move.ClusterName;
import io.clusterapi.model.move.HeldCluster;
import io.clusterapi.model.recovery.DatabaseState;
import io.clusterapi.planning.Note;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;

/** Tells the users of each Cluster that all clusters are held. No planner runs that could. */
@Singleton
class HoldConditions {
  private static final int PAGE = 100;
  private static final Note BECAUSE =
      new Note(
          MoveReason.DatabaseWentBack,
          "The management plane's database has lost its latest changes. An administrator must run "
              + DatabaseState.COMMAND);

  private final Kind kind = Kinds.of(Cluster.class);
  private final boolean ownsClusters;
  private final ResourceStore store;
  private final MoveRows moves;
  private final Commits commits;
  private final Clock clock;

  /** A hold ends this process, so it sees one at most. */
  private final AtomicBoolean due = new AtomicBoolean(true);

  HoldConditions(
      ServiceDefinition definition,
      ResourceStore store,
      MoveRows moves,
      Commits commits,
      Clock clock) {
    this.ownsClusters = kind.owner() == definition.owner();
    this.store = store;
    this.moves = moves;
    this.commits = commits;
    this.clock = clock;
  }

  /** Calls the listener when {@link #show} has further work. It must not block. */
  void onNewCluster(Runnable listener) {
    commits.onCommit((entries, _) -> {
      if (entries.stream().anyMatch(this::addsCluster) && !due.getAndSet(true)) {
        listener.run();
      }
    });
  }

  private boolean addsCluster(JournalEntry entry) {
    return entry.change() == JournalEntry.Change.ADDED
        && entry.isResource()
        && entry.resource().kind().equals(kind);
  }

  /** Sets the condition of the Clusters that are not held for another reason. Blocks. */
  void show() {
    if (ownsClusters && due.getAndSet(false)) {
      try {
        showAll();
      } catch (RuntimeException e) {
        due.set(true);
        throw e;
      }
    }
  }

  private void showAll() {
    Set<ClusterName> otherwise =
        await(moves.held()).stream()
            .filter(held -> !held.reasons().equals(DatabaseCheckRows.HELD_WITH_ALL))
            .map(HeldCluster::cluster)
            .collect(Collectors.toSet());
    Optional<ResourceQuery.Position> after = Optional.empty();
    List<StoredResource> page;
    do {
      page = await(store.list(new ResourceQuery(kind, Optional.empty(), PAGE, after))).items();
      for (StoredResource cluster : page) {
        if (!otherwise.contains(new ClusterName(cluster.namespace(), cluster.name()))) {
          PausedCondition.show(cluster, BECAUSE, clock.instant())
              .ifPresent(transition -> await(commits.commit(transition)));
        }
        after = Optional.of(new ResourceQuery.Position(cluster.namespace(), cluster.name()));
      }
    } while (!page.isEmpty());
  }
}
