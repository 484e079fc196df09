package io.clusterapi.provider.part;

import io.clusterapi.loop.plan.Effect;
import io.clusterapi.loop.plan.OperationState;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Ends the retries of deletions whose parameters the user has changed. {@link PartGraph#remove}
 * begins them again.
 *
 * @param parts with the new parameters
 * @param effects withdraw the old operations
 */
public record RevisedRemovals(Parts parts, List<Effect> effects) {
  public static RevisedRemovals of(
      Parts stored, Collection<OperationState> operations, Function<PartState, String> parameters) {
    Map<String, PartState> parts = new TreeMap<>(stored.parts());
    List<Effect> effects = new ArrayList<>();
    for (PartState part : stored.parts().values()) {
      if (part.phase() != PartPhase.DELETING || !isRetried(part, operations)) {
        continue;
      }
      String wanted = parameters.apply(part);
      if (!wanted.equals(part.parameters())) {
        effects.add(new Effect.Forget(part.operation()));
        parts.put(part.key(), part.updating(null, wanted, part.inputs()));
      }
    }
    return new RevisedRemovals(stored.with(parts), List.copyOf(effects));
  }

  private static boolean isRetried(PartState part, Collection<OperationState> operations) {
    return operations.stream()
        .anyMatch(one ->
            one.id().equals(part.operation()) && one.phase() == OperationState.Phase.RETRYING);
  }
}
