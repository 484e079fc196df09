package io.clusterapi.model.conditions;

import io.fabric8.kubernetes.api.model.Condition;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The condition FaultFree. Upstream's reasons, such as NotReady, are the same for a broken object
 * and a new one. This condition tells them apart. It is False, and exists only during a fault.
 */
public final class Fault {
  public static final String TYPE = "FaultFree";

  /**
   * The reason on a Cluster or an owner. The Machine's own condition has the reason of its fault.
   */
  public static final String MACHINE_HAS_FAULT = "MachineHasFault";

  /** The reason on a Cluster whose managed control plane or pool has failed. */
  public static final String CLOUD_HAS_FAULT = "CloudResourceHasFault";

  /** No provider serves the kind of a referenced object. */
  public static final String KIND_NOT_SERVED = "KindNotServed";

  /** A Machine's Node runs another version than the Machine declares. */
  public static final String VERSION_MISMATCH = "KubeletVersionMismatch";

  private Fault() {}

  public static Condition of(String reason, String message) {
    return Conditions.of(TYPE, false, reason, message);
  }

  /** The list with this fault, or without the condition if there is no fault. */
  public static List<Condition> set(
      List<Condition> conditions, Optional<Condition> fault, Long generation, Instant now) {
    return fault
        .map(found -> Conditions.set(conditions, found, generation, now))
        .orElseGet(() -> Conditions.remove(conditions, TYPE));
  }

  /**
   * The fault of a Cluster or an owner, which names its first broken Machine. An unserved kind does
   * not count: each new Machine of a foreign provider has that reason until bridge-svc reports.
   */
  public static Optional<Condition> ofMachines(Stream<Source> machines) {
    List<Source> broken =
        machines
            .filter(machine ->
                Conditions.has(machine.conditions(), TYPE)
                    && !Conditions.reason(machine.conditions(), TYPE).equals(KIND_NOT_SERVED))
            .sorted(Comparator.comparing(Source::name))
            .toList();
    if (broken.isEmpty()) {
      return Optional.empty();
    }
    Source first = broken.getFirst();
    int count = broken.stream().mapToInt(Source::count).sum();
    String others = count == 1 ? "" : " (and " + (count - 1) + " more)";
    String cause =
        Conditions.message(first.conditions(), TYPE)
            .lines()
            .map(line -> line.strip().replaceFirst("^\\* ", ""))
            .collect(Collectors.joining(" "));
    return Optional.of(
        of(
            MACHINE_HAS_FAULT,
            "Machine " + first.name() + others + (cause.isEmpty() ? "" : ": " + cause)));
  }

  /**
   * Whether an owner of Machines has been unavailable since its first status. The condition {@code
   * Deleting} has the time of that status, since it does not change before the deletion.
   */
  public static boolean wasNeverAvailable(List<Condition> conditions) {
    return Conditions.isFalse(conditions, "Available")
        && Conditions.isFalse(conditions, "Deleting")
        && Conditions.lastTransition(conditions, "Available")
            .equals(Conditions.lastTransition(conditions, "Deleting"));
  }
}
