package io.clusterapi.loop.credential;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** When a credential may be tried. By default, vCenter locks after five refusals in 180 s. */
final class Lockout {
  /** With a margin for clocks that differ. */
  static final Duration WINDOW = Duration.ofSeconds(190);

  private static final int MOST_OF_ACCOUNT = 4;

  /** So one tenant's mistakes leave a login for another tenant. */
  private static final int MOST_OF_TENANT = 3;

  /** The longest outlasts the half hour after which a directory usually resets its count. */
  private static final List<Duration> PASSWORD_PAUSES =
      List.of(Duration.ofMinutes(5), Duration.ofMinutes(20), Duration.ofHours(1));

  /** A single refusal may come from one server that does not know a new key yet. */
  private static final List<Duration> KEY_PAUSES =
      List.of(Duration.ZERO, Duration.ofSeconds(15), Duration.ofMinutes(1), Duration.ofMinutes(5));

  /** What is known of a credential. */
  enum Standing {
    UNTRIED,
    ACCEPTED,
    REFUSED
  }

  private Lockout() {}

  /**
   * The pause after a refusal.
   *
   * @param refusals in a row, at least 1
   * @param edited whether its Secret has changed since, by which a user asks for another try
   */
  static Duration pause(boolean locks, int refusals, boolean edited) {
    if (edited) {
      return locks ? WINDOW : Duration.ZERO;
    }
    List<Duration> pauses = locks ? PASSWORD_PAUSES : KEY_PAUSES;
    return pauses.get(Math.min(refusals, pauses.size()) - 1);
  }

  /** Until when these logins of its account keep a credential from being tried. */
  static Optional<Instant> findHold(
      List<LoginTry> tries, Standing standing, String tenant, Instant now) {
    List<LoginTry> recent =
        tries.stream()
            .filter(one -> Duration.between(one.at(), now).abs().compareTo(WINDOW) < 0)
            .sorted(Comparator.comparing(LoginTry::at).reversed())
            .toList();
    List<LoginTry> own = recent.stream().filter(one -> one.tenant().equals(tenant)).toList();
    return switch (standing) {
      case REFUSED -> untilFewerThan(1, recent);
      case ACCEPTED -> untilFewerThan(MOST_OF_ACCOUNT, recent);
      case UNTRIED ->
          Stream.concat(
                  untilFewerThan(MOST_OF_ACCOUNT, recent).stream(),
                  untilFewerThan(MOST_OF_TENANT, own).stream())
              .max(Comparator.naturalOrder());
    };
  }

  private static Optional<Instant> untilFewerThan(int most, List<LoginTry> newestFirst) {
    return newestFirst.stream().skip(most - 1).findFirst().map(one -> one.at().plus(WINDOW));
  }
}
