package io.clusterapi.gateway.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.gateway.access.OidcSettings;
import io.clusterapi.gateway.access.TestIssuer;
import io.clusterapi.gateway.http.GatewayClient.Reply;
import io.clusterapi.gateway.page.session.CommandLineSettings;
import io.clusterapi.gateway.page.session.SignInSettings;
import io.clusterapi.model.Owner;
import io.clusterapi.planning.ManualClock;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.jose4j.jwt.NumericDate;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Two gateways that share the table of tickets, behind one address, and an identity provider. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class TwoGateways {
  static final String PAGE = "https://capi.example";
  static final String CLUSTERS = "/apis/cluster.x-k8s.io/v1beta2/namespaces/%s/clusters";
  static final String USER_SESSIONS = "/apis/clusterctl.cluster.x-k8s.io/v1alpha3/usersessions";

  final ManualClock clock = new ManualClock(Instant.parse("2026-01-01T00:00:00Z"));
  final InMemoryTickets table = new InMemoryTickets();
  final List<GatewayServer> gateways = new ArrayList<>();
  final List<String> log = new CopyOnWriteArrayList<>();
  TestIssuer issuer;
  GatewayClient first;
  GatewayClient second;

  private final Optional<String> cliClient;
  private final Logger logger = Logger.getLogger("io.clusterapi.gateway");
  private final Handler recorder =
      new Handler() {
        @Override
        public void publish(LogRecord line) {
          log.add(line.getMessage() + Arrays.toString(line.getParameters()));
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
      };

  /** The two halves of a session. */
  record Browser(String cookie, String key) {
    Reply send(GatewayClient gateway, String method, String path) {
      return gateway.send(method, path, null, null, "Cookie", cookie, "X-Capi-Session", key);
    }

    Reply list(GatewayClient gateway, String namespace) {
      return send(gateway, "GET", CLUSTERS.formatted(namespace));
    }
  }

  TwoGateways(Optional<String> cliClient) {
    this.cliClient = cliClient;
  }

  @BeforeAll
  void start(@TempDir Path folder) throws Exception {
    logger.addHandler(recorder);
    issuer = new TestIssuer();
    first = startGateway(folder.resolve("first"));
    second = startGateway(folder.resolve("second"));
  }

  private GatewayClient startGateway(Path folder) throws Exception {
    Path own = Files.createDirectory(folder);
    Optional<OidcSettings> oidc = Optional.of(issuer.settings(cliClient));
    GatewayServer gateway = new GatewayServer(own, List.of(Owner.CLUSTER), oidc);
    gateways.add(gateway);
    gateway.mountSignIn(
        new SignInSettings(
            Optional.of(PAGE),
            Duration.ofHours(8),
            oidc,
            "openid",
            Optional.of(Files.writeString(own.resolve("secret"), TestIssuer.CLIENT_SECRET + "\n")),
            new CommandLineSettings(
                Optional.empty(),
                Duration.ofDays(7),
                Optional.empty(),
                Optional.of(own.resolve("server.crt")),
                Optional.of(own.resolve("ca.crt")),
                false)),
        table,
        clock);
    return new GatewayClient(gateway);
  }

  @AfterEach
  void checkSecretsAndReset() {
    table.down = false;
    issuer.behavior = new TestIssuer.Behavior();
    issuer.refreshes.set(0);
    String stored = table.toString();
    administer("oidc:olga", true);
    assertThat(stored + log + gateways.get(0).audited + gateways.get(1).audited)
        .doesNotContain(TestIssuer.REFRESH_PREFIX, "capi-login-");
    assertThat(issuer.reusedRefreshTokens.getAndSet(0)).as("reused refresh tokens").isZero();
  }

  @AfterAll
  void stop() {
    logger.removeHandler(recorder);
    first.close();
    second.close();
    gateways.forEach(GatewayServer::close);
    issuer.close();
  }

  Reply administer(String user, boolean revoke) {
    return first.post(USER_SESSIONS, "{\"user\":\"%s\",\"revoke\":%s}".formatted(user, revoke));
  }

  /**
   * Makes the issuer's ID tokens valid in real time, and moves the gateways' clock to that time.
   */
  void issueIdTokensFor(Duration life) {
    Instant now = Instant.now();
    if (now.isAfter(clock.instant())) {
      clock.advance(Duration.between(clock.instant(), now));
    }
    issuer.behavior.claims =
        claims ->
            claims.setExpirationTime(
                NumericDate.fromSeconds(clock.instant().plus(life).getEpochSecond()));
  }

  Browser signInAtIssuer() {
    Reply started = first.send("GET", "/auth/oidc/start", null, null);
    String target = finishFlow(issuer.authorize(locationOf(started), Map.of()), cookieOf(started));
    return browserOf(signIn(first, "link", target.replace("/#signin=", "")));
  }

  Browser browserOf(Reply signedIn) {
    assertThat(signedIn.code()).as(signedIn.bytes().toString()).isEqualTo(201);
    assertThat(signedIn.bytes().toString()).doesNotContain(TestIssuer.REFRESH_PREFIX);
    return new Browser(cookieOf(signedIn), signedIn.body().path("key").asText());
  }

  /** Returns the address to which the gateway sends the browser. */
  String finishFlow(String callback, String cookie) {
    return URLDecoder.decode(
        locationOf(second.send("GET", callback.replace(PAGE, ""), null, null, "Cookie", cookie)),
        StandardCharsets.UTF_8);
  }

  String createLink() {
    String url = first.post("/auth/links", "{}").body().path("url").asText();
    assertThat(url).startsWith(PAGE + "/#signin=");
    return URI.create(url).getFragment().replace("signin=", "");
  }

  static Reply signIn(GatewayClient gateway, String field, String secret) {
    return gateway.send("POST", "/auth/session", null, "{\"%s\":\"%s\"}".formatted(field, secret));
  }

  static String locationOf(Reply reply) {
    assertThat(reply.code()).isEqualTo(303);
    return reply.response().getHeader("Location");
  }

  String cookieOf(Reply reply) {
    return forBothGateways(reply.response().getHeader("Set-Cookie").split(";")[0]);
  }

  /** The gateways' ports are part of a cookie's name. */
  String forBothGateways(String cookie) {
    return String.join(
        "; ",
        gateways.stream()
            .map(gateway -> cookie.replaceFirst("\\d+=", URI.create(gateway.url()).getPort() + "="))
            .toList());
  }
}
