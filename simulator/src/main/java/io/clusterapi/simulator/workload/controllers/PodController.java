package io.clusterapi.simulator.workload.controllers;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.simulator.workload.image.Images;
import io.clusterapi.simulator.workload.store.DisruptionBudget;
import io.clusterapi.simulator.workload.store.Json;
import io.clusterapi.simulator.workload.store.ObjectKey;
import io.clusterapi.simulator.workload.store.Selectors;
import io.clusterapi.simulator.workload.store.StoredObject;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Scheduler, kubelets and pod garbage collection. */
final class PodController {
  private static final Map<String, String> CONTROLLERS =
      Map.of(
          "ReplicaSet", "replicasets",
          "StatefulSet", "statefulsets",
          "DaemonSet", "daemonsets");

  private final Writer writer;
  private final Images images;
  private final Scheduler scheduler;

  PodController(Writer writer, Images images) {
    this.writer = writer;
    this.images = images;
    this.scheduler = new Scheduler(writer);
  }

  void reconcile(Changes changes) {
    List<StoredObject> pods = new ArrayList<>();
    if (changes.isEverything()) {
      pods.addAll(writer.store().list("", "pods", null));
    } else {
      changes.nodes(writer.store()).forEach(node -> pods.addAll(writer.store().listPodsOn(node)));
      pods.addAll(writer.store().listPodsOn(""));
    }
    scheduler.beginPass();
    if (!pods.isEmpty()) {
      Set<String> controllers = new HashSet<>();
      for (String plural : CONTROLLERS.values()) {
        writer
            .list("apps", plural)
            .forEach(owner -> controllers.add(owner.at("/metadata/uid").asText()));
      }
      pods.forEach(pod -> reconcile(pod.node(), controllers, changes));
    }
    budgets(changes);
  }

  private void reconcile(ObjectNode pod, Set<String> controllers, Changes changes) {
    String nodeName = pod.at("/spec/nodeName").asText();
    ObjectNode node = writer.get(ObjectKey.core("nodes", "", nodeName)).orElse(null);
    boolean lost = !nodeName.isEmpty() && node == null;
    boolean leaving = pod.path("metadata").has("deletionTimestamp");
    boolean processes = images.run(pod);
    boolean ended =
        leaving
            && !(processes && node != null)
            && (node == null || Placement.answers(node))
            && pod.at("/metadata/finalizers").isEmpty();
    if (lost || ended) {
      writer.remove(pod, "", "pods");
      return;
    }
    if (orphan(pod, controllers)) {
      writer.end(pod);
      return;
    }
    if (mirrored(pod)) {
      return;
    }
    ObjectKey key =
        ObjectKey.core(
            "pods", pod.at("/metadata/namespace").asText(), pod.at("/metadata/name").asText());
    if (node != null && processes) {
      if (!Placement.answers(node)) {
        writer.update(
            key,
            stored -> writer.condition(Json.child(stored, "status"), "Ready", "False", "", ""));
      }
      return;
    }
    if (node != null && leaving && Placement.answers(node)) {
      writer.update(key, stored -> PodFactory.terminate(writer, stored));
      return;
    }
    if (node != null) {
      writer.update(key, stored -> PodFactory.runOn(writer, stored, node));
      return;
    }
    if (!leaving) {
      schedule(key, pod, changes);
    }
  }

  private void schedule(ObjectKey key, ObjectNode pod, Changes changes) {
    Optional<ObjectNode> target = scheduler.choose(pod, changes);
    if (target.isEmpty()) {
      writer.update(key, stored -> unschedulable(stored, writer.store().countNodes()));
      return;
    }
    String chosen = target.get().at("/metadata/name").asText();
    writer.update(
        key,
        stored -> {
          Json.child(stored, "spec").put("nodeName", chosen);
          if (!images.run(pod)) {
            PodFactory.runOn(writer, stored, target.get());
          }
        });
  }

  private void unschedulable(ObjectNode pod, int nodes) {
    ObjectNode status = Json.child(pod, "status").put("phase", "Pending");
    writer.condition(
        status,
        "PodScheduled",
        "False",
        "Unschedulable",
        "0/"
            + nodes
            + " nodes are available: selectors, affinity, taints or cordons keep the pod away.");
  }

  private static boolean mirrored(JsonNode pod) {
    return pod.at("/metadata/annotations").has("kubernetes.io/config.mirror");
  }

  private static boolean orphan(JsonNode pod, Set<String> controllers) {
    return Json.stream(pod.at("/metadata/ownerReferences"))
        .anyMatch(owner ->
            CONTROLLERS.containsKey(owner.path("kind").asText())
                && !controllers.contains(owner.path("uid").asText()));
  }

  private void budgets(Changes changes) {
    for (ObjectNode budget : writer.list("policy", "poddisruptionbudgets")) {
      JsonNode selector = budget.at("/spec/selector");
      if (!changes.concernsAllBudgets()
          && changes.podLabels().stream()
              .noneMatch(labels -> Selectors.matches(selector, labels))) {
        continue;
      }
      DisruptionBudget counted = DisruptionBudget.count(writer.store(), budget);
      ObjectKey key =
          ObjectKey.of(
              "policy",
              "poddisruptionbudgets",
              budget.at("/metadata/namespace").asText(),
              counted.name());
      writer.update(
          key,
          stored -> {
            ObjectNode status = Json.child(stored, "status");
            status.set("observedGeneration", stored.at("/metadata/generation"));
            status
                .put("currentHealthy", counted.healthy())
                .put("desiredHealthy", counted.desired());
            status.put("expectedPods", counted.expected());
            status.put("disruptionsAllowed", counted.allowed());
          });
    }
  }
}
