package io.clusterapi.azure.lifecycle;

import io.clusterapi.loop.plan.ClusterPlanner;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.Controller.Gone;
import io.clusterapi.loop.plan.Effect;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.infrastructure.azure.AzureMachinePool;
import io.clusterapi.model.infrastructure.azure.AzureMachinePoolMachine;
import io.clusterapi.model.infrastructure.azure.AzureMachinePoolMachineSpec;
import io.clusterapi.model.infrastructure.azure.AzureMachinePoolMachineStatus;
import io.clusterapi.model.infrastructure.azure.AzureMachinePoolStatus.InstanceStatus;
import io.clusterapi.planning.ChildNames;
import io.clusterapi.planning.Note;
import io.clusterapi.provider.lifecycle.LifecycleReason;
import io.clusterapi.provider.lifecycle.Marks;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Shows each instance of a scale set as an AzureMachinePoolMachine, as upstream does. These objects
 * control nothing: an instance ends with its Machine.
 */
public final class PoolMachineViews implements ClusterPlanner {
  private static final String OWNER = "AzureMachinePool";

  @Override
  public boolean isAffectedBy(Object change) {
    return change instanceof AzureMachinePool
        || change instanceof AzureMachinePoolMachine
        || change instanceof Gone;
  }

  @Override
  public List<Effect> plan(ClusterSnapshot snapshot) {
    Map<String, AzureMachinePoolMachine> left = new TreeMap<>();
    snapshot
        .all(AzureMachinePoolMachine.class)
        .forEach(view -> left.put(view.getMetadata().getName(), view));
    List<Effect> effects = new ArrayList<>();
    for (AzureMachinePool pool : snapshot.all(AzureMachinePool.class)) {
      Note listed =
          Note.of(
              LifecycleReason.InstancesListed,
              "AzureMachinePool %s reports this instance in its scale set",
              pool.getMetadata().getName());
      for (InstanceStatus instance : instances(pool)) {
        String name =
            ChildNames.child(
                pool.getMetadata().getName(), 10, pool.getMetadata().getUid(), instance.providerID);
        AzureMachinePoolMachine stored = left.remove(name);
        if (stored == null) {
          effects.add(new Effect.Create(show(instance, fresh(name, pool, snapshot)), listed));
        } else if (!Marks.deleting(stored)) {
          AzureMachinePoolMachine next =
              show(instance, Mapper.copy(stored, AzureMachinePoolMachine.class));
          if (!Mapper.toTree(next).equals(Mapper.toTree(stored))) {
            effects.add(new Effect.Update(next, listed));
          }
        }
      }
    }
    Note ended =
        Note.of(LifecycleReason.InstancesListed, "The instance is no longer in its scale set");
    left.values().stream()
        .filter(view -> Marks.owner(view, OWNER).isPresent() && !Marks.deleting(view))
        .forEach(view -> effects.add(new Effect.Delete(view, ended)));
    return effects;
  }

  private static List<InstanceStatus> instances(AzureMachinePool pool) {
    return Marks.deleting(pool) || pool.getStatus() == null || pool.getStatus().instances == null
        ? List.of()
        : pool.getStatus().instances.stream()
            .filter(instance -> instance.providerID != null)
            .toList();
  }

  private static AzureMachinePoolMachine fresh(
      String name, AzureMachinePool pool, ClusterSnapshot snapshot) {
    AzureMachinePoolMachine view = new AzureMachinePoolMachine();
    view.setMetadata(
        new ObjectMetaBuilder()
            .withNamespace(pool.getMetadata().getNamespace())
            .withName(name)
            .addToLabels(Marks.CLUSTER_NAME, snapshot.cluster())
            .withOwnerReferences(
                new OwnerReferenceBuilder()
                    .withApiVersion(pool.getApiVersion())
                    .withKind(OWNER)
                    .withName(pool.getMetadata().getName())
                    .withUid(pool.getMetadata().getUid())
                    .withController(true)
                    .build())
            .build());
    return view;
  }

  private static AzureMachinePoolMachine show(
      InstanceStatus instance, AzureMachinePoolMachine view) {
    AzureMachinePoolMachineSpec spec = new AzureMachinePoolMachineSpec();
    spec.providerID = instance.providerID;
    spec.instanceID = instance.instanceID;
    view.setSpec(spec);
    AzureMachinePoolMachineStatus status = new AzureMachinePoolMachineStatus();
    status.version = instance.version;
    status.provisioningState = instance.provisioningState;
    status.instanceName = instance.instanceName;
    status.latestModelApplied = instance.latestModelApplied;
    status.ready = "Succeeded".equals(instance.provisioningState);
    view.setStatus(status);
    return view;
  }
}
