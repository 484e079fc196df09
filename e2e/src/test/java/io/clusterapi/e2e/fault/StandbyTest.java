package io.clusterapi.e2e.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.e2e.stack.OnTheStack;
import io.clusterapi.e2e.stack.Stack;
import io.clusterapi.embedded.test.Background;
import io.clusterapi.local.Component;
import io.clusterapi.local.LocalStack;
import io.clusterapi.local.ManagementPki;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Row F15: a service has two processes. The leader is killed, stands still while the other one
 * leads, and is stopped; the database goes away and comes back.
 */
@Tag("ci")
@OnTheStack
class StandbyTest {
  private static final Duration LIMIT = Duration.ofSeconds(10);
  private static final Component SERVICE = Component.provider("aws");

  @Test
  void theSecondProcessTakesOverAndNothingIsDoneTwice(Stack stack) throws Exception {
    LocalStack local = stack.local();
    String token = "Bearer " + ManagementPki.secret(local.options().state().internalToken());
    try (Recording run = Recording.start(stack, "F15", FaultSettings.seed());
        Standby standby = Standby.start(local, SERVICE)) {
      Nemesis nemesis = new Nemesis(run);
      FaultCluster cluster = run.cluster("aws", 1, 1).apply().awaitReached();
      assertThat(standby.get("/apis/infrastructure.cluster.x-k8s.io/v1beta2/awsclusters", token))
          .as("a request that the waiting process passes on")
          .isEqualTo(200);

      run.fault("kill", SERVICE.id(), () -> local.kill(SERVICE));
      takeover(run, cluster, 2, standby.port(), "took over from a leader that was killed");
      nemesis.restart(SERVICE);

      nemesis.killAndRestart(Component.POSTGRES);
      takeover(run, cluster, 1, standby.port(), "led again after the database was killed");

      run.fault("pause", "the leader of " + SERVICE.id(), () -> standby.signal("STOP"));
      takeover(run, cluster, 2, local.port(SERVICE), "took over from a leader that stood still");
      run.fault("resume", "the former leader of " + SERVICE.id(), () -> standby.signal("CONT"));
      assertThat(standby.awaitEnd()).as("how the former leader ended").isEqualTo(1);

      run.awaitQuiet();
      cluster.delete().awaitGone();
    }
  }

  /** Asks for another number of workers at once, and waits for the leader and then for them. */
  private static void takeover(
      Recording run, FaultCluster cluster, int workers, int port, String what) throws Exception {
    Instant start = Instant.now();
    CompletableFuture<Void> leads = Background.run(() -> Standby.awaitLeader(port));
    cluster.scale(1, workers);
    leads.get();
    run.measure(what, LIMIT, Duration.between(start, Instant.now()));
    run.convergeAfterLostSession(Duration.ofSeconds(60), cluster);
  }
}
