package io.clusterapi.gateway.http;

import static io.clusterapi.embedded.test.Patience.await;
import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.hasItem;

import com.sun.net.httpserver.HttpServer;
import io.clusterapi.certificates.Tls;
import io.clusterapi.embedded.Ports;
import io.clusterapi.embedded.test.DescribedAnswers;
import io.clusterapi.embedded.test.EmbeddedStack;
import io.clusterapi.gateway.api.ApiCall;
import io.clusterapi.http.WholeAnswer;
import io.clusterapi.http.serving.ApiServer;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Owner;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.common.QuarkusTestResourceLifecycleManager;
import io.quarkus.test.common.http.TestHTTPResource;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.http.ContentType;
import io.restassured.specification.RequestSpecification;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The gateway as it runs, with its settings, in a host cluster. */
@QuarkusTest
@QuarkusTestResource(EmbeddedStack.class)
@QuarkusTestResource(GatewayServiceTest.Surroundings.class)
class GatewayServiceTest {
  private static final String MONITORING = "monitoring-token-1";
  private static final String CLUSTERS =
      "/apis/cluster.x-k8s.io/v1beta2/namespaces/default/clusters";

  @ConfigProperty(name = "test.folder")
  Path folder;

  @TestHTTPResource(value = "/", tls = true)
  URL url;

  @Test
  void itsOwnUsersAndThoseOfTheHostClusterAreAnswered() {
    String address = "https://127.0.0.1:" + url.getPort();
    try (GatewayClient admin = GatewayClient.showing(address, folder.resolve("own"), "admin");
        GatewayClient host = GatewayClient.showing(address, folder.resolve("host"), "proxy");
        GatewayClient stranger = GatewayClient.showing(address, folder.resolve("other"), "admin")) {
      await()
          .untilAsserted(() ->
              assertThat(admin.send("GET", "/q/health/ready", null, null).code()).isEqualTo(200));

      assertThat(admin.send("GET", CLUSTERS, null, null).code()).isEqualTo(200);
      assertThat(
              host.send(
                      "GET",
                      CLUSTERS,
                      null,
                      null,
                      "X-Remote-User",
                      "root",
                      "X-Remote-Group",
                      "system:masters")
                  .code())
          .isEqualTo(200);
      assertThat(stranger.send("GET", CLUSTERS, null, null).code()).isEqualTo(401);
      admin.watchBySocket(CLUSTERS + "?watch=1", null, address);
      assertThatThrownBy(
              () -> admin.watchBySocket(CLUSTERS + "?watch=1", null, "https://other.example"))
          .as("a browser shows its certificate for any page")
          .hasMessageContaining("403");
    }
  }

  @Test
  void theApiServesAnObjectFromItsCreationToItsDeletion() {
    String cluster =
        """
        {"apiVersion": "cluster.x-k8s.io/v1beta2", "kind": "Cluster", "metadata": {"name": "demo"},
         "spec": {"infrastructureRef": {"apiGroup": "infrastructure.cluster.x-k8s.io", "kind": "AWSCluster", "name": "demo"}}}
        """;
    await()
        .pollInSameThread()
        .untilAsserted(() -> as("").get("/q/health/ready").then().statusCode(200));

    as("admin-token")
        .get("/apis")
        .then()
        .statusCode(200)
        .body("groups.name", hasItem("cluster.x-k8s.io"));
    as("admin-token")
        .body(cluster)
        .post(CLUSTERS)
        .then()
        .statusCode(201)
        .body("metadata.namespace", equalTo("default"));
    as("admin-token")
        .body(cluster)
        .post(CLUSTERS)
        .then()
        .statusCode(409)
        .body("reason", equalTo("AlreadyExists"));
    as("admin-token")
        .body(cluster.replace("\"spec\"", "\"spek\""))
        .post(CLUSTERS)
        .then()
        .statusCode(400)
        .body("message", containsString("spek"));
    as("admin-token")
        .contentType(ApiCall.MERGE_PATCH)
        .body("{\"spec\": {\"paused\": true}}")
        .patch(CLUSTERS + "/demo")
        .then()
        .statusCode(200)
        .body("spec.paused", equalTo(true));
    as("admin-token")
        .get(CLUSTERS)
        .then()
        .statusCode(200)
        .body("items.metadata.name", hasItem("demo"));
    as("nobody-token")
        .delete(CLUSTERS + "/demo")
        .then()
        .statusCode(403)
        .body("message", containsString("cannot delete"));
    as("unknown-token").get(CLUSTERS).then().statusCode(401).body("kind", equalTo("Status"));
    as("admin-token").delete(CLUSTERS + "/demo").then().statusCode(200);
    as("admin-token")
        .get(CLUSTERS + "/demo")
        .then()
        .statusCode(404)
        .body("reason", equalTo("NotFound"));
  }

