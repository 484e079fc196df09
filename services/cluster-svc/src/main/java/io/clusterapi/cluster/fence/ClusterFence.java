package io.clusterapi.cluster.fence;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.cluster.fence.Claim.Step;
import io.clusterapi.http.InternalCall;
import io.clusterapi.http.ServiceClient;
import io.clusterapi.http.fence.FenceCheck;
import io.clusterapi.loop.fairness.SharedAnswer;
import io.clusterapi.loop.persistence.Fence;
import io.clusterapi.loop.persistence.ResourceStore;
import io.clusterapi.loop.persistence.StoredResource;
import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.core.Cluster;
import io.clusterapi.workload.api.WorkloadException;
import io.quarkus.runtime.Startup;
import io.smallrye.mutiny.Uni;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jboss.logging.Logger;

/**
 * Tells the services whether they may change a cluster. The probes of a link keep the answer fresh.
 * Without a link, a question reads the marker itself.
 */
@ApplicationScoped
@Startup
public class ClusterFence implements FenceCheck, InternalCall {
  private static final Logger LOG = Logger.getLogger(ClusterFence.class);

  /** Longer than the steady interval of the probes. */
  private static final Duration FRESH = Duration.ofSeconds(45);

  /** For a cluster that has no API server to ask. */
  private static final Answer NOTHING_TO_READ = Answer.permit(Duration.ofSeconds(2));

  /** A read that left the cluster with this management plane. */
  private record Reading(Optional<Marker> marker, boolean settled, Instant at) {}

  private final ResourceStore store;
  private final Fence fence;
  private final ClaimRows rows;
  private final Claims claims;
  private final MarkerAccess access;
  private final FenceUpkeep upkeep;
  private final Clock clock;
  private final Instant started;
  private final Silences silences = new Silences();
  private final Map<String, Reading> readings = new ConcurrentHashMap<>();
  private final Map<String, Uni<Answer>> underWay = new ConcurrentHashMap<>();
  private volatile Instant prunedAt;

  ClusterFence(
      ResourceStore store,
      Fence fence,
      ClaimRows rows,
      Claims claims,
      MarkerAccess access,
      FenceUpkeep upkeep,
      Clock clock) {
    this.store = store;
    this.fence = fence;
    this.rows = rows;
    this.claims = claims;
    this.access = access;
    this.upkeep = upkeep;
    this.clock = clock;
    this.started = clock.instant();
    this.prunedAt = started;
  }

  @Override
  public String name() {
    return CALL;
  }

  @Override
  public Uni<ObjectNode> answer(JsonNode request) {
    return check(Mapper.value(request, Question.class))
        .map(answer -> Mapper.json().valueToTree(answer));
  }

  @Override
  public Uni<Answer> check(Question question) {
    if (fence.stopsActs(question.namespace())) {
      // The other services end a move before this one claims its clusters.
      return Uni.createFrom().item(Answer.WAIT);
    }
    return store
        .find(Kinds.of(Cluster.class), question.namespace(), question.cluster())
        .chain(found ->
            found.isEmpty()
                ? Uni.createFrom().item(NOTHING_TO_READ)
                : check(question, found.get()));
  }

  private Uni<Answer> check(Question question, StoredResource cluster) {
    String uid = cluster.uid();
    Reading last = readings.get(uid);
    if (last != null) {
      Duration age = Duration.between(last.at(), clock.instant());
      if (!age.isNegative() && age.compareTo(FRESH) < 0) {
        return Uni.createFrom().item(Answer.permit(FRESH.minus(age)));
      }
    }
    Uni<Answer> read = Uni.createFrom().deferred(() -> read(question.key(), cluster));
    return question.fresh()
        ? read
        : underWay.computeIfAbsent(
            uid, _ -> SharedAnswer.of(read.eventually(() -> forgetRead(uid))));
  }

  private void forgetRead(String uid) {
    underWay.remove(uid);
  }

  private Uni<Answer> read(ClusterKey key, StoredResource cluster) {
    return rows.read(cluster.uid())
        .chain(claim -> {
          if (claim.successor() != null) {
            upkeep.request();
            return Uni.createFrom().item(Answer.WAIT);
          }
          if (cluster.object().at("/spec/controlPlaneEndpoint/host").asText().isEmpty()) {
            return Uni.createFrom().item(NOTHING_TO_READ);
          }
          return access
              .read(key)
              .chain(data ->
                  data.isEmpty()
                      ? Uni.createFrom().item(NOTHING_TO_READ)
                      : judge(key, cluster.uid(), Marker.parse(data.get(), cluster.uid())))
              .onFailure(failure ->
                  failure instanceof WorkloadException || failure instanceof ServiceClient.Failure)
              .recoverWithItem(failure -> decideUnread(cluster, claim, failure));
        });
  }

  private Answer decideUnread(StoredResource cluster, Claim claim, Throwable failure) {
    boolean reachedNothing =
        failure instanceof WorkloadException known
            && known.problem() != WorkloadException.Problem.UNAUTHORIZED;
    boolean unseen =
        !readings.containsKey(cluster.uid())
            && claim.pendingSince() == null
            && Conditions.isTrue(Conditions.read(cluster.object()), "RemoteConnectionProbe");
    return silences.decide(
        cluster.uid(),
        reachedNothing ? Silences.Failure.UNREACHABLE : Silences.Failure.NO_CREDENTIALS,
        cluster.object().at("/status/initialization/controlPlaneInitialized").asBoolean(),
        unseen,
        started,
        clock.instant());
  }

  /** Takes the ConfigMap's data from a probe. It does not block. */
  public void notice(ClusterKey cluster, String uid, Map<String, String> data) {
    if (fence.stopsActs(cluster.namespace())) {
      return;
    }
    Optional<Marker> marker = Marker.parse(data, uid);
    Reading last = readings.get(uid);
    if (last != null && last.settled() && last.marker().equals(marker)) {
      readings.replace(uid, last, new Reading(marker, true, clock.instant()));
      silences.end(uid);
      return;
    }
    judge(cluster, uid, marker)
        .subscribe()
        .with(
            _ -> {},
            failure ->
                LOG.debugf("the marker of %s is unchecked: %s", cluster, failure.getMessage()));
  }

  private Uni<Answer> judge(ClusterKey cluster, String uid, Optional<Marker> marker) {
    Instant readAt = clock.instant();
    silences.end(uid);
    prune(readAt);
    return claims
        .judge(cluster, uid, marker)
        .map(decision -> {
          if (decision.step() == Step.YIELD) {
            readings.remove(uid);
            if (!Fence.covers(fence.held(), cluster)) {
              upkeep.request();
            }
            return Answer.WAIT;
          }
          readings.put(uid, new Reading(marker, decision.step() == Step.NOTHING, readAt));
          if (decision.step() == Step.WRITE) {
            upkeep.write(cluster, uid, decision.claim()).subscribe().with(_ -> {});
          }
          return Answer.permit(FRESH);
        });
  }

  /** A reading also tells that this process has seen the cluster, which matters after its start. */
  private void prune(Instant now) {
    Instant limit = now.minus(Silences.GRACE);
    if (prunedAt.isBefore(limit)) {
      prunedAt = now;
      readings.values().removeIf(reading -> reading.at().isBefore(limit));
    }
  }
}
