package io.clusterapi.controlplane.operation.members;

import static io.clusterapi.embedded.test.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.controlplane.planning.machines.EtcdMembers;
import io.clusterapi.controlplane.planning.members.EtcdCheck;
import io.clusterapi.controlplane.planning.state.EtcdObservation;
import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.loop.runtime.Observations;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Vertx;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class EtcdChecksTest {
  private static final ClusterKey CLUSTER = new ClusterKey("default", "c1");
  private static final EtcdObservation KNOWN =
      new EtcdObservation("key", 1, 1, true, "cp1", List.of());

  private final Vertx vertx = Vertx.vertx();
  private final List<String> asked = new CopyOnWriteArrayList<>();
  private final List<String> told = new CopyOnWriteArrayList<>();
  private final ObserveEtcd etcd =
      new ObserveEtcd(null) {
        @Override
        Uni<String> ask(String request) {
          asked.add(request);
          return request.equals("silent")
              ? Uni.createFrom().failure(new IllegalStateException("no answer"))
              : Uni.createFrom().item("{\"quorate\":" + request.equals("same") + "}");
        }
      };
  private final Observations observations =
      new Observations(null) {
        @Override
        public void deliver(ClusterKey cluster, String key, Object observation) {
          told.add(key);
        }
      };

  @AfterEach
  void stop() {
    vertx.close();
  }

  @Test
  void onlyAChangeOrAFailureReachesThePlanner() {
    // On one event loop, the timers fire in this order, and none before the last is set.
    vertx.runOnContext(
        start -> {
          request("withdrawn").observe(CLUSTER, "withdrawn", Map.of());
          List.of("same", "changed", "silent").forEach(this::request);
        });

    await().untilAsserted(() -> assertThat(told).containsExactly("changed", "silent"));
    assertThat(asked).containsExactly("same", "changed", "silent");
  }

  private EtcdChecks request(String uid) {
    Instant justBefore = EtcdCheck.nextPlace(uid, Instant.EPOCH).minusMillis(1);
    EtcdChecks checks =
        new EtcdChecks(etcd, observations, vertx, Clock.fixed(justBefore, ZoneOffset.UTC));
    Map<String, Object> requests = Map.of(EtcdMembers.OBSERVE, new EtcdCheck(uid, KNOWN));
    // Each plan repeats its request.
    checks.observe(CLUSTER, uid, requests);
    checks.observe(CLUSTER, uid, requests);
    return checks;
  }
}
