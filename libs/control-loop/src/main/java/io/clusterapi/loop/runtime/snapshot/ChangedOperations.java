package io.clusterapi.loop.runtime.snapshot;

import io.clusterapi.loop.plan.OperationState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The operations that one planning round has begun or forgotten. */
final class ChangedOperations {
  private final Map<String, OperationState> begun = new LinkedHashMap<>();
  private final Map<String, List<OperationState>> begunByOwner = new HashMap<>();
  private final Set<String> forgotten = new LinkedHashSet<>();

  /** The operations of one object, with the changes. */
  List<OperationState> of(ClusterState base, String ownerUid) {
    List<OperationState> all = new ArrayList<>(base.operations(ownerUid));
    all.removeIf(operation -> forgotten.contains(operation.id()));
    all.addAll(begunByOwner.getOrDefault(ownerUid, List.of()));
    return all;
  }

  void begin(OperationState operation) {
    dropFromOwner(begun.put(operation.id(), operation));
    begunByOwner
        .computeIfAbsent(operation.intent().ownerUid(), _ -> new ArrayList<>())
        .add(operation);
  }

  void forget(String id) {
    OperationState operation = begun.remove(id);
    dropFromOwner(operation);
    if (operation == null) {
      forgotten.add(id);
    }
  }

  private void dropFromOwner(OperationState operation) {
    if (operation != null) {
      begunByOwner.get(operation.intent().ownerUid()).remove(operation);
    }
  }

  Map<String, OperationState> begun() {
    return begun;
  }

  Set<String> forgotten() {
    return forgotten;
  }
}
