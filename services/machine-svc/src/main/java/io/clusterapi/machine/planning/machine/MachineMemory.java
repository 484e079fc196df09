package io.clusterapi.machine.planning.machine;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.clusterapi.machine.planning.state.NodeWrites;
import io.clusterapi.machine.planning.state.TemplateKeys;
import io.clusterapi.planning.Unanswered;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;

/**
 * The memory of a Machine. It is stored as JSON with these field names. Times are epoch
 * milliseconds, and 0 before the event.
 *
 * @param bootstrapRequested a bootstrap configuration was requested
 * @param hostRequested a host was requested
 * @param drained the Pods of the Node are gone
 * @param detached the volumes of the Node are detached
 * @param hostReturnedAt when the host was last released
 * @param hostFirstReturnedAt when the host was first released
 * @param hostSeen the infrastructure machine has been seen
 * @param bootstrapDiscardedAt when the bootstrap configuration was discarded
 * @param nodeDeleted the Node is deleted, or its deletion was given up
 * @param nodeDeletionBegunAt when the deletion of the Node began
 * @param nodeSynced a hash of the last write to the Node; null before the first
 * @param nodeWrites when and how often that state was written
 * @param asked the times of the latest request: for the configuration, the host, or the discarding
 * @param handedDown the keys that the Machine has from the template of its control plane
 * @param restores how many restores the cluster had when the Node was drained
 * @param node the Node that the deletion may drain and delete; null until the deletion has seen it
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
    NodeWrites nodeWrites,
    Unanswered asked,
    TemplateKeys handedDown,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) int restores,
    @JsonInclude(JsonInclude.Include.NON_NULL) NodeIdentity node)
    implements MachineMemoryBuilder.With {

  /** Memories of older releases lack some fields. */
  public MachineMemory {
    if (hostFirstReturnedAt == 0) {
      hostFirstReturnedAt = hostReturnedAt;
    }
    if (handedDown == null) {
      handedDown = TemplateKeys.NONE;
    }
    if (nodeWrites == null) {
      nodeWrites = NodeWrites.NONE;
    }
    if (asked == null) {
      asked = Unanswered.NOTHING;
    }
  }

  public static final MachineMemory NOTHING =
      new MachineMemory(
          false, false, false, false, 0, 0, false, 0, false, 0, null, null, null, null, 0, null);

  MachineMemory requestingBootstrap(Instant now) {
    return with(next -> next.bootstrapRequested(true).asked(asked(bootstrapRequested, now)));
  }

  MachineMemory requestingHost(Instant now) {
    return with(next -> next.hostRequested(true).asked(asked(hostRequested, now)));
  }

  MachineMemory discardingBootstrap(Instant now) {
    return with(next ->
        next.bootstrapDiscardedAt(now.toEpochMilli()).asked(asked(bootstrapDiscardedAt != 0, now)));
  }

  MachineMemory havingWrittenNode(String hash, Instant now) {
    NodeWrites writes = hash.equals(nodeSynced) ? nodeWrites.again(now) : NodeWrites.first(now);
    return with(next -> next.nodeSynced(hash).nodeWrites(writes));
  }

  private Unanswered asked(boolean before, Instant now) {
    return before ? asked.again(now) : Unanswered.since(now);
  }
}
