package io.clusterapi.cluster.planning.check;

import io.clusterapi.model.check.CheckRule;
import java.time.Instant;
import java.util.List;

/**
 * The observation that answers a {@link CheckRequest}. It has names of objects, but none of their
 * values.
 *
 * @param findings one for each rule that does not pass
 * @param readAt when the oldest of its lists was requested
 * @param passingSince since when there has been no finding; null while there is one
 */
public record CheckResult(
    List<CheckRule> rules, List<Finding> findings, Instant readAt, Instant passingSince) {

  /**
   * @param known whether the rule fails, rather than having no result
   */
  public record Finding(CheckRule rule, boolean known, String message) {
    String describe() {
      return rule.title() + ": " + message;
    }
  }
}
