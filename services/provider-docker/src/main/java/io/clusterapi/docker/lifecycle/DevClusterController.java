package io.clusterapi.docker.lifecycle;

import io.clusterapi.docker.planning.ClusterParts;
import io.clusterapi.docker.planning.MachineParts;
import io.clusterapi.docker.planning.Params;
import io.clusterapi.docker.planning.PartKinds;
import io.clusterapi.events.ClusterDesired;
import io.clusterapi.events.MachineDesired;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.Index;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.core.APIEndpoint;
import io.clusterapi.model.infrastructure.docker.DevCluster;
import io.clusterapi.model.infrastructure.docker.DevClusterSpec;
import io.clusterapi.model.infrastructure.docker.DevClusterStatus;
import io.clusterapi.model.infrastructure.docker.DevMachine;
import io.clusterapi.model.infrastructure.docker.DevMachinePool;
import io.clusterapi.model.operations.HeldDeletion;
import io.clusterapi.provider.lifecycle.HostRequest;
import io.clusterapi.provider.lifecycle.InfraClusterController;
import io.clusterapi.provider.lifecycle.InfraContract;
import io.clusterapi.provider.lifecycle.Marks;
import io.clusterapi.provider.lifecycle.TemplateCapacities;
import io.clusterapi.provider.part.Account;
import io.clusterapi.provider.part.DesiredParts;
import io.clusterapi.provider.part.PartPlan;
import io.clusterapi.provider.part.PartState;
import io.clusterapi.provider.part.Parts;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.OwnerReference;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Creates a cluster's network and load balancer, and keeps the API servers behind the latter. */
public final class DevClusterController extends InfraClusterController<DevCluster> {
  private static final String LABELLED = "";

  /**
   * Those with the control plane's label under one key, the others by the name of their Machine.
   */
  private static final Index<DevMachine, String> HOSTS =
      Index.of(
          DevMachine.class,
          host ->
              Marks.label(host, Marks.CONTROL_PLANE).isPresent()
                  ? LABELLED
                  : Marks.owner(host, "Machine").map(OwnerReference::getName).orElse(null));

  private static final Index<MachineDesired, Boolean> CONTROL_PLANE =
      Index.of(MachineDesired.class, MachineDesired::getControlPlane);

  /** Upstream's development provider uses the finalizer of its older kind. */
  private static final String FINALIZER = "dockercluster.infrastructure.cluster.x-k8s.io";

  /** The provider calls one engine. */
  static final Account ACCOUNT = new Account("engine", "default");

  @Override
  public Class<DevCluster> type() {
    return DevCluster.class;
  }

  @Override
  protected String finalizer() {
    return FINALIZER;
  }

  @Override
  protected Class<? extends HasMetadata> machineType() {
    return DevMachine.class;
  }

  @Override
  protected Account account(DevCluster object, ClusterSnapshot snapshot) {
    return ACCOUNT;
  }

  /** The load balancer's servers are the control-plane machines. */
  @Override
  public boolean isAffectedBy(DevCluster object, Object change) {
    return change instanceof DevMachine
        || (change instanceof MachineDesired machine && machine.getControlPlane())
        || super.isAffectedBy(object, change);
  }

  @Override
  protected Optional<Refusal> refusal(DevCluster object, Parts parts, ClusterSnapshot snapshot) {
    return Unsupported.in(object.getSpec())
        .map(found -> new Refusal(DevConditions.LOAD_BALANCER, "NotSupported", found));
  }

  @Override
  protected DesiredParts desired(
      DevCluster object, ClusterDesired cluster, Parts parts, ClusterSnapshot snapshot) {
    return ClusterParts.desired(object, cluster.getApiServerPort(), servers(snapshot), parts);
  }

  @Override
  protected Optional<TemplateCapacities<?>> capacities(DevCluster object) {
    return Optional.of(DevCapacities.ALL);
  }

  // A Machine that is being deleted soon loses its etcd member, so it gets no new connections.
  // The last ones stay, since their own drain needs an API server. So does a held Machine, since
  // its
  // replacement joins through it.
  private static List<String> servers(ClusterSnapshot snapshot) {
    TreeSet<String> staying = new TreeSet<>();
    TreeSet<String> leaving = new TreeSet<>();
    Stream<String> keys =
        Stream.concat(
            Stream.of(LABELLED),
            snapshot.find(CONTROL_PLANE, true).stream()
                .map(machine -> machine.getMeta().getName()));
    for (DevMachine machine : keys.flatMap(key -> snapshot.find(HOSTS, key).stream()).toList()) {
      HostRequest.of(machine, snapshot)
          .filter(request -> request.controlPlane() && !Marks.deleting(machine))
          .ifPresent(request ->
              DevMachineController.address(machine)
                  .ifPresent(isLeaving(request, snapshot) ? leaving::add : staying::add));
    }
    return List.copyOf(staying.isEmpty() ? leaving : staying);
  }

