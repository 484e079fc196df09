package io.clusterapi.provider.lifecycle;

import io.clusterapi.events.ClusterDesired;
import io.clusterapi.events.Meta;
import io.clusterapi.events.PoolInstancesDesired;
import io.clusterapi.events.PoolLaunch;
import io.clusterapi.events.Reference;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.model.Groups;
import io.clusterapi.model.check.MachineGroup;
import io.clusterapi.provider.lifecycle.InfraMachineController.HostContext;
import io.clusterapi.provider.lifecycle.InfraPoolController.PoolContext;
import io.clusterapi.provider.part.DryRunObject;
import io.clusterapi.provider.part.PartOwner;
import io.clusterapi.provider.part.Parts;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import java.util.Optional;

/**
 * Puts the rules of a provider's controllers into the form that a check needs. Each method is empty
 * if the snapshot lacks an object that it needs.
 */
public final class DryRunObjects {
  private static final String BOOTSTRAP_DATA = "bootstrap-data";

  private DryRunObjects() {}

  public static <C extends HasMetadata> Optional<DryRunObject> ofCluster(
      InfraClusterController<C> controller, String name, ClusterSnapshot snapshot) {
    ClusterDesired cluster = snapshot.view(ClusterDesired.class).orElseThrow();
    return snapshot
        .sharedNamed(controller.type(), name)
        .map(object ->
            new DryRunObject(
                object,
                PartOwner.of(object, controller.nameInCloud(object, snapshot)),
                controller.account(object, snapshot),
                parts -> controller.desired(parts.asMarked(object), cluster, parts, snapshot),
                parts ->
                    controller
                        .refusal(object, parts, snapshot)
                        .map(InfraClusterController.Refusal::diagnosis)));
  }

  /** One machine of a group, in one failure domain. */
  public static <M extends HasMetadata, T extends HasMetadata, C extends HasMetadata>
      Optional<DryRunObject> ofMachine(
          InfraMachineController<M, T, C> controller,
          MachineGroup group,
          String failureDomain,
          Parts clusterParts,
          ClusterSnapshot snapshot) {
    Optional<M> machine =
        group.infrastructureKind().endsWith("Template")
            ? cloneTemplate(controller.cloning(), group, snapshot)
            : snapshot.sharedNamed(controller.type(), group.infrastructureName());
    Optional<C> infrastructure = controller.infrastructure(snapshot);
    if (machine.isEmpty() || infrastructure.isEmpty()) {
      return Optional.empty();
    }
    M object = machine.get();
    C cluster = infrastructure.get();
    HostRequest request =
        new HostRequest(
            group.name(),
            true,
            group.controlPlane(),
            group.version(),
            failureDomain,
            BOOTSTRAP_DATA,
            false);
    HostContext<C> context = new HostContext<>(cluster, clusterParts, request, snapshot.cluster());
    return Optional.of(
        new DryRunObject(
            object,
            PartOwner.of(object, snapshot.cluster()),
            controller.account(object, cluster, snapshot),
            parts -> controller.desired(object, context, parts),
            _ ->
                controller
                    .refusal(object)
                    .or(() -> controller.refusal(object, cluster, snapshot))
                    .or(() -> controller.conflict(object, context))));
  }

  private static <M extends HasMetadata, T extends HasMetadata> Optional<M> cloneTemplate(
      MachineCloning<M, T> cloning, MachineGroup group, ClusterSnapshot snapshot) {
    return snapshot
        .sharedNamed(cloning.templateType(), group.infrastructureName())
        .map(template -> {
          M machine = cloning.empty();
          machine.setMetadata(
              new ObjectMetaBuilder()
                  .withNamespace(snapshot.namespace())
                  .withName(group.name())
                  .withUid(template.getMetadata().getUid())
                  .build());
          cloning.cloneInto(machine, template);
          return machine;
        });
  }

  /** A pool with one instance. */
  public static <P extends HasMetadata, C extends HasMetadata> Optional<DryRunObject> ofPool(
      InfraPoolController<P, C> controller,
      MachineGroup group,
      Parts clusterParts,
      ClusterSnapshot snapshot) {
    Optional<P> pool = snapshot.sharedNamed(controller.type(), group.infrastructureName());
    Optional<C> cluster = controller.infrastructure(snapshot);
    if (pool.isEmpty() || cluster.isEmpty()) {
      return Optional.empty();
    }
    P object = pool.get();
    PoolContext<C> context =
        new PoolContext<>(cluster.get(), clusterParts, request(group, snapshot), snapshot);
    return Optional.of(
        new DryRunObject(
            object,
            PartOwner.of(object, snapshot.cluster()),
            controller.account(cluster.get(), snapshot),
            parts -> controller.desired(object, context, parts),
            parts -> controller.refusal(object, context, parts, snapshot)));
  }

  /** The request that machine-svc would send for a pool's first instance. */
  public static PoolInstancesDesired request(MachineGroup group, ClusterSnapshot snapshot) {
    Meta cluster = snapshot.view(ClusterDesired.class).orElseThrow().getMeta();
    return PoolInstancesDesired.newBuilder()
        .setMeta(Meta.newBuilder(cluster).setKind(group.kind()).setName(group.name()).build())
        .setInfrastructureRef(
            Reference.newBuilder()
                .setApiGroup(Groups.INFRASTRUCTURE)
                .setKind(group.infrastructureKind())
                .setName(group.infrastructureName())
                .build())
        .setVersion(group.version())
        .setLaunch(
            PoolLaunch.newBuilder()
                .setVersion(group.version())
                .setDataSecretName(BOOTSTRAP_DATA)
                .build())
        .setCapacity(1)
        .setFailureDomains(group.failureDomains())
        .build();
  }
}
