package io.clusterapi.simulator.workload.controllers;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.simulator.workload.store.Json;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Which Nodes get a network. A container runtime waits for a file in {@code /etc/cni/net.d}, so a
 * plug-in is any running Pod that can write there.
 *
 * @param everywhere whether all Nodes get a network without such a Pod
 */
record NetworkPlugins(boolean everywhere) {
  /** The message of a kubelet on containerd. */
  static final String MISSING =
      "container runtime network not ready: NetworkReady=false reason:NetworkPluginNotReady"
          + " message:Network plugin returns error: cni plugin not initialized";

  /** The objects that tell Calico's operator to install the plug-in. */
  static final String INSTALLATIONS = "installations";

  private static final Pattern FOLDER = Pattern.compile("/etc/cni(/net\\.d)?/?");

  static NetworkPlugins of(Writer writer, boolean strict) {
    return new NetworkPlugins(!strict || operatorInstalls(writer));
  }

  boolean configure(String node, Writer writer) {
    return everywhere
        || writer.store().listPodsOn(node).stream()
            .anyMatch(pod -> pod.pod().ready() && writesConfiguration(pod.node().path("spec")));
  }

  // The operator's Pod only pretends to run, so its DaemonSet never appears.
  private static boolean operatorInstalls(Writer writer) {
    return writer.store().hasAny("operator.tigera.io", INSTALLATIONS)
        && writer.list("apps", "deployments").stream()
            .filter(deployment -> deployment.at("/status/readyReplicas").asInt() > 0)
            .flatMap(deployment -> Json.stream(deployment.at("/spec/template/spec/containers")))
            .anyMatch(container -> container.path("image").asText().contains("tigera/operator"));
  }

  private static boolean writesConfiguration(JsonNode podSpec) {
    Set<JsonNode> volumes =
        Json.stream(podSpec.path("volumes"))
            .filter(volume -> FOLDER.matcher(volume.at("/hostPath/path").asText()).matches())
            .map(volume -> volume.path("name"))
            .collect(Collectors.toSet());
    return Stream.of("initContainers", "containers")
        .flatMap(field -> Json.stream(podSpec.path(field)))
        .flatMap(container -> Json.stream(container.path("volumeMounts")))
        .anyMatch(
            mount -> volumes.contains(mount.path("name")) && !mount.path("readOnly").asBoolean());
  }
}
