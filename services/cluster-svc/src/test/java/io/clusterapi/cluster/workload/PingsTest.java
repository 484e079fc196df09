package io.clusterapi.cluster.workload;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class PingsTest {
  private final List<Runnable> timers = new ArrayList<>();
  private int sent;
  private int reconnects;
  private boolean silent;

  @Test
  void onlyAClusterWithSeveralApiServersIsPinged() {
    Pings pings = pings(Duration.ofSeconds(5));

    pings.setControlPlaneNodes(1);
    assertThat(timers).isEmpty();

    pings.setControlPlaneNodes(2);
    pings.setControlPlaneNodes(3);
    passInterval();
    passInterval();
    assertThat(sent).isEqualTo(2);
    assertThat(reconnects).isZero();

    pings.setControlPlaneNodes(1);
    assertThat(timers).isEmpty();
  }

  @Test
  void aMissedPingIsReportedAndPingsGoOn() {
    pings(Duration.ofSeconds(5)).setControlPlaneNodes(3);
    silent = true;

    passInterval();

    assertThat(reconnects).isEqualTo(1);
    assertThat(timers).hasSize(1);
  }

  @Test
  void nothingIsSentAfterTheStopOrWithAnIntervalOfZero() {
    Pings pings = pings(Duration.ofSeconds(5));
    pings.setControlPlaneNodes(3);
    pings.stop();
    pings.setControlPlaneNodes(2);
    pings(Duration.ZERO).setControlPlaneNodes(3);

    assertThat(timers).isEmpty();
  }

  private Pings pings(Duration interval) {
    return new Pings(
        () -> {
          sent++;
          return CompletableFuture.completedFuture(silent);
        },
        interval,
        (_, action) -> {
          Runnable timer = action::run;
          timers.add(timer);
          return () -> timers.remove(timer);
        },
        () -> reconnects++);
  }

  private void passInterval() {
    assertThat(timers).hasSize(1);
    timers.removeFirst().run();
  }
}
