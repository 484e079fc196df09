package io.clusterapi.docker.lifecycle;

import io.clusterapi.docker.planning.DockerNames;
import io.clusterapi.docker.planning.MachineParts;
import io.clusterapi.docker.planning.Params;
import io.clusterapi.docker.planning.PartKinds;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.model.check.Diagnosis;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.core.MachineAddress;
import io.clusterapi.model.infrastructure.docker.DevCluster;
import io.clusterapi.model.infrastructure.docker.DevMachine;
import io.clusterapi.model.infrastructure.docker.DevMachineStatus;
import io.clusterapi.model.infrastructure.docker.DevMachineTemplate;
import io.clusterapi.provider.lifecycle.InfraMachineController;
import io.clusterapi.provider.part.Account;
import io.clusterapi.provider.part.DesiredParts;
import io.clusterapi.provider.part.PartPlan;
import io.clusterapi.provider.part.PartState;
import io.clusterapi.provider.part.Parts;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Creates, boots and removes the container of a machine. */
public final class DevMachineController
    extends InfraMachineController<DevMachine, DevMachineTemplate, DevCluster> {
  private static final String FINALIZER = "dockermachine.infrastructure.cluster.x-k8s.io";
  private static final String INTERNAL_IP = "InternalIP";

  private final Set<String> allowedMounts;

  /**
   * @param allowedMounts the paths of the engine's host that a machine may mount
   */
  public DevMachineController(Set<String> allowedMounts) {
    super(new DevMachineCloning());
    this.allowedMounts = allowedMounts;
  }

  @Override
  protected String finalizer() {
    return FINALIZER;
  }

  @Override
  protected Class<DevCluster> clusterType() {
    return DevCluster.class;
  }

  @Override
  protected Account account(DevMachine object, DevCluster cluster) {
    return DevClusterController.ACCOUNT;
  }

  @Override
  protected Optional<Diagnosis> refusal(DevMachine object) {
    return Unsupported.in(object.getSpec());
  }

  // Only whole paths count: below an allowed folder, a machine could put a link to any path.
  static Optional<String> findForbidden(List<Params.Mount> mounts, Set<String> allowed) {
    return mounts.stream()
        .map(Params.Mount::hostPath)
        .filter(path -> !allowed.contains(path))
        .findFirst();
  }

  @Override
  protected Optional<Diagnosis> refusal(
      DevMachine object, DevCluster cluster, ClusterSnapshot snapshot) {
    return findForbidden(MachineParts.mounts(object), allowedMounts)
        .map(path ->
            Diagnosis.at(
                    "spec.backend.docker.extraMounts",
                    "the host path %s is not allowed".formatted(path))
                .fixInTemplate(
                    "remove it", ", or ask the operator to add it to capi.docker.allowed-mounts"));
  }

  @Override
  protected DesiredParts desired(DevMachine object, HostContext<DevCluster> context, Parts parts) {
    return MachineParts.desired(object, context, parts);
  }

  @Override
  protected void report(
      DevMachine object, HostContext<DevCluster> context, PartPlan plan, ClusterSnapshot snapshot) {
    DevMachineStatus status = status(object);
    Parts parts = plan.parts();
    String domain = context.request().failureDomain();
    status.failureDomain = domain.isEmpty() ? null : domain;
    parts
        .ready(PartKinds.CONTAINER)
        .map(container -> container.attribute(PartKinds.ADDRESS))
        .filter(address -> !address.isEmpty())
        .ifPresent(address ->
            status.addresses =
                List.of(
                    address("Hostname", DockerNames.hostname(object)),
                    address(INTERNAL_IP, address),
                    address("ExternalIP", address)));
    if (parts.id(PartKinds.BOOT).isPresent()) {
      if (object.getSpec().providerID == null) {
        object.getSpec().providerID = DockerNames.providerId(parts.asMarked(object));
      }
      status.initialization = new DevMachineStatus.Initialization();
      status.initialization.provisioned = true;
    }
    set(object, snapshot, container(parts), bootstrap(parts));
  }

  private static Condition container(Parts parts) {
    if (parts.ready(PartKinds.CONTAINER).isPresent()) {
      return Conditions.of(DevConditions.CONTAINER, true, "Provisioned", "");
    }
    return problem(DevConditions.CONTAINER, parts, PartKinds.VOLUME, PartKinds.CONTAINER)
        .orElseGet(() ->
            Conditions.of(
                DevConditions.CONTAINER,
                false,
                "NotProvisioned",
                "Waiting for the container engine"));
  }

  private static Condition bootstrap(Parts parts) {
    if (parts.ready(PartKinds.NODE).isPresent()) {
      return Conditions.of(DevConditions.BOOTSTRAP, true, "Completed", "");
    }
    String waitsFor =
        parts.ready(PartKinds.CONTAINER).isEmpty()
            ? "the container"
            : parts.part(PartKinds.BOOT).isEmpty() ? "the load balancer" : "kubeadm";
    return problem(DevConditions.BOOTSTRAP, parts, PartKinds.BOOT, PartKinds.NODE)
        .orElseGet(() ->
            Conditions.of(
                DevConditions.BOOTSTRAP, false, "NotCompleted", "Waiting for " + waitsFor));
  }

  /** A False condition with the first problem of these parts. */
  private static Optional<Condition> problem(String type, Parts parts, String... keys) {
    return Stream.of(keys)
        .flatMap(key -> parts.part(key).stream())
        .filter(part -> part.message() != null)
        .findFirst()
        .map((PartState part) -> Conditions.of(type, false, part.reason(), part.message()));
  }

  /** The address of a machine's container; empty until it exists. */
  static Optional<String> address(DevMachine machine) {
    DevMachineStatus status = machine.getStatus();
    return status == null || status.addresses == null
        ? Optional.empty()
        : status.addresses.stream()
            .filter(address -> address.type.equals(INTERNAL_IP))
            .map(address -> address.address)
            // It goes into HAProxy's configuration, and users may write a status.
            .filter(address -> address.matches("[0-9]{1,3}(\\.[0-9]{1,3}){3}"))
            .findFirst();
  }

  private static MachineAddress address(String type, String value) {
    MachineAddress address = new MachineAddress();
    address.type = type;
    address.address = value;
    return address;
  }

  @Override
  protected void reportWaiting(
      DevMachine object, String reason, String message, ClusterSnapshot snapshot) {
    set(object, snapshot, Conditions.of(DevConditions.CONTAINER, false, reason, message));
  }

  @Override
  protected void reportRemoval(DevMachine object, PartPlan plan, ClusterSnapshot snapshot) {
    String blockers = plan.blockers();
    reportWaiting(object, blockers.isEmpty() ? "Deleting" : "DeletionFailed", blockers, snapshot);
  }

  private static void set(DevMachine object, ClusterSnapshot snapshot, Condition... conditions) {
    DevMachineStatus status = status(object);
    status.conditions = DevConditions.update(status.conditions, object, snapshot.now(), conditions);
  }

  private static DevMachineStatus status(DevMachine object) {
    if (object.getStatus() == null) {
      object.setStatus(new DevMachineStatus());
    }
    return object.getStatus();
  }
}
