package io.clusterapi.gateway.http;

import static io.clusterapi.gateway.http.GatewayClient.ADMIN;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.embedded.test.Patience;
import io.clusterapi.gateway.http.GatewayClient.Reply;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jose4j.jwt.JwtClaims;
import org.jose4j.jwt.NumericDate;
import org.junit.jupiter.api.Test;

/** The web UI's sign-in, with the settings of release 0.7. */
class SignInTest extends TwoGateways {
  private static final String CLUSTER =
      """
      {"apiVersion":"cluster.x-k8s.io/v1beta2","kind":"Cluster","metadata":{"name":"demo"},
       "spec":{"infrastructureRef":{"apiGroup":"infrastructure.cluster.x-k8s.io","kind":"AWSCluster","name":"demo"}}}
      """;

  SignInTest() {
    super(Optional.empty());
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
    assertThat(browserOf(signedIn).list(first, "any").code()).isEqualTo(200);
    assertThat(signIn(first, "link", secret).message())
        .contains("was already used, or has expired");
    assertThat(gateways.get(1).audited).contains("root create sessions 201");
  }

  @Test
  void aLinkExpiresAfterTenMinutesAndASessionAfterItsLife() {
    String secret = createLink();
    Browser browser = browserOf(signIn(first, "link", createLink()));

    clock.advance(Duration.ofMinutes(10));
    assertThat(signIn(first, "link", secret).code()).isEqualTo(401);
    assertThat(browser.list(first, "default").code()).isEqualTo(200);
    clock.advance(Duration.ofHours(8));
    table.down = true;
    assertThat(browser.list(first, "default").code()).isEqualTo(401);
  }

  @Test
  void linksNeedCredentialsThatAreNoSession() {
    Browser browser = browserOf(signIn(first, "link", createLink()));

    assertThat(first.send("POST", "/auth/links", null, "{}").code()).isEqualTo(401);
    assertThat(browser.send(first, "POST", "/auth/links").code()).isEqualTo(403);
    assertThat(first.send("POST", "/auth/links", ADMIN, "{}", "Impersonate-User", "vera").code())
        .isEqualTo(400);
  }

  @Test
  void aTokenGivesItsOwnRightsAndIsNotStoredInTheClear() {
    Reply signedIn = signIn(first, "token", "viewer-token-0001");
    Browser browser = browserOf(signedIn);

    assertThat(browser.send(second, "GET", "/auth/session").body().toString())
        .contains("\"user\":\"vera\"", "\"allNamespaces\":false", "\"namespaces\":[\"default\"]")
        .doesNotContain(browser.key());
    assertThat(browser.list(second, "default").code()).isEqualTo(200);
    assertThat(browser.list(second, "other").code()).isEqualTo(403);
    assertThat(table.toString()).doesNotContain("viewer-token", "vera", browser.key());
    assertThat(signIn(first, "token", "wrong").code()).isEqualTo(401);
    assertThat(signIn(first, "token", "").code()).isEqualTo(401);
    assertThat(first.send("POST", "/auth/session", null, "[]").code()).isEqualTo(400);
  }

  @Test
  void neitherHalfOfASessionWorksAlone() {
    Browser browser = browserOf(signIn(first, "link", createLink()));
    String path = CLUSTERS.formatted("default");

    assertThat(first.send("GET", path, null, null, "Cookie", browser.cookie()).code())
        .isEqualTo(401);
    assertThat(first.send("GET", path, null, null, "X-Capi-Session", browser.key()).code())
        .isEqualTo(401);
    assertThat(new Browser(browser.cookie(), "other").list(first, "default").code()).isEqualTo(401);
  }

  @Test
  void aSignOutHoldsAtOnceHereAndAfterFiveSecondsElsewhere() {
    Browser browser = browserOf(signIn(first, "link", createLink()));
    assertThat(browser.list(second, "default").code()).isEqualTo(200);

    Reply signedOut = browser.send(first, "DELETE", "/auth/session");

    assertThat(signedOut.code()).isEqualTo(204);
    assertThat(signedOut.response().getHeader("Set-Cookie")).contains("Max-Age=0");
    assertThat(browser.list(first, "default").code()).isEqualTo(401);
    clock.advance(Duration.ofSeconds(5));
    assertThat(browser.list(second, "default").code()).isEqualTo(401);
  }

