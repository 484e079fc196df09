package io.clusterapi.provider.driver;

import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.provider.part.PartRequest;
import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.function.Predicate;

/**
 * When each part may last have been written. An update that compares with an older read misses that
 * write: it would keep a rule that was added and removed again.
 */
final class RecentWrites {
  private static final int KEPT = 20_000;
  private static final int OF_ANOTHER_PROCESS = -1;

  private record Write(ClusterKey cluster, int serial, long at) {}

  private final Clock clock;
  private final Map<String, Write> last = new Recent<>(KEPT);

  RecentWrites(Clock clock) {
    this.clock = clock;
  }

  /** A try has ended. Even one that failed may have written. */
  synchronized void tried(String address, PartTry part) {
    last.put(address, new Write(part.clusterKey(), part.request().serial(), clock.millis()));
  }

  /** How long a try must wait until reads show what earlier operations wrote. */
  synchronized Duration untilShown(String address, PartTry part) {
    PartRequest request = part.request();
    if (request.verb() != PartRequest.Verb.UPDATE || request.unclaimed()) {
      return Duration.ZERO;
    }
    long now = clock.millis();
    Write write =
        last.computeIfAbsent(address, _ -> new Write(part.clusterKey(), OF_ANOTHER_PROCESS, now));
    long left = write.at() + Absences.BELIEVED_AFTER.toMillis() - now;
    return write.serial() == request.serial() || left <= 0
        ? Duration.ZERO
        : Duration.ofMillis(left);
  }

  /** Another process goes on with these clusters. */
  synchronized void forget(Predicate<ClusterKey> leaving) {
    last.values().removeIf(write -> leaving.test(write.cluster()));
  }
}
