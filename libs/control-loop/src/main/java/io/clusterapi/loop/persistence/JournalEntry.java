package io.clusterapi.loop.persistence;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.model.conditions.LegacyMessages;
import io.clusterapi.model.redaction.TextRedaction;
import io.clusterapi.planning.Note;
import io.clusterapi.schemas.RecordKey;
import java.time.Instant;
import java.util.List;

/**
 * One committed step, in order of revision.
 *
 * @param change kind of the step
 * @param resource the object after the step, for changes of own objects of known kinds
 * @param previous the object before it, null when unknown
 * @param formerCluster the cluster the object belonged to before this step, null when it stayed.
 *     Its records had another key there
 * @param topic topic of a published record or command
 * @param key its key
 * @param payload its encoded value; null for a tombstone
 * @param id idempotency id of a command
 * @param acts reasons
 * @param aspects which of {@link #DESIRED} and {@link #OBSERVED} changed
 */
public record JournalEntry(
    long revision,
    Change change,
    StoredResource resource,
    StoredResource previous,
    String formerCluster,
    String topic,
    RecordKey key,
    byte[] payload,
    String id,
    List<Act> acts,
    int aspects,
    Instant at) {

  /** Metadata or specification changed. */
  public static final int DESIRED = 1;

  /** Status changed. */
  public static final int OBSERVED = 2;

  public enum Change {
    ADDED,
    MODIFIED,
    DELETED,
    PUBLISHED,
    RETRACTED,
    COMMAND,
    /** An active replica stored a shared state of another service, or removed it. */
    RECEIVED,
    /** An active replica changed the value that a planner keeps with a shared object. */
    REMEMBERED
  }

  /**
   * One act, with the fields of its {@link Note}. It is stored without secrets, and read back
   * without them.
   *
   * @param condition null in the rows of releases up to 0.7, which have only reason and message
   */
  public record Act(
      String reason,
      String message,
      String condition,
      @JsonInclude(JsonInclude.Include.NON_NULL) Note.Author author) {
    public Act {
      message = TextRedaction.redact(message);
      if (condition == null) {
        condition = LegacyMessages.readTurnedCondition(message);
        author =
            LegacyMessages.findRequest(reason, message)
                .map(request -> new Note.Author(request.user(), request.manager()))
                .orElse(null);
      } else if (author != null) {
        author =
            new Note.Author(
                TextRedaction.redact(author.user()), TextRedaction.redact(author.manager()));
      }
    }

    public Act(String reason, String message) {
      this(reason, message, "", null);
    }
  }

  public boolean isResource() {
    return resource != null;
  }

  /** Whether an object is gone. One that moved to another management plane is not. */
  public boolean isDeletion() {
    return change == Change.DELETED
        && acts.stream().noneMatch(act -> act.reason().equals(MoveReason.MovedAway.name()));
  }

  /** Packs the object as text. It is published by now, and is seldom read again. */
  public void pack() {
    if (resource != null) {
      resource.content().pack();
    }
  }

  /** The memory it takes, in bytes, estimated from its text and the number of its fields. */
  long weight() {
    return 200
        + (payload == null ? 0 : payload.length)
        + (resource == null ? 0 : weight(resource.object()));
  }

  // A field of a tree takes a map entry and a node besides its text: 60 to 120 bytes, as measured.
  private static long weight(JsonNode node) {
    long weight = 90;
    if (node.isContainerNode()) {
      for (JsonNode child : node) {
        weight += weight(child);
      }
    } else if (node.isTextual()) {
      weight += node.textValue().length();
    }
    return weight;
  }

  public ClusterKey clusterKey() {
    return new ClusterKey(key.namespace(), key.cluster());
  }

  /** Whether this entry removes an object whose memory the store keeps as its remains. */
  public boolean leavesRemains() {
    return isResource()
        && isDeletion()
        && ObjectShape.isForcedOut(resource.kind(), resource.object());
  }
}
