package io.clusterapi.loop.credential;

import io.clusterapi.loop.credential.Lockout.Standing;
import io.clusterapi.loop.operation.OperationFailure;
import io.smallrye.mutiny.Uni;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Every call that shows a credential to a server goes through here. A refused credential pauses for
 * all its callers. If the server locks accounts, all processes of the service also count the
 * account's refusals together, so that neither a restart nor a replica adds to them.
 */
@Singleton
public class Logins {
  /** The reason of conditions while a credential pauses. */
  public static final String REFUSED = "CredentialsRefused";

  static final int MOST_KNOWN = 10_000;

  /** Logins with a password that was accepted this recently need not wait for each other. */
  private static final Duration JUST_ACCEPTED = Duration.ofSeconds(10);

  /** An older login without an answer belongs to a process that has ended. */
  private static final Duration UNDER_WAY = Duration.ofSeconds(30);

  /** Older refusals no longer lengthen the pause. */
  private static final Duration REMEMBERED = Duration.ofHours(4);

  private static final Duration SOONEST = Duration.ofSeconds(1);

  private final LoginLog log;
  private final CredentialChanges changes;
  private final Clock clock;
  private final Turns turns = new Turns();
  private final Map<String, Verdict> verdicts = new LinkedHashMap<>(16, 0.75f, true);

  /** What the server last said of a credential. The lock of {@link Logins} guards it. */
  private static final class Verdict {
    Standing standing = Standing.UNTRIED;
    Instant at = Instant.EPOCH;
    int refusals;
    long revision;
    String answer = "";
  }

  public Logins(LoginLog log, CredentialChanges changes, Clock clock) {
    this.log = log;
    this.changes = changes;
    this.clock = clock;
  }

  /** Whether a failure says that a credential was refused, or pauses. */
  public static boolean isRefusal(Throwable failure) {
    return failure instanceof OperationFailure known && known.reason().equals(REFUSED);
  }

  /**
   * Makes the call unless the credential pauses. Of the calls with a credential that is in doubt,
   * one goes first.
   *
   * @param refusal the server's words if a failure refuses the credential itself. A missing right
   *     or an expired session does not.
   * @return fails with the call's failure, or with one for which {@link #isRefusal} holds
   */
  public <T> Uni<T> call(
      Credential credential, Supplier<Uni<T>> call, Function<Throwable, Optional<String>> refusal) {
    Call<T> one = new Call<>(credential, call, refusal);
    return Uni.createFrom()
        .deferred(() -> {
          requireDue(credential);
          return isTrusted(credential)
              ? one.make(List.of())
              : turns.take(
                  credential.locks() ? credential.account() : credential.digest(), one::inTurn);
        });
  }

  /**
   * For a blocking caller with a key, which reports its outcome to {@link #accepted} or {@link
   * #refused}.
   *
   * @throws OperationFailure while the credential pauses
   */
  public synchronized void requireDue(Credential credential) {
    Verdict verdict = verdict(credential);
    if (verdict.standing == Standing.REFUSED && clock.instant().isBefore(due(credential))) {
      throw failure(credential, due(credential));
    }
  }

  public synchronized void accepted(Credential credential) {
    Verdict verdict = verdict(credential);
    verdict.standing = Standing.ACCEPTED;
    verdict.at = clock.instant();
    verdict.refusals = 0;
  }

  /** Begins the credential's pause, and returns the failure for the caller. */
  public synchronized OperationFailure refused(Credential credential, String answer) {
    Verdict verdict = verdict(credential);
    // Calls that were under way together count once.
    if (verdict.standing != Standing.REFUSED || !clock.instant().isBefore(due(credential))) {
      note(verdict, verdict.refusals + 1, clock.instant());
    }
    verdict.answer = answer;
    return failure(credential, due(credential));
  }

  synchronized int known() {
    return verdicts.size();
  }

  private void note(Verdict verdict, int refusals, Instant at) {
    verdict.standing = Standing.REFUSED;
    verdict.refusals = refusals;
    verdict.at = at;
    verdict.revision = changes.revision();
  }

  private Verdict verdict(Credential credential) {
    Verdict verdict = verdicts.computeIfAbsent(credential.digest(), _ -> new Verdict());
    if (verdicts.size() > MOST_KNOWN) {
      verdicts.remove(verdicts.keySet().iterator().next());
    }
    return verdict;
  }

  private Instant due(Credential credential) {
    Verdict verdict = verdict(credential);
    boolean edited = changes.isEdited(credential.origin().source(), verdict.revision);
    // A clock that was set back must not lengthen the pause.
    if (verdict.at.isAfter(clock.instant().plus(Lockout.WINDOW))) {
      verdict.at = clock.instant();
    }
    return verdict.at.plus(Lockout.pause(credential.locks(), verdict.refusals, edited));
  }

  private synchronized boolean isTrusted(Credential credential) {
    Verdict verdict = verdict(credential);
    return verdict.standing == Standing.ACCEPTED
        && (!credential.locks()
            || Duration.between(verdict.at, clock.instant()).abs().compareTo(JUST_ACCEPTED) < 0);
  }