  @Test
  void aWatchEndsWithItsSessionAndWhenItsTokenExpires() throws Exception {
    String watch = CLUSTERS.formatted("default") + "?watch=true";
    Browser browser = browserOf(signIn(first, "link", createLink()));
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
    clock.advance(Duration.ofSeconds(5));

    assertThat(ofSession).succeedsWithin(Patience.limit(Duration.ofSeconds(5)));
    assertThat(valid).isNotDone();
  }

  @Test
  void anOutageOfTheTableEndsNoSession() {
    Browser browser = browserOf(signIn(first, "link", createLink()));
    clock.advance(Duration.ofMinutes(1));

    table.down = true;
    assertThat(browser.list(first, "default").code()).isEqualTo(200);
    assertThat(browser.list(second, "default").code()).isEqualTo(503);
    table.down = false;
    assertThat(browser.list(second, "default").code()).isEqualTo(200);
  }

  @Test
  void noOtherSiteOrPortChangesAnythingWithTheBrowsersCertificate() {
    GatewayServer gateway = gateways.getFirst();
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
        .contains("rejected the identity provider's ID token");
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

  /** Release 0.7's own classes have sealed this session, with the secret {@code cookie.key}. */
  @Test
  void aSessionOfRelease07GoesOnWithoutTheIssuerAndCanBeRevoked() {
    table.store(
        "juXB-WqPmemZJpc6VaCweC-drXO9HyzewSRqA_wxdLQ",
        "xRK1F6LCS1BTdX0oGUosUU_H-8Mm78nLenQUi5omSbA",
        "eyJhbGciOiJkaXIiLCJlbmMiOiJBMjU2R0NNIn0..Kg_u59KJtZ9xdMtV.syXO-ywNj6hyXzgzyPjxaN"
            + "_sC-G0DcxSH1mq-k59e54bQN_JsItZkOfFWIYDHabsEWM_sxZMJzWfoinYnvg-omgr8qUArHyb-MocfT"
            + "K_NgLgaFcq1WI998mirFIATdCMxWy2Aqvv1-YV5TvhGxhaR7jI5JTxO35jQ-Neh-8MIwORnJfaDm1nZT"
            + "l_vglY4TBs.2YfqXLtsPTBgpEeXpQfidw");
    Browser browser = new Browser(forBothGateways("__Host-capi-session-1=cookie"), "key");

    clock.advance(Duration.ofHours(7));

    assertThat(browser.send(first, "GET", "/auth/session").body().toString())
        .contains("\"user\":\"oidc:olga\"", "oidc:viewers", "\"renews\":false");
    assertThat(browser.list(second, "default").code()).isEqualTo(200);
    assertThat(issuer.refreshes).hasValue(0);
    assertThat(administer("oidc:olga", true).body().path("sessions")).hasSize(1);
    assertThat(browser.list(first, "default").code()).isEqualTo(401);
  }

  @Test
  void withoutAClientOfItsOwnTheCommandLineUsesTheWebUisAndItsSecret() {
    JsonNode flow = first.send("POST", "/auth/login/start", null, "{\"port\":8000}").body();
    String code =
        issuer
            .authorize(flow.path("url").asText(), Map.of())
            .replaceFirst(".*code=([^&]*).*", "$1");
    String finish =
        "{\"flow\":%s,\"port\":8000,\"code\":\"%s\"}".formatted(flow.path("flow"), code);
    issuer.behavior.givesRefreshTokens = true;

    assertThat(second.send("POST", "/auth/login/finish", null, finish).code()).isEqualTo(201);
  }

  @Test
  void theIssuerCanBeToldToAskForCredentialsAgain() {
    assertThat(locationOf(first.send("GET", "/auth/oidc/start", null, null)))
        .doesNotContain("prompt", "offline_access");
    assertThat(locationOf(first.send("GET", "/auth/oidc/start?prompt=login", null, null)))
        .contains("prompt=login");
  }
}
