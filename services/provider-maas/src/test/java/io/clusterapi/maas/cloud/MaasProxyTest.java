package io.clusterapi.maas.cloud;

import static io.clusterapi.embedded.test.Patience.CALL_TIMEOUT;
import static io.clusterapi.embedded.test.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.provider.contract.LoopbackProxy;
import io.clusterapi.provider.contract.PretendCredentials;
import io.clusterapi.provider.limit.RateLimiter;
import io.clusterapi.provider.part.Account;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import java.net.URI;
import java.time.Clock;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class MaasProxyTest {
  private final Vertx vertx = Vertx.vertx();
  private final ScheduledExecutorService scheduler = Executors.newSingleThreadScheduledExecutor();
  private final RateLimiter limiter = new RateLimiter(scheduler, Clock.systemUTC());

  @AfterEach
  void stop() {
    scheduler.shutdownNow();
    vertx.close().toCompletionStage().toCompletableFuture().join();
  }

  @Test
  void aCallUsesTheEnvironmentsProxy() {
    HttpServer maas =
        vertx
            .createHttpServer()
            .requestHandler(request -> request.response().end("{\"version\":\"3.5.0\"}"))
            .listen(0, "127.0.0.1")
            .toCompletionStage()
            .toCompletableFuture()
            .join();
    MaasSettings settings =
        new MaasSettings(
            Optional.of(URI.create("http://maas.example:5240/MAAS")),
            () -> Optional.of("consumer:token:secret"),
            CALL_TIMEOUT,
            true);
    try (LoopbackProxy proxy = new LoopbackProxy(vertx, maas.actualPort());
        MaasClient client =
            new MaasClient(
                vertx,
                proxy.clients(),
                settings,
                new PretendCredentials().kept().logins(),
                limiter,
                Clock.systemUTC())) {
      assertThat(
              client
                  .get(new Account("maas", "maas"), "Reading", "version/", Form.NONE)
                  .await()
                  .atMost(PATIENCE)
                  .path("version")
                  .asText())
          .isEqualTo("3.5.0");
      assertThat(proxy.heads())
          .singleElement()
          .asString()
          .startsWith("GET http://maas.example:5240/MAAS/api/2.0/version/");
    }
  }
}
