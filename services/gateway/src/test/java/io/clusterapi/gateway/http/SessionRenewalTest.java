package io.clusterapi.gateway.http;

import static io.clusterapi.embedded.test.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.embedded.test.Patience;
import io.clusterapi.gateway.http.GatewayClient.Reply;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Sessions follow the issuer, whose refresh tokens each work once. */
class SessionRenewalTest extends TwoGateways {
  private static final Duration FIVE_MINUTES = Duration.ofMinutes(5);
  private static final String WATCH = CLUSTERS.formatted("default") + "?watch=true";

  private Browser browser;

  SessionRenewalTest() {
    super(Optional.empty());
  }

  @BeforeEach
  void signInWithARefreshToken() {
    issuer.behavior.givesRefreshTokens = true;
    browser = signInAtIssuer();
  }

  @Test
  void aSessionAsksTheIssuerAtMostOnceAMinuteAndKeepsItsExpiry() {
    String expires = readSession().body().path("expires").asText();
    clock.advance(Duration.ofSeconds(59));
    assertThat(statusAt(first)).isEqualTo(200);
    assertThat(issuer.refreshes).hasValue(0);

    for (int round = 1; round <= 4; round++) {
      clock.advance(FIVE_MINUTES);
      assertThat(statusAt(round % 2 == 0 ? first : second)).isEqualTo(200);
      assertThat(List.of(statusAt(first), statusAt(second))).containsOnly(200);
      assertThat(issuer.refreshes).hasValue(round);
    }
    assertThat(readSession().body().path("expires").asText()).isEqualTo(expires);
  }

  @Test
  void aDisabledUserLosesTheSessionAndItsWatchesAtBothGateways() {
    List<CompletableFuture<?>> watches = List.of(watchAt(first), watchAt(second));
    failRefreshes(400, "invalid_grant");

    clock.advance(Duration.ofMinutes(1));
    // The check of a watch also renews, so either gateway may be the one that asks the issuer.
    await().until(() -> statusAt(first) == 401 || statusAt(second) == 401);
    clock.advance(Duration.ofSeconds(5));

    assertThat(List.of(statusAt(first), statusAt(second))).containsOnly(401);
    watches.forEach(SessionRenewalTest::assertEnds);
    assertThat(administer("oidc:olga", false).body().path("sessions")).isEmpty();
  }

  @Test
  void aGatewayThatLostTheClaimLearnsOfARefusalWithinFiveSeconds() {
    CompletableFuture<Void> release = new CompletableFuture<>();
    issuer.behavior.beforeRefresh = release::join;
    failRefreshes(400, "invalid_grant");
    clock.advance(Duration.ofMinutes(1));
    try {
      assertThat(statusAt(second)).isEqualTo(200);
      await().until(() -> issuer.refreshes.get() == 1);
      assertThat(statusAt(first)).isEqualTo(200);
    } finally {
      release.complete(null);
    }
    await().until(() -> statusAt(second) == 401);
    assertThat(statusAt(first)).as("the answer from the cache").isEqualTo(200);

    clock.advance(Duration.ofSeconds(5));

    assertThat(statusAt(first)).isEqualTo(401);
    assertThat(issuer.refreshes).hasValue(1);
  }

  @Test
  void anOpenWatchAloneRenewsTheGroupsAndEndsWithItsPermission() {
    CompletableFuture<?> watch = watchAt(second);
    issuer.behavior.claims = claims -> claims.setStringListClaim("groups", "others");

    clock.advance(Duration.ofMinutes(1));

    assertEnds(watch);
    clock.advance(Duration.ofSeconds(5));
    assertThat(statusAt(first)).isEqualTo(403);
    assertThat(readSession().body().path("groups").toString()).contains("oidc:others");
  }

  @Test
  void anIdleSessionIsConfirmedBeforeItsFirstRequest() {
    failRefreshes(400, "invalid_grant");
    clock.advance(FIVE_MINUTES);

    assertThat(statusAt(second)).isEqualTo(401);
  }

  @Test
  void anOutageIsToleratedForAlmostFiveMinutesAndSignsNobodyOut() {
    failRefreshes(503, "");
    clock.advance(Duration.ofSeconds(289));
    assertThat(List.of(statusAt(first), statusAt(second))).containsOnly(200);

    clock.advance(Duration.ofSeconds(1));
    assertThat(browser.list(first, "default").message())
        .contains("has not been able to confirm your session");
    assertThat(statusAt(second)).isEqualTo(503);
    assertThat(issuer.refreshes).as("attempts within ten seconds").hasValue(1);

    failRefreshes(200, "");
    clock.advance(Duration.ofHours(1));
    assertThat(List.of(statusAt(first), statusAt(second))).containsOnly(200);
  }

