package io.clusterapi.model.conditions;

import io.fabric8.kubernetes.api.model.Condition;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The condition Stalled. It is True, and exists only while the spec cannot be carried out. Helm
 * then gives up and may uninstall the cluster, so a fault that can pass never counts (ADR 0072).
 */
public final class Stalled {
  public static final String TYPE = "Stalled";
  public static final String MACHINE_REFUSED = "MachineRefused";
  public static final String DOWNGRADE_HELD = "DowngradeHeld";
  public static final String CONTROL_PLANE_STALLED = "ControlPlaneStalled";

  private Stalled() {}

  public static Condition of(String reason, String message) {
    return Conditions.of(TYPE, true, reason, message);
  }

  /** The list with this stall, or without the condition if there is none. */
  public static List<Condition> set(
      List<Condition> conditions, Optional<Condition> stall, Long generation, Instant now) {
    return stall
        .map(found -> Conditions.set(conditions, found, generation, now))
        .orElseGet(() -> Conditions.remove(conditions, TYPE));
  }

  /** The stall of an owner. An outdated Machine says nothing about a corrected spec. */
  public static Optional<Condition> ofMachines(Stream<Source> machines) {
    return Fault.ofMachines(
            machines.filter(machine ->
                Conditions.isTrue(machine.conditions(), TYPE)
                    && !Conditions.isFalse(machine.conditions(), "UpToDate")))
        .map(fault -> of(MACHINE_REFUSED, fault.getMessage()));
  }
}
