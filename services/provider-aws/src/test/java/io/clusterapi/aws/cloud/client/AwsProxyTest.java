package io.clusterapi.aws.cloud.client;

import static io.clusterapi.embedded.test.Patience.CALL_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterapi.http.outbound.HttpClients;
import io.clusterapi.http.outbound.ProxyEnvironment;
import io.clusterapi.provider.contract.LoopbackProxy;
import io.clusterapi.provider.contract.PretendCredentials;
import io.clusterapi.provider.part.Account;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import java.net.URI;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.SdkSystemSetting;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.sts.StsClient;
import software.amazon.awssdk.utils.AttributeMap;

/** Calls through the environment's proxy. */
class AwsProxyTest {
  private static final URI CLOUD = URI.create("http://aws.example");
  private static final StaticCredentialsProvider KEYS =
      StaticCredentialsProvider.create(AwsBasicCredentials.create("AKIATEST", "secret"));

  private final Vertx vertx = Vertx.vertx();
  private HttpServer server;
  private LoopbackProxy proxy;

  /** Answers that both services read as empty. */
  @BeforeEach
  void start() {
    server =
        vertx
            .createHttpServer()
            .requestHandler(request ->
                request
                    .response()
                    .putHeader("Content-Type", "text/xml")
                    .end("<Response><GetCallerIdentityResult/><vpcSet/></Response>"))
            .listen(0, "127.0.0.1")
            .toCompletionStage()
            .toCompletableFuture()
            .join();
    proxy = new LoopbackProxy(vertx, server.actualPort());
  }

  @AfterEach
  void stop() {
    System.clearProperty(SdkSystemSetting.SYNC_HTTP_SERVICE_IMPL.property());
    proxy.close();
    vertx.close().toCompletionStage().toCompletableFuture().join();
  }

  private static AwsClients clients(URI endpoint, HttpClients outbound) {
    return new AwsClients(
        new AwsSettings(
            Optional.of(endpoint),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            CALL_TIMEOUT),
        KEYS,
        null,
        new PretendCredentials().kept(),
        outbound,
        Clock.systemUTC());
  }

  private static void call(AwsClients clients) {
    assertThat(clients.ec2(new Account("eu-central-1", "default")).describeVpcs().join().vpcs())
        .isEmpty();
  }

  @Test
  void aCallToAwsGoesThroughATunnelOfTheProxy() {
    try (AwsClients clients = clients(CLOUD, proxy.clients())) {
      call(clients);
    }
    assertThat(proxy.heads())
        .singleElement()
        .asString()
        .startsWith("CONNECT aws.example:80 ")
        .containsIgnoringCase("proxy-authorization: Basic dXNlcjpwYXNzd29yZA==");
  }

  @Test
  void aLocalCallUsesNoProxy() {
    URI here = URI.create("http://127.0.0.1:" + server.actualPort());
    try (AwsClients clients = clients(here, proxy.clients())) {
      call(clients);
    }
    assertThat(proxy.heads()).isEmpty();
  }

  @Test
  void credentialsAreFetchedThroughTheProxyToo() {
    try (StsClient tokens =
        StsClient.builder()
            .region(Region.EU_CENTRAL_1)
            .endpointOverride(CLOUD)
            .credentialsProvider(KEYS)
            .httpClient(new ProxiedHttpClient(proxy.clients(), AttributeMap.empty()))
            .build()) {
      tokens.getCallerIdentity();
    }
    assertThat(proxy.heads()).singleElement().asString().contains("aws.example");
  }

  @Test
  void theCredentialsChainUsesTheProxiedClient() {
    ProxiedHttpClient.install();
    try (StsClient tokens =
        StsClient.builder()
            .region(Region.EU_CENTRAL_1)
            .endpointOverride(URI.create("http://127.0.0.1:" + server.actualPort()))
            .credentialsProvider(KEYS)
            .build()) {
      tokens.getCallerIdentity();
      assertThat(System.getProperty(SdkSystemSetting.SYNC_HTTP_SERVICE_IMPL.property()))
          .isEqualTo(ProxiedHttpClient.Service.class.getName());
    }
  }

  @Test
  void anUnsupportedProxyIsNamed() {
    HttpClients socks =
        new HttpClients(
            ProxyEnvironment.of(Map.of("HTTP_PROXY", "socks5://127.0.0.1:1080"))::proxyFor,
            List.of());
    try (AwsClients clients = clients(CLOUD, socks)) {
      assertThatThrownBy(() -> call(clients)).hasStackTraceContaining("supports only HTTP proxies");
    }
  }
}
