package io.clusterapi.bridge;

import static io.clusterapi.embedded.test.Patience.await;
import static io.restassured.RestAssured.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.bridge.host.HostCache;
import io.clusterapi.bridge.planning.Lookup;
import io.clusterapi.bridge.planning.ObjectName;
import io.clusterapi.embedded.test.EmbeddedStack;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.common.QuarkusTestResourceLifecycleManager;
import io.quarkus.test.junit.QuarkusTest;
import io.vertx.core.Vertx;
import jakarta.inject.Inject;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The service beside a host that fails. RealHostTest in e2e has a real host. */
@Tag("ci")
@QuarkusTest
@QuarkusTestResource(EmbeddedStack.class)
@QuarkusTestResource(BridgeServiceTest.FailingHost.class)
class BridgeServiceTest {
  @Inject HostCache host;

  public static final class FailingHost implements QuarkusTestResourceLifecycleManager {
    private final Vertx vertx = Vertx.vertx();

    @Override
    public Map<String, String> start() {
      int port =
          vertx
              .createHttpServer()
              .requestHandler(request -> request.response().setStatusCode(503).end())
              .listen(0, "127.0.0.1")
              .toCompletionStage()
              .toCompletableFuture()
              .join()
              .actualPort();
      return Map.of(
          "capi.host.enabled",
          "true",
          "capi.host.url",
          "http://127.0.0.1:" + port,
          "capi.host.token-file",
          EmbeddedStack.secrets().get("capi.internal.token-file"));
    }

    @Override
    public void stop() {
      vertx.close();
    }
  }

  @Test
  void theServiceIsReadyAndTakesNoObjectForAbsent() {
    await().untilAsserted(() -> get("/q/health/ready").then().statusCode(200));
    ObjectName machine = new ObjectName("example.com", "ToyMachine", "team", "m");

    await().untilAsserted(() -> assertThat(host.find(machine).message()).contains("status 503"));
    assertThat(host.find(machine).state()).isEqualTo(Lookup.State.PENDING);
  }
}
