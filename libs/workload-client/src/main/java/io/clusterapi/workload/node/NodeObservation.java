package io.clusterapi.workload.node;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeCondition;
import io.fabric8.kubernetes.api.model.NodeSystemInfo;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The state of a Node that planners need. It leaves out heartbeat times and image lists, so two
 * equal observations mean that nothing happened.
 *
 * @param uid distinguishes the Node from an earlier Node of the same name
 * @param providerId empty until a cloud controller or the kubelet sets it
 * @param ready the condition of that type
 * @param conditions all conditions, by type, Ready included
 * @param createdAt RFC 3339
 * @param kubeletVersion as in {@code v1.31.2}
 * @param components health of the control plane's static Pods on this Node; empty on workers
 */
public record NodeObservation(
    String name,
    String uid,
    String providerId,
    Condition ready,
    Map<String, Condition> conditions,
    List<Address> addresses,
    Info info,
    String kubeletVersion,
    String createdAt,
    Map<String, String> labels,
    Map<String, String> annotations,
    List<Taint> taints,
    boolean unschedulable,
    boolean deleting,
    List<String> volumesAttached,
    Map<Component, ComponentHealth> components) {
  /** Label kubeadm puts on control-plane Nodes. */
  public static final String CONTROL_PLANE_LABEL = "node-role.kubernetes.io/control-plane";

  private static final Condition NO_READY =
      new Condition("Unknown", "NotReported", "The Node has not reported condition Ready", "");

  /**
   * A Node's condition.
   *
   * @param status True, False or Unknown
   * @param since when the status last changed, RFC 3339; empty if the Node does not say
   */
  public record Condition(String status, String reason, String message, String since) {}

  /** An address as the Node reports it; type is InternalIP, ExternalIP, Hostname and so on. */
  public record Address(String type, String address) {}

  /** A taint; value may be empty. */
  public record Taint(String key, String value, String effect) {}

  /** The Node's machine and software, as the kubelet reports them. */
  public record Info(
      String machineId,
      String systemUuid,
      String bootId,
      String kernelVersion,
      String osImage,
      String containerRuntimeVersion,
      String kubeletVersion,
      String operatingSystem,
      String architecture) {}

  public NodeObservation {
    conditions = Map.copyOf(conditions);
    addresses = List.copyOf(addresses);
    labels = Map.copyOf(labels);
    annotations = Map.copyOf(annotations);
    taints = List.copyOf(taints);
    volumesAttached = List.copyOf(volumesAttached);
    components = Map.copyOf(components);
  }

  public boolean controlPlane() {
    return labels.containsKey(CONTROL_PLANE_LABEL);
  }

  /**
   * Whether the kubelet has stopped reporting, so that the state of the Node and its Pods may be
   * stale. False for a Node that has not reported yet.
   */
  public boolean silent() {
    return conditions.containsKey("Ready") && ready.status().equals("Unknown");
  }

  /** Whether the Node is {@link #silent} or has the taint {@code unreachable}. */
  public boolean unreachable() {
    return silent()
        || taints.stream().anyMatch(t -> t.key().equals("node.kubernetes.io/unreachable"));
  }

  NodeObservation with(Map<Component, ComponentHealth> health) {
    return new NodeObservation(
        name,
        uid,
        providerId,
        ready,
        conditions,
        addresses,
        info,
        kubeletVersion,
        createdAt,
        labels,
        annotations,
        taints,
        unschedulable,
        deleting,
        volumesAttached,
        health);
  }

  /** The observation of a Node object, without the health of its components. */
  public static NodeObservation of(Node node) {
    var meta = node.getMetadata();
    var spec = Optional.ofNullable(node.getSpec());
    var status = Optional.ofNullable(node.getStatus());
    Map<String, Condition> conditions = new TreeMap<>();
    for (NodeCondition c : status.map(s -> s.getConditions()).orElse(List.of())) {
      conditions.put(
          common(c.getType()),
          new Condition(
              common(c.getStatus()),
              common(c.getReason()),
              common(c.getMessage()),
              common(c.getLastTransitionTime())));
    }
    Info info = info(status.map(s -> s.getNodeInfo()).orElseGet(NodeSystemInfo::new));
    return new NodeObservation(
        meta.getName(),
        text(meta.getUid()),
        text(spec.map(s -> s.getProviderID()).orElse(null)),
        conditions.getOrDefault("Ready", NO_READY),
        conditions,
        status.map(s -> s.getAddresses()).orElse(List.of()).stream()
            .map(a -> new Address(common(a.getType()), text(a.getAddress())))
            .toList(),
        info,
        info.kubeletVersion(),
        text(meta.getCreationTimestamp()),
        nonNull(meta.getLabels()),
        nonNull(meta.getAnnotations()),
        spec.map(s -> s.getTaints()).orElse(List.of()).stream()
            .map(t -> new Taint(t.getKey(), text(t.getValue()), common(t.getEffect())))
            .toList(),
        spec.map(s -> Boolean.TRUE.equals(s.getUnschedulable())).orElse(false),
        meta.getDeletionTimestamp() != null,
        status.map(s -> s.getVolumesAttached()).orElse(List.of()).stream()
            .map(v -> v.getName())
            .sorted()
            .toList(),
        Map.of());
  }

  private static Info info(NodeSystemInfo i) {
    return new Info(
        text(i.getMachineID()),
        text(i.getSystemUUID()),
        text(i.getBootID()),
        common(i.getKernelVersion()),
        common(i.getOsImage()),
        common(i.getContainerRuntimeVersion()),
        common(i.getKubeletVersion()),
        common(i.getOperatingSystem()),
        common(i.getArchitecture()));
  }

  private static String text(String value) {
    return value == null ? "" : value;
  }

  /** A text that thousands of Nodes have is kept once. */
  private static String common(String value) {
    return text(value).intern();
  }

  // Kubernetes has no null label; a JSON merge patch that removes one may leave it in other stores.
  private static Map<String, String> nonNull(Map<String, String> map) {
    Map<String, String> present = new TreeMap<>();
    if (map != null) {
      map.forEach((key, value) -> {
        if (value != null) {
          present.put(key, common(value));
        }
      });
    }
    return present;
  }
}
