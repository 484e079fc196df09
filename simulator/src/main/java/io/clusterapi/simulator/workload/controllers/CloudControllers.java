package io.clusterapi.simulator.workload.controllers;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.simulator.workload.store.Json;
import io.clusterapi.simulator.workload.store.StoredObject;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Which nodes the cloud's controllers of a cluster take care of, by the pods that run: one that no
 * node takes, because it does not tolerate that nodes are not initialized yet, does nothing.
 *
 * @param managerRuns whether a cloud controller manager runs, which deletes the nodes of destroyed
 *     machines
 * @param nodeManagers the UIDs of the workloads whose pods initialize their own nodes
 */
record CloudControllers(boolean managerRuns, boolean managesNodes, Set<String> nodeManagers) {
  private static final List<String> MANAGERS =
      List.of("cloud-controller-manager", "cloud-provider", "vsphere-cpi");
  private static final String NODE_MANAGER = "cloud-node-manager";
  private static final String CONTROLLERS_ARGUMENT = "--controllers=";
  private static final String WITHOUT_NODES = "-cloud-node";

  /**
   * @param strict whether a workload counts by the program that it runs; else its name suffices
   */
  static CloudControllers of(Writer writer, boolean strict) {
    boolean manager = false;
    boolean managesNodes = false;
    Set<String> nodeManagers = new HashSet<>();
    for (ObjectNode workload : workloads(writer)) {
      String name = strict ? programs(workload) : workload.at("/metadata/name").asText();
      if (name.contains(NODE_MANAGER)) {
        nodeManagers.add(workload.at("/metadata/uid").asText());
      } else if (MANAGERS.stream().anyMatch(name::contains)
          && runs(workload)
          && (!strict || namesCloud(workload))) {
        manager = true;
        managesNodes |= !leavesNodes(workload);
      }
    }
    return new CloudControllers(manager, managesNodes, nodeManagers);
  }

  /** Whether somebody gives this node its provider ID, addresses and zone. */
  boolean initialize(String node, Writer writer) {
    return managesNodes
        || writer.store().listPodsOn(node).stream()
            .map(StoredObject::pod)
            .anyMatch(pod -> pod.ready() && nodeManagers.contains(pod.owner()));
  }

  private static List<ObjectNode> workloads(Writer writer) {
    return Stream.of("daemonsets", "deployments")
        .flatMap(plural -> writer.list("apps", plural).stream())
        .toList();
  }

  private static boolean runs(JsonNode workload) {
    JsonNode status = workload.path("status");
    return status.path("numberReady").asInt() + status.path("readyReplicas").asInt() > 0;
  }

  /** The images and the first words of the commands. */
  private static String programs(JsonNode workload) {
    return containers(workload)
        .map(container ->
            container.path("image").asText() + " " + container.at("/command/0").asText())
        .collect(Collectors.joining(" "));
  }

  private static boolean namesCloud(JsonNode workload) {
    return arguments(workload).anyMatch(argument -> argument.contains("--cloud-provider"));
  }

  private static Stream<JsonNode> containers(JsonNode workload) {
    return Json.stream(workload.at("/spec/template/spec/containers"));
  }

  private static Stream<String> arguments(JsonNode workload) {
    return containers(workload)
        .flatMap(container ->
            Stream.concat(
                Json.stream(container.path("command")), Json.stream(container.path("args"))))
        .map(JsonNode::asText);
  }

  // Azure's leaves nodes to the pod that runs on each: --controllers=*,-cloud-node.
  private static boolean leavesNodes(JsonNode workload) {
    return arguments(workload)
        .filter(argument -> argument.startsWith(CONTROLLERS_ARGUMENT))
        .flatMap(
            argument -> Arrays.stream(argument.substring(CONTROLLERS_ARGUMENT.length()).split(",")))
        .anyMatch(WITHOUT_NODES::equals);
  }
}
