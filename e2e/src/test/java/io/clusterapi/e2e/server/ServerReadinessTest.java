package io.clusterapi.e2e.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.clusterapi.e2e.stack.Simulated;
import io.clusterapi.e2e.stack.Stack;
import io.clusterapi.local.Component;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a load balancer learns from the gateway of one of several servers. */
@Simulated
@Tag("ci")
class ServerReadinessTest {
  private static final String READY = "/q/health/ready";

  @Test
  void aServerIsReadyOnlyWhileAllItsServicesAre(Stack single) throws Exception {
    try (Stack server =
        single.secondPlane(Map.of("capi.gateway.readiness-includes-services", "true"))) {
      awaitCode(server, 200);

      server.local().kill(Component.CONTROL_PLANE);
      single.local().kill(Component.CONTROL_PLANE);

      awaitCode(server, 503);
      assertThat(single.http().get(READY).code()).as("a single server").isEqualTo(200);

      server.local().startService(Component.CONTROL_PLANE);
      single.local().startService(Component.CONTROL_PLANE);
      awaitCode(server, 200);
    }
  }

  private static void awaitCode(Stack stack, int code) {
    await()
        .atMost(Duration.ofSeconds(5))
        .untilAsserted(() -> assertThat(stack.http().get(READY).code()).isEqualTo(code));
  }
}
