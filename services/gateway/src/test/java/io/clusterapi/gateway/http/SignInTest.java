package io.clusterapi.gateway.http;

import static io.clusterapi.gateway.http.GatewayClient.ADMIN;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.embedded.test.Patience;
import io.clusterapi.gateway.access.TestIssuer;
import io.clusterapi.gateway.http.GatewayClient.Reply;
import io.clusterapi.gateway.page.session.SignInSettings;
import io.clusterapi.http.protocol.ApiFailure;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.Owner;
import io.clusterapi.planning.ManualClock;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.jose4j.jwt.JwtClaims;
import org.jose4j.jwt.NumericDate;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two gateways that share the table of tickets, behind one address, and an identity provider. */
class SignInTest {
  private static final String PAGE = "https://capi.example";
  private static final String CLUSTERS = "/apis/cluster.x-k8s.io/v1beta2/namespaces/%s/clusters";
  private static final String CLUSTER =
      """
      {"apiVersion":"cluster.x-k8s.io/v1beta2","kind":"Cluster","metadata":{"name":"demo"},
       "spec":{"infrastructureRef":{"apiGroup":"infrastructure.cluster.x-k8s.io","kind":"AWSCluster","name":"demo"}}}
      """;
  private static final ManualClock CLOCK = new ManualClock(Instant.parse("2026-01-01T00:00:00Z"));
  private static final Map<String, String> TABLE = new ConcurrentHashMap<>();
  private static final List<GatewayServer> GATEWAYS = new ArrayList<>();

  @TempDir static Path folder;
  private static volatile boolean tableIsDown;
  private static TestIssuer issuer;
  private static GatewayClient first;
  private static GatewayClient second;

  /** The two halves of a session. */
  private record Browser(String cookie, String key) {
    static Browser of(Reply signedIn) {
      assertThat(signedIn.code()).as(signedIn.bytes().toString()).isEqualTo(201);
      return new Browser(cookieOf(signedIn), signedIn.body().path("key").asText());
    }

    Reply send(GatewayClient gateway, String method, String path) {
      return gateway.send(method, path, null, null, "Cookie", cookie, "X-Capi-Session", key);
    }

    Reply list(GatewayClient gateway, String namespace) {
      return send(gateway, "GET", CLUSTERS.formatted(namespace));
    }
  }

  @BeforeAll
  static void start() throws Exception {
    issuer = new TestIssuer();
    first = startGateway("first");
    second = startGateway("second");
  }

  private static GatewayClient startGateway(String name) throws Exception {
    Path own = Files.createDirectory(folder.resolve(name));
    GatewayServer gateway =
        new GatewayServer(own, List.of(Owner.CLUSTER), Optional.of(issuer.settings()));
    GATEWAYS.add(gateway);
    gateway.mountSignIn(
        new SignInSettings(
            Optional.of(PAGE),
            Duration.ofHours(8),
            Optional.of(issuer.settings()),
            "openid",
            Optional.of(Files.writeString(own.resolve("secret"), TestIssuer.CLIENT_SECRET + "\n"))),
        SignInTest::callTable,
        CLOCK);
    return new GatewayClient(gateway);
  }

  private static Future<ObjectNode> callTable(ObjectNode request) {
    if (tableIsDown) {
      return Future.failedFuture(ApiFailure.unavailable(1, "cluster-svc does not answer"));
    }
    String id = request.path("id").asText();
    String value =
        switch (request.path("action").asText()) {
          case "put" -> TABLE.put(id, request.path("value").asText());
          case "take" -> TABLE.remove(id);
          default -> TABLE.get(id);
        };
    ObjectNode answer = Mapper.json().createObjectNode();
    return Future.succeededFuture(value == null ? answer : answer.put("value", value));
  }

  @AfterEach
  void endOutage() {
    tableIsDown = false;
  }

  @AfterAll
  static void stop() {
    first.close();
    second.close();
    GATEWAYS.forEach(GatewayServer::close);
    issuer.close();
  }

  @Test
  void aLinkSignsInOnceAtAnyGateway() {
    String secret = createLink();

    Reply signedIn = signIn(second, "link", secret);

    assertThat(signedIn.body().path("user").asText()).isEqualTo("root");
    assertThat(signedIn.body().path("allNamespaces").asBoolean()).isTrue();
    assertThat(signedIn.response().getHeader("Set-Cookie"))
        .startsWith("__Host-capi-session-")
        .contains("Secure", "HTTPOnly", "SameSite=Strict", "Max-Age=28800");
    assertThat(Browser.of(signedIn).list(first, "any").code()).isEqualTo(200);
    assertThat(signIn(first, "link", secret).message())
        .contains("was already used, or has expired");
    assertThat(GATEWAYS.get(1).audited).contains("root create sessions 201");
  }