  /** Takes over the refusals that other processes got for this credential. */
  private synchronized Standing learn(Credential credential, List<LoginTry> refusals) {
    Verdict verdict = verdict(credential);
    refusals.stream()
        .map(LoginTry::at)
        .max(Comparator.naturalOrder())
        .filter(at -> at.isAfter(verdict.at.plus(SOONEST)))
        .ifPresent(at -> note(verdict, refusals.size(), at));
    return verdict.standing;
  }

  private synchronized OperationFailure failure(Credential credential, Instant until) {
    Verdict verdict = verdict(credential);
    Origin origin = credential.origin();
    String message =
        verdict.standing == Standing.REFUSED
            ? "%s rejected the credentials of %s%s. %s"
                .formatted(
                    credential.service(),
                    origin.words(),
                    verdict.answer.isEmpty() ? "" : " (" + verdict.answer + ")",
                    origin.remedy())
            : ("%s rejected several logins to the account specified in %s, and another failed login"
                    + " could lock the account. Check the credentials; the next attempt is within 4 minutes")
                .formatted(credential.service(), origin.words());
    Duration pause = Duration.between(clock.instant(), until);
    return OperationFailure.throttled(
            REFUSED, message, pause.compareTo(SOONEST) < 0 ? SOONEST : pause)
        .untilChangeOf(origin.source());
  }

  /** One call on its way to the server. */
  private final class Call<T> {
    private final Credential credential;
    private final Supplier<Uni<T>> call;
    private final Function<Throwable, Optional<String>> refusal;

    Call(
        Credential credential,
        Supplier<Uni<T>> call,
        Function<Throwable, Optional<String>> refusal) {
      this.credential = credential;
      this.call = call;
      this.refusal = refusal;
    }

    Uni<T> inTurn(Runnable endTurn) {
      requireDue(credential);
      if (isTrusted(credential)) {
        endTurn.run();
        return make(List.of());
      }
      return credential.locks() ? announce() : make(List.of());
    }

    /** Writes before it reads, so that of two processes at least one sees the other. */
    private Uni<T> announce() {
      LoginTry mine = LoginTry.begin(credential, clock.instant());
      return log.change(credential.account(), List.of(), List.of(mine))
          .chain(() -> log.read(credential.account()))
          .map(all -> all.stream().filter(one -> !one.id().equals(mine.id())).toList())
          .chain(others -> admit(mine, others));
    }

    private Uni<T> admit(LoginTry mine, List<LoginTry> others) {
      Instant now = clock.instant();
      List<LoginTry> earlier =
          others.stream()
              .filter(one -> one.refused() && one.mark().equals(mine.mark()))
              .filter(one -> one.at().plus(REMEMBERED).isAfter(now))
              .toList();
      Standing standing = learn(credential, earlier);
      List<LoginTry> ended =
          others.stream()
              .filter(one -> one.refused() || one.at().plus(UNDER_WAY).isBefore(now))
              .toList();
      Uni<Void> withdraw =
          Uni.createFrom()
              .deferred(() -> log.change(credential.account(), List.of(mine), List.of()));
      try {
        requireDue(credential);
      } catch (OperationFailure pausing) {
        return withdraw.replaceWith(Uni.createFrom().<T>failure(pausing));
      }
      // The mistakes of others never hold a password that has worked.
      Optional<Instant> held =
          Lockout.findHold(ended, standing, mine.tenant(), now)
              .filter(_ -> standing != Standing.ACCEPTED);
      if (held.isPresent()) {
        return withdraw.replaceWith(Uni.createFrom().<T>failure(failure(credential, held.get())));
      }
      if (ended.size() < others.size()
          && Lockout.findHold(others, standing, mine.tenant(), now).isPresent()) {
        // The answers that other replicas wait for decide.
        Duration pause = Duration.ofMillis(ThreadLocalRandom.current().nextLong(200, 1000));
        return withdraw.onItem().delayIt().by(pause).chain(this::announce);
      }
      return make(List.of(mine)).call(() -> record(earlier, List.of()));
    }

    /**
     * @param announced the entry of the log that the outcome replaces, if there is one
     */
    Uni<T> make(List<LoginTry> announced) {
      return Uni.createFrom()
          .<T>deferred(call::get)
          .onItemOrFailure()
          .transformToUni((item, failure) -> {
            Optional<String> answer = Optional.ofNullable(failure).flatMap(refusal);
            if (answer.isPresent()) {
              OperationFailure refused = refused(credential, answer.get());
              // It has the server's request IDs. As a cause, it would be classified again.
              refused.addSuppressed(failure);
              Instant now = clock.instant();
              return record(announced, List.of(LoginTry.begin(credential, now).refusedAt(now)))
                  .replaceWith(Uni.createFrom().<T>failure(refused));
            }
            // A key goes with every call, and most failures say nothing against it.
            if (failure == null || !credential.locks()) {
              accepted(credential);
            }
            return record(announced, List.of())
                .replaceWith(
                    failure == null
                        ? Uni.createFrom().item(item)
                        : Uni.createFrom().<T>failure(failure));
          });
    }

    /** If the log fails, the announcement stays in it and counts like a refusal. */
    private Uni<Void> record(List<LoginTry> removed, List<LoginTry> added) {
      return credential.locks() && !(removed.isEmpty() && added.isEmpty())
          ? log.change(credential.account(), removed, added).onFailure().recoverWithNull()
          : Uni.createFrom().voidItem();
    }
  }
}
