package io.clusterapi.cluster.planning.check;

import io.clusterapi.model.check.CheckRule;
import java.time.Instant;
import java.util.List;

/**
 * A Cluster's request to watch the objects of its rules.
 *
 * @param readAfter objects that were listed earlier must be listed again; null if any time will do
 */
public record CheckRequest(List<CheckRule> rules, Instant readAfter) {
  /** The name of the watch request. */
  public static final String WATCH = "workload-checks";
}
