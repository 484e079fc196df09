package io.clusterapi.loop.move;

import static io.clusterapi.loop.move.ServiceMoves.WAIT;
import static io.clusterapi.loop.move.ServiceMoves.get;

import io.clusterapi.loop.database.Database;
import io.clusterapi.loop.messaging.Backlog;
import io.clusterapi.loop.persistence.Commits;
import io.clusterapi.loop.persistence.Fence;
import io.clusterapi.loop.persistence.Inventory;
import io.clusterapi.loop.persistence.ResourceStore;
import io.clusterapi.loop.persistence.StoredResource;
import io.clusterapi.loop.persistence.move.MoveRows;
import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.loop.plan.HostAdopter;
import io.clusterapi.loop.runtime.Standstill;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.core.Cluster;
import io.clusterapi.model.move.BackupParticipant;
import io.clusterapi.model.move.CloudAccount;
import io.clusterapi.model.move.CloudSearch;
import io.clusterapi.model.move.ClusterComparison;
import io.clusterapi.model.move.ClusterName;
import io.clusterapi.model.move.DeletedObject;
import io.clusterapi.model.move.Difference;
import io.clusterapi.model.move.HeldCluster;
import io.clusterapi.model.move.HostAdoption;
import io.clusterapi.model.move.Move;
import io.clusterapi.model.move.MoveEntry;
import io.clusterapi.model.move.MoveItem;
import io.clusterapi.model.recovery.DatabaseState;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.quarkus.arc.All;
import io.smallrye.mutiny.Uni;
import io.smallrye.mutiny.infrastructure.Infrastructure;
import io.vertx.pgclient.PgException;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Takes the steps of backups and restores in this service. */
@ApplicationScoped
class ServiceBackups implements BackupParticipant {
  /** PostgreSQL's codes for a snapshot that is invalid, gone, or of another database. */
  private static final Set<String> NO_SNAPSHOT = Set.of("22023", "42704", "55000", "0A000");

  private final Moments moments;
  private final Inventory inventory;
  private final MoveRows moves;
  private final ResourceStore store;
  private final Commits commits;
  private final Standstill standstill;
  private final Backlog backlog;
  private final Surveys surveys;
  private final List<ArrivalListener> listeners;
  private final Fence fence;
  private final Clock clock;
  private final SlowAnswers<ClusterComparison> comparisons =
      new SlowAnswers<>(Infrastructure.getDefaultWorkerPool(), WAIT);
  private final SlowAnswers<HostAdoption> examinations =
      new SlowAnswers<>(Infrastructure.getDefaultWorkerPool(), WAIT);
  private final SlowAnswers<CloudSearch> searches =
      new SlowAnswers<>(Infrastructure.getDefaultWorkerPool(), WAIT);

  ServiceBackups(
      Database database,
      Inventory inventory,
      MoveRows moves,
      ResourceStore store,
      Commits commits,
      Standstill standstill,
      Backlog backlog,
      Surveys surveys,
      @All List<ArrivalListener> listeners,
      Fence fence,
      Clock clock) {
    this.fence = fence;
    this.moments = new Moments(database);
    this.inventory = inventory;
    this.moves = moves;
    this.store = store;
    this.commits = commits;
    this.standstill = standstill;
    this.backlog = backlog;
    this.surveys = surveys;
    this.listeners = listeners;
    this.clock = clock;
  }

  @Override
  public String openMoment() {
    return moments.open();
  }

  @Override
  public void keepMoment(String moment) {
    moments.keep(moment);
  }

  @Override
  public void closeMoment(String moment) {
    moments.close(moment);
  }

  @Override
  public List<String> namespacesAt(String moment) {
    List<String> peers = read(inventory.at(moment).movingWith());
    if (!peers.isEmpty()) {
      throw new MoveRefused(
          "a move or restore with "
              + peers.getFirst()
              + " is in progress: finish it before taking a backup");
    }
    return read(inventory.at(moment).namespaces());
  }

  @Override
  public List<ClusterSize> clustersAt(String moment, String namespace) {
    return read(inventory.at(moment).clusters(namespace));
  }

  @Override
  public List<MoveEntry> listAt(String moment, String namespace, List<String> clusters) {
    return read(inventory.at(moment).list(namespace, clusters));
  }

  @Override
  public List<MoveItem> readAt(String moment, List<MoveEntry> entries) {
    return read(inventory.at(moment).read(entries));
  }

  @Override
  public List<DeletedObject> deletedAt(String moment) {
    return read(inventory.at(moment).deleted());
  }

  @Override
  public List<DeletedObject> uncollectedAt(String moment, List<DeletedObject> deleted) {
    return read(inventory.at(moment).uncollected(deleted));
  }

