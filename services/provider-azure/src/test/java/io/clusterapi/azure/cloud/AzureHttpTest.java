package io.clusterapi.azure.cloud;

import static io.clusterapi.embedded.test.Patience.CALL_TIMEOUT;
import static io.clusterapi.embedded.test.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.http.outbound.HttpClients;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class AzureHttpTest {
  /** As long as in Microsoft's own test of clients. */
  private static final String ADDRESS =
      "https://management.azure.com/operations/1?c=" + "M".repeat(6 * 1024);

  private final Vertx vertx = Vertx.vertx();
  private final AzureHttp http = new AzureHttp(vertx, CALL_TIMEOUT, HttpClients.DIRECT);
  private final HttpServer server =
      vertx
          .createHttpServer()
          .requestHandler(request ->
              request
                  .response()
                  .setStatusCode(202)
                  .putHeader("Azure-AsyncOperation", ADDRESS)
                  .putHeader("Location", ADDRESS)
                  .end())
          .listen(0, "127.0.0.1")
          .toCompletionStage()
          .toCompletableFuture()
          .join();

  @AfterEach
  void stop() {
    http.close();
    vertx.close().toCompletionStage().toCompletableFuture().join();
  }

  @Test
  void answersWithLongOperationAddressesAreRead() {
    ArmAnswer answer =
        http.send("DELETE", "http://127.0.0.1:" + server.actualPort() + "/x", Map.of(), null)
            .await()
            .atMost(PATIENCE);

    assertThat(answer.status()).isEqualTo(202);
    assertThat(answer.operation()).isEqualTo(ADDRESS);
  }
}
