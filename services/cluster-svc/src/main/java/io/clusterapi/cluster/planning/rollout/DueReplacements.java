package io.clusterapi.cluster.planning.rollout;

import io.clusterapi.cluster.planning.state.RolloutMemory;
import io.clusterapi.cluster.planning.state.RolloutMemory.Replacement;
import io.clusterapi.events.ControlPlaneDesired;
import io.clusterapi.events.ControlPlaneObserved;
import io.clusterapi.events.MachineDeploymentDesired;
import io.clusterapi.events.MachinePoolDesired;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.Obstacles;
import io.clusterapi.model.addons.HelmReleaseProxy;
import io.clusterapi.planning.ChildNames;
import io.clusterapi.rollout.PendingChange;
import io.clusterapi.rollout.PublishedFacts;
import io.clusterapi.rollout.RolloutReport;
import io.clusterapi.topology.plan.PartRollout;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.semver4j.Semver;

/**
 * Merges the edits that a Cluster's topology, owners of Machines and add-ons report into one
 * change. The finished replacements stay a part of it, so that its id stays.
 */
final class DueReplacements {
  private final Map<String, RolloutReport> reports = new TreeMap<>();
  private final Map<String, PartRollout> parts = new TreeMap<>();
  private final RolloutMemory memory;

  /** The older version of a restore that has passed its checks; else null. */
  private final String undoVersion;

  /** By slot. */
  private final Map<String, Replacement> all;

  /** The slots that are not finished. */
  private final Set<String> open = new TreeSet<>();

  DueReplacements(List<PartRollout> topology, RolloutMemory memory, ClusterSnapshot snapshot) {
    this.memory = memory;
    PublishedFacts controlPlane = Obstacles.readControlPlane(snapshot);
    this.undoVersion = controlPlane.restore() == null ? null : controlPlane.undoVersion();
    this.all = new TreeMap<>(memory.admitted());
    topology.forEach(part -> parts.put(part.object(), part));
    Stream.of(
            snapshot.views(ControlPlaneDesired.class).stream().map(ControlPlaneDesired::getMeta),
            snapshot.views(MachineDeploymentDesired.class).stream()
                .map(MachineDeploymentDesired::getMeta),
            snapshot.views(MachinePoolDesired.class).stream().map(MachinePoolDesired::getMeta))
        .flatMap(owners -> owners)
        .forEach(owner ->
            RolloutReport.of(owner.getAnnotations())
                .ifPresent(report -> reports.put(owner.getKind() + " " + owner.getName(), report)));
    for (HelmReleaseProxy release : snapshot.all(HelmReleaseProxy.class)) {
      RolloutReport.of(release.getMetadata().getAnnotations())
          .ifPresent(report ->
              reports.put(release.getKind() + " " + release.getMetadata().getName(), report));
    }
    parts.values().forEach(part -> addPart(part, snapshot));
    reports.forEach(this::addReport);
  }

  private void addPart(PartRollout part, ClusterSnapshot snapshot) {
    String object = part.object();
    if (part.pending()) {
      put(
          object,
          new Replacement(
              object,
              part.token(),
              part.machines(),
              part.version(),
              isByTopology(object) && part.token().equals(memory.origins().get(object))));
    } else if (isByTopology(object) && !all.get(object).token().equals(part.token())) {
      // The user has taken it back before its turn.
      all.remove(object);
    } else if (isByTopology(object) && !isFinished(part, snapshot)) {
      open.add(object);
    }
  }

  private boolean isFinished(PartRollout part, ClusterSnapshot snapshot) {
    RolloutReport report = reports.get(part.object());
    if (report != null || part.stored() != null) {
      return report != null && !report.pending() && follows(report, part);
    }
    // A foreign control plane has no report. Its part is pending until it runs its version.
    return snapshot
        .view(ControlPlaneObserved.class)
        .map(ControlPlaneObserved::getCounts)
        .filter(counts -> counts.getUpToDate() < counts.getReplicas())
        .isEmpty();
  }