  @Test
  void aLinkExpiresAfterTenMinutesAndASessionAfterItsLife() {
    String secret = createLink();
    Browser browser = Browser.of(signIn(first, "link", createLink()));

    CLOCK.advance(Duration.ofMinutes(10));
    assertThat(signIn(first, "link", secret).code()).isEqualTo(401);
    assertThat(browser.list(first, "default").code()).isEqualTo(200);
    CLOCK.advance(Duration.ofHours(8));
    tableIsDown = true;
    assertThat(browser.list(first, "default").code()).isEqualTo(401);
  }

  @Test
  void linksNeedCredentialsThatAreNoSession() {
    Browser browser = Browser.of(signIn(first, "link", createLink()));

    assertThat(first.send("POST", "/auth/links", null, "{}").code()).isEqualTo(401);
    assertThat(browser.send(first, "POST", "/auth/links").code()).isEqualTo(403);
    assertThat(first.send("POST", "/auth/links", ADMIN, "{}", "Impersonate-User", "vera").code())
        .isEqualTo(400);
  }

  @Test
  void aTokenGivesItsOwnRightsAndIsNotStoredInTheClear() {
    Reply signedIn = signIn(first, "token", "viewer-token-0001");
    Browser browser = Browser.of(signedIn);

    assertThat(browser.send(second, "GET", "/auth/session").body().toString())
        .contains("\"user\":\"vera\"", "\"allNamespaces\":false", "\"namespaces\":[\"default\"]")
        .doesNotContain(browser.key());
    assertThat(browser.list(second, "default").code()).isEqualTo(200);
    assertThat(browser.list(second, "other").code()).isEqualTo(403);
    assertThat(TABLE.toString()).doesNotContain("viewer-token", "vera", browser.key());
    assertThat(signIn(first, "token", "wrong").code()).isEqualTo(401);
    assertThat(signIn(first, "token", "").code()).isEqualTo(401);
    assertThat(first.send("POST", "/auth/session", null, "[]").code()).isEqualTo(400);
  }

  @Test
  void neitherHalfOfASessionWorksAlone() {
    Browser browser = Browser.of(signIn(first, "link", createLink()));
    String path = CLUSTERS.formatted("default");

    assertThat(first.send("GET", path, null, null, "Cookie", browser.cookie()).code())
        .isEqualTo(401);
    assertThat(first.send("GET", path, null, null, "X-Capi-Session", browser.key()).code())
        .isEqualTo(401);
    assertThat(new Browser(browser.cookie(), "other").list(first, "default").code()).isEqualTo(401);
  }

  @Test
  void aSignOutHoldsAtOnceHereAndAfterFiveSecondsElsewhere() {
    Browser browser = Browser.of(signIn(first, "link", createLink()));
    assertThat(browser.list(second, "default").code()).isEqualTo(200);

    Reply signedOut = browser.send(first, "DELETE", "/auth/session");

    assertThat(signedOut.code()).isEqualTo(204);
    assertThat(signedOut.response().getHeader("Set-Cookie")).contains("Max-Age=0");
    assertThat(browser.list(first, "default").code()).isEqualTo(401);
    CLOCK.advance(Duration.ofSeconds(5));
    assertThat(browser.list(second, "default").code()).isEqualTo(401);
  }

  @Test
  void aWatchEndsWithItsSessionAndWhenItsTokenExpires() throws Exception {
    String watch = CLUSTERS.formatted("default") + "?watch=true";
    Browser browser = Browser.of(signIn(first, "link", createLink()));
    CompletableFuture<?> ofSession =
        second.openWatch(watch, null, "Cookie", browser.cookie(), "X-Capi-Session", browser.key());
    CompletableFuture<?> valid = first.openWatch(watch, "Bearer " + issuer.sign(issuer.claims()));
    JwtClaims claims = issuer.claims();
    claims.setExpirationTime(NumericDate.now());
    CompletableFuture<Buffer> ofToken = first.openWatch(watch, "Bearer " + issuer.sign(claims));

    assertThat(ofToken)
        .succeedsWithin(Patience.limit(Duration.ofSeconds(10)))
        .asString()
        .doesNotContain("Failure");
    assertThat(ofSession).isNotDone();
    browser.send(first, "DELETE", "/auth/session");
    CLOCK.advance(Duration.ofSeconds(5));

    assertThat(ofSession).succeedsWithin(Patience.limit(Duration.ofSeconds(5)));
    assertThat(valid).isNotDone();
  }

