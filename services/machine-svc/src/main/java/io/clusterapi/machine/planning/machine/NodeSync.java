package io.clusterapi.machine.planning.machine;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.events.InfraMachineObserved;
import io.clusterapi.events.NodeObserved;
import io.clusterapi.events.WorkloadObserved;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.Operation;
import io.clusterapi.loop.plan.Operation.Progress;
import io.clusterapi.machine.planning.state.Deployments;
import io.clusterapi.machine.planning.state.MachineReason;
import io.clusterapi.machine.planning.state.Objects;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.core.Machine;
import io.clusterapi.model.core.MachineDeployment;
import io.clusterapi.model.core.MachineSet;
import io.clusterapi.planning.ChildNames;
import io.clusterapi.planning.Note;
import io.fabric8.kubernetes.api.model.OwnerReference;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Keeps a Node in step with its Machine, as upstream does: the labels and annotations of some
 * domains, the annotations that name the Machine, and taints. The Node is written once for each
 * change, after it has registered anew, and when somebody has undone a write.
 */
public final class NodeSync {
  public static final String OPERATION = "sync-node";

  /** On a Node: the keys of the labels that came from its Machine, separated by commas. */
  public static final String LABELS_FROM_MACHINE = "cluster.x-k8s.io/labels-from-machine";

  /** The same for annotations. */
  public static final String ANNOTATIONS_FROM_MACHINE = "cluster.x-k8s.io/annotations-from-machine";

  /** The same for taints that are always kept, as {@code key:effect}. */
  public static final String TAINTS_FROM_MACHINE = "cluster.x-k8s.io/taints-from-machine";

  static final String OWNER_KIND = "cluster.x-k8s.io/owner-kind";
  static final String OWNER_NAME = "cluster.x-k8s.io/owner-name";

  private static final String NODE_DOMAIN = "node.cluster.x-k8s.io";
  private static final String INTERRUPTIBLE = "cluster.x-k8s.io/interruptible";

  /**
   * A write that failed for good is repeated after this time. Without the cluster's kubeconfig it
   * fails at once, and an immediate retry would cost a commit every few milliseconds.
   */
  private static final Duration RETRY_AFTER = Duration.ofSeconds(20);

  private NodeSync() {}

  static void plan(MachineScope scope) {
    Machine machine = scope.object();
    for (Operation sync : scope.operations(OPERATION)) {
      if (sync.progress() == Progress.SUCCEEDED) {
        String written = sync.state().orElseThrow().intent().request();
        scope.remember(scope.memory().havingWrittenNode(hash(written), scope.now()));
      }
      if (sync.hasEnded()) {
        sync.forget();
      }
    }
    // Another Machine's host may have taken the Node's name.
    Optional<NodeObserved> node =
        scope
            .summary()
            .node()
            .filter(seen -> seen.getProviderId().equals(machine.getSpec().providerID));
    if (machine.getStatus().nodeRef == null || node.isEmpty()) {
      return;
    }
    ObjectNode wanted = request(scope, node.get().getMeta().getUid());
    String request = wanted.toString();
    String hash = hash(request);
    Operation sync = scope.operation(OPERATION, hash);
    if (sync.progress() == Progress.FAILED) {
      scope.wakeAfter(RETRY_AFTER);
    } else if (!hash.equals(scope.memory().nodeSynced())) {
      sync.begin(
          hash,
          request,
          Note.of(
              MachineReason.NodeSynced,
              "syncing the Machine's labels, annotations and taints to Node %s",
              machine.getStatus().nodeRef.name));
    } else if (isConnected(scope) && NodeChange.isNeeded(wanted, node.get())) {
      restore(scope, sync, request);
    }
  }

  /** Without a link the observed Node is stale, and a write would fail. */
  private static boolean isConnected(MachineScope scope) {
    return scope.summary().workload().map(WorkloadObserved::getConnected).orElse(false);
  }

