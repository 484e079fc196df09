package io.clusterapi.machine.planning;

import io.clusterapi.planning.Unanswered;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;

/**
 * What the Machine planner remembers beyond the Machine itself.
 *
 * @param bootstrapRequested a bootstrap configuration was asked for
 * @param hostRequested a host was asked for
 * @param drained the Pods of the Node are gone
 * @param detached the volumes of the Node are detached
 * @param hostReturnedAt epoch milliseconds when the host was given back last, 0 before
 * @param hostFirstReturnedAt the same of the first time
 * @param hostSeen the infrastructure machine was seen since
 * @param bootstrapDiscardedAt epoch milliseconds when the bootstrap configuration was dropped, 0
 *     before
 * @param nodeDeleted the Node is deleted, or was given up
 * @param nodeDeletionBegunAt epoch milliseconds when its deletion was begun, 0 before
 * @param nodeSynced what was last written to the Node, as a hash; null before
 * @param asked when the last of configuration, host and the configuration's end was asked for
 * @param handedDown what it has from the template of its control plane
 */
@RecordBuilder
public record MachineMemory(
    boolean bootstrapRequested,
    boolean hostRequested,
    boolean drained,
    boolean detached,
    long hostReturnedAt,
    long hostFirstReturnedAt,
    boolean hostSeen,
    long bootstrapDiscardedAt,
    boolean nodeDeleted,
    long nodeDeletionBegunAt,
    String nodeSynced,
    Unanswered asked,
    TemplateKeys handedDown)
    implements MachineMemoryBuilder.With {

  /** Times are missing in what was remembered before they were kept. */
  public MachineMemory {
    if (hostFirstReturnedAt == 0) {
      hostFirstReturnedAt = hostReturnedAt;
    }
    if (handedDown == null) {
      handedDown = TemplateKeys.NONE;
    }
    if (asked == null) {
      asked = Unanswered.NOTHING;
    }
  }

  static final MachineMemory NOTHING =
      new MachineMemory(false, false, false, false, 0, 0, false, 0, false, 0, null, null, null);

  MachineMemory askingForBootstrap(Instant now) {
    return with(next -> next.bootstrapRequested(true).asked(asked(bootstrapRequested, now)));
  }

  MachineMemory askingForHost(Instant now) {
    return with(next -> next.hostRequested(true).asked(asked(hostRequested, now)));
  }

  MachineMemory discardingBootstrap(Instant now) {
    return with(
        next ->
            next.bootstrapDiscardedAt(now.toEpochMilli())
                .asked(asked(bootstrapDiscardedAt != 0, now)));
  }

  private Unanswered asked(boolean before, Instant now) {
    return before ? asked.again(now) : Unanswered.since(now);
  }
}
