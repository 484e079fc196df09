package io.clusterapi.clusterctl.move;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.archive.BackupSource;
import io.clusterapi.archive.Pages;
import io.clusterapi.model.move.MoveEntry;
import io.clusterapi.model.move.MoveItem;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The source's plan for a move, and its objections.
 *
 * @param problems the reasons that forbid the move
 * @param leavingProblems the reasons that forbid it unless the source keeps its clusters
 */
record Departure(MovePlan plan, List<String> problems, List<String> leavingProblems) {
  /**
   * @param wanted the namespaces; empty for all
   */
  private static Departure read(Plane source, List<String> wanted) {
    List<MoveEntry> entries = source.entries();
    List<String> namespaces =
        wanted.isEmpty()
            ? entries.stream()
                .map(MoveEntry::namespace)
                .filter(name -> !name.isEmpty())
                .distinct()
                .sorted()
                .toList()
            : wanted;
    Map<String, Set<String>> uses = new HashMap<>();
    Map<String, JsonNode> stored = new HashMap<>();
    List<String> problems = new ArrayList<>();
    Set<String> pausedPools = new HashSet<>();
    for (List<MoveEntry> page : Pages.of(entries.stream().filter(Departure::decides).toList())) {
      for (MoveItem item : source.read(page)) {
        MoveEntry entry = item.entry();
        uses.put(entry.key(), References.of(item, source.identityNamespaces()));
        if (entry.kind().equals("Namespace")) {
          stored.put(entry.name(), item.content());
          if (namespaces.contains(entry.name())
              && item.content().path("metadata").has("deletionTimestamp")) {
            problems.add(entry.key() + " is being deleted.\nWait until it is gone.");
          }
        } else if (GlobalPools.isPool(entry) && GlobalPools.isPaused(item)) {
          pausedPools.add(entry.key());
        } else if (MovePlan.isCluster(entry) && namespaces.contains(entry.namespace())) {
          missingProvider(source, item).ifPresent(problems::add);
        }
      }
    }
    for (MoveEntry entry : entries) {
      if (entry.type() == MoveEntry.Type.OBJECT && entry.namespace().isEmpty()) {
        uses.computeIfAbsent(References.every(entry.kind()), _ -> new HashSet<>()).add(entry.key());
      }
    }
    MovePlan plan = MovePlan.of(namespaces, entries, uses, stored);
    problems.addAll(findBlocks(plan));
    problems.addAll(Restores.problems(new PlaneObjects(source, entries), namespaces));
    return of(source, plan, problems, GlobalPools.problems(plan, entries, uses, pausedPools));
  }

  /**
   * @param clusters as {@code namespace/name}; empty for all that the namespaces have
   */
  static Departure read(Plane source, List<String> namespaces, List<String> clusters) {
    if (clusters.isEmpty()) {
      return read(source, namespaces);
    }
    PlaneObjects objects = PlaneObjects.of(source);
    Selection selection = Selection.read(objects, clusters);
    MovePlan plan = MovePlan.ofEntries(selection, objects.entries(), clusters);
    List<String> problems = new ArrayList<>(findBlocks(plan));
    problems.addAll(Restores.problems(objects, plan.namespaces()));
    Pages.of(plan.moved().stream().filter(MovePlan::isCluster).toList()).stream()
        .flatMap(page -> source.read(page).stream())
        .forEach(cluster -> missingProvider(source, cluster).ifPresent(problems::add));
    return of(source, plan, problems, selection.problems());
  }

  private static Departure of(
      Plane source, MovePlan plan, List<String> problems, List<String> unlessKept) {
    return new Departure(
        plan,
        problems,
        Stream.concat(unlessKept.stream(), ForeignUse.problems(source, plan).stream()).toList());
  }

  private static List<String> findBlocks(MovePlan plan) {
    return plan.moved().stream()
        .filter(MoveEntry::blocks)
        .map(entry ->
            "%s has the annotation\n%s. Remove it to allow the move."
                .formatted(entry.key(), MoveEntry.BLOCK_MOVE))
        .toList();
  }

  /** Returns the plan, or refuses the move if there are problems. */
  MovePlan checked() {
    return checked(true);
  }

  /**
   * @param leaves false for a backup
   */
  MovePlan checked(boolean leaves) {
    Refusal.ifAny(
        leaves ? Stream.concat(problems.stream(), leavingProblems.stream()).toList() : problems);
    return plan;
  }

  private static boolean decides(MoveEntry entry) {
    return entry.type() == MoveEntry.Type.OBJECT
        && (References.existIn(entry)
            || GlobalPools.isPool(entry)
            || entry.kind().equals("Namespace"));
  }

  private static Optional<String> missingProvider(Plane source, MoveItem cluster) {
    return BackupSource.missingProvider(owner -> !source.runs(owner), cluster);
  }
}
