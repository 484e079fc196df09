package io.clusterapi.simulator.workload.controllers;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.simulator.workload.image.Images;
import io.clusterapi.simulator.workload.store.DisruptionBudget;
import io.clusterapi.simulator.workload.store.Json;
import io.clusterapi.simulator.workload.store.ObjectKey;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Deployments, ReplicaSets, StatefulSets and DaemonSets: their pods and their numbers. */
final class WorkloadController {

  private final Writer writer;
  private final DaemonSetController daemonSets;
  private final DeploymentController deployments;
  private final StatefulSetController statefulSets;

  WorkloadController(Writer writer, Images images) {
    this.writer = writer;
    this.daemonSets = new DaemonSetController(writer, images);
    this.deployments = new DeploymentController(writer);
    this.statefulSets = new StatefulSetController(writer, !images.byName().isEmpty());
  }

  void reconcile(Changes changes) {
    if (changes.concernsWorkloads(daemonSets.uids())) {
      writer.list("apps", "deployments").forEach(deployments::reconcile);
      removeOrphans("replicasets", "deployments", "Deployment");
      writer.list("apps", "replicasets").forEach(this::replicaSet);
      writer.list("apps", "statefulsets").forEach(statefulSets::reconcile);
    }
    daemonSets.reconcile(changes);
  }

  // Owned objects go with their owner at once; a real garbage collector takes a moment.
  private void removeOrphans(String plural, String ownerPlural, String ownerKind) {
    Set<String> owners =
        writer.list("apps", ownerPlural).stream()
            .map(owner -> owner.at("/metadata/uid").asText())
            .collect(Collectors.toSet());
    for (ObjectNode object : writer.list("apps", plural)) {
      boolean orphan =
          Json.stream(object.at("/metadata/ownerReferences"))
              .anyMatch(owner ->
                  owner.path("kind").asText().equals(ownerKind)
                      && !owners.contains(owner.path("uid").asText()));
      if (orphan) {
        writer.remove(object, "apps", plural);
      }
    }
  }

  private void replicaSet(ObjectNode set) {
    int wanted = set.at("/spec/replicas").asInt();
    String namespace = set.at("/metadata/namespace").asText();
    String hash = set.at("/metadata/labels/" + DeploymentController.TEMPLATE_HASH).asText("");
    String label = hash.isEmpty() ? PodFactory.hash(set.at("/spec/template")) : hash;
    List<ObjectNode> active = OwnedPods.of(writer, set).active();
    boolean accepted = true;
    for (int missing = active.size(); accepted && missing < wanted; missing++) {
      accepted =
          writer.createPod(
              set, PodFactory.fromTemplate(set, DeploymentController.TEMPLATE_HASH, label));
    }
    // Those that are not ready go first.
    active.stream()
        .sorted(Comparator.comparing(DisruptionBudget::ready))
        .limit(Math.max(0, active.size() - wanted))
        .forEach(writer::end);
    OwnedPods now = OwnedPods.of(writer, set);
    writer.update(
        ObjectKey.of("apps", "replicasets", namespace, set.at("/metadata/name").asText()),
        now::numbers);
  }
}