  private static void restore(MachineScope scope, Operation sync, String request) {
    Instant due = scope.memory().nodeWrites().due(scope.now());
    if (scope.now().isBefore(due)) {
      scope.wakeAt(due);
      return;
    }
    sync.begin(
        request,
        Note.of(
            MachineReason.NodeSynced,
            "Node %s differs from the Machine: restoring its labels, annotations and taints",
            scope.object().getStatus().nodeRef.name));
  }

  private static ObjectNode request(MachineScope scope, String nodeUid) {
    Machine machine = scope.object();
    ObjectNode request = Mapper.json().createObjectNode();
    request.put("namespace", machine.getMetadata().getNamespace());
    request.put("cluster", machine.getSpec().clusterName);
    request.put("node", machine.getStatus().nodeRef.name);
    request.put("nodeUid", nodeUid);
    Map<String, String> labels = managedLabels(Objects.labels(machine));
    if (scope.summary().host().map(InfraMachineObserved::getInterruptible).orElse(false)) {
      labels.put(INTERRUPTIBLE, "");
    }
    request.set("labels", Mapper.json().valueToTree(labels));
    ObjectNode annotations = request.putObject("annotations");
    annotations.put("cluster.x-k8s.io/cluster-name", machine.getSpec().clusterName);
    annotations.put("cluster.x-k8s.io/cluster-namespace", machine.getMetadata().getNamespace());
    annotations.put("cluster.x-k8s.io/machine", machine.getMetadata().getName());
    Optional<OwnerReference> owner = Objects.controller(machine);
    owner.ifPresent(reference -> {
      annotations.put(OWNER_KIND, reference.getKind());
      annotations.put(OWNER_NAME, reference.getName());
    });
    annotations.put(LABELS_FROM_MACHINE, String.join(",", labels.keySet()));
    Map<String, String> managed = managedAnnotations(Objects.annotations(machine));
    managed.forEach(annotations::put);
    annotations.put(ANNOTATIONS_FROM_MACHINE, String.join(",", managed.keySet()));
    if (machine.getSpec().taints != null) {
      request.set("taints", Mapper.json().valueToTree(machine.getSpec().taints));
    }
    if (isBeingReplaced(scope)) {
      request.put("outdated", true);
    }
    return request;
  }

  /**
   * Whether a newer MachineSet replaces the Machine's set. New Pods should then go to other Nodes,
   * or they would move twice.
   */
  private static boolean isBeingReplaced(MachineScope scope) {
    if (scope.summary().outdated().isEmpty()) {
      return false;
    }
    ClusterSnapshot snapshot = scope.snapshot();
    return Objects.controller(scope.object())
        .flatMap(owner -> snapshot.named(MachineSet.class, owner.getName()))
        .flatMap(Objects::controller)
        .flatMap(owner -> snapshot.named(MachineDeployment.class, owner.getName()))
        .flatMap(deployment ->
            Deployments.currentSet(
                deployment,
                snapshot.all(MachineSet.class).stream()
                    .filter(set -> Objects.isControlledBy(set, deployment))
                    .toList(),
                snapshot.now()))
        .filter(current -> !Objects.isControlledBy(scope.object(), current))
        .isPresent();
  }

  /** The labels of the domains that upstream copies to Nodes. */
  static Map<String, String> managedLabels(Map<String, String> labels) {
    return ofDomain(
        labels,
        domain ->
            domain.equals("node-role.kubernetes.io")
                || isOrUnder(domain, "node-restriction.kubernetes.io")
                || isOrUnder(domain, NODE_DOMAIN));
  }

  private static Map<String, String> managedAnnotations(Map<String, String> annotations) {
    return ofDomain(annotations, domain -> isOrUnder(domain, NODE_DOMAIN));
  }

  private static Map<String, String> ofDomain(Map<String, String> all, Predicate<String> wanted) {
    Map<String, String> managed = new TreeMap<>();
    all.forEach((key, value) -> {
      // A key without a slash is its own domain.
      if (wanted.test(key.split("/", 2)[0])) {
        managed.put(key, value);
      }
    });
    return managed;
  }

  private static boolean isOrUnder(String domain, String parent) {
    return domain.equals(parent) || domain.endsWith("." + parent);
  }

  private static String hash(String request) {
    return ChildNames.token(request);
  }
}
