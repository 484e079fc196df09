package io.clusterapi.clusterctl.command.login;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.clusterapi.certificates.CertificateAuthority;
import io.clusterapi.certificates.Fingerprint;
import io.clusterapi.certificates.Pem;
import io.clusterapi.certificates.Tls;
import io.clusterapi.clusterctl.Kubeconfig;
import io.clusterapi.clusterctl.command.Clusterctl;
import io.clusterapi.clusterctl.command.options.Terminal;
import io.clusterapi.model.Mapper;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** login and logout, against a stub of the gateway that also plays the browser. */
class LoginTest {
  private static final CertificateAuthority CA = CertificateAuthority.create("CA", Instant.now());
  private static final CertificateAuthority OTHER =
      CertificateAuthority.create("other", Instant.now());
  private static final String PIN = "--ca-fingerprint=" + fingerprintOf(CA);
  private static final String FOREIGN =
      """
      apiVersion: v1
      kind: Config
      current-context: "1234"
      clusters: [{name: "1234", cluster: {server: "https://other.example"}}]
      users: [{name: "1234", user: {token: own}}]
      contexts: [{name: "1234", context: {cluster: "1234", user: "1234"}}]
      """;

  @TempDir Path home;
  private final Map<String, String> environment = new HashMap<>();
  private final List<String> posted = new CopyOnWriteArrayList<>();
  private final StringWriter output = new StringWriter();
  private HttpsServer gateway;
  private String url;
  private volatile CertificateAuthority offered = CA;
  private volatile String returned = "code=the-code";
  private volatile boolean hasDeviceFlow = true;
  private int sessions;
  private boolean interactive;
  private String input = "";

  @BeforeEach
  void start() throws IOException {
    environment.putAll(Map.of("HOME", home.toString(), "BROWSER", "true"));
    serve(CA, "127.0.0.1", 0);
  }

  @AfterEach
  void stop() {
    gateway.stop(0);
  }

  @Test
  void aLoginAddsAContextWithAPrivateTokenAndALogoutRemovesOnlyThat() throws IOException {
    Files.createDirectories(config().getParent());
    Files.writeString(config(), FOREIGN);

    assertThat(run("login", url + "/#/clusters", PIN)).as(output.toString()).isZero();

    Kubeconfig written = Kubeconfig.read(config(), Optional.empty());
    assertThat(written.server()).hasToString(url);
    assertThat(written.namespace()).isEqualTo("team-a");
    assertThat(written.certificateAuthority().map(Pem::certificate))
        .contains(Pem.certificate(CA.certificatePem()));
    assertThat(output.toString()).contains("logged in as dev@example.com (oidc:1)");
    assertThat(Files.readString(config()) + output).doesNotContain("secret-");
    Path token = tokens().getFirst();
    assertThat(token).hasContent("secret-1");
    assertThat(Stream.of(token, token.getParent()).map(LoginTest::modeOf))
        .containsExactly("rw-------", "rwx------");

    assertThat(run("logout")).isZero();

    assertThat(posted).last().isEqualTo("end {\"token\":\"secret-1\"}");
    assertThat(token.getParent()).doesNotExist();
    assertThat(config()).content().doesNotContain("127.0.0.1").contains("name: \"1234\"", "own");
    assertThat(run("logout")).isOne();
  }

  @Test
  void anUnknownCaNeedsItsFingerprintOrAYes() {
    assertThat(run("login", url)).isOne();
    assertThat(output.toString()).contains("does not trust", fingerprintOf(CA));
    assertThat(run("login", url, "--ca-fingerprint=" + fingerprintOf(OTHER))).isOne();
    assertThat(output.toString()).contains("does not match --ca-fingerprint");
    interactive = true;
    input = "\n";
    assertThat(run("login", url)).isOne();
    assertThat(posted).isEmpty();
    assertThat(config()).doesNotExist();

    input = "y\n";
    assertThat(run("login", url)).isZero();
  }

  @Test
  void aFingerprintIsComparedEvenIfAKnownCaVerifiesTheServer() {
    assertThat(run("login", url, PIN)).isZero();
    posted.clear();
    offered = OTHER;

    assertThat(run("login", url, "--ca-fingerprint=" + fingerprintOf(OTHER))).isOne();
    assertThat(output.toString()).contains("does not match --ca-fingerprint");
    assertThat(posted).isEmpty();
    assertThat(run("login", url, PIN)).isZero();
  }

  @Test
  void theRightCaIsNotEnoughForAServerThatItDidNotCertify() throws IOException {
    Path file = Files.writeString(home.resolve("ca.crt"), CA.certificatePem());
    for (CertificateAuthority signer : List.of(OTHER, CA)) {
      gateway.stop(0);
      serve(signer, signer == CA ? "other.example" : "127.0.0.1", 0);

      assertThat(run("login", url, PIN)).isOne();
      assertThat(run("login", url, "--certificate-authority=" + file)).isOne();
      assertThat(output.toString()).contains("is not trusted");
    }
    assertThat(posted).isEmpty();
  }

  @Test
  void aSecondLoginRemembersTheCaAndReplacesTheSessionButNoticesAnotherCa() throws IOException {
    run("login", url, PIN);
    Path certificate = Files.writeString(tokens().getFirst().resolveSibling("cached.json"), "{}");

    assertThat(run("login", url, "-n", "own")).isZero();
    assertThat(posted).last().isEqualTo("end {\"token\":\"secret-1\"}");
    assertThat(certificate).doesNotExist();
    assertThat(Kubeconfig.read(config(), Optional.empty()).namespace()).isEqualTo("own");

    gateway.stop(0);
    offered = OTHER;
    serve(OTHER, "127.0.0.1", URI.create(url).getPort());
    posted.clear();
    assertThat(run("login", url)).isOne();
    assertThat(output.toString()).contains("a different CA than at your last login");
    assertThat(run("logout")).isOne();
    assertThat(output.toString()).contains("the session is still valid on the management plane");
    assertThat(posted).isEmpty();
    assertThat(tokens()).isEmpty();
  }

