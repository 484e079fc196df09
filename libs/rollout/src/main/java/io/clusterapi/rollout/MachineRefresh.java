package io.clusterapi.rollout;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The refresh of a Cluster: the replacement of its Machines for their age or for another image (ADR
 * 0103). It is a change beside the pending edit, with a permit of its own.
 *
 * @param change the id of the pending refresh; null for none
 * @param cause why it is pending, as a phrase such as "to boot image ubuntu-2"
 * @param reverting whether it replaces an image that the policy skips
 * @param waiting null unless it waits
 * @param order null until the owners are to treat their Machines as outdated. A refresh that has
 *     failed keeps its order until its correction has a permit.
 * @param open whether the owners may begin a replacement
 * @param closesAt when the window closes; null for never
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record MachineRefresh(
    String change,
    String cause,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) int machines,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean reverting,
    RolloutWait waiting,
    Order order,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean open,
    Instant closesAt) {
  /** Only asks the owners for the age of their Machines. */
  public static final MachineRefresh IDLE =
      new MachineRefresh(null, null, 0, false, null, null, false, null);

  /** Why a Machine is not up to date. */
  public static final String OUTDATED = "A RolloutPolicy replaces the Machine for its age or image";

  /**
   * @param owners each as "Kind name"
   */
  public record Order(String id, List<String> owners) {
    public Order {
      owners = owners == null ? List.of() : List.copyOf(owners);
    }
  }

  /** Whether an owner that follows this order may begin to replace a Machine. */
  public boolean admits(String id, Instant now) {
    return open
        && order != null
        && order.id.equals(id)
        && (closesAt == null || now.isBefore(closesAt));
  }

  /** A sentence for conditions and events; empty if nothing is pending. */
  public Optional<String> describe() {
    return Optional.ofNullable(change)
        .map(id ->
            waiting == null
                ? "Change %s replaces %d Machines %s".formatted(id, machines, cause)
                : "Change %s, which replaces %d Machines %s, %s"
                    .formatted(id, machines, cause, waiting.message()));
  }
}
