package io.clusterapi.loop.move;

import io.clusterapi.loop.plan.ClusterSnapshot;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;

/** Looks up what an object from upstream stands for. A provider has one bean of this type. */
public interface Surveyor {
  /**
   * @param found what exists, for people
   * @param problems what forbids the move
   * @param memory what the object's planner is to remember; null for nothing
   */
  record Survey(List<String> found, List<String> problems, Object memory) {
    public static final Survey NOTHING = new Survey(List.of(), List.of(), null);

    public static Survey refusal(String problem) {
      return new Survey(List.of(), List.of(problem), null);
    }
  }

  /** Blocks, and changes nothing outside. */
  Survey survey(HasMetadata object, ClusterSnapshot snapshot);
}
