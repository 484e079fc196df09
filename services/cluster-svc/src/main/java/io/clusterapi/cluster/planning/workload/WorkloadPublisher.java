package io.clusterapi.cluster.planning.workload;

import io.clusterapi.cluster.planning.state.ClusterReason;
import io.clusterapi.events.Act;
import io.clusterapi.events.Address;
import io.clusterapi.events.ComponentHealth;
import io.clusterapi.events.ConditionStatus;
import io.clusterapi.events.Meta;
import io.clusterapi.events.NodeObserved;
import io.clusterapi.events.WorkloadObserved;
import io.clusterapi.loop.plan.ClusterPlanner;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.Effect;
import io.clusterapi.model.Groups;
import io.clusterapi.model.core.Cluster;
import io.clusterapi.schemas.Topics;
import io.clusterapi.workload.node.NodeObservation;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Publishes the state of the link to a workload cluster, and every Node. */
public final class WorkloadPublisher implements ClusterPlanner {
  /** Names the watch request that confirms Nodes to the link. */
  public static final String CONFIRMED = "confirmed nodes";

  @Override
  public boolean isAffectedBy(Object change) {
    return change instanceof Cluster
        || change instanceof LinkObservation
        || change instanceof NodesObservation;
  }

  @Override
  public List<Effect> plan(ClusterSnapshot snapshot) {
    Optional<Cluster> cluster = snapshot.all(Cluster.class).stream().findFirst();
    if (cluster.isEmpty()) {
      return retractAll(snapshot);
    }
    List<Effect> effects = new ArrayList<>();
    // Observations are read by the Cluster's UID. Those of an earlier Cluster of this name may
    // still be held, and would report a new cluster as initialized.
    String uid = cluster.get().getMetadata().getUid();
    snapshot
        .observation(LinkObservation.class, uid)
        .ifPresent(link ->
            effects.add(
                new Effect.Publish(
                    Topics.WORKLOAD_OBSERVED.name(),
                    workloadRecord(cluster.get(), link, published(cluster.get(), snapshot)))));
    snapshot
        .observation(NodesObservation.class, uid)
        .ifPresent(nodes -> publishNodes(cluster.get(), nodes, snapshot, effects));
    return effects;
  }

  /**
   * For the Cluster's plan, which holds its watch requests: lets the link forget many Nodes. The
   * link hears of it after the commit. The plan publishes these Nodes too, so it never confirms
   * what a failed plan has left out.
   */
  public static List<Effect> confirmNodes(Cluster cluster, ClusterSnapshot snapshot) {
    String uid = cluster.getMetadata().getUid();
    List<Effect> effects = new ArrayList<>();
    snapshot
        .observation(NodesObservation.class, uid)
        .filter(NodesObservation::needsConfirmation)
        .ifPresent(nodes -> {
          publishNodes(cluster, nodes, snapshot, effects);
          effects.add(new Effect.Observe(uid, CONFIRMED, nodes.mark()));
        });
    return effects;
  }

  private static List<Effect> retractAll(ClusterSnapshot snapshot) {
    List<Effect> effects = new ArrayList<>();
    snapshot
        .views(WorkloadObserved.class)
        .forEach(link ->
            effects.add(
                new Effect.Retract(
                    Topics.WORKLOAD_OBSERVED.name(),
                    WorkloadObserved.class,
                    link.getMeta().getKind(),
                    link.getMeta().getName())));
    snapshot.views(NodeObserved.class).forEach(node -> effects.add(retract(node)));
    return effects;
  }

  private static void publishNodes(
      Cluster cluster,
      NodesObservation observation,
      ClusterSnapshot snapshot,
      List<Effect> effects) {
    Set<String> existing = new HashSet<>();
    for (NodeObservation node : observation.nodes()) {
      existing.add(node.name());
      effects.add(new Effect.Publish(Topics.NODE_OBSERVED.name(), nodeRecord(cluster, node)));
    }
    Stream<NodeObserved> doubtful =
        observation.complete()
            ? snapshot.views(NodeObserved.class).stream()
            : observation.gone().stream()
                .flatMap(name -> snapshot.view(NodeObserved.class, "Node", name).stream());
    doubtful
        .filter(node -> !existing.contains(node.getMeta().getName()))
        .forEach(node -> effects.add(retract(node)));
  }

  private static Effect retract(NodeObserved node) {
    return new Effect.Retract(
        Topics.NODE_OBSERVED.name(), NodeObserved.class, "Node", node.getMeta().getName());
  }

  private static Optional<WorkloadObserved> published(Cluster cluster, ClusterSnapshot snapshot) {
    return snapshot
        .view(WorkloadObserved.class)
        .filter(link -> link.getMeta().getUid().equals(cluster.getMetadata().getUid()));
  }