  private static boolean follows(RolloutReport report, PartRollout part) {
    return part.stored() == null || part.stored().equals(report.target());
  }

  private void addReport(String object, RolloutReport report) {
    if (report.restart() != null) {
      put(
          object + " restart",
          new Replacement(object, report.restart(), report.machines(), null, false));
    }
    if (isByTopology(object) && parts.containsKey(object)) {
      return;
    }
    if (report.pending()) {
      put(
          object,
          new Replacement(
              object, report.target(), report.machines(), report.version(), report.returning()));
    } else if (all.containsKey(object)
        && !isByTopology(object)
        && !all.get(object).token().equals(report.target())) {
      all.remove(object);
    }
  }

  /** The undo of an upgrade is a way back too. It stays one after its restore has ended. */
  private void put(String slot, Replacement due) {
    boolean undoes = due.version() != null && due.version().equals(undoVersion);
    all.merge(
        slot,
        undoes
            ? new Replacement(due.object(), due.token(), due.machines(), due.version(), true)
            : due,
        (known, found) ->
            known.token().equals(found.token()) && (known.returning() || !found.returning())
                ? known
                : found);
    open.add(slot);
  }

  private boolean isByTopology(String slot) {
    return all.containsKey(slot) && all.get(slot).byTopology();
  }

  /** Empty if no edit outdates a Machine. The id is a hash of the replacements. */
  Optional<PendingChange> change() {
    if (open.isEmpty()) {
      return Optional.empty();
    }
    Map<String, Integer> machines = new TreeMap<>();
    all.values().forEach(due -> machines.merge(due.object(), due.machines(), Math::max));
    return Optional.of(
        new PendingChange(
            ChildNames.suffix(
                10, all.values().stream().map(Replacement::token).toArray(String[]::new)),
            machines.values().stream().mapToInt(Integer::intValue).sum(),
            all.values().stream()
                .map(Replacement::version)
                .filter(version -> Semver.coerce(version) != null)
                .max(Comparator.comparing(Semver::coerce))
                .orElse(""),
            open.stream().map(all::get).allMatch(Replacement::returning)));
  }

  Collection<RolloutReport> reports() {
    return reports.values();
  }

  /** Whether the whole change has had its permit. */
  boolean isAdmitted() {
    return memory.admitted().entrySet().containsAll(all.entrySet());
  }

  /** Whether more is left than to finish the replacements that have begun. */
  boolean hasMoreToBegin() {
    return parts.values().stream().anyMatch(PartRollout::pending)
        || reports.values().stream()
            .anyMatch(report ->
                report.state() == RolloutReport.State.Held
                    || report.state() == RolloutReport.State.Rolling);
  }

  RolloutMemory admit() {
    return new RolloutMemory(all, memory.origins(), memory.rotation(), memory.arrival());
  }

  /** The memory of a Cluster that has no pending edit. */
  RolloutMemory settle() {
    return new RolloutMemory(
        Map.of(),
        parts.values().stream().collect(Collectors.toMap(PartRollout::object, PartRollout::token)),
        memory.rotation(),
        null);
  }

  /**
   * The tokens to publish. A permit of the topology also admits what the topology has applied under
   * it. A newer permit does not admit the spec that it is about to correct.
   *
   * @param before the tokens that are published
   */
  List<String> tokens(RolloutMemory next, List<String> before) {
    Set<String> tokens = new TreeSet<>();
    for (Replacement admitted : next.admitted().values()) {
      tokens.add(admitted.token());
      PartRollout part = parts.get(admitted.object());
      RolloutReport report = reports.get(admitted.object());
      if (admitted.byTopology()
          && part != null
          && report != null
          && (before.containsAll(List.of(admitted.token(), report.target()))
              || (!part.kept() && follows(report, part)))) {
        tokens.add(report.target());
      }
    }
    return List.copyOf(tokens);
  }
}
