package io.clusterapi.controlplane.planning.state;

import io.clusterapi.controlplane.planning.cluster.Labels;
import io.clusterapi.controlplane.planning.cluster.Metadata;
import io.clusterapi.events.ComponentHealth;
import io.clusterapi.events.Condition;
import io.clusterapi.events.ConditionStatus;
import io.clusterapi.events.MachineDesired;
import io.clusterapi.events.MachineObserved;
import io.clusterapi.events.Meta;
import io.clusterapi.events.NodeObserved;
import io.clusterapi.events.Owner;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.model.bootstrap.KubeadmConfig;
import io.clusterapi.model.conditions.HostLoss;
import io.clusterapi.model.controlplane.KubeadmControlPlane;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One Machine of a control plane. A requested Machine counts from the request on: its KubeadmConfig
 * exists and names the control plane as its owner.
 *
 * @param desired empty until the first record of a requested Machine arrives
 * @param deletionAsked this control plane has requested the Machine's deletion
 */
public record ControlPlaneMachine(
    String name,
    Optional<MachineDesired> desired,
    Optional<MachineObserved> observed,
    Optional<NodeObserved> node,
    Optional<KubeadmConfig> config,
    boolean deletionAsked) {

  public static final String ETCD = "etcd";
  public static final String API_SERVER = "kube-apiserver";

  /** All Machines of the control plane, sorted by name. */
  public static List<ControlPlaneMachine> all(
      KubeadmControlPlane controlPlane, ControlPlaneMemory memory, ClusterSnapshot snapshot) {
    List<ControlPlaneMachine> machines = new ArrayList<>();
    String uid = Metadata.uid(controlPlane);
    for (MachineDesired desired : ControlPlaneIndexes.machines(snapshot)) {
      if (desired.getMeta().getOwners().stream().noneMatch(owner -> manages(owner, uid))) {
        continue;
      }
      Meta meta = desired.getMeta();
      Optional<MachineObserved> observed =
          snapshot
              .view(MachineObserved.class, "Machine", meta.getName())
              .filter(seen -> seen.getMeta().getUid().equals(meta.getUid()));
      Optional<NodeObserved> node =
          observed
              .map(MachineObserved::getNodeName)
              .filter(name -> !name.isEmpty())
              .flatMap(name -> snapshot.view(NodeObserved.class, "Node", name));
      String configName =
          desired.getBootstrapRef() == null ? meta.getName() : desired.getBootstrapRef().getName();
      machines.add(
          new ControlPlaneMachine(
              meta.getName(),
              Optional.of(desired),
              observed,
              node,
              snapshot.named(KubeadmConfig.class, configName),
              memory.deletionAsked().contains(meta.getUid())));
    }
    for (KubeadmConfig config : ControlPlaneIndexes.configs(snapshot)) {
      String name = Metadata.name(config);
      if (Metadata.isControlledBy(config, controlPlane)
          && snapshot.view(MachineDesired.class, "Machine", name).isEmpty()) {
        machines.add(
            new ControlPlaneMachine(
                name,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.of(config),
                false));
      }
    }
    machines.sort(Comparator.comparing(ControlPlaneMachine::name));
    return List.copyOf(machines);
  }

  /** Names of the Machines that another control plane of this cluster owns. */
  public static List<String> ofOthers(KubeadmControlPlane controlPlane, ClusterSnapshot snapshot) {
    return ControlPlaneIndexes.machines(snapshot).stream()
        .map(MachineDesired::getMeta)
        .filter(meta ->
            meta.getOwners().stream()
                .anyMatch(owner ->
                    owner.getController()
                        && owner.getKind().equals(controlPlane.getKind())
                        && !owner.getUid().equals(Metadata.uid(controlPlane))))
        .map(Meta::getName)
        .sorted()
        .toList();
  }

  public static Map<String, String> annotations(ControlPlaneMachine machine) {
    return machine.desired().map(desired -> desired.getMeta().getAnnotations()).orElse(Map.of());
  }

  private static boolean manages(Owner owner, String uid) {
    return owner.getController() && owner.getUid().equals(uid);
  }

  /** Whether the Machine was requested and its first record has not arrived. */
  public boolean pending() {
    return desired.isEmpty();
  }

  /** Whether each of these Machines has lost its host, or has not got one yet. */
  public static boolean haveNoHost(List<ControlPlaneMachine> machines) {
    return machines.stream().allMatch(machine -> machine.hostIsGone() || machine.awaitsHost());
  }

  /** Whether its provider has not reported a host yet. */
  public boolean awaitsHost() {
    return nodeName().isEmpty() && desired.map(MachineDesired::getProviderId).orElse("").isEmpty();
  }

  public boolean hostIsGone() {
    return hostProblem()
        .filter(problem -> HostLoss.REASONS.contains(problem.getReason()))
        .isPresent();
  }

  /**
   * Whether another of these Machines has got the host or the name of this one, and runs a Node
   * there. The etcd member of that name is then the other's. Before that Node runs, the member is a
   * leftover that keeps the other from joining.
   */
  public boolean hasLostNodeTo(List<ControlPlaneMachine> machines) {
    boolean runs =
        healthy(ETCD) || node.filter(seen -> seen.getReady() == ConditionStatus.TRUE).isPresent();
    return runs
        && machines.stream()
            .filter(other -> other.nodeName().equals(nodeName()) && !other.hostIsGone())
            .anyMatch(other -> hostIsGone() || other.createdAt().isAfter(createdAt()));
  }

  /** Its condition InfrastructureReady, while that is False. */
  public Optional<Condition> hostProblem() {
    return observed.stream()
        .flatMap(seen -> seen.getConditions().stream())
        .filter(condition -> condition.getType().equals("InfrastructureReady"))
        .filter(condition -> condition.getStatus() == ConditionStatus.FALSE)
        .findFirst();
  }

  /** Empty while pending. */
  public String uid() {
    return desired.map(machine -> machine.getMeta().getUid()).orElse("");
  }

  public boolean deleting() {
    return deletionAsked
        || desired.map(machine -> machine.getMeta().getDeletedAt() != null).orElse(false);
  }

  /** When the Machine's deletion began; {@link Instant#MAX} if it has not. */
  public Instant deletedAt() {
    return desired
        .flatMap(machine -> Optional.ofNullable(machine.getMeta().getDeletedAt()))
        .orElse(Instant.MAX);
  }

  public Instant createdAt() {
    return desired.map(machine -> machine.getMeta().getCreatedAt()).orElse(Instant.MAX);
  }

  public boolean hasAnnotation(String annotation) {
    return desired
        .map(machine -> machine.getMeta().getAnnotations().containsKey(annotation))
        .orElse(false);
  }

  /** Whether its deletion waits at our pre-terminate hook. */
  public boolean waitsAtHook() {
    return hasAnnotation(Labels.KCP_HOOK)
        && observed.map(MachineObserved::getWaitingForPreTerminateHook).orElse(false);
  }

  /** Whether it has pre-terminate hooks other than ours. */
  public boolean heldByOthers() {
    return desired
        .map(machine ->
            machine.getMeta().getAnnotations().keySet().stream()
                .anyMatch(key ->
                    !key.equals(Labels.KCP_HOOK)
                        && (key.equals(Labels.PRE_TERMINATE_HOOKS)
                            || key.startsWith(Labels.PRE_TERMINATE_HOOKS + "/"))))
        .orElse(false);
  }

  /** Name of its Node; empty until it joined. */
  public String nodeName() {
    return observed.map(MachineObserved::getNodeName).orElse("");
  }

  /** The requested failure domain, else the domain that the provider chose. */
  public String failureDomain() {
    return desired
        .map(MachineDesired::getFailureDomain)
        .filter(domain -> !domain.isEmpty())
        .or(() -> observed.map(MachineObserved::getFailureDomain))
        .orElse("");
  }

  public String version() {
    return desired.map(MachineDesired::getVersion).orElse("");
  }

  public Optional<ComponentHealth> component(String component) {
    return node.flatMap(known ->
        known.getComponents().stream()
            .filter(health -> health.getComponent().equals(component))
            .findFirst());
  }

  public boolean hasTaint(String key, String effect) {
    return node.map(NodeObserved::getTaints).orElse(List.of()).stream()
        .anyMatch(taint -> taint.startsWith(key + "=") && taint.endsWith(":" + effect));
  }

  /** Whether its kubelet has stopped reporting, so that the state of its Pods is stale. */
  public boolean unreachable() {
    return hasTaint("node.kubernetes.io/unreachable", "NoExecute")
        || (node.filter(seen -> seen.getReady() == ConditionStatus.UNKNOWN).isPresent()
            && component(ETCD)
                .filter(pod -> pod.getStatus() == ConditionStatus.UNKNOWN)
                .isPresent());
  }

  /** Whether its etcd container has ended. A Pod that is missing or not ready may be starting. */
  public boolean etcdPodFailed() {
    return component(ETCD).filter(pod -> pod.getReason().equals("Failed")).isPresent();
  }

  /** Whether the component's Pod is known to be ready. */
  public boolean healthy(String component) {
    return component(component)
        .map(health -> health.getStatus() == ConditionStatus.TRUE)
        .orElse(false);
  }
}
