package io.clusterapi.loop.move;

import io.clusterapi.loop.messaging.Backlog;
import io.clusterapi.loop.persistence.Commits;
import io.clusterapi.loop.persistence.Fence;
import io.clusterapi.loop.persistence.Inventory;
import io.clusterapi.loop.persistence.Transition;
import io.clusterapi.loop.persistence.move.MoveRows;
import io.clusterapi.loop.plan.ServiceDefinition;
import io.clusterapi.loop.runtime.Standstill;
import io.clusterapi.model.move.BackupParticipant;
import io.clusterapi.model.move.ClusterName;
import io.clusterapi.model.move.Finding;
import io.clusterapi.model.move.Move;
import io.clusterapi.model.move.MoveEntry;
import io.clusterapi.model.move.MoveItem;
import io.clusterapi.model.move.MoveParticipant;
import io.quarkus.arc.All;
import io.smallrye.mutiny.Uni;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/** Takes the steps of moves, one at a time, and refuses those that do not fit the stored phase. */
@ApplicationScoped
public class ServiceMoves implements MoveParticipant {
  /** After this a step answers "not yet", before the gateway gives up on it. */
  static final Duration WAIT = Duration.ofSeconds(4);

  private static final long DATABASE_SECONDS = 60;

  /** Objects of these kinds may have the label of one cluster, and serve others too. */
  private static final Set<String> SHARED_KINDS =
      Set.of("Secret", "ConfigMap", "ClusterResourceSet", "MachineDrainRule");

  private final MoveRows moves;
  private final Inventory inventory;
  private final Commits commits;
  private final Fence fence;
  private final Standstill standstill;
  private final Backlog backlog;
  private final MoveTransitions transitions;
  private final Surveys surveys;
  private final ServiceBackups backups;
  private final List<ArrivalListener> listeners;
  private final String version;

  ServiceMoves(
      ServiceDefinition definition,
      MoveRows moves,
      Inventory inventory,
      Commits commits,
      Fence fence,
      Standstill standstill,
      Backlog backlog,
      Surveys surveys,
      ServiceBackups backups,
      @All List<ArrivalListener> listeners,
      @ConfigProperty(name = "quarkus.application.version") String version) {
    this.moves = moves;
    this.inventory = inventory;
    this.commits = commits;
    this.fence = fence;
    this.standstill = standstill;
    this.backlog = backlog;
    this.surveys = surveys;
    this.backups = backups;
    this.listeners = listeners;
    this.transitions = new MoveTransitions(definition.owner());
    this.version = version;
  }

  @Override
  public synchronized State state(String id) {
    Optional<Move> open = open();
    return new State(
        get(moves.storeId()),
        version,
        get(inventory.namespaces()),
        (id.isEmpty() ? open : get(moves.find(id))).orElse(null));
  }

  @Override
  public synchronized boolean hold(Move move) {
    Optional<Move> open = open();
    if (open.isPresent()
        && (!open.get().id().equals(move.id()) || open.get().side() != move.side())) {
      throw new MoveRefused(open.get().title() + " is in progress: finish or abort it first");
    }
    if (get(moves.find(move.id())).isEmpty()) {
      refuseHeldClusters(move);
      get(moves.insert(move.in(Move.Phase.HELD), false));
    }
    undecided(move.id());
    return standstill.begin(WAIT);
  }

  @Override
  public synchronized long publish(String id) {
    Move move = known(id);
    if (move.ended()) {
      return 0;
    }
    return standstill.flush() ? get(moves.relayed(move.namespaces())) : -1;
  }

  @Override
  public boolean consume(String id) {
    Move move = known(id);
    return move.ended()
        || (backlog.isEmpty(Set.copyOf(move.namespaces()), WAIT) && !fence.hasStaleViews());
  }

  @Override
  public List<MoveEntry> list(String namespace) {
    List<MoveEntry> entries = get(inventory.list(namespace));
    Map<String, String> arrivals = get(moves.arrivals(namespace));
    return entries.stream()
        .map(entry -> entry.uid().equals(arrivals.get(entry.key())) ? entry.asArrived() : entry)
        .toList();
  }

  @Override
  public List<MoveItem> read(List<MoveEntry> entries) {
    return get(inventory.read(entries));
  }

  @Override
  public synchronized void write(String id, List<MoveItem> items) {
    Move move = receiving(id);
    Set<String> stored =
        read(entries(items)).stream().map(item -> item.entry().key()).collect(Collectors.toSet());
    List<MoveItem> missing =
        items.stream().filter(item -> !stored.contains(item.entry().key())).toList();
    Transition arrival = transitions.arrival(move, missing);
    get(moves.expect(entries(missing)));
    get(commits.commit(arrival));
  }

  /** Does not hold the lock while the cloud answers, so that an abort need not wait. */
  @Override
  public List<Finding> survey(String id, List<MoveEntry> entries) {
    Move move = receiving(id);
    for (MoveEntry entry : entries) {
      if (!move.namespaces().contains(entry.namespace()) || !hasArrived(entry)) {
        throw new MoveRefused(entry.key() + " is not part of " + move.title());
      }
    }
    Surveys.Result result = surveys.survey(read(entries));
    remember(id, result.memories());
    return result.findings();
  }

