package io.clusterapi.loop.credential;

import static io.clusterapi.embedded.test.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.loop.testing.LoginsInMemory;
import io.clusterapi.planning.ManualClock;
import io.smallrye.mutiny.Uni;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LoginsTest {
  private static final String RIGHT = "right";

  private final ManualClock clock = new ManualClock(Instant.parse("2030-01-01T00:00:00Z"));
  private final LoginLog log = new LoginsInMemory();
  private final CredentialChanges changes = new CredentialChanges();
  private final Logins logins = newProcess();
  private final List<Instant> refusals = new CopyOnWriteArrayList<>();
  private volatile CompletableFuture<Void> answers = CompletableFuture.completedFuture(null);

  @Test
  void aWrongPasswordInManySecretsIsTriedFourTimesInTwoHours() {
    for (int minute = 0; minute < 120; minute++) {
      for (int cluster = 0; cluster < 20; cluster++) {
        assertThat(logIn(logins, "team-" + cluster, "wrong"))
            .contains("vCenter rejected the credentials of Secret team-" + cluster + "/login");
      }
      clock.advance(Duration.ofMinutes(1));
    }
    assertThat(refusals).hasSize(4);
  }

  @Test
  void concurrentCallersWaitForOneLogin() {
    answers = new CompletableFuture<>();
    List<CompletableFuture<String>> all =
        IntStream.range(0, 2000).mapToObj(_ -> begin(logins, "team", "wrong")).toList();
    answers.complete(null);

    assertThat(all).allSatisfy(one -> assertThat(outcome(one)).contains("rejected"));
    assertThat(refusals).hasSize(1);
  }

  @Test
  void aCallerThatGivesUpHoldsNobody() {
    answers = new CompletableFuture<>();
    CompletableFuture<String> first = begin(logins, "team", RIGHT);
    CompletableFuture<String> second = begin(logins, "team", RIGHT);
    CompletableFuture<String> third = begin(logins, "team", RIGHT);
    second.cancel(false);
    first.cancel(false);
    answers.complete(null);

    assertThat(outcome(third)).isEqualTo("session");
  }

  @Test
  void restartsAddNoRefusals() {
    for (int restart = 0; restart < 20; restart++) {
      assertThat(logIn(newProcess(), "team", "wrong")).contains("Secret team/login");
      clock.advance(Duration.ofSeconds(10));
    }
    assertThat(refusals).hasSize(1);
    assertThat(logIn(newProcess(), "team", RIGHT)).isEqualTo("session");
  }

  @Test
  void replicasThatLogInTogetherStayBelowTheLockout() {
    answers = new CompletableFuture<>();
    List<CompletableFuture<String>> all =
        IntStream.range(0, 8).mapToObj(n -> begin(newProcess(), "team-" + n, "wrong")).toList();
    answers.complete(null);

    assertThat(all).allSatisfy(one -> assertThat(outcome(one)).contains("rejected"));
    assertThat(refusals).hasSize(4);
  }

  @Test
  void oneTenantsWrongPasswordsLeaveALoginForAnother() {
    IntStream.range(0, 10).forEach(n -> logIn(logins, "careless", "wrong-" + n));

    assertThat(refusals).hasSize(3);
    assertThat(logIn(logins, "careless", RIGHT))
        .contains("another failed login could lock the account");
    assertThat(logIn(logins, "careful", RIGHT)).isEqualTo("session");
  }

  @Test
  void aPasswordThatHasWorkedIsNeverHeldByOthers() {
    logIn(logins, "careful", RIGHT);
    clock.advance(Duration.ofHours(1));
    IntStream.range(0, 10).forEach(n -> logIn(logins, "careless-" + n, "wrong-" + n));

    assertThat(refusals).hasSize(4);
    assertThat(logIn(logins, "careful", RIGHT)).isEqualTo("session");
  }

  @Test
  void noMixOfTenantsPasswordsEditsAndReplicasLocksTheAccount() {
    Random random = new Random(1);
    List<Logins> replicas = List.of(logins, newProcess(), newProcess());
    for (int step = 0; step < 2000; step++) {
      String tenant = "team-" + random.nextInt(6);
      changes.changed(CredentialChanges.secret(tenant, "login"));
      logIn(replicas.get(random.nextInt(3)), tenant, "wrong-" + random.nextInt(40));
      clock.advance(Duration.ofSeconds(random.nextInt(8)));
    }

    assertThat(refusals).hasSizeGreaterThan(20);
    for (int fifth = 4; fifth < refusals.size(); fifth++) {
      assertThat(refusals.get(fifth)).isAfter(refusals.get(fifth - 4).plusSeconds(180));
    }
  }

  @Test
  void anyChangeOfTheSecretShortensALongPause() {
    logIn(logins, "team", "wrong");
    clock.advance(Duration.ofMinutes(5));
    logIn(logins, "team", "wrong");
    clock.advance(Duration.ofMinutes(4));
    logIn(logins, "team", "wrong");
    assertThat(refusals).hasSize(2);

    changes.changed(CredentialChanges.secret("team", "login"));
    logIn(logins, "team", "wrong");

    assertThat(refusals).hasSize(3);
  }

  @Test
  void otherFailuresCauseNoPause() {
    AtomicInteger calls = new AtomicInteger();
    for (int i = 0; i < 10; i++) {
      Uni<Void> call =
          logins.call(
              credential("team", RIGHT),
              () ->
                  Uni.createFrom().failure(new IllegalStateException("" + calls.incrementAndGet())),
              _ -> Optional.empty());
      assertThat(call.subscribeAsCompletionStage()).isCompletedExceptionally();
    }
    assertThat(calls).hasValue(10);
  }

  @Test
  void memoryIsBounded() {
    for (int i = 0; i < Logins.MOST_KNOWN + 100; i++) {
      logins.refused(Credential.key("S3", "s3", "id", "key-" + i, Origin.secret("a", "b")), "no");
    }
    assertThat(logins.known()).isEqualTo(Logins.MOST_KNOWN);
  }

  private Logins newProcess() {
    return new Logins(log, changes, clock);
  }

  private static Credential credential(String tenant, String password) {
    return Credential.password("vCenter", "vc", "shared", password, Origin.secret(tenant, "login"));
  }

  /** The session, or the failure's message. */
  private String logIn(Logins process, String tenant, String password) {
    return outcome(begin(process, tenant, password));
  }

  private static String outcome(CompletableFuture<String> login) {
    return login.orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS).join();
  }

  private CompletableFuture<String> begin(Logins process, String tenant, String password) {
    return process
        .call(
            credential(tenant, password),
            () -> Uni.createFrom().completionStage(answers.copy()).map(_ -> answer(password)),
            failure -> Optional.of(failure.getMessage()))
        .onFailure(Logins::isRefusal)
        .recoverWithItem(Throwable::getMessage)
        .subscribeAsCompletionStage();
  }

  private String answer(String password) {
    if (!password.equals(RIGHT)) {
      refusals.add(clock.instant());
      throw new IllegalArgumentException("InvalidLogin");
    }
    return "session";
  }
}
