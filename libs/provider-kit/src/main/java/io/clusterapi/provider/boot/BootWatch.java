package io.clusterapi.provider.boot;

import io.clusterapi.provider.part.PartPhase;
import io.clusterapi.provider.part.PartSpec;
import io.clusterapi.provider.part.PartState;
import io.clusterapi.provider.part.Parts;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides when to read the boot log of a host whose Node has not joined. Each reading is a part
 * that is looked up, so it is stored and tried like any other. A host that joins in time is never
 * read. The readings end with the first that shows a failure.
 *
 * @param hostKey key of the part that is the host
 * @param patience the time from the host's creation to the first reading
 */
public record BootWatch(String hostKey, Duration patience) {
  /** The kind of the parts, and of the provider's {@link BootLogDriver}. */
  public static final String KIND = "boot-log";

  /** The type of the condition. It only exists while a failure is known. */
  public static final String CONDITION = "BootstrapSucceeded";

  /** The attribute of a reading that holds {@link BootFailure#message}. */
  static final String FAILURE = "failure";

  /** The times of the readings, from the first. kubeadm gives up after four or five minutes. */
  private static final List<Duration> READINGS =
      Stream.of(0, 2, 5, 9, 17, 37).map(Duration::ofMinutes).toList();

  /** The parameters of a reading. */
  record Host(String id) {}

  /**
   * @param reading the part that is wanted at this time
   * @param wakeAt when the next reading is due
   */
  public record Plan(Optional<PartSpec> reading, Optional<Instant> wakeAt) {
    public static final Plan NOTHING = new Plan(Optional.empty(), Optional.empty());
  }

  /** Why the host's boot failed, if a reading has shown it. */
  public static Optional<String> failure(Parts parts) {
    return failedReading(parts).map(reading -> reading.attribute(FAILURE));
  }

  public Plan plan(Parts parts, boolean joined, Instant now) {
    PartState host = parts.part(hostKey).filter(part -> part.id() != null).orElse(null);
    if (joined || host == null) {
      return Plan.NOTHING;
    }
    Optional<PartState> failed = failedReading(parts);
    if (failed.isPresent()) {
      return new Plan(Optional.of(reading(failed.get().key(), host)), Optional.empty());
    }
    if (host.phase() == PartPhase.FAILED) {
      return new Plan(Optional.of(reading(KIND + "-of-failed-host", host)), Optional.empty());
    }
    if (!host.ready()) {
      return Plan.NOTHING;
    }
    Instant first = Instant.ofEpochMilli(host.createdAt()).plus(patience);
    int due = (int) READINGS.stream().filter(after -> !first.plus(after).isAfter(now)).count();
    return new Plan(
        due == 0 ? Optional.empty() : Optional.of(reading(KIND + "-" + due, host)),
        READINGS.stream().skip(due).findFirst().map(first::plus));
  }

  private static Optional<PartState> failedReading(Parts parts) {
    return parts.ofKind(KIND).filter(part -> !part.attribute(FAILURE).isEmpty()).findFirst();
  }

  private static PartSpec reading(String key, PartState host) {
    return PartSpec.of(key, KIND, new Host(host.id())).lookedUp();
  }
}
