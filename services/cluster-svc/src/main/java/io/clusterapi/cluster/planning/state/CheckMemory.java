package io.clusterapi.cluster.planning.state;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;

/**
 * What a Cluster remembers for its WorkloadChecks.
 *
 * @param rules a hash of the rules that its condition describes
 * @param failingSince when the condition stopped being true; null while it is
 * @param round null unless an owner of Machines waits for the checks
 * @param change the last change that passing checks have cleared; null once it is above suspicion
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record CheckMemory(String rules, Instant failingSince, Round round, Change change) {
  public static final CheckMemory NOTHING = new CheckMemory("", null, null, null);

  /**
   * The time between two replacements.
   *
   * @param checkpoints a hash of the owners' checkpoints
   * @param turn counts the clearances that have expired unused
   * @param grantedAt when the current clearance began; null without one
   */
  public record Round(String checkpoints, Instant since, int turn, Instant grantedAt) {}

  /**
   * @param endedAt null while it is pending
   * @param origins the targets of the owners before the change, by kind and name
   */
  public record Change(String id, Instant startedAt, Instant endedAt, Map<String, String> origins) {
    public Change {
      origins = new TreeMap<>(origins);
    }
  }
}