  @Test
  void withoutABrowserItUsesTheDeviceFlowOrElseAPastedAddress() {
    assertThat(run("login", url, PIN, "--no-browser")).isZero();
    assertThat(output.toString()).contains("ABCD-EFGH", "https://issuer.example/device");

    hasDeviceFlow = false;
    input = "http://127.0.0.1:1/callback?state=other&code=pasted\n";
    assertThat(run("login", url, "--no-browser")).isOne();
    input = "http://127.0.0.1:1/callback?state=own&code=pasted%21\n";
    assertThat(run("login", url, "--no-browser")).isZero();
    assertThat(posted).anyMatch(call -> call.contains("\"code\":\"pasted!\""));
  }

  @Test
  void aRejectionBadOptionsAndForeignEntriesChangeNothing() throws IOException {
    returned = "error=access_denied";
    assertThat(run("login", url, PIN)).isOne();
    assertThat(output.toString()).contains("rejected the login (access_denied)");
    for (String wrong : List.of("http://127.0.0.1", url + "/path", "https://a:secret-0@b", "a b")) {
      assertThat(run("login", wrong)).isOne();
      assertThat(output.toString()).contains("https://HOST").doesNotContain("secret-0");
    }
    assertThat(run("login", url, "--ca-fingerprint=12")).isOne();
    assertThat(config()).doesNotExist();

    Path file = home.resolve("foreign");
    for (String text : List.of(FOREIGN.replace("1234", "capi/" + url.substring(8)), "text")) {
      Files.writeString(file, text);
      assertThat(run("login", url, PIN, "--kubeconfig=" + file)).isOne();
      assertThat(output.toString()).contains("another file with --kubeconfig");
      assertThat(file).hasContent(text);
    }
  }

  private int run(String... arguments) {
    output.getBuffer().setLength(0);
    PrintWriter writer = new PrintWriter(output, true);
    var in = new ByteArrayInputStream(input.getBytes(UTF_8));
    return Clusterctl.run(
        new Terminal(writer, writer, in, interactive, environment, home, Clock.systemUTC()),
        arguments);
  }

  private void serve(CertificateAuthority signer, String name, int port) throws IOException {
    var issued =
        signer.issue(
            "CN=gateway",
            CertificateAuthority.Use.SERVER,
            List.of(name),
            Duration.ofDays(1),
            Instant.now());
    gateway = HttpsServer.create(new InetSocketAddress("127.0.0.1", port), 0);
    gateway.setHttpsConfigurator(
        new HttpsConfigurator(
            Tls.context(signer.certificatePem(), issued.certificate(), issued.key())));
    gateway.createContext("/auth/login", this::answer);
    gateway.start();
    url = "https://127.0.0.1:" + gateway.getAddress().getPort();
  }

  private void answer(HttpExchange exchange) throws IOException {
    String step = exchange.getRequestURI().getPath().replaceFirst("/auth/login/?", "");
    JsonNode request = Mapper.json().readTree(exchange.getRequestBody());
    ObjectNode body = Mapper.json().createObjectNode();
    int code = 200;
    if (step.isEmpty()) {
      body.put("url", url).put("certificateAuthority", offered.certificatePem());
    } else {
      posted.add(step + " " + request);
    }
    if (step.equals("finish")) {
      body.put("token", "secret-" + ++sessions).put("renews", true);
      body.put("user", "oidc:1").put("displayName", "dev@example.com");
      body.putArray("namespaces").add("team-a");
    } else if (request.has("port")) {
      body.put("flow", "f").put("state", "own").put("url", "https://issuer.example/authorize");
      returnAsBrowser(request.path("port").asInt());
    } else if (step.equals("start")) {
      code = hasDeviceFlow ? 200 : 409;
      body.put("url", "https://issuer.example/device").put("userCode", "ABCD-EFGH");
      body.put("intervalSeconds", 1).put("expiresInSeconds", 60);
    }
    try (exchange) {
      exchange.sendResponseHeaders(code, 0);
      exchange.getResponseBody().write(body.toString().getBytes(UTF_8));
    }
  }

  /** Calls until the command knows its state, each time after a call with another state. */
  private void returnAsBrowser(int port) {
    HttpClient browser = HttpClient.newHttpClient();
    String callback = "http://127.0.0.1:" + port + "/callback?";
    browser
        .sendAsync(get(callback + "state=other&error=x"), HttpResponse.BodyHandlers.discarding())
        .thenCompose(_ ->
            browser.sendAsync(
                get(callback + "state=own&" + returned), HttpResponse.BodyHandlers.discarding()))
        .thenAccept(answer -> {
          if (answer.statusCode() != 200) {
            returnAsBrowser(port);
          }
        });
  }

  private static HttpRequest get(String address) {
    return HttpRequest.newBuilder(URI.create(address)).build();
  }

  private Path config() {
    return home.resolve(".kube/config");
  }

  private List<Path> tokens() throws IOException {
    try (Stream<Path> files = Files.walk(home)) {
      return files.filter(file -> file.endsWith("token")).toList();
    }
  }

  private static String modeOf(Path file) {
    try {
      return PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  private static String fingerprintOf(CertificateAuthority authority) {
    return Fingerprint.of(Pem.certificate(authority.certificatePem())).toString();
  }
}