  @Test
  void anOutageOfTheTableEndsNoSession() {
    Browser browser = Browser.of(signIn(first, "link", createLink()));
    CLOCK.advance(Duration.ofMinutes(1));

    tableIsDown = true;
    assertThat(browser.list(first, "default").code()).isEqualTo(200);
    assertThat(browser.list(second, "default").code()).isEqualTo(503);
    tableIsDown = false;
    assertThat(browser.list(second, "default").code()).isEqualTo(200);
  }

  @Test
  void noOtherSiteOrPortChangesAnythingWithTheBrowsersCertificate() {
    GatewayServer gateway = GATEWAYS.get(0);
    String create = CLUSTERS.formatted("default") + "?dryRun=All";
    try (GatewayClient browser = GatewayClient.showing(gateway.url(), gateway.folder(), "admin")) {
      for (String[] foreign :
          List.of(
              new String[] {"Sec-Fetch-Site", "cross-site"},
              new String[] {"Sec-Fetch-Site", "same-site"},
              new String[] {"Origin", "https://127.0.0.1:1"},
              new String[] {"Origin", "null"})) {
        for (String path : List.of(create, "/auth/links", "/auth/session")) {
          assertThat(browser.send("POST", path, null, CLUSTER, foreign).message())
              .contains("cross-origin requests");
        }
        assertThat(browser.send("POST", create, ADMIN, CLUSTER, foreign).code()).isEqualTo(201);
      }
      assertThat(browser.send("POST", create, null, CLUSTER, "Origin", gateway.url()).code())
          .isEqualTo(201);
      assertThat(browser.send("POST", create, null, CLUSTER).code()).isEqualTo(201);
    }
  }

  @Test
  void theCodeFlowBeginsAtOneGatewayAndEndsAtAnother() {
    Reply started = first.send("GET", "/auth/oidc/start", null, null);
    String callback = issuer.authorize(locationOf(started), Map.of());

    String target = finishFlow(callback, cookieOf(started));

    assertThat(first.send("GET", "/auth/methods", null, null).body().path("oidc").asBoolean())
        .isTrue();
    assertThat(callback).startsWith(PAGE + "/auth/oidc/callback?");
    Reply signedIn = signIn(first, "link", target.replace("/#signin=", ""));
    assertThat(signedIn.body().path("user").asText()).isEqualTo("oidc:olga");
    assertThat(signedIn.body().path("namespaces").toString()).isEqualTo("[\"default\"]");
    assertThat(finishFlow(callback, cookieOf(started))).contains("error=", "invalid_grant");
  }

  @Test
  void theCodeFlowRefusesAnotherStateNonceOrChallenge() {
    Reply started = first.send("GET", "/auth/oidc/start", null, null);
    String address = locationOf(started);
    String cookie = cookieOf(started);

    assertThat(finishFlow(issuer.authorize(address, Map.of("state", "other")), cookie))
        .contains("did not begin in this browser");
    assertThat(finishFlow(issuer.authorize(address, Map.of()), "other=cookie"))
        .contains("did not begin in this browser");
    assertThat(finishFlow(issuer.authorize(address, Map.of("nonce", "other")), cookie))
        .contains("ID token is not valid");
    assertThat(finishFlow(issuer.authorize(address, Map.of("code_challenge", "other")), cookie))
        .contains("invalid_grant");
    assertThat(
            finishFlow(
                issuer
                    .authorize(address, Map.of())
                    .replaceFirst("code=[^&]*", "error=access_denied"),
                cookie))
        .contains("rejected the sign-in (access_denied)");
  }

  /** Returns the address to which the gateway sends the browser. */
  private static String finishFlow(String callback, String cookie) {
    return URLDecoder.decode(
        locationOf(second.send("GET", callback.replace(PAGE, ""), null, null, "Cookie", cookie)),
        StandardCharsets.UTF_8);
  }

  private static String createLink() {
    String url = first.post("/auth/links", "{}").body().path("url").asText();
    assertThat(url).startsWith(PAGE + "/#signin=");
    return URI.create(url).getFragment().replace("signin=", "");
  }

  private static Reply signIn(GatewayClient gateway, String field, String secret) {
    return gateway.send("POST", "/auth/session", null, "{\"%s\":\"%s\"}".formatted(field, secret));
  }

  private static String locationOf(Reply reply) {
    assertThat(reply.code()).isEqualTo(303);
    return reply.response().getHeader("Location");
  }

  /** The cookie for both gateways, whose ports are part of its name. */
  private static String cookieOf(Reply reply) {
    String cookie = reply.response().getHeader("Set-Cookie").split(";")[0];
    return String.join(
        "; ",
        GATEWAYS.stream()
            .map(gateway -> cookie.replaceFirst("\\d+=", URI.create(gateway.url()).getPort() + "="))
            .toList());
  }
}
