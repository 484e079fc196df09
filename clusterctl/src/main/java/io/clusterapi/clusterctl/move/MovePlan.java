package io.clusterapi.clusterctl.move;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.archive.ArchiveIndex;
import io.clusterapi.model.AccessKinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.move.MoveEntry;
import io.clusterapi.model.move.MovingObjects;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The objects that a move of some namespaces takes from a management plane. Pure.
 *
 * @param moved the objects that leave the source
 * @param copied the objects that both sides have afterwards: identities, classes and Secrets that
 *     are used across the border of the namespaces
 * @param namespaceObjects the Namespaces of both, to create where they are missing
 */
record MovePlan(
    List<String> namespaces,
    List<MoveEntry> moved,
    List<MoveEntry> copied,
    List<ObjectNode> namespaceObjects) {
  /**
   * @param entries all entries of the source
   * @param uses for each object's key, the keys of the objects that it uses
   * @param stored the Namespaces that the source has, by name
   */
  static MovePlan of(
      List<String> namespaces,
      List<MoveEntry> entries,
      Map<String, Set<String>> uses,
      Map<String, JsonNode> stored) {
    Set<String> moving = Set.copyOf(namespaces);
    Map<Boolean, List<MoveEntry>> inside =
        entries.stream()
            // Rights stay with their plane: the same names may mean other users in the target.
            .filter(entry -> !AccessKinds.contains(entry.kind()))
            .collect(Collectors.partitioningBy(entry -> moving.contains(entry.namespace())));
    Set<String> neededThere = reached(inside.get(true), uses);
    Set<String> neededHere = reached(inside.get(false), uses);
    List<MoveEntry> copied =
        entries.stream()
            .filter(entry -> neededThere.contains(entry.key()) && neededHere.contains(entry.key()))
            .toList();
    // Operations stay with their owner.
    Set<String> staying = copied.stream().map(MoveEntry::uid).collect(Collectors.toSet());
    List<MoveEntry> moved =
        inside.get(true).stream().filter(entry -> !staying.contains(entry.uid())).toList();
    return of(namespaces, moved, copied, stored);
  }

  private static MovePlan of(
      List<String> namespaces,
      List<MoveEntry> moved,
      List<MoveEntry> copied,
      Map<String, JsonNode> stored) {
    return new MovePlan(
        namespaces,
        moved,
        copied,
        Stream.concat(moved.stream(), copied.stream())
            .map(MoveEntry::namespace)
            .filter(name -> !name.isEmpty())
            .distinct()
            .map(name -> ArchiveIndex.namespace(name, stored.get(name)))
            .toList());
  }

  /** The plan of chosen clusters of one of our planes. */
  static MovePlan ofEntries(Selection selection, List<MoveEntry> entries, List<String> clusters) {
    Set<String> going = uids(selection.going());
    Set<String> staying = uids(selection.copied());
    // Records and operations follow their cluster. So do objects whose owners are removed already.
    Predicate<MoveEntry> goes =
        entry ->
            going.contains(entry.uid())
                || (clusters.contains(entry.namespace() + "/" + entry.cluster())
                    && !staying.contains(entry.uid())
                    && !(entry.type() == MoveEntry.Type.OBJECT
                        && Selection.isShareable(entry.kind())));
    return of(
        Selection.namespacesOf(clusters),
        entries.stream().filter(goes).toList(),
        entries.stream()
            .filter(entry -> entry.type() == MoveEntry.Type.OBJECT && staying.contains(entry.uid()))
            .toList(),
        selection.namespaceObjects());
  }

  /** The plan of a selection's objects, after their translation from or for upstream. */
  static MovePlan ofObjects(Selection selection, MovingObjects objects) {
    Set<String> staying = uids(selection.copied());
    Map<Boolean, List<MoveEntry>> copied =
        objects.all().stream()
            .map(object ->
                new MoveEntry(
                    Imported.typeOf(object).orElseThrow().owner(),
                    MoveEntry.Type.OBJECT,
                    "",
                    MovingObjects.kind(object),
                    MovingObjects.namespace(object),
                    selection.clusterOf(object),
                    MovingObjects.name(object),
                    MovingObjects.uid(object),
                    Mapper.toBytes(object).length,
                    false,
                    false))
            .collect(Collectors.partitioningBy(entry -> staying.contains(entry.uid())));
    return of(
        copied.get(false).stream().map(MoveEntry::namespace).distinct().sorted().toList(),
        copied.get(false),
        copied.get(true),
        selection.namespaceObjects());
  }

  private static Set<String> uids(List<ObjectNode> objects) {
    return objects.stream()
        .map(MovingObjects::uid)
        .filter(uid -> !uid.isEmpty())
        .collect(Collectors.toSet());
  }

  List<MoveEntry> all() {
    return Stream.concat(copied.stream(), moved.stream()).toList();
  }

  /** For example "2 clusters (41 objects)". */
  String amount() {
    return amount(objects().filter(MovePlan::isCluster).count(), objects().count());
  }

  static String amount(long clusters, long objects) {
    return "%s (%s)".formatted(count(clusters, "cluster"), count(objects, "object"));
  }

  /** The plan for people. */
  List<String> lines() {
    Map<String, Long> counts =
        objects()
            .collect(
                Collectors.groupingBy(
                    entry ->
                        entry.cluster().isEmpty()
                            ? "shared in " + entry.namespace()
                            : MoveEntry.key("Cluster", entry.namespace(), entry.cluster()),
                    TreeMap::new,
                    Collectors.counting()));
    List<String> lines = new ArrayList<>();
    counts.forEach((what, count) -> lines.add("  " + what + ": " + count(count, "object")));
    copied.forEach(
        entry -> lines.add("  " + entry.key() + ": copied, and also kept in the source"));
    return lines;
  }

  static boolean isCluster(MoveEntry entry) {
    return entry.type() == MoveEntry.Type.OBJECT && entry.kind().equals("Cluster");
  }

  private Stream<MoveEntry> objects() {
    return moved.stream().filter(entry -> entry.type() == MoveEntry.Type.OBJECT);
  }

  private static String count(long count, String noun) {
    return count + " " + noun + (count == 1 ? "" : "s");
  }

  private static Set<String> reached(List<MoveEntry> from, Map<String, Set<String>> uses) {
    Set<String> reached = new HashSet<>();
    Deque<String> next = new ArrayDeque<>(from.stream().map(MoveEntry::key).toList());
    while (!next.isEmpty()) {
      String key = next.pop();
      if (reached.add(key)) {
        next.addAll(uses.getOrDefault(key, Set.of()));
      }
    }
    return reached;
  }
}