  private static boolean isLeaving(HostRequest request, ClusterSnapshot snapshot) {
    return snapshot
        .view(MachineDesired.class, "Machine", request.machine())
        .filter(machine -> machine.getMeta().getDeletedAt() != null)
        .filter(machine -> !machine.getMeta().getAnnotations().containsKey(HeldDeletion.ANNOTATION))
        .isPresent();
  }

  @Override
  protected void report(
      DevCluster object, ClusterDesired cluster, PartPlan plan, ClusterSnapshot snapshot) {
    DevClusterStatus status = status(object);
    Optional<PartState> balancer = plan.parts().ready(PartKinds.LOAD_BALANCER);
    if (ClusterParts.isReached(plan.parts())) {
      balancer.ifPresent(part -> reportProvisioned(object, part.attribute(PartKinds.ADDRESS)));
    }
    if (status.publishedEndpoint != null
        || plan.parts().id(PartKinds.SECOND_ROUTE).equals(Optional.of(PartKinds.PUBLISHED_PORT))) {
      ClusterParts.findPublished(plan.parts()).ifPresent(port -> reportPublished(status, port));
    }
    status.failureDomains = object.getSpec().backend.docker.failureDomains;
    String problems =
        String.join("; ", plan.problems().stream().map(PartState::message).distinct().toList());
    if (balancer.isPresent() && problems.isEmpty() && InfraContract.isClusterProvisioned(object)) {
      // This message changes the object, by which a waiting machine learns that it may boot.
      List<String> servers = MachineParts.servers(balancer.get());
      String leadsTo = servers.isEmpty() ? "no machine yet" : String.join(", ", servers);
      set(object, snapshot, true, "Available", "The load balancer forwards to " + leadsTo);
    } else {
      set(
          object,
          snapshot,
          false,
          plan.problems().stream()
              .flatMap(part -> Stream.ofNullable(part.reason()))
              .findFirst()
              .orElse("NotAvailable"),
          problems.isEmpty() ? "Waiting for the load balancer" : problems);
    }
  }

  private static void reportPublished(DevClusterStatus status, Params.Published published) {
    status.publishedEndpoint = new APIEndpoint();
    status.publishedEndpoint.host = published.host();
    status.publishedEndpoint.port = published.port();
  }

  private static void reportProvisioned(DevCluster object, String address) {
    DevClusterSpec spec = object.getSpec();
    int port = ClusterParts.port(object);
    if (spec.controlPlaneEndpoint == null) {
      spec.controlPlaneEndpoint = new APIEndpoint();
    }
    if (spec.controlPlaneEndpoint.host == null && !address.isEmpty()) {
      spec.controlPlaneEndpoint.host = address;
    }
    spec.controlPlaneEndpoint.port = port;
    object.getStatus().initialization = new DevClusterStatus.Initialization();
    object.getStatus().initialization.provisioned = true;
  }

  @Override
  protected Optional<String> resourcesCondition() {
    return Optional.of(DevConditions.LOAD_BALANCER);
  }

  @Override
  protected void reportRefusal(DevCluster object, Refusal refusal, ClusterSnapshot snapshot) {
    set(object, snapshot, false, refusal.reason(), refusal.message());
  }

  @Override
  protected void reportRemoval(DevCluster object, String waitingFor, ClusterSnapshot snapshot) {
    boolean itsTurn =
        snapshot.all(DevMachine.class).isEmpty() && snapshot.all(DevMachinePool.class).isEmpty();
    String reason = itsTurn && !waitingFor.isEmpty() ? "DeletionFailed" : "Deleting";
    set(object, snapshot, false, reason, waitingFor);
  }

  private static void set(
      DevCluster object, ClusterSnapshot snapshot, boolean available, String reason, String text) {
    DevClusterStatus status = status(object);
    Condition balancer = Conditions.of(DevConditions.LOAD_BALANCER, available, reason, text);
    status.conditions = DevConditions.update(status.conditions, object, snapshot.now(), balancer);
  }

  private static DevClusterStatus status(DevCluster object) {
    if (object.getStatus() == null) {
      object.setStatus(new DevClusterStatus());
    }
    return object.getStatus();
  }

  @Override
  protected List<Class<? extends HasMetadata>> poolTypes() {
    return List.of(DevMachinePool.class);
  }
}
