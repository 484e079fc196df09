package io.clusterapi.azure.cloud;

import static io.clusterapi.embedded.test.Patience.CALL_TIMEOUT;
import static io.clusterapi.embedded.test.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.provider.contract.LoopbackProxy;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.dns.AddressResolverOptions;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.net.PemKeyCertOptions;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Calls through the environment's proxy. */
class AzureProxyTest {

  private final Vertx vertx = vertxWithNames();

  /**
   * Resolves a name of this machine that the proxy rules do not list. Other tests of the JVM may
   * have disabled Vert.x' own resolver, which is needed for that.
   */
  private static Vertx vertxWithNames() {
    String disabled = System.clearProperty("vertx.disableDnsResolver");
    try {
      return Vertx.vertx(
          new VertxOptions()
              .setAddressResolverOptions(
                  new AddressResolverOptions()
                      .setHostsValue(Buffer.buffer("127.0.0.1 host.example"))));
    } finally {
      if (disabled != null) {
        System.setProperty("vertx.disableDnsResolver", disabled);
      }
    }
  }

  @BeforeAll
  static void makeTheCertificate() throws Exception {
    ClientCertificateTest.make();
  }

  @AfterEach
  void stop() {
    vertx.close().toCompletionStage().toCompletableFuture().join();
  }

  private HttpServer serve(HttpServerOptions options) {
    return vertx
        .createHttpServer(options)
        .requestHandler(request ->
            request.response().end("{\"host\":\"%s\"}".formatted(request.authority().host())))
        .listen(0, "127.0.0.1")
        .toCompletionStage()
        .toCompletableFuture()
        .join();
  }

  private AzureHttp client(LoopbackProxy proxy) {
    return new AzureHttp(
        vertx,
        CALL_TIMEOUT,
        proxy.clients(),
        new HttpClientOptions().setTrustAll(true).setVerifyHost(false));
  }

  @Test
  void aCallToAzureGoesThroughATunnelOfTheProxy() {
    Buffer pem = Buffer.buffer(ClientCertificateTest.pem());
    HttpServer azure =
        serve(
            new HttpServerOptions()
                .setSsl(true)
                .setKeyCertOptions(new PemKeyCertOptions().addKeyValue(pem).addCertValue(pem)));
    try (LoopbackProxy proxy = new LoopbackProxy(vertx, azure.actualPort());
        AzureHttp http = client(proxy)) {
      ArmAnswer answer =
          http.send("GET", "https://management.example/subscriptions", Map.of(), null)
              .await()
              .atMost(PATIENCE);

      assertThat(answer.body().path("host").asText()).isEqualTo("management.example");
      assertThat(proxy.heads())
          .singleElement()
          .asString()
          .startsWith("CONNECT management.example:443 ")
          .containsIgnoringCase("proxy-authorization: Basic dXNlcjpwYXNzd29yZA==");
    }
  }

  @Test
  void callsToTheInstanceMetadataServiceUseNoProxy() {
    HttpServer host = serve(new HttpServerOptions());
    try (LoopbackProxy proxy = new LoopbackProxy(vertx, host.actualPort());
        AzureHttp http = client(proxy)) {
      String address = "http://host.example:" + host.actualPort() + "/metadata";

      http.send("GET", address, Map.of(), null).await().atMost(PATIENCE);
      assertThat(proxy.heads()).singleElement().asString().startsWith("GET " + address);

      http.getFromHost(address, Map.of()).await().atMost(PATIENCE);
      assertThat(proxy.heads()).hasSize(1);
    }
  }
}
