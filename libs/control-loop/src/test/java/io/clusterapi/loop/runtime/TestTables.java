package io.clusterapi.loop.runtime;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.loop.persistence.ObjectShape;
import io.clusterapi.loop.persistence.ResourceChange;
import io.clusterapi.loop.persistence.StoredResource;
import io.clusterapi.loop.persistence.Transition;
import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.loop.runtime.snapshot.ClusterState;
import io.clusterapi.loop.runtime.snapshot.ClusterState.LoadedObject;
import io.clusterapi.loop.runtime.snapshot.WorkingSnapshot;
import io.clusterapi.loop.testing.KnownConditions;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Mapper;
import io.clusterapi.schemas.Topics;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;

/**
 * The tables of a {@link TestCluster}: its own state, its namespace's, and that of no namespace.
 */
final class TestTables {
  ClusterState own;
  ClusterState shared;
  ClusterState clusterScoped;
  long revision = 100;

  TestTables(ClusterState own, ClusterState shared, ClusterState clusterScoped) {
    this.own = own;
    this.shared = shared;
    this.clusterScoped = clusterScoped;
  }

  List<ClusterState> states() {
    return List.of(own, shared, clusterScoped);
  }

  /** Takes over the result of a turn that has planned this state. */
  void commit(ClusterState base, Transition transition, WorkingSnapshot working) {
    for (Transition.ResourceWrite write : transition.resources()) {
      remove(write.uid());
      if (write.change() != ResourceChange.Type.DELETED) {
        KnownConditions.check(write.object());
        OwnersCheck.run(write);
        store(
            write.kind(),
            write.object(),
            reread(working.touched().get(write.uid()).now().memory()));
      }
    }
    for (Transition.MemoryWrite write : transition.memories()) {
      LoadedObject held = find(write.uid()).orElseThrow();
      store(held.stored().kind(), held.stored().object(), reread(write.memory()));
    }
    working
        .published()
        .forEach((id, seen) -> {
          String record = id.substring(0, id.indexOf(' '));
          seen.ifPresentOrElse(
              base::put,
              () ->
                  Topics.recordClasses()
                      .filter(type -> type.getName().equals(record))
                      .forEach(type -> base.removeView(type, id.substring(record.length() + 1))));
        });
    transition.end().forEach(base::forget);
    transition.droppedRemains().forEach(base::dropRemains);
    working.begun().values().forEach(base::put);
  }

  /** As a database would give it back. */
  private static JsonNode reread(JsonNode memory) {
    try {
      return memory == null || memory.isNull() ? null : Mapper.json().readTree(memory.toString());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  void store(Kind kind, ObjectNode object, JsonNode memory) {
    JsonNode metadata = object.path("metadata");
    String namespace = metadata.path("namespace").asText("");
    String cluster = ObjectShape.cluster(kind, object);
    String uid = metadata.path("uid").asText();
    remove(uid);
    long next = ++revision;
    StoredResource stored =
        new StoredResource(
            kind,
            uid,
            namespace,
            metadata.path("name").asText(),
            cluster,
            next,
            ObjectShape.withVersion(object, next));
    ClusterKey target = new ClusterKey(namespace, cluster);
    for (ClusterState state : states()) {
      if (state.key().equals(target)) {
        state.put(stored, memory).packed();
        stored.content().pack();
        return;
      }
    }
  }

  void remove(String uid) {
    own.remove(uid);
    shared.remove(uid);
    clusterScoped.remove(uid);
  }

  Optional<LoadedObject> find(String uid) {
    return own.object(uid).or(() -> shared.object(uid)).or(() -> clusterScoped.object(uid));
  }
}
