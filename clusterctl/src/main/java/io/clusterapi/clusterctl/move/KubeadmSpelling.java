package io.clusterapi.clusterctl.move;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.move.MovingObjects;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import org.semver4j.Semver;

/**
 * A control plane replaces a Machine whose KubeadmConfig differs from its own spec. Upstream and we
 * overlook different things in that comparison, so a move spells each KubeadmConfig as the next
 * manager would have. Pure.
 */
final class KubeadmSpelling {
  private static final String GATES = "/clusterConfiguration/featureGates";
  private static final String LOCAL_MODE = "ControlPlaneKubeletLocalMode";

  /** Upstream fills these in, or did so before 1.11. */
  private static final Map<String, String> DEFAULTS =
      Map.of(
          "/format",
          "cloud-config",
          "/initConfiguration/nodeRegistration/imagePullPolicy",
          "IfNotPresent",
          "/joinConfiguration/nodeRegistration/imagePullPolicy",
          "IfNotPresent",
          GATES + "/" + LOCAL_MODE,
          "true");

  /** Upstream does not compare these. */
  private static final List<String> OVERLOOKED =
      List.of(
          "/clusterConfiguration/controlPlaneEndpoint",
          "/joinConfiguration/caCertPath",
          "/initConfiguration/timeouts/controlPlaneComponentHealthCheckSeconds",
          "/joinConfiguration/timeouts/controlPlaneComponentHealthCheckSeconds");

  private KubeadmSpelling() {}

  static void spellAsWeDo(MovingObjects objects) {
    forEachConfig(
        objects,
        (spec, plane) -> {
          // Upstream 1.11 could fail to write controlPlane.
          if (spec.has("joinConfiguration") && !spec.has("initConfiguration")) {
            spec.withObject("/joinConfiguration/controlPlane");
          }
          boolean joins = spec.path("joinConfiguration").has("controlPlane");
          align(spec, plane.at("/spec/kubeadmConfigSpec"));
          spec.remove(joins ? "initConfiguration" : "joinConfiguration");
        });
  }

  /** Upstream expects kubeadm's gate in the spec from 1.31 to 1.35. We add it to the data only. */
  static void spellAsUpstream(MovingObjects objects) {
    forEachConfig(
        objects,
        (spec, plane) -> {
          Semver version = Semver.coerce(plane.at("/spec/version").asText());
          if (version != null
              && version.getMinor() >= 31
              && version.getMinor() < 36
              && !spec.at(GATES).has(LOCAL_MODE)) {
            spec.withObject(GATES).put(LOCAL_MODE, true);
          }
        });
  }

  /** Copies the defaults that the model spells out and the spec leaves open. */
  static void fillDefaults(ObjectNode spec, JsonNode model) {
    DEFAULTS.forEach((path, usual) -> {
      if (spec.at(path).isMissingNode() && model.at(path).asText().equals(usual)) {
        copy(model, spec, path);
      }
    });
  }

  /** Gives a spec the model's values where upstream sees no difference between the two. */
  private static void align(ObjectNode spec, JsonNode model) {
    DEFAULTS.forEach((path, usual) -> {
      if (spec.at(path).asText(usual).equals(model.at(path).asText(usual))) {
        copy(model, spec, path);
      }
    });
    OVERLOOKED.forEach(path -> copy(model, spec, path));
  }

  private static void copy(JsonNode model, ObjectNode spec, String path) {
    JsonPointer pointer = JsonPointer.compile(path);
    String field = pointer.last().getMatchingProperty();
    if (!model.at(pointer).isMissingNode()) {
      spec.withObject(pointer.head()).set(field, model.at(pointer));
    } else if (spec.at(pointer.head()) instanceof ObjectNode parent) {
      parent.remove(field);
    }
  }

  private static void forEachConfig(
      MovingObjects objects, BiConsumer<ObjectNode, ObjectNode> change) {
    for (ObjectNode machine : objects.ofKind("Machine")) {
      objects
          .owner(machine, "KubeadmControlPlane")
          .ifPresent(plane ->
              objects
                  .referredTo(machine, "/spec/bootstrap/configRef")
                  .ifPresent(config -> change.accept(config.withObject("/spec"), plane)));
    }
  }
}