  @Test
  void aRequestMayHaveAsManyHeadersAsInKubernetes() {
    as("admin-token")
        .header("X-Remote-Group", "g".repeat(100_000))
        .get(CLUSTERS)
        .then()
        .statusCode(200);
  }

  /** The host's API server carries the watches of all its users on one connection. */
  @Test
  void manyCancelledWatchesLeaveTheirConnectionOpen() {
    try (GatewayClient client = GatewayClient.overHttp2("https://127.0.0.1:" + url.getPort())) {
      assertThat(
              IntStream.range(0, 220)
                  .mapToObj(_ -> client.cancelWatch(CLUSTERS + "?watch=1", "Bearer admin-token"))
                  .distinct())
          .hasSize(1);
    }
  }

  @Test
  void thePageAndItsSignInAreMountedAndApiClientsFindNothingAtTheRoot() {
    // The page's files are no routes of the API.
    as("").noFilters().get("/page/packaged.js").then().statusCode(200).body(containsString("jar"));
    as("").get("/auth/methods").then().statusCode(200).body("oidc", equalTo(false));
    as("").get("/auth/session").then().statusCode(401);
    as("admin-token").accept("application/json").get("/").then().statusCode(404);
  }

  /** Flux pings with HEAD, and Go's client treats a body as a protocol error. */
  @ParameterizedTest
  @CsvSource({
    "/livez/ping, none, 200",
    "/version, admin-token, 200",
    "/version, none, 401",
    "/page/packaged.js, none, 200",
    "/swagger-ui/page.js, none, 200",
    "/q/health/live, none, 200",
    "/nothing, none, 404",
    CLUSTERS + ", nobody-token, 403",
    CLUSTERS + ", admin-token, 405"
  })
  void theResponseToHeadHasNoBodyOverHttp2(String path, String token, int code) {
    try (GatewayClient client = GatewayClient.overHttp2("https://127.0.0.1:" + url.getPort())) {
      WholeAnswer answer = client.head(path, "Bearer " + token);

      assertThat(answer.body().toString()).isEmpty();
      assertThat(answer.code()).isEqualTo(code);
    }
  }

  @Test
  void theMonitoringTokenReadsTheMetricsOfEachProcessAndNothingElse() {
    for (String path :
        List.of(
            "/q/metrics",
            "/q/health",
            "/q/health/well",
            "/q/info",
            "/q/targets",
            "/q/targets/bridge-svc",
            "/page/../q/metrics",
            "/q/health/ready/../well")) {
      as("nobody-token").noFilters().get(path).then().statusCode(401);
    }
    as(MONITORING).get(CLUSTERS).then().statusCode(401);
    as(MONITORING)
        .get("/q/targets")
        .then()
        .body(
            "labels.capi_service",
            equalTo(
                List.of("gateway", "bridge-svc", "bridge-svc", "cluster-svc", "controlplane-svc")))
        .body("[1].targets[0]", equalTo("127.0.0.1:" + url.getPort()))
        .body("[1].labels.__metrics_path__", equalTo("/q/targets/bridge-svc"));
    as(MONITORING).get("/q/metrics").then().body(containsString("capi_health_troubles"));
    as(MONITORING).get("/q/targets/bridge-svc").then().body(equalTo("/q/metrics with a token"));
    as(MONITORING).get("/q/targets/bridge-svc-2").then().statusCode(503);
  }

  @Test
  void aNodeDownloadsItsSnapshotThroughTheGateway() {
    as("")
        .noFilters()
        .get("/restores/default/store/copy")
        .then()
        .statusCode(200)
        .body(equalTo("/default/store/copy"));
  }

  @ParameterizedTest
  @CsvSource({
    "127.0.0.1, , CN=loopback",
    "127.0.0.1, localhost, CN=loopback",
    "127.0.0.1, capi.example.com, CN=gateway",
    "127.0.0.9, , CN=gateway"
  })
  void onlyCallersOfLoopbackGetTheLoopbackCertificate(String from, String name, String subject)
      throws IOException {
    SSLContext tls =
        Tls.context(
            Files.readString(folder.resolve("own/ca.crt")),
            Files.readString(folder.resolve("own/admin.crt")),
            Files.readString(folder.resolve("own/admin.key")));
    try (SSLSocket socket =
        (SSLSocket)
            tls.getSocketFactory()
                .createSocket("127.0.0.1", url.getPort(), InetAddress.getByName(from), 0)) {
      SSLParameters parameters = socket.getSSLParameters();
      parameters.setServerNames(name == null ? List.of() : List.of(new SNIHostName(name)));
      socket.setSSLParameters(parameters);

      assertThat(socket.getSession().getPeerPrincipal().getName()).isEqualTo(subject);
    }
  }

