package io.clusterapi.loop.runtime;

import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.loop.plan.OperationState.Problem;
import jakarta.inject.Singleton;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Shows the operations that this process tries. Their requests and tokens stay inside. */
@Singleton
public class OpenOperations {
  private final OperationRunner runner;

  /**
   * @param since when this process took it up
   * @param problem why its last try failed; null if it did not
   */
  public record Open(String id, String type, Instant since, int tries, Problem problem) {}

  OpenOperations(OperationRunner runner) {
    this.runner = runner;
  }

  /** The operations of these clusters. In each list, the failing ones come first. */
  public Map<ClusterKey, List<Open>> of(Predicate<ClusterKey> clusters) {
    Map<ClusterKey, List<Open>> found = runner.findOpen(clusters);
    found
        .values()
        .forEach(list ->
            list.sort(
                Comparator.comparing((Open open) -> open.problem() == null)
                    .thenComparing(Open::since)
                    .thenComparing(Open::id)));
    return found;
  }
}
