package io.clusterapi.clusterctl.clusterupgrade;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.clusterctl.progress.MachineGroup;
import io.clusterapi.clusterctl.tree.ClusterObjects;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * All that the plan of an upgrade depends on.
 *
 * @param templates the infrastructure machine templates and infrastructure pools, by the id of
 *     their group
 * @param clusterClass a missing node for a cluster without a topology
 */
public record UpgradeFacts(
    ClusterObjects objects, Map<String, ObjectNode> templates, JsonNode clusterClass) {
  /** Reads the templates and the class of a cluster. */
  public static UpgradeFacts read(ApiClient api, ClusterObjects objects) {
    String namespace = objects.cluster().at("/metadata/namespace").asText();
    Map<String, ObjectNode> templates = new HashMap<>();
    for (MachineGroup group : MachineGroup.of(objects)) {
      if (group.isManagedControlPlane()) {
        continue;
      }
      JsonNode reference = group.templateReference();
      templates.put(
          group.id(),
          required(
              api,
              reference.path("apiGroup").asText(),
              reference.path("kind").asText(),
              namespace,
              reference.path("name").asText()));
    }
    JsonNode classRef = objects.cluster().at("/spec/topology/classRef");
    return new UpgradeFacts(
        objects,
        templates,
        classRef.isMissingNode()
            ? classRef
            : required(
                api,
                "cluster.x-k8s.io",
                "ClusterClass",
                classRef.path("namespace").asText(namespace),
                classRef.path("name").asText()));
  }

  private static ObjectNode required(
      ApiClient api, String group, String kind, String namespace, String name) {
    return api.typeInGroup(group, kind)
        .flatMap(type -> api.get(type.apiVersion(), kind, namespace, name))
        .orElseThrow(
            () ->
                new Failure(
                    "The cluster needs %s %s, which does not exist.".formatted(kind, name),
                    "Create it first."));
  }

  JsonNode topology() {
    return objects.cluster().at("/spec/topology");
  }

  /** The groups that declare a version, the control plane first. */
  List<MachineGroup> groups() {
    return MachineGroup.of(objects).stream().filter(group -> !group.version().isEmpty()).toList();
  }

  /** The Machines that no such group replaces. */
  List<ObjectNode> otherMachines() {
    Set<String> grouped =
        groups().stream()
            .flatMap(group -> group.machines().stream())
            .map(MachineGroup::nameOf)
            .collect(Collectors.toSet());
    return objects.machines().stream()
        .filter(machine -> !grouped.contains(MachineGroup.nameOf(machine)))
        .toList();
  }

  /** The version that the cluster has, or is on its way to. */
  String declared() {
    MachineGroup controlPlane = groups().get(0);
    // Only the workers of a managed control plane know the patch release.
    return topology()
        .path("version")
        .asText(
            groups().stream()
                .map(MachineGroup::version)
                .filter(controlPlane::declares)
                .max(Comparator.comparing(UpgradeRequest::parse))
                .orElseThrow());
  }

  /** The versions that the class allows, oldest first; none when it allows all. */
  List<String> classVersions() {
    return clusterClass.at("/spec/kubernetesVersions").valueStream().map(JsonNode::asText).toList();
  }
}
