package io.clusterapi.loop.runtime.snapshot;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.loop.persistence.ObjectShape;
import io.clusterapi.loop.persistence.StoredResource;
import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.loop.runtime.snapshot.ClusterState.LoadedObject;
import io.clusterapi.loop.runtime.snapshot.WorkingSnapshot.ObjectChange;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Mapper;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The objects that one planning round has created, changed or removed. */
final class ChangedObjects {
  private final Map<String, ObjectChange> touched = new LinkedHashMap<>();
  private final Map<Class<?>, Map<ClusterKey, LaidOver>> laidOver = new HashMap<>();

  /** The objects of one type and cluster, as they are stored and with the changes. */
  private record LaidOver(ByName<LoadedObject> stored, ByName<LoadedObject> changed) {}

  Map<String, ObjectChange> byUid() {
    return touched;
  }

  void replace(String uid, LoadedObject before, LoadedObject now) {
    touched.put(uid, new ObjectChange(original(uid, before), now));
    follow(now.stored(), now);
  }

  /** The types of a cluster's objects, in a fixed order. */
  List<Class<?>> types(ClusterState state) {
    return Stream.concat(state.types().stream(), laidOver.keySet().stream())
        .distinct()
        .sorted(Comparator.comparing(Class::getName))
        .toList();
  }

  /** Records a new or changed object. */
  LoadedObject lay(Kind kind, LoadedObject before, ObjectNode next) {
    JsonNode metadata = next.path("metadata");
    String uid = metadata.path("uid").asText();
    long revision = before == null ? 0 : before.stored().revision();
    StoredResource stored =
        new StoredResource(
            kind,
            uid,
            metadata.path("namespace").asText(""),
            metadata.path("name").asText(),
            ObjectShape.cluster(kind, next),
            revision,
            ObjectShape.withVersion(next, revision));
    LoadedObject now = LoadedObject.of(stored, before == null ? null : before.remembered());
    replace(uid, before, now);
    return now;
  }

  /** Records that an object is gone, and answers its last state. */
  HasMetadata remove(String uid, LoadedObject before, ObjectNode last) {
    LoadedObject original = original(uid, before);
    if (original == null) {
      // It was created and deleted in one round, so nobody needs to know.
      touched.remove(uid);
    } else {
      touched.put(uid, new ObjectChange(original, null));
    }
    follow(before.stored(), null);
    return Mapper.fromTree(last, before.stored().kind().type());
  }

  /** The objects of one type, with the changes. */
  ByName<LoadedObject> byName(ClusterState state, Class<?> type) {
    ByName<LoadedObject> stored = state.objects(type);
    Map<ClusterKey, LaidOver> ofType = laidOver.get(type);
    if (ofType == null) {
      return stored;
    }
    LaidOver known = ofType.get(state.key());
    // The reconciliation of shared objects may change them during this round.
    if (known == null || known.stored() != stored) {
      ByName<LoadedObject> changed = stored;
      for (ObjectChange over : touched.values()) {
        StoredResource resource = any(over).stored();
        if (resource.kind().type() == type) {
          changed = apply(changed, state.key(), resource, over.now());
        }
      }
      known = new LaidOver(stored, changed);
      ofType.put(state.key(), known);
    }
    return known.changed();
  }

  private void follow(StoredResource resource, LoadedObject now) {
    laidOver
        .computeIfAbsent(resource.kind().type(), _ -> new HashMap<>())
        .replaceAll((key, known) ->
            new LaidOver(known.stored(), apply(known.changed(), key, resource, now)));
  }

  private static ByName<LoadedObject> apply(
      ByName<LoadedObject> named, ClusterKey key, StoredResource resource, LoadedObject now) {
    if (!resource.namespace().equals(key.namespace())) {
      return named;
    }
    return now != null && resource.cluster().equals(key.cluster())
        ? named.with(resource.name(), now)
        : named.without(resource.name());
  }

  private LoadedObject original(String uid, LoadedObject before) {
    ObjectChange over = touched.get(uid);
    return over == null ? before : over.before();
  }

  private static LoadedObject any(ObjectChange over) {
    return over.now() == null ? over.before() : over.now();
  }
}
