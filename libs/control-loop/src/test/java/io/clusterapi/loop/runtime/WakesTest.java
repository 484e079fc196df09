package io.clusterapi.loop.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.planning.ManualClock;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Deadlines, with timers that end when the test says so. */
class WakesTest {
  private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
  private static final ClusterKey CLUSTER = new ClusterKey("default", "c1");

  private final Map<Long, Handler<Long>> timers = new LinkedHashMap<>();
  private final List<ClusterKey> due = new ArrayList<>();
  private boolean atOnce;
  private long ids;

  private final Vertx vertx =
      (Vertx)
          Proxy.newProxyInstance(
              Vertx.class.getClassLoader(),
              new Class<?>[] {Vertx.class},
              (_, method, values) ->
                  method.getName().equals("setTimer")
                      ? timer(values[1])
                      : (Object) (timers.remove(values[0]) != null));
  private final ManualClock clock = new ManualClock(NOW);
  private final Wakes wakes = new Wakes(vertx, clock);

  @SuppressWarnings("unchecked")
  private long timer(Object handler) {
    long id = ++ids;
    timers.put(id, (Handler<Long>) handler);
    if (atOnce) {
      end();
    }
    return id;
  }

  private void end() {
    Map<Long, Handler<Long>> ended = new LinkedHashMap<>(timers);
    timers.clear();
    ended.forEach((id, handler) -> handler.handle(id));
  }

  private void set(ClusterKey clusterKey, Instant at) {
    wakes.set(clusterKey, "u", at, (key, _) -> due.add(key));
  }

  /** The thread that set it lost its processor for 20 ms before it could note the timer. */
  @Test
  void aDeadlineThatComesWhileItIsSetDoesNotStandInTheWayOfTheNext() {
    atOnce = true;
    set(CLUSTER, NOW);
    atOnce = false;
    assertThat(due).hasSize(1);
    wakes.atLatest(CLUSTER, "u", NOW.plusSeconds(1), (key, _) -> due.add(key));
    end();
    assertThat(due).hasSize(2);
  }

  /** A control plane is adopted; what it waits for is as far away as before. */
  @Test
  void theDeadlineOfAnObjectThatJoinedAClusterWakesTheCluster() {
    set(ClusterKey.shared("default"), NOW.plusSeconds(60));
    set(CLUSTER, NOW.plusSeconds(60));
    end();
    assertThat(due).containsExactly(CLUSTER);
  }

  @Test
  void aFarDeadlineCostsNoReconciliationBeforeItsTime() {
    set(CLUSTER, NOW.plus(Duration.ofDays(7)));
    for (int timer = 0; timer < 27; timer++) {
      clock.advance(Duration.ofHours(6));
      end();
    }
    assertThat(due).isEmpty();
    clock.advance(Duration.ofHours(6));
    end();
    assertThat(due).containsExactly(CLUSTER);
    assertThat(timers).isEmpty();
  }

  @Test
  void aFarDeadlineComesWhenTheClockWasSetPastIt() {
    set(CLUSTER, NOW.plus(Duration.ofDays(7)));
    clock.advance(Duration.ofDays(8));
    end();
    end();
    assertThat(due).containsExactly(CLUSTER);
  }

  @Test
  void ofTwoDeadlinesTheLastCounts() {
    set(CLUSTER, NOW.plusSeconds(1));
    set(CLUSTER, NOW.plusSeconds(2));
    assertThat(timers).hasSize(1);
    set(CLUSTER, null);
    assertThat(timers).isEmpty();
  }
}