  private RequestSpecification as(String token) {
    return given()
        .filter((request, expected, next) -> {
          var answer = next.next(request, expected);
          GatewayClient.DESCRIBED.check(
              new DescribedAnswers.Exchange(
                  request.getMethod(),
                  request.getURI().replaceFirst("^\\w+://[^/]+", ""),
                  request.getHeaders().getValue("Accept"),
                  answer.statusCode(),
                  answer.contentType(),
                  answer.asString()));
          return answer;
        })
        .relaxedHTTPSValidation()
        .baseUri("https://127.0.0.1")
        .port(url.getPort())
        .header("Authorization", "Bearer " + token)
        .contentType(ContentType.JSON);
  }

  /** Certificates, a host cluster and the services behind the gateway. */
  public static final class Surroundings implements QuarkusTestResourceLifecycleManager {
    private HostServer host;
    private ApiServer clusters;
    private ApiServer secrets;
    private HttpServer echo;

    @Override
    public Map<String, String> start() {
      try {
        Path folder = Files.createTempDirectory("capi-gateway");
        TestCertificates own = authority(folder, "own");
        own.issue("server", "CN=gateway");
        own.issue("admin", "CN=admin,O=capi:admins");
        authority(folder, "host").issue("proxy", "CN=front-proxy-client");
        authority(folder, "other").issue("admin", "CN=admin,O=capi:admins");
        host = new HostServer(folder);
        Path hostCa = folder.resolve("host/ca.crt");
        host.trusts(HostServer.trust(hostCa, hostCa));
        host.send(
            "POST",
            "/api/v1/namespaces",
            "apiVersion: v1\nkind: Namespace\nmetadata: {name: default}");
        clusters = new ApiServer(Kinds.ownedBy(Owner.CLUSTER));
        secrets = new ApiServer(Kinds.ownedBy(Owner.CONTROLPLANE));
        Map<String, String> settings = new TreeMap<>();
        settings.put("test.folder", folder.toString());
        settings.put("quarkus.http.test-ssl-port", "0");
        settings.put("capi.internal.token-file", host.settings().tokenFile().toString());
        settings.put("capi.services.cluster.url", clusters.url());
        settings.put("capi.services.controlplane.url", secrets.url());
        settings.put("capi.gateway.tls.certificate", folder.resolve("own/server.crt").toString());
        settings.put("capi.gateway.tls.key", folder.resolve("own/server.key").toString());
        settings.put("capi.gateway.client-ca", folder.resolve("own/ca.crt").toString());
        settings.put(
            "capi.gateway.tokens-file",
            Files.writeString(
                    folder.resolve("tokens.csv"),
                    "admin-token,root,1,capi:admins\nnobody-token,nobody,2,")
                .toString());
        settings.put("capi.host.enabled", "true");
        settings.put("capi.host.url", host.settings().url().toString());
        settings.put("capi.host.token-file", host.settings().tokenFile().toString());
        own.issue("loopback", "CN=loopback");
        settings.put(
            "capi.gateway.loopback.certificate", folder.resolve("own/loopback.crt").toString());
        settings.put("capi.gateway.loopback.key", folder.resolve("own/loopback.key").toString());
        settings.put(
            "capi.monitoring.token-file",
            Files.writeString(folder.resolve("monitoring"), MONITORING).toString());
        int port = startEcho();
        settings.put("capi.gateway.restore-port", Integer.toString(port));
        settings.put(
            "capi.services.bridge.url",
            "http://127.0.0.1:%d,http://127.0.0.1:%d".formatted(port, Ports.free()));
        return settings;
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    /** An internal port that tells what it was asked for. */
    private int startEcho() throws IOException {
      echo = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
      echo.createContext(
          "/",
          call -> {
            String login =
                call.getRequestHeaders().containsKey("Authorization") ? " with a token" : "";
            call.getResponseHeaders().set("Content-Type", "text/plain");
            call.sendResponseHeaders(200, 0);
            call.getResponseBody()
                .write((call.getRequestURI() + login).getBytes(StandardCharsets.UTF_8));
            call.close();
          });
      echo.start();
      return echo.getAddress().getPort();
    }

    private static TestCertificates authority(Path folder, String name) throws IOException {
      return new TestCertificates(Files.createDirectories(folder.resolve(name)));
    }

    @Override
    public void stop() {
      host.close();
      clusters.close();
      secrets.close();
      echo.stop(0);
    }
  }
}
