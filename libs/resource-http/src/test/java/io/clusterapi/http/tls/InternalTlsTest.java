package io.clusterapi.http.tls;

import static io.clusterapi.embedded.test.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterapi.embedded.test.TestAuthority;
import io.quarkus.runtime.configuration.ConfigurationException;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.net.PemTrustOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two services with certificates of one authority, and others that want to talk to them. */
class InternalTlsTest {
  private final Vertx vertx = Vertx.vertx();
  private final AtomicLong clock = new AtomicLong();
  private Path folder;
  private TestAuthority authority;
  private TestAuthority.Identity service;

  @BeforeEach
  void sign(@TempDir Path folder) {
    this.folder = folder;
    authority = TestAuthority.in(folder, "authority");
    service = authority.issue("service", "localhost", "127.0.0.1");
  }

  @AfterEach
  void close() {
    vertx.close();
  }

  @Test
  void aServiceIsAdmittedAndSomebodyWithoutACertificateOnlyConnects() throws Exception {
    int port = serve(tls(service, authority));
    assertThat(ask(tls(service, authority).client(vertx, options(), new PoolOptions()), port))
        .isEqualTo(200);
    HttpClientOptions nobody =
        options()
            .setSsl(true)
            .setTrustOptions(new PemTrustOptions().addCertPath(authority.certificate().toString()));
    assertThat(ask(vertx.createHttpClient(nobody), port)).isEqualTo(401);
  }

  @Test
  void aCertificateOfAnotherAuthorityIsRefusedByBothSides() throws Exception {
    TestAuthority other = TestAuthority.in(folder, "other");
    TestAuthority.Identity stranger = other.issue("stranger", "127.0.0.1");
    int port = serve(tls(service, authority));
    assertThatThrownBy(
            () -> ask(tls(stranger, authority).client(vertx, options(), new PoolOptions()), port))
        .as("the server trusts the authority alone")
        .isNotNull();
    assertThatThrownBy(
            () -> ask(tls(service, other).client(vertx, options(), new PoolOptions()), port))
        .as("the client trusts the authority alone")
        .isNotNull();
  }

  @Test
  void renewedFilesAreTakenWithoutARestart() throws Exception {
    int port = serve(tls(service, authority));
    TestAuthority next = TestAuthority.in(folder, "next");
    TestAuthority.Identity renewed = next.issue("renewed", "127.0.0.1");
    replace(renewed.certificate(), service.certificate());
    replace(renewed.key(), service.key());
    replace(next.certificate(), authority.certificate());
    clock.addAndGet(Duration.ofSeconds(6).toNanos());
    assertThat(ask(tls(renewed, next).client(vertx, options(), new PoolOptions()), port))
        .isEqualTo(200);
  }

  @Test
  void whatCannotWorkIsRefusedByTheNameOfItsSetting() throws Exception {
    Map<String, String> good = settings(service, authority);
    assertThat(refusal(Map.of("capi.internal.tls.key", good.get("capi.internal.tls.key"))))
        .startsWith("capi.internal.tls.certificate is not set.");
    assertThat(refusal(with(good, "capi.internal.tls.ca", folder.resolve("missing").toString())))
        .startsWith("capi.internal.tls.ca: cannot read")
        .contains("missing");
    assertThat(refusal(with(good, "capi.internal.tls.certificate", service.key().toString())))
        .startsWith("capi.internal.tls.certificate:")
        .contains("has no certificate");
    assertThat(
            refusal(with(good, "capi.internal.tls.key", authority.issue("other").key().toString())))
        .startsWith("capi.internal.tls.key:")
        .contains("does not match the certificate");
  }

  @Test
  void withoutSettingsNothingIsEncryptedAndEverybodyAdmitted() throws Exception {
    int port = serve(new InternalTls(_ -> Optional.empty()));
    assertThat(ask(vertx.createHttpClient(options()), port)).isEqualTo(200);
  }

  private static String refusal(Map<String, String> settings) {
    try {
      new InternalTls(key -> Optional.ofNullable(settings.get(key)));
      return "none";
    } catch (ConfigurationException e) {
      return e.getMessage();
    }
  }

  private static Map<String, String> with(Map<String, String> all, String key, String value) {
    Map<String, String> changed = new java.util.HashMap<>(all);
    changed.put(key, value);
    return changed;
  }

  private static void replace(Path from, Path to) throws IOException {
    Files.copy(from, to, java.nio.file.StandardCopyOption.REPLACE_EXISTING);
  }

  private InternalTls tls(TestAuthority.Identity identity, TestAuthority trusted) {
    Map<String, String> settings = settings(identity, trusted);
    return new InternalTls(key -> Optional.ofNullable(settings.get(key)), clock::get);
  }

  private static Map<String, String> settings(
      TestAuthority.Identity identity, TestAuthority trusted) {
    return Map.of(
        "capi.internal.tls.certificate", identity.certificate().toString(),
        "capi.internal.tls.key", identity.key().toString(),
        "capi.internal.tls.ca", trusted.certificate().toString());
  }

  private int serve(InternalTls tls) throws Exception {
    HttpServerOptions options = new HttpServerOptions().setHost("127.0.0.1").setPort(0);
    tls.serve(options);
    return get(vertx
            .createHttpServer(options)
            .requestHandler(
                request -> request.response().setStatusCode(tls.admits(request) ? 200 : 401).end())
            .listen())
        .actualPort();
  }

  private static HttpClientOptions options() {
    return new HttpClientOptions().setDefaultHost("127.0.0.1");
  }

  private static int ask(HttpClient client, int port) throws Exception {
    return get(client
            .request(HttpMethod.GET, port, "127.0.0.1", "/")
            .compose(request -> request.send()))
        .statusCode();
  }

  private static <T> T get(Future<T> future) throws Exception {
    return future
        .toCompletionStage()
        .toCompletableFuture()
        .get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
  }
}
