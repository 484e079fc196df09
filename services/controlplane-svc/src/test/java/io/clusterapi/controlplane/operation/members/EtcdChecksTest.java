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
import java.util.stream.Stream;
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
    vertx.runOnContext(_ -> {
      request("withdrawn").observe(CLUSTER, "withdrawn", Map.of());
      List.of("same", "changed", "silent").forEach(this::request);
    });

    await().untilAsserted(() -> assertThat(told).containsExactly("changed", "silent"));
    assertThat(asked).containsExactly("same", "changed", "silent");
  }

  @Test
  void aNewDoubtIsCheckedAtOnce() {
    Instant place = EtcdCheck.nextPlace("uid", Instant.EPOCH);
    EtcdChecks checks =
        new EtcdChecks(etcd, observations, vertx, Clock.fixed(place, ZoneOffset.UTC));
    for (boolean doubt : List.of(false, true)) {
      checks.observe(
          CLUSTER, "uid", Map.of(EtcdMembers.OBSERVE, new EtcdCheck("changed", KNOWN, doubt)));
    }

    await().untilAsserted(() -> assertThat(told).containsExactly("uid"));
  }

  @Test
  void onlyAHealthyEtcdWaitsForTwoHours() {
    var full = new EtcdObservation.Member("1", "cp1", false, List.of("NOSPACE"));
    var alarmed = new EtcdObservation("key", 1, 1, true, "cp1", List.of(full));
    var fragmented = new EtcdObservation("key", 1, 1, true, "cp1", List.of(), List.of("cp1"));

    assertThat(countChecksInTwoHours(KNOWN, false)).isOne();
    assertThat(countChecksInTwoHours(KNOWN, true)).isEqualTo(12);
    assertThat(countChecksInTwoHours(alarmed, false)).isEqualTo(12);
    assertThat(countChecksInTwoHours(fragmented, false)).isEqualTo(12);
  }

  private static long countChecksInTwoHours(EtcdObservation known, boolean doubt) {
    return Stream.iterate(Instant.EPOCH, at -> EtcdCheck.nextPlace("uid", at))
        .skip(1)
        .limit(12)
        .filter(place -> new EtcdCheck("", known, doubt).isDueAt("uid", place))
        .count();
  }

  private EtcdChecks request(String uid) {
    Instant justBefore = EtcdCheck.nextPlace(uid, Instant.EPOCH).minusMillis(1);
    EtcdChecks checks =
        new EtcdChecks(etcd, observations, vertx, Clock.fixed(justBefore, ZoneOffset.UTC));
    Map<String, Object> requests = Map.of(EtcdMembers.OBSERVE, new EtcdCheck(uid, KNOWN, true));
    // Each plan repeats its request.
    checks.observe(CLUSTER, uid, requests);
    checks.observe(CLUSTER, uid, requests);
    return checks;
  }
}