  @Test
  void aWrongClientSecretSuspendsSessionsButEndsNone() {
    failRefreshes(401, "invalid_client");
    clock.advance(FIVE_MINUTES);
    assertThat(statusAt(first)).isEqualTo(503);

    failRefreshes(200, "");
    clock.advance(Duration.ofSeconds(10));
    assertThat(statusAt(first)).isEqualTo(200);
  }

  @Test
  void requestsAtBothGatewaysShareOneUseOfTheRefreshToken() {
    CompletableFuture<Void> release = new CompletableFuture<>();
    issuer.behavior.beforeRefresh = release::join;
    clock.advance(FIVE_MINUTES);
    Executor ownThread = task -> new Thread(task).start();

    List<CompletableFuture<Integer>> requests =
        Stream.of(first, second, first, second, first, second)
            .map(gateway -> CompletableFuture.supplyAsync(() -> statusAt(gateway), ownThread))
            .toList();
    try {
      await().until(() -> issuer.refreshes.get() == 1);
    } finally {
      release.complete(null);
    }

    assertThat(requests).extracting(CompletableFuture::join).containsOnly(200);
    assertThat(issuer.refreshes).hasValue(1);
  }

  @Test
  void aRenewalDoesNotReviveASessionThatWasRevokedMeanwhile() {
    issuer.behavior.beforeRefresh = () -> administer("oidc:olga", true);
    clock.advance(FIVE_MINUTES);

    assertThat(statusAt(second)).isEqualTo(401);
    assertThat(administer("oidc:olga", false).body().path("sessions")).isEmpty();
  }

  @Test
  void theNewRefreshTokenOutlastsAShortOutageOfTheTable() {
    issuer.behavior.beforeRefresh = () -> table.down = true;
    clock.advance(Duration.ofMinutes(1));
    assertThat(statusAt(first)).isEqualTo(200);
    await().until(() -> table.down);
    String claimed = table.toString();

    issuer.behavior.beforeRefresh = () -> {};
    table.down = false;
    await().until(() -> !table.toString().equals(claimed));

    clock.advance(FIVE_MINUTES);
    assertThat(statusAt(second)).isEqualTo(200);
  }

  @Test
  void aLongOutageOfTheTableConfirmsNobody() {
    table.down = true;
    clock.advance(Duration.ofMinutes(4));
    assertThat(statusAt(first)).isEqualTo(200);
    clock.advance(Duration.ofMinutes(1));
    assertThat(statusAt(first)).isEqualTo(503);

    table.down = false;
    assertThat(statusAt(first)).isEqualTo(200);
  }

  @Test
  void aSessionWhoseRowWentBackIsDecidedByTheIssuerAndDoesNotHang() {
    Runnable restore = table.takeSnapshot();
    clock.advance(FIVE_MINUTES);
    assertThat(statusAt(first)).isEqualTo(200);

    restore.run();
    clock.advance(FIVE_MINUTES);

    assertThat(statusAt(first)).isEqualTo(401);
    assertThat(issuer.reusedRefreshTokens.getAndSet(0)).isOne();
  }

  @Test
  void aRenewalNeverChangesTheUser() {
    issuer.behavior.claims = claims -> claims.setSubject("another");
    clock.advance(FIVE_MINUTES);

    assertThat(statusAt(first)).isEqualTo(401);
  }

  @Test
  void withoutARefreshTokenASessionEndsWithItsIdTokenOrItsLife() {
    issuer.behavior.givesRefreshTokens = false;
    issueIdTokensFor(Duration.ofHours(1));
    Browser hour = signInAtIssuer();
    issueIdTokensFor(Duration.ofDays(1));
    Browser day = signInAtIssuer();

    clock.advance(Duration.ofMinutes(59));
    assertThat(hour.list(first, "default").code()).isEqualTo(200);
    clock.advance(Duration.ofMinutes(1));
    assertThat(hour.list(first, "default").code()).isEqualTo(401);
    clock.advance(Duration.ofHours(7).minusMinutes(1));
    assertThat(day.list(first, "default").code()).isEqualTo(200);
    clock.advance(Duration.ofMinutes(1));
    assertThat(day.list(first, "default").code()).isEqualTo(401);
  }

  private void failRefreshes(int status, String error) {
    issuer.behavior.refreshError = error;
    issuer.behavior.refreshStatus = status;
  }

  private int statusAt(GatewayClient gateway) {
    return browser.list(gateway, "default").code();
  }

  private Reply readSession() {
    return browser.send(first, "GET", "/auth/session");
  }

  private CompletableFuture<?> watchAt(GatewayClient gateway) {
    CompletableFuture<?> watch =
        gateway.openWatch(WATCH, null, "Cookie", browser.cookie(), "X-Capi-Session", browser.key());
    assertThat(watch).isNotDone();
    return watch;
  }

  private static void assertEnds(CompletableFuture<?> watch) {
    assertThat(watch).succeedsWithin(Patience.limit(Duration.ofSeconds(10)));
  }
}
