package io.clusterapi.clusterctl.waiting;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.manifest.Limits;
import io.clusterapi.model.manifest.Manifests;
import io.clusterapi.waiting.Wait;
import io.clusterapi.waiting.WaitSource;
import io.clusterapi.waiting.Waits;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The objects of a cluster that has been ready for a day. Tests change them, and ask. */
final class DescribedCluster {
  static final Instant NOW = Instant.parse("2026-01-05T12:00:00Z");
  static final int DAY = 24 * 60;
  static final String CLUSTER = "Cluster/demo";
  static final String PLANE = "KubeadmControlPlane/cp";

  private final Map<String, ObjectNode> objects = new LinkedHashMap<>();

  DescribedCluster() {
    set(
        CLUSTER,
        """
        spec:
          infrastructureRef: {kind: AWSCluster, name: demo}
          controlPlaneRef: {kind: KubeadmControlPlane, name: cp}
        status: {controlPlane: {replicas: 3, readyReplicas: 3}}
        """);
    set(PLANE, "spec: {machineTemplate: {}}");
    set("AWSCluster/demo", "{}");
    report(CLUSTER, "Available", "True", "Available", DAY);
    report(CLUSTER, "ControlPlaneInitialized", "True", "Initialized", DAY);
    report(CLUSTER, "RemoteConnectionProbe", "True", "ProbeSucceeded", DAY);
    report(CLUSTER, "Reconciling", "False", "AsDeclared", DAY);
  }

  static String ago(int minutes) {
    return NOW.minus(Duration.ofMinutes(minutes)).toString();
  }

  /** Merges fields into the object {@code KIND/NAME}, and creates it if necessary. */
  ObjectNode set(String key, String fields) {
    ObjectNode object = objects.computeIfAbsent(key, DescribedCluster::create);
    merge(object, Manifests.value(fields, Limits.DEFAULT));
    return object;
  }

  /** Sets a condition, and returns it. */
  ObjectNode report(String key, String type, String status, String reason, int minutesAgo) {
    return set(key, "{}")
        .withArray("/status/conditions")
        .removeIf(condition -> condition.path("type").asText().equals(type))
        .addObject()
        .put("type", type)
        .put("status", status)
        .put("reason", reason)
        .put("lastTransitionTime", ago(minutesAgo));
  }

  /** Adds a control-plane Machine that has joined, and whose Node or instance has then failed. */
  void failMember(String name, String reason, int minutesAgo) {
    String key = "Machine/" + name;
    set(
        key,
        "{metadata: {labels: {cluster.x-k8s.io/control-plane: ''}}, status: {nodeRef: {name: n}}}");
    report(key, "FaultFree", "False", reason, minutesAgo);
  }

  Wait ask() {
    return Waits.find(objects.get(CLUSTER), WaitSource.of(List.copyOf(objects.values())), NOW);
  }

  /** The kinds that the summary reads, once for each request. */
  List<String> listReads() {
    List<String> reads = new ArrayList<>();
    WaitSource all = WaitSource.of(List.copyOf(objects.values()));
    WaitSource recording =
        new WaitSource() {
          @Override
          public Optional<ObjectNode> find(
              String group, String kind, String namespace, String name) {
            reads.add(kind);
            return all.find(group, kind, namespace, name);
          }

          @Override
          public Stream<ObjectNode> list(
              String group, String kind, String namespace, String selector) {
            reads.add(kind);
            return all.list(group, kind, namespace, selector);
          }
        };
    Waits.find(objects.get(CLUSTER), recording, NOW);
    return reads;
  }

  /** The summary as scripts get it. */
  JsonNode json() {
    return Mapper.valueToTree(ask());
  }

  /** The summary as users get it, in one line. */
  String text() {
    return String.join(" ", WaitText.of(ask())).replace(" \\ ", " ").replaceAll(" +", " ");
  }

  private static ObjectNode create(String key) {
    String[] parts = key.split("/", 2);
    ObjectNode object = Mapper.json().createObjectNode().put("kind", parts[0]);
    object
        .putObject("metadata")
        .put("namespace", "team")
        .put("name", parts[1])
        .put("creationTimestamp", ago(DAY));
    return object;
  }

  private static void merge(ObjectNode target, JsonNode fields) {
    fields.forEachEntry((name, value) -> {
      if (value.isObject()) {
        merge(target.withObjectProperty(name), value);
      } else {
        target.set(name, value);
      }
    });
  }
}
