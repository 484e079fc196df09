package io.clusterapi.topology.plan;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.semver4j.Semver;

/** Computes the versions that an upgrade goes through. */
final class UpgradeVersions {
  /** How many minor versions a kubelet may be behind its API server. */
  private static final int MAX_SKEW = 3;

  private UpgradeVersions() {}

  /**
   * @param workers versions of the MachineDeployments and MachinePools
   * @param classVersions versions that the class lists; empty allows one minor version at a time
   */
  static UpgradePlans plans(
      String wanted, String controlPlane, List<String> workers, List<String> classVersions) {
    String oldest =
        workers.stream().min(Comparator.comparing(UpgradeVersions::parse)).orElse(wanted);
    if (controlPlane.equals(wanted) && oldest.equals(wanted)) {
      return UpgradePlans.NONE;
    }
    List<String> steps =
        controlPlane.equals(wanted)
            ? List.of()
            : controlPlanePlan(wanted, controlPlane, classVersions);
    return new UpgradePlans(
        steps,
        oldest.equals(wanted) ? List.of() : workersPlan(wanted, controlPlane, oldest, steps));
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
          "spec.topology.version: cannot go from "
              + current
              + " to "
              + wanted
              + ": upgrades go through every minor version; list them in spec.kubernetesVersions of"
              + " the ClusterClass, or upgrade one minor version at a time");
    }
    List<String> steps = new ArrayList<>(newest.values());
    steps.add(wanted);
    return steps;
  }

  private static List<String> workersPlan(
      String wanted, String controlPlane, String oldest, List<String> steps) {
    Map<Integer, String> byMinor = new TreeMap<>();
    byMinor.put(minor(controlPlane), controlPlane);
    steps.forEach(step -> byMinor.put(minor(step), step));
    List<String> plan = new ArrayList<>();
    int last = minor(wanted);
    for (int minor = minor(oldest) + MAX_SKEW; minor < last; minor += MAX_SKEW) {
      if (byMinor.containsKey(minor)) {
        plan.add(byMinor.get(minor));
      }
    }
    plan.add(wanted);
    return plan;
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
