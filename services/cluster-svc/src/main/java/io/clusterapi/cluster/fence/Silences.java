package io.clusterapi.cluster.fence;

import io.clusterapi.http.fence.FenceCheck.Answer;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;

/** Decides for the clusters whose marker cannot be read. No cause blocks a repair for long. */
final class Silences {
  /** How long the network may need after a boot, and a provider for a new token. */
  static final Duration GRACE = Duration.ofMinutes(2);

  /** The operations of a new cluster follow each other closely, and its API server is not up. */
  private static final Duration WHILE_CREATED = Duration.ofSeconds(2);

  private static final Duration FORGET_AFTER = Duration.ofMinutes(30);

  /** Why the read failed. */
  enum Failure {
    UNREACHABLE,
    /** The API server rejects the credentials, or the service that has them does not answer. */
    NO_CREDENTIALS
  }

  private record Period(Instant first, Instant last) {}

  private final Map<String, Period> withoutCredentials = new HashMap<>();

  /** The marker was read. */
  synchronized void end(String uid) {
    withoutCredentials.remove(uid);
  }

  /**
   * @param initialized whether the API server has ever answered
   * @param unseen whether it answered before this process began, and not since
   */
  synchronized Answer decide(
      String uid,
      Failure failure,
      boolean initialized,
      boolean unseen,
      Instant started,
      Instant now) {
    if (failure == Failure.NO_CREDENTIALS) {
      withoutCredentials.values().removeIf(old -> now.isAfter(old.last().plus(FORGET_AFTER)));
      Period period =
          withoutCredentials.merge(
              uid, new Period(now, now), (before, _) -> new Period(before.first(), now));
      if (isWithinGrace(period.first(), now)) {
        return Answer.WAIT;
      }
    }
    if (!initialized) {
      return Answer.permit(WHILE_CREATED);
    }
    return unseen && isWithinGrace(started, now) ? Answer.WAIT : Answer.UNVERIFIED;
  }

  private static boolean isWithinGrace(Instant start, Instant now) {
    return Duration.between(start, now).abs().compareTo(GRACE) < 0;
  }
}
