package io.clusterapi.azure.planning;

import io.clusterapi.events.ConditionStatus;
import io.clusterapi.events.MachineObserved;
import io.clusterapi.provider.part.PartSpec;
import io.clusterapi.provider.part.Parts;
import java.util.Optional;
import java.util.Set;

/**
 * The lookup of a virtual machine's power state. Azure lists standalone machines without it, so it
 * costs a call for each machine. A Node that reports proves that its machine runs, so the lookup
 * exists only while the Node is silent.
 */
public final class PowerState {
  /** The kind and the key of the part, and its attribute, such as {@code deallocated}. */
  public static final String NAME = "power-state";

  private static final Set<String> OFF =
      Set.of("stopping", "stopped", "deallocating", "deallocated");

  /** The parameters of the lookup. */
  public record Machine(String id) {}

  private PowerState() {}

  /** Empty unless the virtual machine exists, and the state of its Node is unknown. */
  public static Optional<PartSpec> lookup(MachineObserved machine, Parts parts) {
    boolean silent =
        !machine.getNodeName().isEmpty()
            && machine.getConditions().stream()
                .anyMatch(condition ->
                    condition.getType().equals("NodeReady")
                        && condition.getStatus() == ConditionStatus.UNKNOWN);
    return parts
        .ready(PartKeys.KEY_MACHINE)
        .filter(_ -> silent)
        .map(found -> PartSpec.of(NAME, NAME, new Machine(found.id())).lookedUp().watched());
  }

  /** The state of a machine that is known not to run. */
  public static Optional<String> findStop(Parts parts) {
    return parts.ready(NAME).map(part -> part.attribute(NAME)).filter(OFF::contains);
  }
}
