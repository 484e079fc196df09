package io.clusterapi.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterapi.certificates.ManagementCertificates;
import io.clusterapi.clusterctl.Kubeconfig;
import io.clusterapi.embedded.test.TestAuthority;
import java.io.IOException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExternalAccessTest {
  private static final String HOST = "capi.example.com";
  private static final String URL = "https://" + HOST;

  @TempDir Path project;
  private final Map<String, String> settings =
      new TreeMap<>(Map.of("capi.external-url", URL + "/"));

  @Test
  void onlyTheGatewayListensOutsideAndRestoresPassThroughIt() {
    Options options = prepare();

    assertThat(environment(Component.GATEWAY, options))
        .containsEntry("CAPI_HTTP_HOST", "0.0.0.0")
        .containsEntry("CAPI_HTTP_PORT", "443")
        .containsEntry("CAPI_GATEWAY_RESTORE_PORT", "18090")
        .containsKey("CAPI_MONITORING_TOKEN_FILE");
    assertThat(environment(Component.CONTROL_PLANE, options))
        .containsEntry("CAPI_RESTORE_URL", URL + "/restores")
        .containsEntry("CAPI_RESTORE_LISTEN", "127.0.0.1:18090")
        .doesNotContainKeys("CAPI_HTTP_HOST", "CAPI_MONITORING_TOKEN_FILE", "CAPI_KAFKA_USERNAME");
  }

  @ParameterizedTest
  @CsvSource({
    "capi.example.com, capi.example.com",
    "192.0.2.1, 192.0.2.1",
    "[2001:db8::1], 2001:db8:0:0:0:0:0:1"
  })
  void anExistingStacksCertificateGetsTheNameAndKeepsItWhenRenewed(String host, String name)
      throws IOException {
    settings.clear();
    prepare();
    settings.put("capi.external-url", "https://" + host);
    Options options = prepare();
    GatewayAccess gateway = new GatewayAccess(options);
    Instant later = Instant.now().plus(Duration.ofDays(800));

    new ManagementCertificates(options.state().pki())
        .renew(options.state().adminKubeconfig(), later);

    gateway.ownCertificate().checkFor(gateway.url(), Optional.empty(), later);
    assertThat(List.of(name, "127.0.0.1")).allMatch(gateway.ownCertificate()::covers);
    assertThat(exported(options).certificateAuthority()).contains(gateway.ownCa());
  }

  @Test
  void theLauncherGetsItsOwnCertificateBesideTheCompanys() throws IOException {
    Path ca = useCompanyCertificate("*.example.com");
    assertThat(exported(prepare()).certificateAuthority()).isEmpty();
    settings.put("capi.external-ca-file", ca.toString());
    Options options = prepare();
    Kubeconfig local = Kubeconfig.read(options.state().adminKubeconfig(), Optional.empty());

    assertThat(local.server()).hasHost("127.0.0.1");
    for (Kubeconfig external : List.of(exported(options), local.forOtherHosts())) {
      assertThat(external.server()).hasToString(URL);
      assertThat(external.certificateAuthority()).contains(Files.readString(ca));
    }
    settings.keySet().removeIf(key -> key.startsWith("capi.external"));
    assertThat(environment(Component.GATEWAY, prepare()))
        .containsEntry("CAPI_GATEWAY_LOOPBACK_CERTIFICATE", options.state().pki() + "/gateway.crt");
  }

  @Test
  void behindALocalProxyTheGatewayStaysOnLoopbackAndKubeconfigsHaveAToken() throws IOException {
    settings.put("capi.external-proxy", "local");
    Options options = prepare();

    assertThat(environment(Component.GATEWAY, options))
        .containsEntry("CAPI_HTTP_PORT", "16443")
        .doesNotContainKey("CAPI_HTTP_HOST");
    assertThat(AdminKubeconfig.forExternalUrl(options))
        .contains(Files.readString(options.state().apiTokens()).split(",")[0])
        .doesNotContain("client-key", "certificate-authority");
  }

  @Test
  void anExternalKafkaNeverGetsTheEmbeddedBrokersLogin() {
    settings.put("capi.local.secure", "true");
    assertThat(environment(Component.MACHINE, prepare()))
        .containsKeys("CAPI_KAFKA_PASSWORD_FILE", "CAPI_MONITORING_TOKEN_FILE");

    settings.put("capi.kafka.bootstrap-servers", "kafka.example.com:9092");
    assertThat(environment(Component.MACHINE, prepare()))
        .doesNotContainKey("CAPI_KAFKA_PASSWORD_FILE");
  }

  @Test
  void aCertificateThatClientsWouldRejectIsNamed() throws IOException {
    useCompanyCertificate("*.other.example.com");
    assertThatThrownBy(this::prepare)
        .hasMessageContainingAll("company.crt", "is for *.other.example.com", HOST);

    useCompanyCertificate(HOST);
    GatewayAccess valid = new GatewayAccess(prepare());
    assertThatThrownBy(() -> valid.checkCertificate(Instant.now().plusSeconds(7200)))
        .hasMessageContaining("is valid only from");

    TestAuthority other = TestAuthority.in(project, "other-ca");
    settings.put("capi.external-ca-file", other.certificate().toString());
    assertThatThrownBy(this::prepare)
        .hasMessageContaining("is not signed by a CA in capi.external-ca-file");

    Path key = other.issue("other", HOST).key();
    settings.put("capi.gateway.tls.key", key.toString());
    assertThatThrownBy(this::prepare)
        .hasMessageContainingAll("other.key", "does not match the certificate");

    String pem = Files.readString(key);
    Files.writeString(key, pem, StandardCharsets.UTF_16);
    assertThatThrownBy(this::prepare).hasMessageContaining("does not match the certificate");

    Files.writeString(key, pem, StandardCharsets.UTF_16LE);
    assertThatThrownBy(this::prepare).hasMessageContainingAll("capi.gateway.tls.key", "UTF-16");
  }

  @ParameterizedTest
  @CsvSource({
    "capi.external-url, http://capi.example.com, https://HOST",
    "capi.external-url, https://example.com/capi, no path",
    "capi.external-url, https://0.0.0.0, clients can reach",
    "capi.external-url, https://example.com:70000, 70000",
    "capi.external-proxy, true, remote",
    "capi.local.kafka.external-address, example.com, HOST:PORT",
    "capi.local.kafka.external-address, example.com:9093, capi.local.secure=true"
  })
  void aWrongSettingIsNamedWithItsFix(String key, String value, String advice) {
    settings.put(key, value);

    assertThatThrownBy(this::prepare).hasMessageContainingAll(key, advice);
  }

  private Options prepare() {
    Options options =
        Options.of(project, LocalSettings.of(project, settings, Map.of())).withRealClouds();
    new GatewayAccess(options).checkCertificate(Instant.now());
    new ManagementPki(options.state()).ensure(options, Instant.now());
    return options;
  }

  private Path useCompanyCertificate(String name) {
    TestAuthority ca = TestAuthority.in(project, "company-ca");
    TestAuthority.Identity server = ca.issue("company", name);
    settings.put("capi.gateway.tls.certificate", server.certificate().toString());
    settings.put("capi.gateway.tls.key", server.key().toString());
    return ca.certificate();
  }

  private Kubeconfig exported(Options options) throws IOException {
    return Kubeconfig.read(
        Files.writeString(project.resolve("exported"), AdminKubeconfig.forExternalUrl(options)),
        Optional.empty());
  }

  private static Map<String, String> environment(Component service, Options options) {
    return new ProcessDescriptions(options).settings(service);
  }
}
