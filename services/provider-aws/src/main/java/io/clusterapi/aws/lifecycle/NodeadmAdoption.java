package io.clusterapi.aws.lifecycle;

import io.clusterapi.events.ClusterDesired;
import io.clusterapi.events.MachineDesired;
import io.clusterapi.events.Meta;
import io.clusterapi.events.PoolInstancesDesired;
import io.clusterapi.events.Reference;
import io.clusterapi.loop.plan.ClusterPlanner;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.Effect;
import io.clusterapi.loop.plan.PoolConfigs;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.infrastructure.aws.NodeadmConfig;
import io.clusterapi.planning.Note;
import io.clusterapi.provider.lifecycle.Marks;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Gives a NodeadmConfig to the Machine or MachinePool that refers to it. */
public final class NodeadmAdoption implements ClusterPlanner {
  @Override
  public boolean isAffectedBy(Object change) {
    return (change instanceof NodeadmConfig config && !isOfMachine(config))
        || change instanceof ClusterDesired
        || (change instanceof MachineDesired machine && isNodeadm(machine.getBootstrapRef()))
        || (change instanceof PoolInstancesDesired pool && !names(pool).isEmpty());
  }

  private static boolean isOfMachine(NodeadmConfig config) {
    return !Marks.deleting(config)
        && Marks.label(config, Marks.CLUSTER_NAME).isPresent()
        && Marks.owner(config, "Machine").isPresent();
  }

  static boolean isNodeadm(Reference reference) {
    return reference != null && reference.getKind().equals(NodeadmController.KIND);
  }

  /** The names of the NodeadmConfigs that the pool uses. */
  static List<String> names(PoolInstancesDesired pool) {
    return PoolConfigs.namesOfKind(NodeadmController.KIND, pool);
  }

  @Override
  public List<Effect> plan(ClusterSnapshot snapshot) {
    Optional<ClusterDesired> cluster =
        snapshot.view(ClusterDesired.class).filter(found -> !found.getPaused());
    if (cluster.isEmpty()) {
      return List.of();
    }
    Map<String, Meta> users = new TreeMap<>();
    for (PoolInstancesDesired pool : snapshot.views(PoolInstancesDesired.class)) {
      names(pool).forEach(name -> users.putIfAbsent(name, pool.getMeta()));
    }
    snapshot.views(MachineDesired.class).stream()
        .filter(machine -> isNodeadm(machine.getBootstrapRef()))
        .forEach(
            machine -> users.putIfAbsent(machine.getBootstrapRef().getName(), machine.getMeta()));
    List<Effect> effects = new ArrayList<>();
    users.forEach((name, user) ->
        snapshot
            .sharedNamed(NodeadmConfig.class, name)
            .filter(config -> isAdoptable(config, user))
            .ifPresent(config -> effects.add(adopt(config, user, snapshot))));
    return Collections.unmodifiableList(effects);
  }

  /** A MachinePool from a backup has a new UID, and takes over from the owner of its name. */
  private static boolean isAdoptable(NodeadmConfig config, Meta user) {
    return !Marks.deleting(config)
        && !(Marks.ownedBy(config, user.getUid())
            && Marks.label(config, Marks.CLUSTER_NAME).isPresent())
        && config.getMetadata().getOwnerReferences().stream()
            .filter(owner -> Boolean.TRUE.equals(owner.getController()))
            .allMatch(owner ->
                owner.getKind().equals(user.getKind())
                    && owner.getName().equals(user.getName())
                    && (user.getKind().equals(NodeadmController.POOL)
                        || owner.getUid().equals(user.getUid())));
  }

  private static Effect adopt(NodeadmConfig config, Meta user, ClusterSnapshot snapshot) {
    NodeadmConfig next = Mapper.copy(config, NodeadmConfig.class);
    Marks.label(next, Marks.CLUSTER_NAME, snapshot.cluster());
    next.getMetadata()
        .setOwnerReferences(
            List.of(
                controller(user.getApiVersion(), user.getKind(), user.getName(), user.getUid())));
    return new Effect.Update(
        next,
        Note.of(
            NodeadmReason.BootstrapRequested,
            "%s %s references this NodeadmConfig",
            user.getKind(),
            user.getName()));
  }

  static OwnerReference controller(String apiVersion, String kind, String name, String uid) {
    return new OwnerReferenceBuilder()
        .withApiVersion(apiVersion)
        .withKind(kind)
        .withName(name)
        .withUid(uid)
        .withController(true)
        .withBlockOwnerDeletion(true)
        .build();
  }
}
