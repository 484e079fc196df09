package io.clusterapi.loop.move;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.loop.persistence.MoveReason;
import io.clusterapi.loop.persistence.ResourceChange;
import io.clusterapi.loop.persistence.StoredResource;
import io.clusterapi.loop.persistence.SystemMetadata;
import io.clusterapi.loop.persistence.Transition;
import io.clusterapi.loop.persistence.move.PausedCondition;
import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.loop.plan.HostAdopter;
import io.clusterapi.loop.plan.OperationIntent;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.Owner;
import io.clusterapi.model.move.Move;
import io.clusterapi.model.move.MoveEntry;
import io.clusterapi.model.move.MoveItem;
import io.clusterapi.planning.Note;
import io.clusterapi.schemas.EventCodec;
import io.clusterapi.schemas.RecordKey;
import io.clusterapi.schemas.Topic;
import io.clusterapi.schemas.Topics;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.apache.avro.specific.SpecificRecord;

/** The transitions that store and remove what moves. Pure. */
final class MoveTransitions {
  private final Owner owner;
  private final EventCodec codec = new EventCodec();

  MoveTransitions(Owner owner) {
    this.owner = owner;
  }

  Transition arrival(Move move, List<MoveItem> items) {
    Transition transition = empty();
    List<Note> because = List.of(new Note(MoveReason.MovedIn, "arrived by " + move.title()));
    for (MoveItem item : items) {
      MoveEntry entry = item.entry();
      // Outside the fence there are only copies of objects. Their planners start from nothing.
      boolean fenced = move.namespaces().contains(entry.namespace());
      if (!fenced && entry.type() != MoveEntry.Type.OBJECT) {
        throw new MoveRefused(entry.key() + " is not in any of the namespaces being moved");
      }
      switch (entry.type()) {
        case OBJECT ->
            transition
                .resources()
                .add(
                    new Transition.ResourceWrite(
                        ResourceChange.Type.ADDED,
                        kind(entry),
                        entry.uid(),
                        object(item),
                        null,
                        fenced ? memory(item) : null,
                        because));
        case RECORD ->
            transition
                .records()
                .add(new Transition.RecordWrite(entry.topic(), key(entry), state(item)));
        case OPERATION ->
            transition
                .begin()
                .add(
                    new Transition.Begun(
                        new ClusterKey(entry.namespace(), entry.cluster()),
                        new OperationIntent(
                            entry.name(),
                            entry.uid(),
                            entry.kind(),
                            item.content().path("token").asText(),
                            item.content().path("request").asText())));
      }
    }
    return transition;
  }

  /** Removes items as they were just read, whatever finalizers they have. */
  Transition departure(Move move, List<MoveItem> items) {
    Transition transition = empty();
    List<Note> because =
        List.of(new Note(MoveReason.MovedAway, "the object now belongs to " + move.peerName()));
    for (MoveItem item : items) {
      MoveEntry entry = item.entry();
      switch (entry.type()) {
        case OBJECT -> {
          ObjectNode object = (ObjectNode) item.content();
          StoredResource stored =
              new StoredResource(
                  kind(entry),
                  entry.uid(),
                  entry.namespace(),
                  entry.name(),
                  entry.cluster(),
                  object.at("/metadata/resourceVersion").asLong(),
                  object);
          transition
              .resources()
              .add(
                  new Transition.ResourceWrite(
                      ResourceChange.Type.DELETED,
                      stored.kind(),
                      entry.uid(),
                      object,
                      stored,
                      null,
                      because));
        }
        case RECORD ->
            transition.records().add(new Transition.RecordWrite(entry.topic(), key(entry), null));
        case OPERATION -> transition.end().add(entry.name());
      }
    }
    return transition;
  }

  /**
   * @param stored finds the stored object of the same kind and name
   */
  static Transition adopting(
      List<HostAdopter.Write> writes,
      Function<HasMetadata, Optional<StoredResource>> stored,
      Instant now) {
    Transition transition = empty();
    writes.forEach(write ->
        transition
            .resources()
            .add(adopting(write, stored.apply(write.object()).orElse(null), now)));
    return transition;
  }

