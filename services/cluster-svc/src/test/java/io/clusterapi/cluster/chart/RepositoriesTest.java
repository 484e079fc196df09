package io.clusterapi.cluster.chart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterapi.certificates.CertificateAuthority;
import io.clusterapi.certificates.Tls;
import io.clusterapi.embedded.test.ChartServer;
import io.clusterapi.http.outbound.HttpClients;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RepositoriesTest {
  private final Vertx vertx = Vertx.vertx();
  private final CertificateAuthority authority =
      CertificateAuthority.create("charts", Instant.now());
  private ChartServer server;
  private ChartServer other;
  private String blob;

  @BeforeEach
  void start() throws Exception {
    var issued =
        authority.issue(
            "CN=charts",
            CertificateAuthority.Use.SERVER,
            List.of("127.0.0.1"),
            Duration.ofDays(1),
            Instant.now());
    var tls =
        Optional.of(Tls.context(authority.certificatePem(), issued.certificate(), issued.key()));
    server = new ChartServer(tls);
    other = new ChartServer(tls);
    blob = server.publish("1.9.0", "");
    server.publish("1.10.0", "");
    server.publish("2.0.0-rc.1", "");
    other.publish("1.9.0", "");
  }

  @AfterEach
  void stop() {
    server.close();
    other.close();
    vertx.close();
  }

  private Repositories allowing(ChartServer... servers) {
    return new Repositories(
        vertx,
        new AllowedSources(Stream.of(servers).map(one -> one.url("https")).toList(), List.of()),
        HttpClients.DIRECT);
  }

  private ChartSource source(String scheme, String login) {
    return new ChartSource(server.url(scheme), "demo", login, authority.certificatePem(), false);
  }

  @Test
  void bothKindsOfSourceResolveRangesAndServeCharts() {
    Repositories repositories = allowing(server);
    for (String scheme : List.of("https", "oci")) {
      ChartSource source = source(scheme, ChartServer.LOGIN);
      assertThat(repositories.resolve(source, "*")).isEqualTo("1.10.0");
      assertThat(repositories.resolve(source, "~1.9")).isEqualTo("1.9.0");
      assertThat(repositories.fetch(source, "1.9.0")).isSameAs(repositories.fetch(source, "1.9.0"));
      assertThatThrownBy(() -> repositories.fetch(source, "3.0.0"))
          .hasMessageContaining("spec.version");
    }
    assertThatThrownBy(() -> repositories.fetch(source("oci", null), "1.9.0"))
        .hasMessageContaining("spec.credentials");
    assertThatThrownBy(() ->
            repositories.resolve(
                new ChartSource(server.url("https"), "demo", null, null, false), "*"))
        .hasMessageContaining("spec.tlsConfig");
    assertThat(
            repositories.fetch(
                new ChartSource(server.url("https"), "demo", null, null, true), "v1.9.0"))
        .isNotEmpty();
  }

  @Test
  void aRedirectReachesOnlyAnAllowedPrivateServerAndCarriesNoLogin() {
    server.redirect("/demo-1.9.0.tgz", other.url("https") + "/demo-1.9.0.tgz?signature=abc");
    assertThatThrownBy(() -> allowing(server).fetch(source("https", ChartServer.LOGIN), "1.9.0"))
        .hasMessageContaining("not a public HTTPS server")
        .hasMessageNotContaining("abc");
    assertThat(other.logins()).isEmpty();

    allowing(server, other).fetch(source("https", ChartServer.LOGIN), "1.9.0");
    assertThat(other.logins()).containsExactly("null");
  }

  @Test
  void aChangedOrHugeDownloadIsRefused() {
    server.put(blob, "changed");
    server.put("/demo-1.9.0.tgz", "x".repeat(5 << 20));
    assertThatThrownBy(() -> allowing(server).fetch(source("oci", ChartServer.LOGIN), "1.9.0"))
        .hasMessageContaining("digest");
    assertThatThrownBy(() -> allowing(server).fetch(source("https", null), "1.9.0"))
        .hasMessageContaining("larger than 4 MiB");
  }
}
