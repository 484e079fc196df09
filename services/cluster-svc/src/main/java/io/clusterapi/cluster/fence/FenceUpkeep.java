package io.clusterapi.cluster.fence;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.collect.Lists;
import io.clusterapi.cluster.fence.Claim.Step;
import io.clusterapi.failure.PlainWords;
import io.clusterapi.http.InternalCall;
import io.clusterapi.http.ServiceClient;
import io.clusterapi.http.fence.FenceCheck;
import io.clusterapi.loop.leadership.Leadership;
import io.clusterapi.loop.leadership.Ownership;
import io.clusterapi.loop.move.ArrivalListener;
import io.clusterapi.loop.move.SuccessorHolds;
import io.clusterapi.loop.persistence.Fence;
import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.Owner;
import io.clusterapi.model.move.ClusterName;
import io.clusterapi.model.move.HeldCluster;
import io.clusterapi.model.move.Move;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.quarkus.runtime.Startup;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import io.smallrye.mutiny.infrastructure.Infrastructure;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpMethod;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jboss.logging.Logger;

/**
 * Carries out the stored claims: it writes the markers of clusters that have arrived, and has all
 * services hold those that have a successor. Both jobs run after a start and after a move.
 */
@ApplicationScoped
@Startup
class FenceUpkeep implements ArrivalListener {
  private static final Logger LOG = Logger.getLogger(FenceUpkeep.class);
  private static final Duration DATABASE = Duration.ofSeconds(60);
  private static final Duration AFTER_FAILED_WRITE = Duration.ofMinutes(1);
  private static final int READS_AT_ONCE = 32;
  private static final int HOLDS_AT_ONCE = 200;

  private final ClaimRows rows;
  private final Claims claims;
  private final MarkerAccess access;
  private final SuccessorHolds holds;
  private final ServiceClient services;
  private final Fence fence;
  private final Clock clock;
  private final RetriedJob writing;
  private final RetriedJob holding;

  /** When each cluster may get its next write. An entry also stands for a write in progress. */
  private final Map<String, Instant> nextWrites = new ConcurrentHashMap<>();

  private volatile int unmarked;

  FenceUpkeep(
      ClaimRows rows,
      Claims claims,
      MarkerAccess access,
      SuccessorHolds holds,
      ServiceClient services,
      Fence fence,
      Leadership leadership,
      Ownership ownership,
      Vertx vertx,
      Clock clock,
      MeterRegistry metrics) {
    this.rows = rows;
    this.claims = claims;
    this.access = access;
    this.holds = holds;
    this.services = services;
    this.fence = fence;
    this.clock = clock;
    this.writing = new RetriedJob("write markers", vertx, this::writePending);
    this.holding = new RetriedJob("hold clusters", vertx, this::holdSuperseded);
    Gauge.builder("capi.fence.unmarked.clusters", () -> unmarked)
        .description(
            "Restored or moved clusters in which this management plane is not yet recorded as the manager")
        .register(metrics);
    vertx.setPeriodic(
        1000,
        timer -> {
          if (leadership.isServing() && ownership.isServing() && vertx.cancelTimer(timer)) {
            afterEnd();
          }
        });
  }

  @Override
  public void beforeEnd(Move move) {
    rows.claimArrivals(move, clock.instant()).await().atMost(DATABASE);
  }

  @Override
  public void afterEnd() {
    nextWrites.clear();
    writing.request();
    holding.request();
  }

  @Override
  public Set<ClusterName> findSuperseded() {
    return rows.readUnsettled().await().atMost(DATABASE).stream()
        .filter(one -> one.claim().successor() != null)
        .map(one -> toHeld(one).cluster())
        .collect(Collectors.toSet());
  }

  @Override
  public Optional<String> findObjection(ClusterName cluster) {
    Optional<Marker> successor = rows.findSuccessor(cluster).await().atMost(DATABASE);
    if (successor.isPresent()) {
      // A forced release has reached the other services first, so they must hold it again.
      holding.request();
    }
    return successor.map(marker ->
        "%s. To manage the cluster from this management plane again, run clusterctl restore --take-back %s"
            .formatted(marker.describe(), cluster));
  }

  /** Some service still works on a cluster that has a successor. */
  void request() {
    holding.request();
  }

