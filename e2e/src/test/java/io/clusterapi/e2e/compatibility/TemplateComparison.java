package io.clusterapi.e2e.compatibility;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.local.cluster.Bundle;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Compares what a released manifest and its regeneration declare for Machines. {@link
 * ReleasedCluster} applies both, and so also covers a ClusterClass's patches.
 */
final class TemplateComparison {
  /** By a pattern of kinds, the fields whose change replaces Machines. */
  private static final Map<String, List<String>> MACHINE_INPUTS =
      Map.of(
          ".+Machine(Pool)?Template|.+MachinePool|KubeadmConfig(Template)?", List.of("/spec"),
          "MachineDeployment|MachinePool", List.of("/spec/template/spec"),
          "KubeadmControlPlane",
              List.of(
                  "/spec/version",
                  "/spec/kubeadmConfigSpec",
                  "/spec/machineTemplate/spec/infrastructureRef"),
          "KubeadmControlPlaneTemplate", List.of("/spec/template/spec/kubeadmConfigSpec"),
          "Cluster", List.of("/spec/topology/version", "/spec/topology/classRef"));

  private TemplateComparison() {}

  /** The names of the template of a recorded manifest, whose name is PROVIDER-FLAVOR. */
  static List<String> nameTemplate(String manifest) {
    String[] parts = manifest.split("-", 2);
    return List.of("--infrastructure " + parts[0], parts[1]);
  }

  static List<Break> findBreaks(String manifest) {
    LastRelease.Output output = LastRelease.run(LastRelease.arguments(manifest));
    if (output.exitCode() == 0) {
      return findBreaks(manifest, LastRelease.manifest(manifest), LastRelease.parse(output.out()));
    }
    String description = manifest + ": cannot be generated: " + output.err().strip();
    return List.of(newBreak(manifest, description, "generate cluster"));
  }

  static List<Break> findBreaks(String manifest, Bundle released, Bundle current) {
    Map<String, ObjectNode> objects = index(current);
    return index(released).entrySet().stream()
        .flatMap(old -> compare(manifest, old.getKey(), old.getValue(), objects.get(old.getKey())))
        .toList();
  }

  private static Map<String, ObjectNode> index(Bundle manifest) {
    Map<String, ObjectNode> objects = new TreeMap<>();
    for (ObjectNode object : manifest.objects()) {
      objects.put(
          object.path("kind").asText() + " " + object.at("/metadata/name").asText(), object);
    }
    return objects;
  }

  private static Stream<Break> compare(
      String manifest, String object, ObjectNode before, ObjectNode after) {
    String kind = before.path("kind").asText();
    String place = manifest + ": " + object;
    Stream<String> inputs =
        MACHINE_INPUTS.entrySet().stream()
            .filter(entry -> kind.matches(entry.getKey()))
            .flatMap(entry -> entry.getValue().stream());
    if (after == null) {
      return inputs.limit(1).map(_ -> newBreak(manifest, place + " is removed", kind));
    }
    return inputs
        .flatMap(input -> findChanges(input, before.at(input), after.at(input)))
        .map(field ->
            newBreak(
                manifest,
                "%s changes %s, which replaces Machines".formatted(place, field),
                field.replaceFirst(".*/", "")));
  }

  /** The paths of the values that differ. A list is one value. */
  private static Stream<String> findChanges(String path, JsonNode before, JsonNode after) {
    if (before.isObject() && after.isObject()) {
      return Stream.concat(before.propertyStream(), after.propertyStream())
          .map(Map.Entry::getKey)
          .distinct()
          .flatMap(key -> findChanges(path + "/" + key, before.path(key), after.path(key)));
    }
    return before.equals(after) ? Stream.empty() : Stream.of(path);
  }

  private static Break newBreak(String manifest, String description, String name) {
    return new Break(description, InterfaceNames.append(nameTemplate(manifest), name));
  }
}
