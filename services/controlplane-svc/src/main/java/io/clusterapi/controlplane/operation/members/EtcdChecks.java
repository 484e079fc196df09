package io.clusterapi.controlplane.operation.members;

import io.clusterapi.controlplane.planning.machines.EtcdMembers;
import io.clusterapi.controlplane.planning.members.EtcdCheck;
import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.loop.runtime.Observations;
import io.clusterapi.loop.runtime.WatchRequestListener;
import io.vertx.core.Vertx;
import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;

/**
 * Runs each {@link EtcdCheck} until its control plane withdraws it. A doubt that begins or ends
 * causes a check at once.
 */
@ApplicationScoped
class EtcdChecks implements WatchRequestListener {
  private record Scheduled(EtcdCheck check, long timer) {}

  private final Map<String, Scheduled> byOwner = new ConcurrentHashMap<>();
  private final ObserveEtcd etcd;
  private final Observations observations;
  private final Vertx vertx;
  private final Clock clock;

  EtcdChecks(ObserveEtcd etcd, Observations observations, Vertx vertx, Clock clock) {
    this.etcd = etcd;
    this.observations = observations;
    this.vertx = vertx;
    this.clock = clock;
  }

  @Override
  public void observe(ClusterKey cluster, String ownerUid, Map<String, Object> watchRequests) {
    EtcdCheck check = (EtcdCheck) watchRequests.get(EtcdMembers.OBSERVE);
    byOwner.compute(
        ownerUid,
        (uid, before) -> {
          if (check != null) {
            if (before != null && before.check().inDoubt() != check.inDoubt()) {
              vertx.setTimer(1, _ -> run(cluster, uid, _ -> true));
            }
            return new Scheduled(check, before == null ? schedule(cluster, uid) : before.timer());
          }
          if (before != null) {
            vertx.cancelTimer(before.timer());
          }
          return null;
        });
  }

  private long schedule(ClusterKey cluster, String uid) {
    Instant now = clock.instant();
    AtomicReference<Instant> next = new AtomicReference<>(EtcdCheck.nextPlace(uid, now));
    long delay = Duration.between(now, next.get()).toMillis();
    return vertx.setPeriodic(
        delay,
        EtcdCheck.INTERVAL.toMillis(),
        _ -> {
          Instant place = next.getAndUpdate(at -> at.plus(EtcdCheck.INTERVAL));
          run(cluster, uid, check -> check.isDueAt(uid, place));
        });
  }

  private void run(ClusterKey cluster, String uid, Predicate<EtcdCheck> due) {
    // Unlike get, this waits until a timer that fires at once has been entered.
    Scheduled scheduled = byOwner.compute(uid, (_, present) -> present);
    if (scheduled == null || !due.test(scheduled.check())) {
      return;
    }
    EtcdCheck check = scheduled.check();
    etcd.ask(check.request())
        .map(check::isConfirmedBy)
        // The planner's own observation will meet the failure too, and report it.
        .onFailure()
        .recoverWithItem(false)
        .subscribe()
        .with(confirmed -> {
          if (!confirmed && byOwner.containsKey(uid)) {
            observations.deliver(cluster, uid, check.outdated());
          }
        });
  }

  @PreDestroy
  void stop() {
    byOwner.values().forEach(scheduled -> vertx.cancelTimer(scheduled.timer()));
  }
}
