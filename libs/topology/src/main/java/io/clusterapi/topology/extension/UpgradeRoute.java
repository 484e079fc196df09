package io.clusterapi.topology.extension;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.KubeletVersions;
import io.clusterapi.model.core.ClusterClassSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.semver4j.Semver;

/**
 * The answer of GenerateUpgradePlan: the versions that are still to come, in order.
 *
 * @param workers empty if the extension leaves them to us, or if no worker needs an upgrade
 */
public record UpgradeRoute(List<String> controlPlane, List<String> workers) {
  private static final int MAX_STEPS = 100;
  private static final String FROM_CONTROL_PLANE = "fromControlPlaneKubernetesVersion";
  private static final String FROM_WORKERS = "fromWorkersKubernetesVersion";
  private static final String TO = "toKubernetesVersion";

  /** The handler that plans the upgrades of a class. */
  public static Optional<String> findHandler(ClusterClassSpec spec) {
    return Optional.ofNullable(spec.upgrade)
        .map(upgrade -> upgrade.external)
        .map(external -> external.generateUpgradePlanExtension);
  }

  /**
   * @param workers the oldest version of the workers; empty if there are none
   */
  public static ObjectNode newRequest(
      ObjectNode cluster, String controlPlane, Optional<String> workers, String target) {
    ObjectNode request = HookCall.of(Hook.GenerateUpgradePlan).toRequest(cluster);
    workers.ifPresent(version -> request.put(FROM_WORKERS, version));
    return request.put(FROM_CONTROL_PLANE, controlPlane).put(TO, target);
  }

  /**
   * @throws ExtensionFailure if a step goes back, leaves a minor version out, or breaks the skew
   */
  static UpgradeRoute read(JsonNode request, JsonNode answer) {
    String target = request.path(TO).asText();
    String running = request.path(FROM_CONTROL_PLANE).asText();
    List<String> controlPlane = readSteps(answer, "controlPlaneUpgrades", running, target, 1);
    if (answer.path("workersUpgrades").isEmpty()) {
      return new UpgradeRoute(controlPlane, List.of());
    }
    String oldest = request.path(FROM_WORKERS).asText(target);
    List<String> workers =
        readSteps(answer, "workersUpgrades", oldest, target, KubeletVersions.MAX_SKEW);
    List<String> stops = new ArrayList<>(List.of(running));
    stops.addAll(controlPlane);
    if (!stops.stream().filter(workers::contains).toList().equals(workers)) {
      throw new ExtensionFailure(
          "workersUpgrades: expected only versions from the control plane's upgrade path, in the"
              + " same order, found "
              + Answers.shorten(workers.toString()));
    }
    return new UpgradeRoute(controlPlane, workers);
  }

  private static List<String> readSteps(
      JsonNode answer, String field, String from, String target, int mostMinors) {
    if (answer.path(field).size() > MAX_STEPS) {
      throw new ExtensionFailure(field + ": expected at most " + MAX_STEPS + " steps");
    }
    List<String> steps = new ArrayList<>();
    String last = from;
    for (JsonNode step : answer.path(field)) {
      String next = step.path("version").asText();
      if (next.equals(from) || steps.contains(next) || !mayFollow(last, next, mostMinors)) {
        throw new ExtensionFailure(
            ("%s[%d].version: expected a version after %s, with a minor version at most %d higher,"
                    + " found \"%s\"")
                .formatted(field, steps.size(), last, mostMinors, Answers.shorten(next)));
      }
      steps.add(next);
      last = next;
    }
    if (!last.equals(target)) {
      throw new ExtensionFailure(
          "%s: expected steps that end with %s, but they end with %s"
              .formatted(field, target, last));
    }
    return List.copyOf(steps);
  }

  /** Versions that differ only in their build tags have no order, so each may follow the other. */
  private static boolean mayFollow(String last, String next, int mostMinors) {
    Semver from = Semver.parse(last.replaceFirst("^v", ""));
    Semver to =
        next.matches("v[0-9][-+.0-9A-Za-z]{0,254}") ? Semver.parse(next.substring(1)) : null;
    return from != null
        && to != null
        && !to.isLowerThan(from)
        && to.getMajor() == from.getMajor()
        && to.getMinor() - from.getMinor() <= mostMinors;
  }
}
