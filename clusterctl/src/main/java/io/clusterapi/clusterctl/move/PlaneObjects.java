package io.clusterapi.clusterctl.move;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.archive.Pages;
import io.clusterapi.model.Owner;
import io.clusterapi.model.move.MoveEntry;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** The objects of one of our planes, as its entries were at one moment. */
record PlaneObjects(Plane plane, List<MoveEntry> entries) implements ObjectSource {
  static PlaneObjects of(Plane plane) {
    return new PlaneObjects(plane, plane.entries());
  }

  @Override
  public List<ObjectNode> read(List<String> namespaces) {
    return contents(entry ->
        namespaces.isEmpty()
            || entry.namespace().isEmpty()
            || namespaces.contains(entry.namespace())
            || ObjectSource.mattersEverywhere(entry.kind()));
  }

  @Override
  public Optional<ObjectNode> findSecret(String namespace, String name) {
    return contents(entry -> entry.key().equals(MoveEntry.key("Secret", namespace, name))).stream()
        .findFirst();
  }

  @Override
  public Map<Owner, String> identityNamespaces() {
    return plane.identityNamespaces();
  }

  List<ObjectNode> contents(Predicate<MoveEntry> wanted) {
    return Pages.of(
            entries.stream()
                .filter(entry -> entry.type() == MoveEntry.Type.OBJECT)
                .filter(wanted)
                .toList())
        .stream()
        .flatMap(page -> plane.read(page).stream())
        .map(item -> (ObjectNode) item.content())
        .toList();
  }
}