  private static Transition.ResourceWrite adopting(
      HostAdopter.Write write, StoredResource before, Instant now) {
    String uid = write.object().getMetadata().getUid();
    if (before != null && !before.uid().equals(uid)) {
      throw new MoveRefused(
          ("cannot adopt an instance, because the existing object %s has the name that the instance"
                  + " needs: run clusterctl move --abort, and delete that object")
              .formatted(MoveEntry.key(before.kind().kind(), before.namespace(), before.name())));
    }
    ObjectNode tree = Mapper.toTree(write.object());
    ObjectNode next =
        before == null
            ? SystemMetadata.born(tree, uid, now)
            : SystemMetadata.successor(before.object(), tree);
    if (write.deletes()) {
      next = SystemMetadata.dying(next, now);
    }
    ResourceChange.Type change =
        SystemMetadata.isDeparting(next)
            ? ResourceChange.Type.DELETED
            : ResourceChange.Type.MODIFIED;
    return new Transition.ResourceWrite(
        before == null ? ResourceChange.Type.ADDED : change,
        Kinds.of(write.object().getClass()),
        uid,
        next,
        before,
        write.memory() == null ? null : Mapper.valueToTree(write.memory()),
        List.of(
            new Note(
                MoveReason.HostsAdopted,
                "the object was updated to match the cluster's instances, which have changed since the backup")));
  }

  static Transition remembering(List<Transition.MemoryWrite> memories) {
    return new Transition(
        List.of(), memories, List.of(), List.of(), List.of(), List.of(), List.of());
  }

  /**
   * Tells a Cluster's users that it is held. Its planner resets the conditions after the release.
   */
  static Optional<Transition> showingHold(StoredResource cluster, Instant now) {
    Note because =
        new Note(
            MoveReason.HeldAfterRestore,
            "The management plane was restored, and this cluster may differ from the backup. For"
                + " details, an administrator can run clusterctl restore --status");
    return PausedCondition.show(cluster, because, now);
  }

  private Kind kind(MoveEntry entry) {
    return Kinds.findByArgument(entry.kind())
        .filter(kind -> kind.owner() == owner)
        .orElseThrow(() -> unreadable(entry));
  }

  /** An object that no planner can read would stop its whole cluster. */
  private ObjectNode object(MoveItem item) {
    MoveEntry entry = item.entry();
    if (!(item.content() instanceof ObjectNode object)
        || !object.at("/metadata/uid").asText().equals(entry.uid())
        || !object.at("/metadata/name").asText().equals(entry.name())
        || !object.at("/metadata/namespace").asText().equals(entry.namespace())) {
      throw new MoveRefused(
          "the content that was sent for "
              + entry.key()
              + " does not match that object's name, namespace or UID");
    }
    try {
      Mapper.fromTree(object, kind(entry).type());
    } catch (RuntimeException _) {
      throw unreadable(entry);
    }
    return object;
  }

  private static JsonNode memory(MoveItem item) {
    try {
      return item.memory() == null ? null : Mapper.json().readTree(item.memory());
    } catch (JsonProcessingException _) {
      throw unreadable(item.entry());
    }
  }

  private SpecificRecord state(MoveItem item) {
    try {
      SpecificRecord state = codec.decode(Base64.getDecoder().decode(item.content().asText()));
      Topic topic = Topics.named(item.entry().topic());
      if (topic == null || !topic.records().contains(state.getClass())) {
        throw unreadable(item.entry());
      }
      return state;
    } catch (EventCodec.UnreadableEvent | IllegalArgumentException _) {
      throw unreadable(item.entry());
    }
  }

  /** Leaves out the cause, which may quote a secret. */
  private static MoveRefused unreadable(MoveEntry entry) {
    return new MoveRefused(
        "this version cannot read %s: upgrade the target management plane to the version of the source"
            .formatted(entry.key()));
  }

  private static RecordKey key(MoveEntry entry) {
    return new RecordKey(entry.namespace(), entry.cluster(), entry.kind(), entry.name());
  }

  private static Transition empty() {
    return new Transition(
        new ArrayList<>(),
        List.of(),
        new ArrayList<>(),
        List.of(),
        new ArrayList<>(),
        new ArrayList<>(),
        List.of());
  }
}