  private static <T> T read(Uni<T> query) {
    return get(
        query
            .onFailure(failure ->
                failure instanceof PgException refusal
                    && NO_SNAPSHOT.contains(refusal.getSqlState()))
            .transform(_ -> Moments.ended()));
  }

  @Override
  public void collect(String id, List<DeletedObject> owners) {
    if (!restore(id).ended()) {
      get(moves.addGoneOwners(owners));
    }
  }

  @Override
  public Optional<Boolean> hasRecords(List<String> namespaces) {
    return backlog.hasRecords(Set.copyOf(namespaces), WAIT);
  }

  @Override
  public Optional<ClusterComparison> compare(String id, ClusterName cluster, boolean asksCloud) {
    return comparisons.ask(
        List.of(id, cluster),
        () ->
            findObjection(cluster)
                .map(why ->
                    ClusterComparison.of(List.of(new Difference(Difference.Type.UNCHECKED, why))))
                .orElseGet(() ->
                    surveys.compare(
                        new ClusterKey(cluster.namespace(), cluster.name()), asksCloud)));
  }

  private Optional<String> findObjection(ClusterName cluster) {
    return listeners.stream().flatMap(one -> one.findObjection(cluster).stream()).findFirst();
  }

  @Override
  public List<CloudAccount> ownAccounts() {
    return surveys.surveyor().map(Surveyor::ownAccounts).orElse(List.of());
  }

  @Override
  public Optional<CloudSearch> search(String id, CloudAccount account) {
    Surveyor surveyor =
        surveys
            .surveyor()
            .orElseThrow(() -> new MoveRefused("this service is not an infrastructure provider"));
    return searches.ask(List.of(id, account), () -> surveyor.search(account));
  }

  @Override
  public Optional<HostAdoption> examine(String id, HostAdoption adoption) {
    return examinations.ask(id, () -> surveys.examine(adoption));
  }

  @Override
  public synchronized void adopt(String id, HostAdoption adoption) {
    Move move = restore(id);
    if (move.phase().decided() || !move.clusters().contains(adoption.cluster().toString())) {
      throw new MoveRefused("%s is not paused for %s".formatted(adoption.cluster(), move.title()));
    }
    List<HostAdopter.Write> writes = surveys.plan(adoption);
    if (!writes.isEmpty()) {
      get(commits.commit(MoveTransitions.adopting(writes, this::findNamesake, clock.instant())));
    }
  }

  private Optional<StoredResource> findNamesake(HasMetadata object) {
    return get(
        store.find(
            Kinds.of(object.getClass()),
            object.getMetadata().getNamespace(),
            object.getMetadata().getName()));
  }

  @Override
  public synchronized void keepHeld(String id, List<HeldCluster> clusters) {
    Move move = restore(id);
    if (move.phase().decided()) {
      throw new MoveRefused("%s is %s already".formatted(move.title(), move.phase()));
    }
    get(moves.replaceHeld(clusters));
    for (HeldCluster held : clusters) {
      get(store.find(Kinds.of(Cluster.class), held.cluster().namespace(), held.cluster().name()))
          .flatMap(cluster -> MoveTransitions.showingHold(cluster, clock.instant()))
          .ifPresent(transition -> get(commits.commit(transition)));
    }
  }

  @Override
  public List<HeldCluster> held() {
    Set<ClusterName> superseded = new HashSet<>();
    listeners.forEach(listener -> superseded.addAll(listener.findSuperseded()));
    return get(moves.held()).stream()
        .map(one ->
            new HeldCluster(one.cluster(), one.reasons(), superseded.contains(one.cluster())))
        .toList();
  }

  @Override
  public Optional<ClusterComparison> settle(String id, ClusterName cluster) {
    return comparisons.ask(List.of("settle", id, cluster), () -> surveys.settle(cluster));
  }

  @Override
  public void resumeAll(List<ClusterName> clusters) {
    if (fence.holdsAll()) {
      throw new MoveRefused(
          "all clusters are held (not reconciled), because the database may have lost its latest"
              + " changes: see clusterctl restore --status, and run "
              + DatabaseState.COMMAND);
    }
    for (ClusterName cluster : clusters) {
      Optional<String> objection = findObjection(cluster);
      if (objection.isPresent()) {
        throw new MoveRefused(cluster + " stays held. " + objection.get());
      }
    }
    get(moves.removeHeld(clusters));
    standstill.end();
  }

  private Move restore(String id) {
    return get(moves.find(id))
        .filter(Move::restores)
        .orElseThrow(() -> new MoveRefused("this management plane has no restore with ID " + id));
  }
}
