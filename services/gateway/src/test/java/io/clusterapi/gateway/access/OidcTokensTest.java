package io.clusterapi.gateway.access;

import static io.clusterapi.embedded.test.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.clusterapi.http.outbound.HttpClients;
import io.clusterapi.http.outbound.Proxy;
import io.clusterapi.http.protocol.ApiFailure;
import io.clusterapi.planning.ManualClock;
import io.vertx.core.Vertx;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.jose4j.jws.JsonWebSignature;
import org.jose4j.jwt.JwtClaims;
import org.jose4j.jwt.NumericDate;
import org.jose4j.keys.HmacKey;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class OidcTokensTest {
  private static final Vertx VERTX = Vertx.vertx();

  private TestIssuer issuer;
  private OidcTokens tokens;

  @BeforeEach
  void start() throws Exception {
    issuer = new TestIssuer();
    tokens = tokens(issuer.settings(), Clock.systemUTC());
  }

  @AfterAll
  static void closeClients() {
    VERTX.close().toCompletionStage().toCompletableFuture().join();
  }

  private static OidcTokens tokens(OidcSettings settings, Clock clock) {
    return new OidcTokens(settings, new IssuerClient(VERTX, HttpClients.DIRECT, settings), clock);
  }

  @AfterEach
  void stop() {
    issuer.close();
  }

  @Test
  void aTokenSaysWhoSomebodyIsButMakesNobodyAnAdministrator() throws Exception {
    User user = tokens.check(issuer.sign(issuer.claims()), "hash");

    assertThat(user.name()).isEqualTo("oidc:olga");
    assertThat(user.groups())
        .containsExactly("oidc:viewers", "oidc:capi:admins", "system:authenticated");
    assertThat(user.isAdmin()).isFalse();
  }

  @Test
  void theIssuersDocumentsAreReadThroughTheProxyAndARedirectKeepsItsScheme() throws Exception {
    List<String> proxied = new CopyOnWriteArrayList<>();
    Map<String, String> redirects =
        Map.of("/old", "/new", "/other", issuer.url().replace("http:", "https:"));
    int port =
        VERTX
            .createHttpServer()
            .requestHandler(request -> {
              proxied.add(request.uri());
              if (redirects.containsKey(request.path())) {
                request
                    .response()
                    .setStatusCode(302)
                    .putHeader("Location", redirects.get(request.path()));
              }
              request.response().end("keys");
            })
            .listen(0, "127.0.0.1")
            .toCompletionStage()
            .toCompletableFuture()
            .join()
            .actualPort();
    Proxy proxy = new Proxy(Proxy.Type.HTTP, "127.0.0.1", port, "", "");
    IssuerClient client =
        new IssuerClient(
            VERTX, new HttpClients(_ -> Optional.of(proxy), List.of()), issuer.settings());

    assertThat(client.get(issuer.url() + "/old").getBody()).isEqualTo("keys");
    assertThat(proxied).containsExactly(issuer.url() + "/old", issuer.url() + "/new");
    assertThatThrownBy(() -> client.get(issuer.url() + "/other"))
        .hasStackTraceContaining("answered 302");
  }

  /** Some issuers, Apple's for one, write the claim as text. */
  @Test
  void anAddressNobodyHasConfirmedIsRefusedHoweverTheIssuerWritesIt() throws Exception {
    OidcSettings settings = issuer.settings();
    tokens =
        tokens(
            new OidcSettings(
                settings.issuer(),
                settings.clientId(),
                settings.cliClientId(),
                settings.keysUrl(),
                settings.caFile(),
                "email",
                settings.usernamePrefix(),
                settings.groupsClaim(),
                settings.groupsPrefix()),
            Clock.systemUTC());
    for (Object no : new Object[] {false, "false"}) {
      refused(claims -> {
        claims.setClaim("email", "olga@example.com");
        claims.setClaim("email_verified", no);
      });
    }
    for (Object yes : new Object[] {true, "true"}) {
      JwtClaims claims = issuer.claims();
      claims.setClaim("email", "olga@example.com");
      claims.setClaim("email_verified", yes);
      assertThat(tokens.check(issuer.sign(claims), "hash").name()).endsWith("olga@example.com");
    }
  }

  @Test
  void theKeysAreFetchedOnceAndAgainForAKeyThatIsNew() throws Exception {
    tokens.check(issuer.sign(issuer.claims()), "1");
    tokens.check(issuer.sign(issuer.claims()), "2");
    assertThat(issuer.keysFetched).hasValue(1);

    issuer.rotate();
    String token = issuer.sign(issuer.claims());
    // Keys fetched less than 300 ms ago are not fetched again, whatever a token says.
    await()
        .ignoreExceptionsInstanceOf(ApiFailure.class)
        .until(() -> tokens.check(token, "3").name().equals("oidc:olga"));
    assertThat(issuer.keysFetched).hasValue(2);
  }

  @Test
  void whatIsNotValidIsRefused() throws Exception {
    refused(claims -> claims.setIssuer("https://else.where"));
    refused(claims -> claims.setAudience("another-client"));
    refused(claims -> claims.setExpirationTimeMinutesInTheFuture(-5));
    refused(claims -> claims.unsetClaim("exp"));
    refused(claims -> claims.setNotBeforeMinutesInThePast(-5));
    refused(claims -> claims.unsetClaim("sub"));
    String foreign = TestIssuer.sign(issuer.claims(), TestIssuer.key("first"));
    assertThat(codeOf(foreign)).as("signed with somebody else's key").isEqualTo(401);
    String good = issuer.sign(issuer.claims());
    String unsigned =
        Base64.getUrlEncoder()
                .withoutPadding()
                .encodeToString("{\"alg\":\"none\"}".getBytes(StandardCharsets.UTF_8))
            + good.substring(good.indexOf('.'), good.lastIndexOf('.') + 1);
    assertThat(codeOf(unsigned)).as("not signed").isEqualTo(401);
    JsonWebSignature shared = new JsonWebSignature();
    shared.setPayload(issuer.claims().toJson());
    shared.setAlgorithmHeaderValue("HS256");
    shared.setKey(new HmacKey(new byte[32]));
    assertThat(codeOf(shared.getCompactSerialization())).as("shared secret").isEqualTo(401);
    assertThat(codeOf("a.b.c")).isEqualTo(401);
  }

  @Test
  void aRejectedTokenGetsItsCause() throws Exception {
    assertThat(causeOf(claims -> claims.setExpirationTime(NumericDate.fromSeconds(1_000_000_000))))
        .contains("expired at 2001-09-09T01:46:40Z");
    assertThat(causeOf(claims -> claims.setAudience("other")))
        .contains("another client", "must contain capi");
    assertThat(
            causeOf(claims -> {
              claims.setAudience("account");
              claims.setClaim("typ", "Bearer");
            }))
        .contains("is an access token; send an ID token");
    assertThat(causeOf(claims -> claims.setIssuer("https://else.where")))
        .contains("not from an issuer");
    assertThat(causeOf(claims -> claims.setNotBeforeMinutesInThePast(-5))).contains("clocks");
    assertThat(causeOf(claims -> claims.unsetClaim("exp"))).contains("no expiry time");
    assertThat(causeOf(claims -> claims.unsetClaim("sub"))).contains("no claim sub");
    assertThat(rejectionOf(TestIssuer.sign(issuer.claims(), TestIssuer.key("first"))))
        .hasMessageContaining("signature is invalid");
    assertThat(rejectionOf(TestIssuer.sign(issuer.claims(), TestIssuer.key("unknown"))))
        .hasMessageContaining("a key that its issuer does not publish");
  }

  @Test
  void aKeyThatTheIssuerHasWithdrawnStopsWorkingAlsoForACachedToken() throws Exception {
    ManualClock clock = new ManualClock(Instant.now());
    tokens = tokens(issuer.settings(), clock);
    String token = issuer.sign(issuer.claims());
    tokens.check(token, "hash");

    issuer.rotate();
    clock.advance(Duration.ofSeconds(30));

    assertThat(tokens.findCached("hash")).isEmpty();
    // The library's own pause of 300 ms between two fetches follows the real clock.
    await()
        .untilAsserted(() -> {
          clock.advance(Duration.ofSeconds(30));
          assertThat(rejectionOf(token)).hasMessageContaining("does not publish");
        });
  }

  @Test
  void knownKeysOutlastAnOutageOfTheIssuer() throws Exception {
    ManualClock clock = new ManualClock(Instant.now());
    tokens = tokens(issuer.settings(), clock);
    String token = issuer.sign(issuer.claims());
    User user = tokens.check(token, "hash");

    issuer.close();
    clock.advance(Duration.ofMinutes(2));

    assertThat(tokens.check(token, "hash")).isEqualTo(user);
  }

  @Test
  void aTokenOfTheCommandLinesClientIsAcceptedOnlyIfThatIsConfigured() throws Exception {
    JwtClaims claims = issuer.claims();
    claims.setAudience(TestIssuer.CLI_CLIENT);
    assertThat(codeOf(issuer.sign(claims))).isEqualTo(401);

    tokens = tokens(issuer.settings(Optional.of(TestIssuer.CLI_CLIENT)), Clock.systemUTC());

    assertThat(tokens.check(issuer.sign(claims), "1"))
        .isEqualTo(tokens.check(issuer.sign(issuer.claims()), "2"));
  }

  @Test
  void aPersonIsShownByVerifiedEmailOrElseByNameOnOneLine() {
    assertThat(Profile.of(Map.of("email", "o@example.com", "name", "Olga")).displayName())
        .isEqualTo("o@example.com");
    assertThat(
            Profile.of(Map.of("email", "o@example.com", "email_verified", false, "name", "O\n\0a")))
        .isEqualTo(new Profile("O a", "o@example.com"));
    assertThat(Profile.of(Map.of("preferred_username", "x".repeat(999))).displayName())
        .hasSize(128);
    assertThat(Profile.of(Map.of("name", List.of()))).isEqualTo(Profile.NONE);
  }

  @Test
  void aCheckedTokenIsKnownUntilItExpires() throws Exception {
    assertThat(tokens.findCached("hash")).isEmpty();
    User user = tokens.check(issuer.sign(issuer.claims()), "hash");
    assertThat(tokens.findCached("hash")).contains(user);

    OidcTokens later =
        tokens(issuer.settings(), Clock.offset(Clock.systemUTC(), Duration.ofMinutes(6)));
    later.check(issuer.sign(issuer.claims()), "hash");
    assertThat(later.findCached("hash")).isEmpty();
  }

  @Test
  void anIssuerThatIsAwayIsToldFromATokenThatIsWrong() throws Exception {
    String token = issuer.sign(issuer.claims());
    issuer.close();

    ApiFailure failure = catchThrowableOfType(ApiFailure.class, () -> tokens.check(token, "hash"));

    assertThat(failure.code()).isEqualTo(503);
    assertThat(failure.retryAfter()).isPositive();
    assertThat(failure).hasMessageContaining("capi.oidc.issuer");
  }

  @Test
  void settingsThatAreWrongAreNamed() {
    assertThatThrownBy(() -> settings("https://issuer", ""))
        .hasMessageContaining("capi.oidc.client-id");
    assertThatThrownBy(() -> settings("http://issuer.example", "capi"))
        .hasMessageContaining("capi.oidc.issuer")
        .hasMessageContaining("http://issuer.example");
  }

  private static OidcSettings settings(String issuer, String client) {
    return new OidcSettings(
        issuer,
        client,
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        "sub",
        "",
        "groups",
        "");
  }

  private void refused(Consumer<JwtClaims> change) throws Exception {
    JwtClaims claims = issuer.claims();
    change.accept(claims);
    assertThat(codeOf(issuer.sign(claims))).as(claims.toJson()).isEqualTo(401);
  }

  private String causeOf(Consumer<JwtClaims> change) throws Exception {
    JwtClaims claims = issuer.claims();
    change.accept(claims);
    return rejectionOf(issuer.sign(claims)).getMessage();
  }

  private int codeOf(String token) {
    return rejectionOf(token).code();
  }

  private ApiFailure rejectionOf(String token) {
    return catchThrowableOfType(ApiFailure.class, () -> tokens.check(token, "hash"));
  }
}