  /**
   * Merges the link's state with the published record, which an earlier process may have written. A
   * restart does not change the cluster. So a link that still answers publishes nothing new, and a
   * broken link keeps its last success and its kubeadm-config.
   */
  private static WorkloadObserved workloadRecord(
      Cluster cluster, LinkObservation link, Optional<WorkloadObserved> before) {
    boolean stillConnected =
        link.connected() && before.map(WorkloadObserved::getConnected).orElse(false);
    Instant lastSuccess =
        stillConnected || link.lastProbeSuccess() == null
            ? before.map(WorkloadObserved::getLastProbeSuccess).orElse(link.lastProbeSuccess())
            : link.lastProbeSuccess();
    return WorkloadObserved.newBuilder()
        .setMeta(
            meta(
                cluster,
                "Cluster",
                cluster.getMetadata().getName(),
                cluster.getMetadata().getUid(),
                cluster.getMetadata().getCreationTimestamp(),
                Map.of()))
        .setActs(acts(ClusterReason.ConnectionChanged, describe(link)))
        .setConnected(link.connected())
        .setMessage(link.message())
        .setEtcdInDoubt(link.etcdInDoubt())
        .setCertificateExpired(link.certificateExpired())
        .setLastProbeSuccess(lastSuccess)
        .setKubeadmConfigPresent(
            link.kubeadmConfigPresent()
                || before.map(WorkloadObserved::getKubeadmConfigPresent).orElse(false))
        .build();
  }

  private static String describe(LinkObservation link) {
    if (!link.connected()) {
      return link.message();
    }
    return link.etcdInDoubt()
        ? "the API server answers, but the Lease kube-controller-manager is not being renewed, so"
            + " etcd may be unavailable"
        : "the API server answers";
  }

  private static NodeObserved nodeRecord(Cluster cluster, NodeObservation node) {
    Map<String, String> conditions = new TreeMap<>();
    Map<String, Instant> since = new TreeMap<>();
    Map<String, String> reasons = new TreeMap<>();
    node.conditions()
        .forEach((type, condition) -> {
          conditions.put(type, condition.status());
          put(reasons, type, condition.reason());
          if (!condition.since().isEmpty()) {
            since.put(type, Instant.parse(condition.since()));
          }
        });
    Map<String, String> info = new TreeMap<>();
    put(info, "machineID", node.info().machineId());
    put(info, "systemUUID", node.info().systemUuid());
    put(info, "bootID", node.info().bootId());
    put(info, "kernelVersion", node.info().kernelVersion());
    put(info, "osImage", node.info().osImage());
    put(info, "containerRuntimeVersion", node.info().containerRuntimeVersion());
    put(info, "kubeletVersion", node.info().kubeletVersion());
    put(info, "operatingSystem", node.info().operatingSystem());
    put(info, "architecture", node.info().architecture());
    info.putIfAbsent("kubeProxyVersion", "");
    return NodeObserved.newBuilder()
        .setMeta(meta(cluster, "Node", node.name(), node.uid(), node.createdAt(), node.labels()))
        .setActs(acts(ClusterReason.NodeSeen, "the Node was observed in the workload cluster"))
        .setProviderId(node.providerId())
        .setReady(status(node.ready().status()))
        .setReadyReason(node.ready().reason())
        .setReadyMessage(node.ready().message())
        .setConditions(conditions)
        .setConditionsSince(since)
        .setConditionReasons(reasons)
        .setAddresses(
            node.addresses().stream()
                .map(address ->
                    Address.newBuilder()
                        .setType(address.type())
                        .setAddress(address.address())
                        .build())
                .toList())
        .setNodeInfo(info)
        .setTaints(
            node.taints().stream()
                .map(taint -> taint.key() + "=" + taint.value() + ":" + taint.effect())
                .sorted()
                .toList())
        .setManagedAnnotations(managedAnnotations(node))
        .setUnschedulable(node.unschedulable())
        .setComponents(
            node.components().entrySet().stream()
                .sorted(Map.Entry.comparingByKey())
                .map(entry ->
                    ComponentHealth.newBuilder()
                        .setComponent(entry.getKey().podName("").replaceAll("-$", ""))
                        .setStatus(status(entry.getValue().status()))
                        .setReason(entry.getValue().reason())
                        .setMessage(entry.getValue().message())
                        .build())
                .toList())
        .build();
  }

  /** Other annotations belong to the workload cluster, and may be large or secret. */
  private static Map<String, String> managedAnnotations(NodeObservation node) {
    Map<String, String> managed = new TreeMap<>(node.annotations());
    managed.keySet().removeIf(key -> !("." + key.split("/", 2)[0]).endsWith("." + Groups.CLUSTER));
    return managed;
  }

  private static Meta meta(
      Cluster cluster,
      String kind,
      String name,
      String uid,
      String createdAt,
      Map<String, String> labels) {
    return Meta.newBuilder()
        .setApiVersion(kind.equals("Node") ? "v1" : cluster.getApiVersion())
        .setKind(kind)
        .setNamespace(cluster.getMetadata().getNamespace())
        .setName(name)
        .setUid(uid)
        .setCluster(cluster.getMetadata().getName())
        .setResourceVersion(0)
        .setCreatedAt(
            createdAt == null || createdAt.isEmpty() ? Instant.EPOCH : Instant.parse(createdAt))
        .setLabels(new HashMap<>(labels))
        .build();
  }

  private static List<Act> acts(ClusterReason reason, String message) {
    return List.of(Act.newBuilder().setReason(reason.name()).setMessage(message).build());
  }

  private static void put(Map<String, String> info, String key, String value) {
    if (value != null) {
      info.put(key, value);
    }
  }

  private static ConditionStatus status(String text) {
    return switch (text) {
      case "True" -> ConditionStatus.TRUE;
      case "False" -> ConditionStatus.FALSE;
      default -> ConditionStatus.UNKNOWN;
    };
  }
}
