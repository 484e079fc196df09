package io.clusterapi.maas;

import static io.clusterapi.embedded.test.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.embedded.test.EmbeddedStack;
import io.clusterapi.embedded.test.TestAuthority;
import io.clusterapi.http.InternalToken;
import io.clusterapi.http.WholeAnswer;
import io.clusterapi.http.tls.InternalTls;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.common.QuarkusTestResourceLifecycleManager;
import io.quarkus.test.common.http.TestHTTPResource;
import io.quarkus.test.junit.QuarkusTest;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.net.PemTrustOptions;
import jakarta.inject.Inject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A service with {@code capi.internal.tls.*}, as the gateway and as the kubelet see it. */
@Tag("ci")
@QuarkusTest
@QuarkusTestResource(value = TlsServiceTest.Certificates.class, restrictToAnnotatedClass = true)
class TlsServiceTest {
  private static final String OBJECTS =
      "/apis/infrastructure.cluster.x-k8s.io/v1beta1/maasclusters";

  @Inject Vertx vertx;
  @Inject InternalTls tls;

  @ConfigProperty(name = "capi.internal.token-file")
  String tokenFile;

  /** Other tests of this module start the service without one. */
  @ConfigProperty(name = "capi.internal.tls.ca")
  Optional<String> authority;

  @TestHTTPResource("/")
  URL address;

  /** A broker, a database, and a certificate for the service. */
  public static final class Certificates implements QuarkusTestResourceLifecycleManager {
    @Override
    public Map<String, String> start() {
      Map<String, String> settings = new HashMap<>(new EmbeddedStack().start());
      try {
        Path folder = Files.createTempDirectory("capi-certificates-");
        TestAuthority authority = TestAuthority.in(folder, "authority");
        TestAuthority.Identity service = authority.issue("service", "localhost", "127.0.0.1");
        settings.put("capi.internal.tls.certificate", service.certificate().toString());
        settings.put("capi.internal.tls.key", service.key().toString());
        settings.put("capi.internal.tls.ca", authority.certificate().toString());
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      return settings;
    }

    @Override
    public void stop() {
      // The servers are shared by all test classes of this JVM.
    }
  }

  @Test
  void theApiWantsACertificateAndHealthDoesNot() throws Exception {
    HttpClient service = tls.client(vertx, new HttpClientOptions(), new PoolOptions());
    HttpClient kubelet =
        vertx.createHttpClient(
            new HttpClientOptions()
                .setSsl(true)
                .setTrustOptions(new PemTrustOptions().addCertPath(authority.orElseThrow())));
    try {
      assertThat(ask(service, OBJECTS)).isEqualTo(200);
      assertThat(ask(kubelet, OBJECTS)).isEqualTo(401);
      assertThat(ask(kubelet, "/q/health/ready")).isEqualTo(200);
      assertThat(ask(kubelet, "/q/metrics")).isEqualTo(200);
    } finally {
      service.close();
      kubelet.close();
    }
  }

  private int ask(HttpClient client, String path) throws Exception {
    RequestOptions options =
        new RequestOptions()
            .setHost("127.0.0.1")
            .setPort(address.getPort())
            .setURI(path)
            .putHeader("Authorization", InternalToken.read(Optional.of(tokenFile)).authorization());
    return WholeAnswer.of(client, options, null)
        .toCompletionStage()
        .toCompletableFuture()
        .get(PATIENCE.toSeconds(), TimeUnit.SECONDS)
        .code();
  }
}