  /** Never fails. A cluster that rejects its marker gets one attempt in a minute. */
  Uni<Void> write(ClusterKey cluster, String uid, Claim claim) {
    Instant now = clock.instant();
    nextWrites.values().removeIf(now::isAfter);
    if (nextWrites.putIfAbsent(uid, now.plus(AFTER_FAILED_WRITE)) != null) {
      return Uni.createFrom().voidItem();
    }
    return claims
        .write(cluster, uid, claim)
        .invoke(() -> nextWrites.remove(uid))
        .onFailure()
        .recoverWithItem(failure -> {
          LOG.warnf(
              "cannot record this management plane as the manager of cluster %s, so a previous"
                  + " management plane could still change the cluster: %s",
              cluster, PlainWords.of(failure));
          return null;
        });
  }

  private Uni<Boolean> writePending() {
    return rows.prune()
        .chain(this::readPending)
        .onItem()
        .transformToMulti(Multi.createFrom()::iterable)
        .onItem()
        .transformToUni(this::readAndWrite)
        .merge(READS_AT_ONCE)
        .collect()
        .last()
        .chain(this::readPending)
        .map(List::isEmpty);
  }

  private Uni<List<ClaimRows.Stored>> readPending() {
    return rows.readUnsettled()
        .map(all -> all.stream().filter(one -> one.claim().successor() == null).toList())
        .invoke(pending -> unmarked = pending.size());
  }

  private Uni<Void> readAndWrite(ClaimRows.Stored one) {
    if (fence.stopsActs(one.cluster().namespace())) {
      return Uni.createFrom().voidItem();
    }
    return access
        .read(one.cluster())
        .map(data -> data.orElse(null))
        .onItem()
        .ifNotNull()
        .transformToUni(
            data -> claims.judge(one.cluster(), one.uid(), Marker.parse(data, one.uid())))
        .onItem()
        .ifNotNull()
        .transformToUni(decision -> {
          if (decision.step() == Step.YIELD) {
            holding.request();
          }
          return decision.step() == Step.WRITE
              ? write(one.cluster(), one.uid(), decision.claim())
              : Uni.createFrom().voidItem();
        })
        .onFailure()
        .invoke(failure -> LOG.debugf("marker of %s: %s", one.cluster(), failure.getMessage()))
        .onFailure()
        .recoverWithNull();
  }

  private Uni<Boolean> holdSuperseded() {
    return rows.readUnsettled()
        .map(all -> all.stream().filter(one -> one.claim().successor() != null).toList())
        .chain(superseded -> {
          // A move that has paused a namespace may be taking a cluster back.
          List<HeldCluster> held =
              superseded.stream()
                  .filter(one -> !fence.stopsActs(one.cluster().namespace()))
                  .map(FenceUpkeep::toHeld)
                  .toList();
          return Multi.createFrom()
              .iterable(Lists.partition(held, HOLDS_AT_ONCE))
              .onItem()
              .transformToUniAndConcatenate(this::holdEverywhere)
              .collect()
              .asList()
              .map(results -> !results.contains(false) && held.size() == superseded.size());
        });
  }

  private static HeldCluster toHeld(ClaimRows.Stored one) {
    return new HeldCluster(
        new ClusterName(one.cluster().namespace(), one.cluster().cluster()),
        List.of(one.claim().successor().describe()));
  }

  private Uni<Boolean> holdEverywhere(List<HeldCluster> held) {
    return Uni.join()
        .all(
            Owner.values().stream()
                .filter(owner -> owner != Owner.GATEWAY)
                .map(owner -> owner == Owner.CLUSTER ? holdHere(held) : holdIn(owner, held))
                .toList())
        .andCollectFailures()
        .map(results -> !results.contains(false));
  }

  private Uni<Boolean> holdHere(List<HeldCluster> held) {
    return Uni.createFrom()
        .item(true)
        .emitOn(Infrastructure.getDefaultWorkerPool())
        .invoke(() -> holds.hold(held));
  }

  private Uni<Boolean> holdIn(Owner owner, List<HeldCluster> held) {
    ObjectNode body = Mapper.json().createObjectNode().set("held", Mapper.json().valueToTree(held));
    return Uni.createFrom()
        .completionStage(() ->
            services
                .send(
                    owner,
                    HttpMethod.POST,
                    InternalCall.PATH + FenceCheck.HOLD_CALL,
                    Map.of("Content-Type", "application/json"),
                    Mapper.toBytes(body))
                .toCompletionStage())
        .map(ServiceClient.Reply::ok)
        .onFailure(ServiceClient.Failure.class)
        .recoverWithItem(failure ->
            ((ServiceClient.Failure) failure).problem() == ServiceClient.Problem.OwnerUnknown);
  }
}
