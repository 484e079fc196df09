package io.clusterapi.http.fence;

import io.clusterapi.http.InternalCall;
import io.clusterapi.http.ServiceClient;
import io.clusterapi.http.fence.FenceCheck.Answer;
import io.clusterapi.http.fence.FenceCheck.Question;
import io.clusterapi.loop.fairness.SharedAnswer;
import io.clusterapi.loop.operation.OperationGate;
import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.Owner;
import io.smallrye.mutiny.Uni;
import io.vertx.core.http.HttpMethod;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jboss.logging.Logger;

/**
 * Asks cluster-svc before an operation writes. While cluster-svc does not answer, a cluster that
 * was just checked goes on. Others wait for some minutes, because an old server may be booting. An
 * answer without a verdict is no outage, and never permits.
 */
public final class FenceGate implements OperationGate {
  private static final Logger LOG = Logger.getLogger(FenceGate.class);

  /** The longest wait for cluster-svc, and the age up to which a permit replaces its answer. */
  static final Duration PATIENCE = Duration.ofMinutes(5);

  /** cluster-svc may have to fetch a kubeconfig, and then to wait for the cluster. */
  private static final long CALL_MILLIS = 20_000;

  private static final Duration ASK_AGAIN = Duration.ofSeconds(10);

  /** The statuses with which a service says that it cannot answer at the moment. */
  private static final Set<Integer> OUTAGES = Set.of(429, 502, 503, 504);

  private record Permit(Instant given, Instant until) {}

  private static final class UnexpectedAnswer extends RuntimeException {
    private static final long serialVersionUID = 1L;

    UnexpectedAnswer(int code, Throwable cause) {
      super("it answered with HTTP status " + code + " and without a known verdict", cause);
    }
  }

  private final Function<Question, Uni<Answer>> ask;
  private final InstantSource clock;
  private final Map<ClusterKey, Permit> permits = new HashMap<>();
  private final Map<ClusterKey, Uni<Verdict>> underWay = new ConcurrentHashMap<>();
  private Instant prunedAt;
  private Instant firstFailure;
  private Instant lastFailure;
  private Instant warnedAt;

  public FenceGate(Function<Question, Uni<Answer>> ask, InstantSource clock) {
    this.ask = ask;
    this.clock = clock;
    this.prunedAt = clock.instant();
  }

  /** Asks another process. */
  public static Uni<Answer> askClusterService(ServiceClient services, Question question) {
    return Uni.createFrom()
        .completionStage(() ->
            services
                .waiting(CALL_MILLIS)
                .send(
                    Owner.CLUSTER,
                    HttpMethod.POST,
                    InternalCall.PATH + FenceCheck.CALL,
                    Map.of("Content-Type", "application/json"),
                    Mapper.toBytes(Mapper.json().valueToTree(question)))
                .toCompletionStage())
        .map(FenceGate::read)
        .onFailure(failure ->
            failure instanceof ServiceClient.Failure known
                && known.problem() == ServiceClient.Problem.OwnerUnknown)
        .recoverWithItem(Answer.permit(PATIENCE));
  }

  private static Answer read(ServiceClient.Reply reply) {
    if (OUTAGES.contains(reply.code())) {
      throw new IllegalStateException("cluster-svc answered with HTTP status " + reply.code());
    }
    if (!reply.ok() || !reply.body().hasNonNull("verdict")) {
      throw new UnexpectedAnswer(reply.code(), null);
    }
    try {
      return Mapper.value(reply.body(), Answer.class);
    } catch (RuntimeException e) {
      throw new UnexpectedAnswer(reply.code(), e);
    }
  }

  @Override
  public Uni<Verdict> check(ClusterKey cluster, boolean fresh) {
    if (cluster.isShared() || isPermitted(cluster)) {
      return Uni.createFrom().item(Verdict.PERMITTED);
    }
    if (fresh) {
      return requestVerdict(cluster, true);
    }
    // A new cluster begins many operations at once, and its permits are short.
    return underWay.computeIfAbsent(
        cluster,
        key -> SharedAnswer.of(requestVerdict(key, false).eventually(() -> forgetQuestion(key))));
  }

  private void forgetQuestion(ClusterKey cluster) {
    underWay.remove(cluster);
  }

  private Uni<Verdict> requestVerdict(ClusterKey cluster, boolean fresh) {
    return Uni.createFrom()
        .deferred(() -> ask.apply(new Question(cluster.namespace(), cluster.cluster(), fresh)))
        .map(answer -> remember(cluster, answer))
        .onFailure(UnexpectedAnswer.class)
        .recoverWithItem(failure -> refuse(cluster, failure))
        .onFailure()
        .recoverWithItem(failure -> decideAlone(cluster, failure));
  }

  private synchronized boolean isPermitted(ClusterKey cluster) {
    Permit permit = permits.get(cluster);
    Instant now = clock.instant();
    return permit != null && !now.isBefore(permit.given()) && now.isBefore(permit.until());
  }

  private synchronized Verdict remember(ClusterKey cluster, Answer answer) {
    Instant now = clock.instant();
    firstFailure = null;
    if (isOld(prunedAt, now)) {
      prunedAt = now;
      permits.values().removeIf(permit -> isOld(permit.given(), now));
    }
    if (answer.verdict() == Verdict.PERMITTED) {
      permits.put(cluster, new Permit(now, now.plusMillis(answer.validMillis())));
    } else {
      permits.remove(cluster);
    }
    return answer.verdict();
  }

  private synchronized Verdict refuse(ClusterKey cluster, Throwable failure) {
    Instant now = clock.instant();
    if (warnedAt == null || isOld(warnedAt, now)) {
      warnedAt = now;
      LOG.warnf(
          "Changes to cluster %s wait until cluster-svc confirms that this management plane manages"
              + " it: %s. Check the log of cluster-svc, and the setting %s",
          cluster, failure.getMessage(), ServiceClient.addressKey(Owner.CLUSTER));
    }
    return remember(cluster, Answer.WAIT);
  }

  private synchronized Verdict decideAlone(ClusterKey cluster, Throwable failure) {
    Instant now = clock.instant();
    if (firstFailure == null || isOld(lastFailure, now)) {
      firstFailure = now;
      LOG.warnf(
          "cluster-svc cannot confirm that this management plane manages cluster %s, so changes to"
              + " clusters wait for up to %d minutes: %s",
          cluster, PATIENCE.toMinutes(), failure.getMessage());
    }
    lastFailure = now;
    Permit last = permits.get(cluster);
    if (last != null && !isOld(last.given(), now)) {
      permits.put(cluster, new Permit(last.given(), now.plus(ASK_AGAIN)));
      return Verdict.PERMITTED;
    }
    return isOld(firstFailure, now) ? Verdict.PERMITTED : Verdict.WAIT;
  }

  private static boolean isOld(Instant time, Instant now) {
    return Duration.between(time, now).abs().compareTo(PATIENCE) >= 0;
  }
}
