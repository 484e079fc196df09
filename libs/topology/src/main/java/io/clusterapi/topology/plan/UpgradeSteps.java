package io.clusterapi.topology.plan;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Which version each part of a cluster gets now: first the control plane, then the workers, a few
 * at a time. A part that waits for its upgrade gets no other change either, since that would
 * replace its Machines twice.
 *
 * @param controlPlane version of the control plane
 * @param controlPlaneWaits whether it gets no change now
 * @param workers by name in the topology
 * @param plans versions that are still to come
 * @param reason of the condition TopologyReconciled while an upgrade is under way; empty if none is
 * @param message what it waits for
 */
public record UpgradeSteps(
    String controlPlane,
    boolean controlPlaneWaits,
    Map<String, Step> workers,
    UpgradePlans plans,
    String reason,
    String message) {

  /**
   * @param waits whether the MachineDeployment gets no change now
   */
  public record Step(String version, boolean waits) {}

  /**
   * @param version of its template
   * @param running version of its oldest Machine; empty if there is none
   * @param initialized whether it has ever answered
   */
  record ControlPlane(String kind, String version, String running, boolean initialized) {}

  /**
   * A MachineDeployment of the topology.
   *
   * @param name of the object; empty if it does not exist
   * @param version of its template
   * @param upgrading whether Machines of another version are left
   * @param deferred whether its user holds it back
   */
  record Workers(
      String topologyName, String name, String version, boolean upgrading, boolean deferred) {}

  static UpgradeSteps of(
      String wanted,
      List<String> classVersions,
      int concurrency,
      Optional<ControlPlane> current,
      List<Workers> workers) {
    if (current.isEmpty()) {
      Map<String, Step> steps = new LinkedHashMap<>();
      workers.forEach(one -> steps.put(one.topologyName(), new Step(wanted, false)));
      return new UpgradeSteps(wanted, false, steps, UpgradePlans.NONE, "", "");
    }
    return new Round(wanted, classVersions, concurrency, current.get(), workers).steps();
  }

  /** The versions after the last step. Workers that are held back keep theirs. */
  UpgradeSteps atTheEnd(String wanted, List<Workers> all) {
    Map<String, Step> steps = new LinkedHashMap<>();
    for (Workers one : all) {
      boolean held = one.deferred() && !one.name().isEmpty() && !one.version().equals(wanted);
      steps.put(one.topologyName(), new Step(held ? one.version() : wanted, held));
    }
    return new UpgradeSteps(wanted, false, steps, plans, reason, message);
  }

  /** One look at a cluster whose control plane exists. */
  private static final class Round {
    private final String wanted;
    private final int concurrency;
    private final ControlPlane current;
    private final List<Workers> workers;
    private final UpgradePlans plans;
    private final List<String> upgrading = new ArrayList<>();
    private final List<String> waiting = new ArrayList<>();
    private final List<String> deferred = new ArrayList<>();
    private final List<String> uncreated = new ArrayList<>();
    private String next;
    private boolean moves;
    private boolean pending;
    private boolean waitsForWorkers;

    Round(
        String wanted,
        List<String> classVersions,
        int concurrency,
        ControlPlane current,
        List<Workers> workers) {
      this.wanted = wanted;
      this.concurrency = concurrency;
      this.current = current;
      this.workers = workers;
      this.plans =
          UpgradeVersions.plans(
              wanted,
              current.version(),
              workers.stream().filter(one -> !one.name().isEmpty()).map(Workers::version).toList(),
              classVersions);
    }

    UpgradeSteps steps() {
      workers.stream().filter(Workers::upgrading).forEach(one -> upgrading.add(one.name()));
      controlPlane();
      Map<String, Step> steps = new LinkedHashMap<>();
      workers.forEach(one -> steps.put(one.topologyName(), step(one)));
      boolean busy =
          moves
              || pending
              || !upgrading.isEmpty()
              || !waiting.isEmpty()
              || !deferred.isEmpty()
              || !uncreated.isEmpty();
      return new UpgradeSteps(
          next, pending, steps, plans, busy ? reason() : "", busy ? message() : "");
    }

    private void controlPlane() {
      next = current.version();
      boolean behind = !current.version().equals(wanted);
      boolean upgrades =
          current.initialized()
              && !current.running().isEmpty()
              && !current.running().equals(current.version());
      waitsForWorkers =
          !plans.workers().isEmpty() && plans.workers().get(0).equals(current.version());
      moves = upgrades;
      if (!current.initialized()
          || upgrades
          || waitsForWorkers
          || !upgrading.isEmpty()
          || !behind) {
        pending = behind;
        return;
      }
      next = plans.controlPlane().get(0);
      moves = true;
    }

    private Step step(Workers one) {
      if (one.name().isEmpty()) {
        boolean waits = moves || pending;
        if (waits) {
          uncreated.add(one.topologyName());
        }
        return new Step(wanted, waits);
      }
      if (one.version().equals(wanted)) {
        return new Step(wanted, false);
      }
      if (one.deferred()) {
        deferred.add(one.name());
        return new Step(one.version(), true);
      }
      boolean stable = current.initialized() && !moves && (!pending || waitsForWorkers);
      String target = plans.workers().isEmpty() ? wanted : plans.workers().get(0);
      if (upgrading.size() >= concurrency || !stable || target.equals(one.version())) {
        if (!upgrading.contains(one.name())) {
          waiting.add(one.name());
        }
        return new Step(one.version(), true);
      }
      upgrading.add(one.name());
      return new Step(target, false);
    }

    private String reason() {
      boolean onlyDeferred =
          !deferred.isEmpty() && !moves && upgrading.isEmpty() && waiting.isEmpty();
      return onlyDeferred ? "MachineDeploymentsUpgradeDeferred" : "ClusterUpgrading";
    }

    private String message() {
      StringBuilder text = new StringBuilder("Cluster is upgrading to ").append(wanted);
      if (moves) {
        line(text, current.kind() + " upgrading to version " + next + others(plans.controlPlane()));
      } else if (!plans.controlPlane().isEmpty()) {
        line(
            text,
            current.kind()
                + " pending upgrade to version "
                + String.join(", ", plans.controlPlane()));
      }
      if (!upgrading.isEmpty()) {
        line(text, named(upgrading) + " upgrading to version " + next + others(plans.workers()));
      }
      if (!waiting.isEmpty()) {
        line(
            text,
            named(waiting) + " pending upgrade to version " + String.join(", ", plans.workers()));
      }
      if (!deferred.isEmpty()) {
        line(
            text,
            named(deferred)
                + " upgrade to version "
                + next
                + " deferred using defer-upgrade or hold-upgrade-sequence annotations");
      }
      if (!uncreated.isEmpty()) {
        line(
            text,
            named(uncreated) + " creation deferred while control plane upgrade is in progress");
      }
      return text.toString();
    }

    private static void line(StringBuilder text, String line) {
      text.append("\n  * ").append(line);
    }

    private String others(List<String> plan) {
      List<String> later = plan.stream().filter(version -> !version.equals(next)).toList();
      return later.isEmpty() ? "" : " (" + String.join(", ", later) + " pending)";
    }

    private static String named(List<String> names) {
      List<String> sorted = names.stream().sorted().toList();
      if (sorted.size() == 1) {
        return "MachineDeployment " + sorted.get(0);
      }
      return "MachineDeployments "
          + String.join(", ", sorted.subList(0, Math.min(3, sorted.size())))
          + (sorted.size() > 3 ? ", ... (" + (sorted.size() - 3) + " more)" : "");
    }
  }
}