  private boolean hasArrived(MoveEntry entry) {
    return entry.type() == MoveEntry.Type.OBJECT && get(moves.hasArrived(entry));
  }

  private synchronized void remember(String id, List<Transition.MemoryWrite> memories) {
    receiving(id);
    if (!memories.isEmpty()) {
      get(commits.commit(MoveTransitions.remembering(memories)));
    }
  }

  private Move receiving(String id) {
    Move move = undecided(id);
    if (move.side() != Move.Side.TARGET || !fence.isClosed()) {
      throw new MoveRefused(
          "this management plane cannot accept the moved objects, because it is not the target of"
              + " the move or has not paused the namespaces yet");
    }
    return move;
  }

  @Override
  public synchronized Move.Phase advance(Move move, Move.Phase expected) {
    if (get(moves.find(move.id())).isEmpty()) {
      // This service has nothing of the move, so it must never claim the clusters.
      get(moves.insert(move.in(Move.Phase.ABORTED), true));
    } else if (!expected.decided() && move.phase() != Move.Phase.HELD) {
      get(moves.advance(move, expected));
    }
    return known(move.id()).phase();
  }

  @Override
  public synchronized void remove(String id, List<MoveEntry> entries) {
    Move move = known(id);
    if (move.ended()) {
      // What the service has stored since is none of this move's.
      return;
    }
    if (!move.givesUp()) {
      throw new MoveRefused(
          "the moved objects cannot be removed from this management plane while %s is in phase %s"
              .formatted(move.title(), move.phase()));
    }
    Map<String, Map<String, String>> arrivals = new HashMap<>();
    for (MoveEntry entry : entries) {
      boolean moved =
          move.side() == Move.Side.SOURCE
              ? move.namespaces().contains(entry.namespace())
              : entry
                  .uid()
                  .equals(
                      arrivals
                          .computeIfAbsent(entry.namespace(), name -> get(moves.arrivals(name)))
                          .get(entry.key()));
      if (!moved) {
        throw new MoveRefused(entry.key() + " is not part of " + move.title());
      }
    }
    get(commits.commit(transitions.departure(move, read(entries))));
  }

  @Override
  public synchronized void release(String id) {
    Move move = known(id);
    if (!move.phase().decided()) {
      throw new MoveRefused(move.title() + " has not been committed or aborted yet");
    }
    if (!move.ended() && move.givesUp()) {
      refuseLeftovers(move);
    }
    if (!move.ended() && move.side() == Move.Side.TARGET && !move.givesUp() && !move.adopts()) {
      listeners.forEach(listener -> listener.beforeEnd(move));
    }
    get(moves.end(id));
    open();
    listeners.forEach(ArrivalListener::afterEnd);
  }

  @Override
  public BackupParticipant backups() {
    return backups;
  }

  /** The target would not know of the hold. */
  private void refuseHeldClusters(Move move) {
    for (ClusterName held : fence.held()) {
      if (move.side() == Move.Side.SOURCE
          && move.namespaces().contains(held.namespace())
          && (move.clusters().isEmpty() || move.clusters().contains(held.toString()))) {
        throw new MoveRefused(
            ("cluster %s has been held (not reconciled) since a restore: see clusterctl restore"
                    + " --status, and release the cluster first")
                .formatted(held));
      }
    }
  }

  /** Both sides would manage what is left. The source may keep what other namespaces use. */
  private void refuseLeftovers(Move move) {
    for (String namespace : move.namespaces()) {
      for (MoveEntry entry : list(namespace)) {
        boolean ofCluster =
            move.clusters().isEmpty()
                ? !entry.cluster().isEmpty() && !entry.kind().equals("Secret")
                : move.clusters().contains(namespace + "/" + entry.cluster())
                    && !SHARED_KINDS.contains(entry.kind());
        if (move.side() == Move.Side.SOURCE ? ofCluster : entry.arrived()) {
          throw new MoveRefused(
              "the move cannot finish: %s now belongs to %s, but has not been removed from this management plane"
                  .formatted(entry.key(), move.peerName()));
        }
      }
    }
  }

  /** The open move. Lifts the fence of one that has ended, also after a release that failed. */
  private Optional<Move> open() {
    Optional<Move> open = get(moves.open());
    if (open.isEmpty() && fence.move().isPresent()) {
      standstill.end();
    }
    return open;
  }

  private Move known(String id) {
    return get(moves.find(id))
        .orElseThrow(() -> new MoveRefused("this management plane has no move with ID " + id));
  }

  private Move undecided(String id) {
    Move move = known(id);
    if (move.phase().decided()) {
      throw new MoveRefused("%s is %s already".formatted(move.title(), move.phase()));
    }
    return move;
  }

  private static List<MoveEntry> entries(List<MoveItem> items) {
    return items.stream().map(MoveItem::entry).toList();
  }

  static <T> T get(Uni<T> answer) {
    return answer.subscribeAsCompletionStage().orTimeout(DATABASE_SECONDS, TimeUnit.SECONDS).join();
  }
}
