package io.clusterapi.loop.persistence;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.loop.plan.OperationIntent;
import io.clusterapi.model.Kind;
import io.clusterapi.planning.Note;
import io.clusterapi.schemas.RecordKey;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.avro.specific.SpecificRecord;

/**
 * Everything that one decision changes, committed as a whole or not at all.
 *
 * @param resources own objects added, modified or deleted
 * @param memories values that planners keep with objects that did not change themselves
 * @param records published states that are no API objects
 * @param commands commands to other services
 * @param begin operations to begin
 * @param end ids of operations to drop
 * @param inbox ids of the commands that this transition applies
 * @param collected gone owners whose dependants this transition deletes
 * @param droppedRemains UIDs of the removed objects whose remains are dropped
 */
public record Transition(
    List<ResourceWrite> resources,
    List<MemoryWrite> memories,
    List<RecordWrite> records,
    List<CommandWrite> commands,
    List<Begun> begin,
    List<String> end,
    List<String> inbox,
    List<Collected> collected,
    List<String> droppedRemains) {

  static final Transition EMPTY =
      new Transition(List.of(), List.of(), List.of(), List.of(), List.of(), List.of(), List.of());

  /** A transition that collects no dependants. */
  public Transition(
      List<ResourceWrite> resources,
      List<MemoryWrite> memories,
      List<RecordWrite> records,
      List<CommandWrite> commands,
      List<Begun> begin,
      List<String> end,
      List<String> inbox) {
    this(resources, memories, records, commands, begin, end, inbox, List.of(), List.of());
  }

  /**
   * This transition as the plan of a cluster. It has collected the dependants of these owners, and
   * of the cluster's objects that it deletes itself.
   */
  public Transition collecting(ClusterKey key, Set<String> goneOwners) {
    Stream<String> deleted =
        resources.stream()
            .filter(write -> write.change() == ResourceChange.Type.DELETED)
            .map(ResourceWrite::uid);
    List<Collected> all =
        Stream.concat(goneOwners.stream(), deleted).map(uid -> new Collected(key, uid)).toList();
    return new Transition(
        resources, memories, records, commands, begin, end, inbox, all, droppedRemains);
  }

  /** A transition of one object only. */
  public static Transition of(ResourceWrite write) {
    return of(write, List.of());
  }

  static Transition of(ResourceWrite write, List<String> inbox) {
    return new Transition(
        List.of(write), List.of(), List.of(), List.of(), List.of(), List.of(), inbox);
  }

  public boolean isEmpty() {
    return resources.isEmpty()
        && memories.isEmpty()
        && records.isEmpty()
        && commands.isEmpty()
        && begin.isEmpty()
        && end.isEmpty()
        && inbox.isEmpty()
        && collected.isEmpty()
        && droppedRemains.isEmpty();
  }

  /** The rows that it writes. Transitions of one statement must have none in common. */
  Set<String> touches() {
    Set<String> touched = new HashSet<>();
    resources.forEach(write -> {
      touched.add("uid " + write.uid());
      touched.add(write.kind() + " " + write.namespace() + "/" + write.name());
    });
    memories.forEach(write -> touched.add("uid " + write.uid()));
    records.forEach(write -> touched.add(write.topic() + " " + write.key()));
    commands.forEach(write -> touched.add("command " + write.id()));
    begin.forEach(begun -> touched.add("operation " + begun.intent().id()));
    end.forEach(id -> touched.add("operation " + id));
    inbox.forEach(id -> touched.add("inbox " + id));
    return touched;
  }

  /**
   * One own object.
   *
   * @param object as it is to be stored; resourceVersion is ignored
   * @param previous what it was made from; null for ADDED. The commit expects its revision
   * @param memory value that its planner keeps with it; null keeps the stored one, a JSON null
   *     clears it
   * @param notes why
   * @param aspects which states to publish, see {@link JournalEntry#DESIRED}
   */
  public record ResourceWrite(
      ResourceChange.Type change,
      Kind kind,
      String uid,
      ObjectNode object,
      StoredResource previous,
      JsonNode memory,
      List<Note> notes,
      int aspects) {

    /** Publishes the aspects that differ. */
    public ResourceWrite(
        ResourceChange.Type change,
        Kind kind,
        String uid,
        ObjectNode object,
        StoredResource previous,
        JsonNode memory,
        List<Note> notes) {
      this(
          change,
          kind,
          uid,
          object,
          previous,
          memory,
          notes,
          ObjectShape.aspects(
              change == ResourceChange.Type.MODIFIED ? previous.object() : null, object));
    }

    /** The same change without the declared state, which has not changed for its readers. */
    public ResourceWrite observedOnly() {
      return new ResourceWrite(
          change, kind, uid, object, previous, memory, notes, JournalEntry.OBSERVED);
    }

    public String namespace() {
      return object.path("metadata").path("namespace").asText("");
    }

    public String name() {
      return object.path("metadata").path("name").asText();
    }

    public long expected() {
      return previous == null ? 0 : previous.revision();
    }
  }

  public record MemoryWrite(String uid, long expected, JsonNode memory) {}

  /**
   * @param state null for a tombstone
   */
  public record RecordWrite(String topic, RecordKey key, SpecificRecord state) {}

  public record CommandWrite(String topic, RecordKey key, String id, SpecificRecord command) {}

  public record Collected(ClusterKey clusterKey, String ownerUid) {}

  public record Begun(ClusterKey clusterKey, OperationIntent intent) {}
}
