package io.clusterapi.topology.plan;

import io.clusterapi.topology.extension.UpgradeRoute;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.semver4j.Semver;

/** Computes the versions that an upgrade goes through. */
final class UpgradeVersions {
  private UpgradeVersions() {}

  /** Chooses the route of an upgrade: the class's list or its extension. */
  @FunctionalInterface
  interface Router {
    /**
     * @param workers the oldest version of the workers; empty if there are none
     */
    UpgradeRoute findRoute(String controlPlane, Optional<String> workers);
  }

  /**
   * @param classVersions versions that the class lists; empty allows one minor version at a time
   */
  static Router routeThrough(List<String> classVersions, String wanted) {
    return (controlPlane, _) ->
        new UpgradeRoute(
            controlPlane.equals(wanted)
                ? List.of()
                : controlPlanePlan(wanted, controlPlane, classVersions),
            List.of());
  }

  /**
   * @param workers versions of the MachineDeployments and MachinePools
   */
  static UpgradePlans plans(
      String wanted, String controlPlane, List<String> workers, int maxSkew, Router router) {
    Optional<String> oldest = workers.stream().min(Comparator.comparing(UpgradeVersions::parse));
    boolean workersDone = oldest.orElse(wanted).equals(wanted);
    if (controlPlane.equals(wanted) && workersDone) {
      return UpgradePlans.NONE;
    }
    UpgradeRoute route = router.findRoute(controlPlane, oldest);
    return new UpgradePlans(
        route.controlPlane(),
        workersDone || !route.workers().isEmpty()
            ? route.workers()
            : workersPlan(
                wanted, controlPlane, oldest.orElseThrow(), route.controlPlane(), maxSkew));
  }

  private static List<String> controlPlanePlan(
      String wanted, String current, List<String> classVersions) {
    int from = minor(current);
    int to = minor(wanted);
    if (to <= from + 1) {
      return List.of(wanted);
    }
    Map<Integer, String> newest = new TreeMap<>();
    for (String listed : classVersions) {
      int minor = minor(listed);
      if (minor > from && minor < to) {
        newest.put(minor, listed);
      }
    }
    if (newest.size() < to - from - 1) {
      throw new TopologyFailure(
          "spec.topology.version: cannot upgrade from "
              + current
              + " to "
              + wanted
              + ": upgrades cannot skip minor versions; list the intermediate versions in"
              + " spec.kubernetesVersions of the ClusterClass, or upgrade one minor version at a"
              + " time");
    }
    List<String> steps = new ArrayList<>(newest.values());
    steps.add(wanted);
    return Collections.unmodifiableList(steps);
  }

  private static List<String> workersPlan(
      String wanted, String controlPlane, String oldest, List<String> steps, int maxSkew) {
    Map<Integer, String> byMinor = new TreeMap<>();
    byMinor.put(minor(controlPlane), controlPlane);
    steps.forEach(step -> byMinor.put(minor(step), step));
    List<String> plan = new ArrayList<>();
    int last = minor(wanted);
    for (int minor = minor(oldest) + maxSkew; minor < last; minor += maxSkew) {
      if (byMinor.containsKey(minor)) {
        plan.add(byMinor.get(minor));
      }
    }
    plan.add(wanted);
    return plan;
  }

  /** Whether a version is newer than the declared one, and not newer than the target. */
  static boolean isOnTheWay(String running, String declared, String target) {
    return running != null
        && !running.isEmpty()
        && !declared.isEmpty()
        && !running.equals(declared)
        && coerce(declared).isLowerThan(coerce(running))
        && !coerce(target).isLowerThan(coerce(running));
  }

  static int minor(String version) {
    return coerce(version).getMinor();
  }

  /** Also takes a version without a patch number, as managed control planes have. */
  static Semver coerce(String text) {
    return parse(text.matches("v?[0-9]+\\.[0-9]+") ? text + ".0" : text);
  }

  static Semver parse(String text) {
    Semver version = Semver.parse(text.replaceFirst("^v", ""));
    if (version == null) {
      throw new TopologyFailure("the version " + text + " is not a semantic version");
    }
    return version;
  }
}
