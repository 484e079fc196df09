package io.clusterapi.provider.part;

import io.clusterapi.loop.plan.Effect;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The plan for the parts of one owner.
 *
 * @param parts the new states, to be stored with the effects in one transaction
 * @param effects operations to begin and forget, and watch requests
 * @param complete whether every desired part is ready
 * @param wakeAt when to plan again without a change
 */
public record PartPlan(
    Parts parts, List<Effect> effects, boolean complete, Optional<Instant> wakeAt) {

  /** The same plan without the states of one kind of part. */
  public PartPlan without(String kind) {
    Map<String, PartState> others = new TreeMap<>(parts.parts());
    others.values().removeIf(part -> part.kind().equals(kind));
    return new PartPlan(parts.with(others), effects, complete, wakeAt);
  }

  /** The same plan without the parts that are neither desired nor exist. Nobody waits for them. */
  public PartPlan within(DesiredParts desired) {
    Map<String, PartState> others = new TreeMap<>(parts.parts());
    if (desired.complete()) {
      others.values().removeIf(part -> !part.exists() && desired.part(part.key()).isEmpty());
    }
    return new PartPlan(parts.with(others), effects, complete, wakeAt);
  }

  /** The parts with problems, sorted by key. */
  public List<PartState> problems() {
    return parts.parts().values().stream().filter(part -> part.message() != null).toList();
  }

  /** One sentence about what blocks the deletion; empty when no cause is known. */
  public String blockers() {
    return String.join(
        "; ",
        problems().stream()
            .filter(PartState::exists)
            .limit(3)
            .map(part -> part.key() + ": " + part.message())
            .toList());
  }
}
