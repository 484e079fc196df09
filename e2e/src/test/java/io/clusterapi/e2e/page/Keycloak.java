package io.clusterapi.e2e.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.certificates.CertificateAuthority;
import io.clusterapi.certificates.Tls;
import io.clusterapi.e2e.stack.Commands;
import io.clusterapi.e2e.stack.Settings;
import io.clusterapi.model.Mapper;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;

/** A real Keycloak on a free loopback port, with a private CA and the realm {@code company}. */
final class Keycloak implements AutoCloseable {
  private static final String REALM = "/admin/realms/company";

  /** Of the administrator, of each user, and of the web UI's client. */
  private final String password = UUID.randomUUID().toString();

  private final Path folder;
  private final String url;
  private final HttpClient http;
  private final Process process;

  /** Starts the server, and does not wait for it. The first use downloads it. */
  Keycloak(Path folder) throws IOException {
    this.folder = folder;
    List<String> installed =
        Commands.run(new ProcessBuilder(Settings.root().resolve(".ci/install-keycloak").toString()))
            .lines()
            .toList();
    // The server writes into its own directory.
    Commands.run(new ProcessBuilder("cp", "-R", installed.getLast(), folder.toString()));
    CertificateAuthority ca = CertificateAuthority.create("company CA", Instant.now());
    CertificateAuthority.Issued issued =
        ca.issue(
            "CN=keycloak",
            CertificateAuthority.Use.SERVER,
            List.of("127.0.0.1"),
            Duration.ofDays(1),
            Instant.now());
    Files.writeString(caFile(), ca.certificatePem());
    Files.writeString(clientSecretFile(), password);
    int port;
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      port = free.getLocalPort();
    }
    url = "https://127.0.0.1:" + port;
    http =
        HttpClient.newBuilder()
            .sslContext(Tls.context(ca.certificatePem(), issued.certificate(), issued.key()))
            .build();
    ProcessBuilder builder =
        new ProcessBuilder(
            folder.resolve("bin/kc.sh").toString(),
            "start",
            "--optimized",
            "--cache=local",
            "--http-host=127.0.0.1",
            "--https-port=" + port,
            "--hostname=" + url,
            "--https-certificate-file="
                + Files.writeString(folder.resolve("tls.crt"), issued.certificate()),
            "--https-certificate-key-file="
                + Files.writeString(folder.resolve("tls.key"), issued.key()));
    builder.environment().put("KC_BOOTSTRAP_ADMIN_USERNAME", "admin");
    builder.environment().put("KC_BOOTSTRAP_ADMIN_PASSWORD", password);
    builder.environment().put("JAVA_OPTS", "-Xmx512m -XX:+UseSerialGC -XX:TieredStopAtLevel=1");
    process =
        builder
            .redirectErrorStream(true)
            .redirectOutput(Path.of("target", "keycloak.log").toFile())
            .start();
  }

  String issuer() {
    return url + "/realms/company";
  }

  Path caFile() {
    return folder.resolve("ca.crt");
  }

  Path clientSecretFile() {
    return folder.resolve("client-secret");
  }

  /** Registers the manual's two clients, and creates members of the group team-a. */
  void createRealm(URI gateway, String... users) throws IOException, InterruptedException {
    await()
        .atMost(Settings.patience())
        .failFast("Keycloak has exited: see target/keycloak.log", () -> !process.isAlive())
        .ignoreExceptions()
        .until(() -> !requestAdminToken().isEmpty());
    String realm =
        Files.readString(
            Settings.root().resolve("e2e/src/test/resources/page/keycloak-realm.json"));
    administer(
        "POST",
        "/admin/realms",
        realm.replace("GATEWAY", gateway.toString()).replace("CLIENT_SECRET", password));
    for (String user : users) {
      administer(
          "POST",
          REALM + "/users",
          """
          {"username": "NAME", "email": "NAME@example.com", "emailVerified": true, "enabled": true,
           "firstName": "NAME", "lastName": "test", "groups": ["team-a"],
           "credentials": [{"type": "password", "value": "PASSWORD"}]}
          """
              .replace("NAME", user)
              .replace("PASSWORD", password));
    }
  }

  /** Fills in Keycloak's form, which the browser shows or is about to show. */
  void signIn(Browser browser, String user) {
    browser.type("#username", user);
    confirmPassword(browser);
  }

  void confirmPassword(Browser browser) {
    browser.type("#password", password);
    browser.clickOn("#kc-login");
  }

  String idOf(String user) throws IOException, InterruptedException {
    return administer("GET", REALM + "/users?exact=true&username=" + user, "").at("/0/id").asText();
  }

  void disable(String user) throws IOException, InterruptedException {
    administer("PUT", REALM + "/users/" + idOf(user), "{\"enabled\": false}");
  }

  void removeFromGroup(String user) throws IOException, InterruptedException {
    String group = administer("GET", REALM + "/groups", "").at("/0/id").asText();
    administer("DELETE", REALM + "/users/" + idOf(user) + "/groups/" + group, "");
  }

  private JsonNode administer(String method, String path, String body)
      throws IOException, InterruptedException {
    return send(
        HttpRequest.newBuilder(URI.create(url + path))
            .header("Authorization", "Bearer " + requestAdminToken())
            .header("Content-Type", "application/json")
            .method(method, HttpRequest.BodyPublishers.ofString(body)));
  }

  private String requestAdminToken() throws IOException, InterruptedException {
    String form = "grant_type=password&client_id=admin-cli&username=admin&password=" + password;
    return send(HttpRequest.newBuilder(
                URI.create(url + "/realms/master/protocol/openid-connect/token"))
            .header("Content-Type", "application/x-www-form-urlencoded")
            .POST(HttpRequest.BodyPublishers.ofString(form)))
        .path("access_token")
        .asText();
  }

  private JsonNode send(HttpRequest.Builder request) throws IOException, InterruptedException {
    HttpResponse<String> answer = http.send(request.build(), HttpResponse.BodyHandlers.ofString());
    assertThat(answer.statusCode()).as("%s: %s", answer.uri(), answer.body()).isLessThan(300);
    return Mapper.json().readTree(answer.body());
  }

  @Override
  public void close() {
    List<ProcessHandle> server = process.descendants().toList();
    process.destroyForcibly();
    server.forEach(ProcessHandle::destroyForcibly);
    server.forEach(stopping -> stopping.onExit().join());
  }
}
