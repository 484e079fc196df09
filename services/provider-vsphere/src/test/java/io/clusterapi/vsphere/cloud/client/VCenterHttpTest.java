package io.clusterapi.vsphere.cloud.client;

import static io.clusterapi.embedded.test.Patience.CALL_TIMEOUT;
import static io.clusterapi.embedded.test.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterapi.http.outbound.HttpClients;
import io.clusterapi.provider.contract.LoopbackProxy;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.net.JksOptions;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Certificates and proxies of the connection to a vCenter with a self-signed certificate. */
class VCenterHttpTest {
  private static final String PASSWORD = "changeit";
  private static final URI VCENTER = URI.create("https://vcenter.example/");

  @TempDir static Path folder;

  private final Vertx vertx = Vertx.vertx();
  private HttpServer server;
  private String thumbprint;

  @BeforeEach
  void start() throws Exception {
    Path store = folder.resolve("keys");
    if (!Files.exists(store)) {
      make(store);
    }
    KeyStore keys = KeyStore.getInstance(store.toFile(), PASSWORD.toCharArray());
    thumbprint =
        HexFormat.ofDelimiter(":")
            .withUpperCase()
            .formatHex(
                MessageDigest.getInstance("SHA-1")
                    .digest(keys.getCertificate("vcenter").getEncoded()));
    server =
        vertx
            .createHttpServer(
                new HttpServerOptions()
                    .setSsl(true)
                    .setKeyCertOptions(
                        new JksOptions()
                            .setValue(Buffer.buffer(Files.readAllBytes(store)))
                            .setPassword(PASSWORD)))
            .requestHandler(request -> request.response().end(request.authority().host()))
            .listen(0, "127.0.0.1")
            .toCompletionStage()
            .toCompletableFuture()
            .join();
  }

  private static void make(Path store) throws Exception {
    int ended =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
                "-genkeypair",
                "-alias",
                "vcenter",
                "-keyalg",
                "RSA",
                "-dname",
                "CN=somebody-else",
                "-keystore",
                store.toString(),
                "-storepass",
                PASSWORD)
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("keytool.log").toFile())
            .start()
            .waitFor();
    assertThat(ended).isZero();
  }

  @AfterEach
  void stop() {
    vertx.close().toCompletionStage().toCompletableFuture().join();
  }

  private String answer(HttpClients outbound, URI address, String trusted, boolean verify) {
    VSphereSettings settings =
        new VSphereSettings(
            Optional.empty(),
            "capv-system",
            Optional.empty(),
            Optional.empty(),
            "*",
            verify,
            CALL_TIMEOUT);
    try (VCenterHttp http = new VCenterHttp(vertx, outbound, address, trusted, settings)) {
      return http.send(HttpMethod.POST, "/sdk", Map.of(), "question")
          .await()
          .atMost(PATIENCE)
          .body()
          .toString();
    }
  }

  private String direct(String trusted, boolean verify) {
    URI address = URI.create("https://127.0.0.1:" + server.actualPort() + "/");
    return answer(HttpClients.DIRECT, address, trusted, verify);
  }

  @Test
  void theCertificateOfTheThumbprintIsTrustedWithAnyIssuer() {
    assertThat(direct(thumbprint, true)).isEqualTo("127.0.0.1");
  }

  @Test
  void anotherCertificateIsNotTrusted() {
    String other = thumbprint.replaceAll("^..", thumbprint.startsWith("00") ? "11" : "00");
    assertThatThrownBy(() -> direct(other, true)).hasCauseInstanceOf(SSLException.class);
    assertThatThrownBy(() -> direct("", true)).hasCauseInstanceOf(SSLException.class);
  }

  @Test
  void withoutVerificationEveryCertificateIsTrusted() {
    assertThat(direct("", false)).isEqualTo("127.0.0.1");
  }

  @Test
  void aCallUsesATunnelOfTheEnvironmentsProxy() {
    try (LoopbackProxy proxy = new LoopbackProxy(vertx, server.actualPort())) {
      assertThat(answer(proxy.clients(), VCENTER, thumbprint, true)).isEqualTo("vcenter.example");
      assertThat(proxy.heads())
          .singleElement()
          .asString()
          .startsWith("CONNECT vcenter.example:443 ")
          .containsIgnoringCase("proxy-authorization: Basic dXNlcjpwYXNzd29yZA==");
    }
  }
}
