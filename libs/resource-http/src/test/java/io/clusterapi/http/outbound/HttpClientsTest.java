package io.clusterapi.http.outbound;

import static io.clusterapi.embedded.test.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterapi.http.WholeAnswer;
import io.smallrye.config.SmallRyeConfigBuilder;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.PoolOptions;
import java.net.URI;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HttpClientsTest {
  private static final URI SERVER = URI.create("https://server.example");

  private static OutboundSettings settings(String proxy, Map<String, String> values) {
    return new OutboundSettings(
        new SmallRyeConfigBuilder().withDefaultValues(values).build(),
        Map.of("HTTPS_PROXY", proxy));
  }

  @ParameterizedTest
  @ValueSource(strings = {"nothing", "s3", "oidc"})
  void s3AndOidcUseTheProxyOnlyOnRequest(String chosen) {
    OutboundSettings settings =
        settings("proxy.example:3128", Map.of("capi.outbound.proxy-" + chosen, "true"));

    assertThat(settings.withProxy().proxyFor(SERVER)).isPresent();
    assertThat(settings.forS3().proxyFor(SERVER).isPresent()).isEqualTo(chosen.equals("s3"));
    assertThat(settings.forOidc().proxyFor(SERVER).isPresent()).isEqualTo(chosen.equals("oidc"));
  }

  @Test
  void anUnsupportedProxyDoesNotStopAServiceThatDoesNotUseIt() {
    assertThat(settings("https://proxy.example", Map.of()).forOidc().proxyFor(SERVER)).isEmpty();
  }

  @Test
  void aMissingCaFileNamesItsSetting(@TempDir Path directory) {
    OutboundSettings settings =
        settings("", Map.of("capi.outbound.ca-file", directory.resolve("ca.pem").toString()));

    assertThatThrownBy(settings::forS3).hasMessageContaining("capi.outbound.ca-file");
  }

  @Test
  void aBodyThatStallsTimesOut() {
    Vertx vertx = Vertx.vertx();
    try (OutboundClient client =
        HttpClients.DIRECT.create(vertx, new HttpClientOptions(), new PoolOptions())) {
      Future<WholeAnswer> answer =
          vertx
              .createHttpServer()
              .requestHandler(request -> request.response().setChunked(true).write("a"))
              .listen(0, "127.0.0.1")
              .map(server -> URI.create("http://127.0.0.1:" + server.actualPort()))
              .compose(address ->
                  client.send(client.prepare(HttpMethod.GET, address).setTimeout(300), null));

      assertThat(answer.toCompletionStage())
          .failsWithin(PATIENCE)
          .withThrowableOfType(ExecutionException.class)
          .withCauseInstanceOf(TimeoutException.class);
    } finally {
      vertx.close().toCompletionStage().toCompletableFuture().join();
    }
  }
}
