package io.clusterapi.model.admission.warning;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.model.Groups;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.rollout.ReplacingFields;
import io.clusterapi.model.rollout.RolloutAnnotations;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.semver4j.Semver;

/** Warns of an accepted edit that may not reach the Machines at once. */
public final class HeldEdits {
  /** Begins the warning of a window or a policy. A plan names the exact hold instead. */
  public static final String GOVERNED = "A MaintenanceWindow or a RolloutPolicy decides when";

  private static final String WAY_BACK = "Only a restore leads back";
  private static final Set<String> WORKERS = Set.of("MachineDeployment", "MachinePool");

  private HeldEdits() {}

  public static List<String> warnings(JsonNode object, JsonNode old) {
    if (!replacesMachines(object, old)) {
      return List.of();
    }
    String title = kind(object) + " " + object.at("/metadata/name").asText();
    String name =
        isCluster(old)
            ? old.at("/metadata/name").asText()
            : old.at("/metadata/labels").path(Groups.CLUSTER_NAME_LABEL).asText();
    String cluster = name + " -n " + old.at("/metadata/namespace").asText();
    List<String> warnings = new ArrayList<>();
    findVersionHold(object, old, cluster).ifPresent(hold -> warnings.add(title + ": " + hold));
    JsonNode annotations = old.at("/metadata/annotations");
    if (annotations.has(RolloutAnnotations.STATE) || annotations.has(RolloutAnnotations.REPORT)) {
      warnings.add(
          "%s this edit of %s reaches the Machines. To see what it waits for, run: clusterctl describe cluster %s"
              .formatted(GOVERNED, title, cluster));
    }
    // Without a pause of its own, a paused object has that of its Cluster.
    if (declaresPause(object)
        || (!declaresPause(old)
            && !isCluster(old)
            && Conditions.isTrue(Conditions.read(old), "Paused"))) {
      warnings.add(title + " is paused. This edit is applied to the Machines when you resume it");
    }
    return Collections.unmodifiableList(warnings);
  }

  /** Whether a warning only leads to clusterctl, whose commands explain that hold themselves. */
  public static boolean isKnownToClusterctl(String warning) {
    return warning.startsWith(GOVERNED) || warning.contains(WAY_BACK);
  }

  private static boolean replacesMachines(JsonNode object, JsonNode old) {
    if (isCluster(object)) {
      JsonNode topology = object.at("/spec/topology");
      JsonNode before = old.at("/spec/topology");
      return Stream.of("version", "classRef", "variables", "after")
          .anyMatch(field -> !topology.findValues(field).equals(before.findValues(field)));
    }
    return (WORKERS.contains(kind(object)) || kind(object).endsWith("ControlPlane"))
        && (!ReplacingFields.fingerprint(object).equals(ReplacingFields.fingerprint(old))
            || !object.at("/spec/rollout/after").equals(old.at("/spec/rollout/after")));
  }

  private static Optional<String> findVersionHold(JsonNode plane, JsonNode old, String cluster) {
    JsonNode versions = old.at("/status/versions");
    String newest = versions.path(versions.size() - 1).path("version").asText();
    String declared = plane.at("/spec/version").asText();
    Semver from = Semver.coerce(newest);
    Semver to = Semver.coerce(declared);
    if (from == null
        || to == null
        || !old.at("/status/initialization/controlPlaneInitialized").asBoolean()) {
      return Optional.empty();
    }
    if (to.getMinor() < from.getMinor()) {
      return Optional.of(
          ("spec.version %s will not be rolled out if a Machine with %s has already joined."
                  + " %s to the older version, for example with: clusterctl upgrade undo %s")
              .formatted(declared, newest, WAY_BACK, cluster));
    }
    return to.getMinor() > from.getMinor() + 1
        ? Optional.of(
            ("spec.version %s skips a minor version, since the Machines run %s. Upgrade to v%d.%d"
                    + " first")
                .formatted(declared, newest, from.getMajor(), from.getMinor() + 1))
        : Optional.empty();
  }

  private static boolean declaresPause(JsonNode object) {
    return object.at("/spec/paused").asBoolean()
        || object.at("/metadata/annotations").has(Groups.CLUSTER + "/paused");
  }

  private static boolean isCluster(JsonNode object) {
    return kind(object).equals("Cluster");
  }

  private static String kind(JsonNode object) {
    return object.path("kind").asText();
  }
}
