package io.clusterapi.clusterctl;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsExchange;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import io.clusterapi.certificates.CertificateAuthority;
import io.clusterapi.certificates.CertificateAuthority.Issued;
import io.clusterapi.certificates.CertificateAuthority.Use;
import io.clusterapi.certificates.Pem;
import io.clusterapi.certificates.Tls;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Mutual authentication. The server's version is the name in the client's certificate. */
class TlsTest {
  private static final CertificateAuthority AUTHORITY =
      CertificateAuthority.create("test CA", Instant.now());
  private static final Issued ADMIN = issue("admin");
  private static final String TRUST =
      "certificate-authority-data: " + base64(AUTHORITY.certificatePem());
  private static final String USER = user(ADMIN.key());
  private static final String UNTRUSTED =
      "has an untrusted certificate, or rejects the client certificate";

  @TempDir Path folder;

  private HttpsServer server;

  @BeforeEach
  void start() throws IOException {
    serveAs("127.0.0.1");
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  @Test
  void anEcKeyMayHaveEitherForm() throws IOException {
    byte[] sec1 =
        PrivateKeyInfo.getInstance(Pem.privateKey(ADMIN.key()).getEncoded())
            .getPrivateKey()
            .getOctets();

    assertThat(client(TRUST, USER).serverVersion()).isEqualTo("CN=admin");
    assertThat(client(TRUST, user(Pem.encode("EC PRIVATE KEY", sec1))).serverVersion())
        .isEqualTo("CN=admin");
  }

  @Test
  void aServerOfAnotherAuthorityIsTrustedOnlyOnRequest() throws IOException {
    String other = base64(CertificateAuthority.create("other", Instant.now()).certificatePem());

    assertThatThrownBy(() -> client("certificate-authority-data: " + other, USER).serverVersion())
        .isInstanceOf(Failure.class)
        .hasMessageContaining(UNTRUSTED);
    assertThat(client("insecure-skip-tls-verify: true", USER).serverVersion())
        .isEqualTo("CN=admin");
  }

  @Test
  void theKubeconfigMayGiveTheNameInTheCertificate() throws IOException {
    stop();
    serveAs("api.example.org");

    assertThatThrownBy(() -> client(TRUST, USER).serverVersion()).hasMessageContaining(UNTRUSTED);
    assertThat(client(TRUST + ", tls-server-name: api.example.org", USER).serverVersion())
        .isEqualTo("CN=admin");
  }

  @Test
  void aPluginsCertificateIsUsedAndReplacedWhenItExpires() throws IOException {
    Path printed = folder.resolve("credential");
    ApiClient api = client(TRUST, "exec: {command: cat, args: ['%s']}".formatted(printed));

    for (String name : List.of("first", "second")) {
      Issued issued = issue(name);
      ObjectNode credential = FakeApi.JSON.createObjectNode();
      credential
          .putObject("status")
          .put("clientCertificateData", issued.certificate())
          .put("clientKeyData", issued.key())
          .put("expirationTimestamp", Instant.now().toString());
      Files.writeString(printed, credential.toString());

      assertThat(api.serverVersion()).isEqualTo("CN=" + name);
    }
  }

  @Test
  void theProxyOfTheKubeconfigIsAskedForATunnel() throws Exception {
    try (ServerSocket proxy = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      FutureTask<String> request = new FutureTask<>(() -> tunnel(proxy));
      new Thread(request).start();

      ApiClient api =
          client(TRUST + ", proxy-url: 'http://127.0.0.1:" + proxy.getLocalPort() + "'", USER);

      assertThat(api.serverVersion()).isEqualTo("CN=admin");
      assertThat(request.get()).startsWith("CONNECT 127.0.0.1:" + port());
    }
    assertThatThrownBy(() -> client("proxy-url: 'http://me:hunter2@127.0.0.1:1'", USER))
        .hasMessageContaining("not of the form http://HOST:PORT")
        .hasMessageNotContaining("hunter2");
  }

  @Test
  void aLoadBalancerWithoutAServerIsNoFaultOfCertificates() throws IOException {
    stop();
    try (ServerSocket balancer = new ServerSocket(port(), 8, InetAddress.getLoopbackAddress())) {
      new Thread(() -> hangUp(balancer)).start();

      assertThatThrownBy(() -> client(TRUST, USER).serverVersion())
          .hasMessageContaining(
              "cannot be reached: the server closed the connection during the TLS handshake");
    }
  }

  private static void hangUp(ServerSocket balancer) {
    while (!balancer.isClosed()) {
      try (Socket client = balancer.accept()) {
        client.shutdownOutput();
        client.getInputStream().readAllBytes();
      } catch (IOException _) {
        // The client or the test has closed its socket.
      }
    }
  }

  @Test
  void aDeadFirstAddressOfANameIsPassedOver() throws IOException {
    ServerAddress named =
        new ServerAddress(URI.create("https://api.example.org:" + port()), Optional.empty());
    InetAddress alive = InetAddress.getLoopbackAddress();
    InetAddress dead = InetAddress.getByName("127.0.0.2");

    assertThat(named.firstListening(List.of(alive, dead))).isEqualTo(named);
    assertThat(named.firstListening(List.of(dead, alive)))
        .isEqualTo(
            new ServerAddress(
                URI.create("https://127.0.0.1:" + port()), Optional.of("api.example.org")));
  }

  @Test
  void aKubeconfigInASecretMayNotNameFilesOfThisMachine() {
    ObjectNode secret = FakeApi.JSON.createObjectNode();
    secret.putObject("data").put("value", base64("users: [{name: u, user: {tokenFile: token}}]"));

    assertThatThrownBy(() -> Kubeconfig.ofSecret(secret))
        .hasMessageContaining("refers to a file in tokenFile");
  }

  @Test
  void anInvalidKeyIsExplained() {
    assertThatThrownBy(() -> client(TRUST, user("nonsense")).serverVersion())
        .isInstanceOf(Failure.class)
        .hasMessageEndingWith("cannot be used: no private key block found in the PEM data.");
  }

  private void serveAs(String name) throws IOException {
    Issued own = issue("server", name);
    SSLContext context = Tls.context(AUTHORITY.certificatePem(), own.certificate(), own.key());
    server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setHttpsConfigurator(
        new HttpsConfigurator(context) {
          @Override
          public void configure(HttpsParameters parameters) {
            SSLParameters wanted = context.getDefaultSSLParameters();
            wanted.setNeedClientAuth(true);
            parameters.setSSLParameters(wanted);
          }
        });
    server.createContext(
        "/version",
        exchange -> {
          String caller = ((HttpsExchange) exchange).getSSLSession().getPeerPrincipal().getName();
          byte[] body =
              "{\"gitVersion\":\"%s\"}".formatted(caller).getBytes(StandardCharsets.UTF_8);
          exchange.sendResponseHeaders(200, body.length);
          exchange.getResponseBody().write(body);
          exchange.close();
        });
    server.start();
  }

  /** Joins one client to the server, and returns the first line of its request. */
  private String tunnel(ServerSocket proxy) throws IOException {
    Socket client = proxy.accept();
    List<String> request =
        new BufferedReader(
                new InputStreamReader(client.getInputStream(), StandardCharsets.US_ASCII))
            .lines()
            .takeWhile(line -> !line.isEmpty())
            .toList();
    Socket target = new Socket(InetAddress.getLoopbackAddress(), port());
    client.getOutputStream().write("HTTP/1.1 200 OK\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
    copy(client, target);
    copy(target, client);
    return request.getFirst();
  }

  private static void copy(Socket from, Socket to) {
    new Thread(
            new FutureTask<>(() -> {
              try (to) {
                return from.getInputStream().transferTo(to.getOutputStream());
              }
            }))
        .start();
  }

  private int port() {
    return server.getAddress().getPort();
  }

  private ApiClient client(String cluster, String user) throws IOException {
    return ApiClient.of(
        Files.writeString(
            folder.resolve("kubeconfig"),
            """
            current-context: x
            contexts: [{name: x, context: {cluster: c, user: u}}]
            clusters: [{name: c, cluster: {server: "https://127.0.0.1:%d/", %s}}]
            users: [{name: u, user: {%s}}]
            """
                .formatted(port(), cluster, user)));
  }

  private static String user(String key) {
    return "client-certificate-data: %s, client-key-data: %s"
        .formatted(base64(ADMIN.certificate()), base64(key));
  }

  private static Issued issue(String name, String... hosts) {
    return AUTHORITY.issue(
        "CN=" + name, Use.BOTH, List.of(hosts), Duration.ofHours(1), Instant.now());
  }

  private static String base64(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.US_ASCII));
  }
}
