package io.clusterapi.provider.secret;

import io.clusterapi.loop.credential.Credential;
import io.clusterapi.loop.credential.CredentialChanges;
import io.clusterapi.loop.credential.Logins;
import io.clusterapi.loop.fairness.SharedAnswer;
import io.clusterapi.loop.operation.OperationFailure;
import io.clusterapi.provider.part.Account;
import io.smallrye.mutiny.Uni;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * What a provider keeps for each account: keys, a token, or the digest of a session's password. It
 * is read again as soon as its Secret or an identity changes. Concurrent callers share one read.
 */
public final class KeptCredentials {
  /** Only a lost notice needs this, for example while Kafka is away. */
  static final Duration READ_AGAIN = Duration.ofMinutes(5);

  /** A failed read is not repeated for this long, unless something changes. */
  private static final Duration AFTER_FAILURE = Duration.ofSeconds(1);

  /** Accounts in use are called every minute. */
  private static final Duration IDLE = Duration.ofMinutes(10);

  /** What a provider has made from a credential. */
  public interface Kept {
    Credential credential();

    /** False for a token or session that is about to end. */
    default boolean lasts() {
      return true;
    }
  }

  private final Logins logins;
  private final CredentialChanges changes;
  private final Clock clock;
  private final Map<Account, Reading> readings = new HashMap<>();

  /** One read for an account. The lock of {@link KeptCredentials} guards it. */
  private static final class Reading {
    long revision;
    Instant usedAt;
    Uni<Kept> outcome;

    /** Null while the read is under way. */
    Instant endedAt;

    boolean failed;

    /** The last value that was read, and the Secret that was last found. */
    Kept kept;

    String source = "";
  }

  /**
   * @param clock a monotonic one
   */
  public KeptCredentials(Logins logins, CredentialChanges changes, Clock clock) {
    this.logins = logins;
    this.changes = changes;
    this.clock = clock;
  }

  public Logins logins() {
    return logins;
  }

  /**
   * For one check. It shares only the refusals, since a proposed Secret may have the name of a
   * stored one.
   */
  public KeptCredentials apart() {
    return new KeptCredentials(logins, changes, clock);
  }

  /**
   * The account's value as its Secret is now.
   *
   * @param read reads the Secret. It gets the former value if that lasts, and returns it again if
   *     the credential is the same.
   */
  public <V extends Kept> Uni<V> current(
      Account account, Class<V> type, Function<Optional<V>, Uni<V>> read) {
    return Uni.createFrom()
        .<Kept>deferred(() ->
            reading(account, former -> read.apply(former.map(type::cast)).map(Kept.class::cast)))
        .map(type::cast);
  }

  /** Drops a token or session that the cloud no longer takes. */
  public synchronized void drop(Account account) {
    readings.remove(account);
  }

  /** The accounts whose credentials a change may have altered, or mended. */
  public synchronized Set<Account> affectedBy(String changed) {
    Set<Account> affected = new HashSet<>();
    readings.forEach((account, reading) -> {
      String name = account.identity().substring(account.identity().indexOf('/') + 1);
      if (changed.equals(reading.source)
          || changed.equals(CredentialChanges.identity(name))
          || (reading.failed && CredentialChanges.concerns(changed, reading.source))) {
        affected.add(account);
      }
    });
    return affected;
  }

  /** The number of accounts in memory. */
  public synchronized int size() {
    return readings.size();
  }

  private synchronized Uni<Kept> reading(
      Account account, Function<Optional<Kept>, Uni<Kept>> read) {
    Instant now = clock.instant();
    Reading last = readings.get(account);
    if (last != null && isCurrent(last, now)) {
      last.usedAt = now;
      return last.outcome;
    }
    if (last == null) {
      // Accounts come and go with their clusters.
      readings.values().removeIf(one -> one.usedAt.plus(IDLE).isBefore(now));
    }
    Reading next = new Reading();
    next.revision = changes.revision();
    next.usedAt = now;
    if (last != null) {
      next.kept = last.kept;
      next.source = last.source;
    }
    Optional<Kept> former = Optional.ofNullable(next.kept).filter(Kept::lasts);
    boolean unchanged =
        former.isPresent() && !last.failed && !changes.isOutdated(last.source, last.revision);
    next.outcome =
        Uni.createFrom()
            .<Kept>deferred(() -> read.apply(former))
            // Work goes on while the service with the Secrets is away.
            .onFailure(failure -> unchanged && SecretValues.isOutage(failure))
            .recoverWithItem(former::get)
            .onItemOrFailure()
            .invoke((kept, failure) -> ended(next, kept, failure))
            .plug(SharedAnswer::of);
    readings.put(account, next);
    return next.outcome;
  }

  private boolean isCurrent(Reading reading, Instant now) {
    if (changes.isOutdated(reading.source, reading.revision)) {
      return false;
    }
    if (reading.endedAt == null) {
      // The first read of an account has not yet found out which Secret matters.
      return !reading.source.isEmpty() || reading.revision == changes.revision();
    }
    Duration age = Duration.between(reading.endedAt, now).abs();
    return reading.failed
        ? age.compareTo(AFTER_FAILURE) < 0
        : age.compareTo(READ_AGAIN) < 0 && reading.kept.lasts();
  }

  /** Replaces the request by its outcome, which takes a tenth of the memory. */
  private synchronized void ended(Reading reading, Kept kept, Throwable failure) {
    reading.endedAt = clock.instant();
    reading.failed = failure != null;
    if (failure == null) {
      reading.kept = kept;
      reading.source = kept.credential().origin().source();
      reading.outcome = Uni.createFrom().item(kept);
    } else {
      reading.kept = null;
      reading.source = OperationFailure.findAwaited(failure).orElse(reading.source);
      reading.outcome = Uni.createFrom().failure(failure);
    }
  }
}
