package io.clusterapi.cluster.operation;

import static io.clusterapi.embedded.test.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.certificates.CertificateAuthority;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.manifest.Limits;
import io.clusterapi.model.manifest.Manifests;
import io.clusterapi.model.runtime.ExtensionConfig;
import io.clusterapi.topology.extension.ExtensionFailure;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.ClientAuth;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.PemTrustOptions;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An extension behind a Service, called from outside its cluster. */
class ExtensionClientTest {
  private static final Vertx VERTX = Vertx.vertx();
  private static final CertificateAuthority AUTHORITY =
      CertificateAuthority.create("extensions", Instant.now());

  @AfterAll
  static void stopServers() {
    VERTX.close().toCompletionStage().toCompletableFuture().join();
  }

  @Test
  void aServiceIsCalledAtTheAddressOfTheSetting() {
    assertThat(discoverAtServerOf("backup.tools.svc").path("message").asText())
        .isEqualTo("backup.tools.svc");
  }

  @Test
  void theCertificateMustStillNameTheService() {
    assertThatThrownBy(() -> discoverAtServerOf("127.0.0.1"))
        .hasMessageContaining("the TLS handshake failed");
  }

  @Test
  void anExtensionThatDemandsAClientCertificateGetsIt(@TempDir Path folder) throws IOException {
    CertificateAuthority.Issued issued =
        AUTHORITY.issue(
            "CN=capi",
            CertificateAuthority.Use.CLIENT,
            List.of(),
            Duration.ofDays(1),
            Instant.now());
    Files.writeString(folder.resolve("tls.crt"), issued.certificate());
    Files.writeString(folder.resolve("tls.key"), issued.key());

    assertThat(
            discoverAtServerOf("backup.tools.svc", ClientAuth.REQUIRED, Optional.of(folder))
                .path("status")
                .asText())
        .isEqualTo("Success");
    assertThatThrownBy(
            () -> discoverAtServerOf("backup.tools.svc", ClientAuth.REQUIRED, Optional.empty()))
        .isInstanceOf(ExtensionFailure.class);
  }

  @Test
  void aClientCertificateNeedsItsKey() {
    assertThatThrownBy(() -> ClientCertificate.read(Optional.of("tls.crt"), Optional.empty()))
        .hasMessageStartingWith(ClientCertificate.KEY + " is not set");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "{service: {namespace: tools, name: backup, port: 443}} | localhost 1",
        "{service: {namespace: tools, name: backup, port: 8443}} | ::1 2",
        "{service: {namespace: tools, name: backup, port: 9443}} |",
        "{service: {namespace: other, name: backup, port: 443}} |",
        "{url: 'https://backup.tools.svc'} |"
      })
  void anAddressServesOnePortOfOneService(String clientConfig, String expected) {
    ServiceAddresses addresses =
        new ServiceAddresses(List.of("tools/backup=localhost:1", " tools/backup:8443=[::1]:2"));

    assertThat(
            addresses
                .find(Manifests.value(clientConfig, Limits.DEFAULT))
                .map(address -> address.host() + " " + address.port()))
        .isEqualTo(Optional.ofNullable(expected));
  }

  @ParameterizedTest
  @CsvSource({
    "backup=localhost:1, NAMESPACE/NAME=HOST:PORT",
    "tools/backup=localhost, NAMESPACE/NAME=HOST:PORT",
    "tools/backup=localhost:65536, ports from 1 to 65535",
    "tools/first:443=localhost:2, one address for tools/first:443"
  })
  void aBadEntryIsRefused(String entry, String wanted) {
    assertThatThrownBy(() -> new ServiceAddresses(List.of("tools/first=localhost:1", entry)))
        .hasMessageContainingAll(ServiceAddresses.SETTING, wanted, entry);
  }

  /** The server answers with the host that the request names. */
  private static JsonNode discoverAtServerOf(String certifiedName) {
    return discoverAtServerOf(certifiedName, ClientAuth.NONE, Optional.empty());
  }

  /**
   * @param client the folder of the client certificate
   */
  private static JsonNode discoverAtServerOf(
      String certifiedName, ClientAuth demand, Optional<Path> client) {
    CertificateAuthority.Issued issued =
        AUTHORITY.issue(
            "CN=extension",
            CertificateAuthority.Use.SERVER,
            List.of(certifiedName),
            Duration.ofDays(1),
            Instant.now());
    PemKeyCertOptions identity =
        new PemKeyCertOptions()
            .setCertValue(Buffer.buffer(issued.certificate()))
            .setKeyValue(Buffer.buffer(issued.key()));
    int port =
        VERTX
            .createHttpServer(
                new HttpServerOptions()
                    .setSsl(true)
                    .setKeyCertOptions(identity)
                    .setClientAuth(demand)
                    .setTrustOptions(
                        new PemTrustOptions()
                            .addCertValue(Buffer.buffer(AUTHORITY.certificatePem()))))
            .requestHandler(request ->
                request
                    .response()
                    .end(
                        "{\"status\": \"Success\", \"message\": \"%s\"}"
                            .formatted(request.authority().host())))
            .listen(0, "127.0.0.1")
            .toCompletionStage()
            .toCompletableFuture()
            .join()
            .actualPort();
    String yaml =
        """
        apiVersion: runtime.cluster.x-k8s.io/v1beta2
        kind: ExtensionConfig
        metadata: {name: backup}
        spec: {clientConfig: {service: {namespace: tools, name: backup}, caBundle: "%s"}}
        """
            .formatted(
                Base64.getEncoder()
                    .encodeToString(AUTHORITY.certificatePem().getBytes(StandardCharsets.UTF_8)));
    return new ExtensionClient(
            null,
            VERTX,
            Optional.of(List.of("tools/backup=127.0.0.1:" + port)),
            client.map(folder -> folder + "/tls.crt"),
            client.map(folder -> folder + "/tls.key"))
        .discover(
            Mapper.fromTree(
                (ObjectNode) Manifests.value(yaml, Limits.DEFAULT), ExtensionConfig.class))
        .await()
        .atMost(PATIENCE);
  }
}
