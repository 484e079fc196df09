package io.clusterapi.provider.lifecycle;

import io.clusterapi.events.Act;
import io.clusterapi.events.ConditionStatus;
import io.clusterapi.events.Meta;
import io.clusterapi.events.PoolInstance;
import io.clusterapi.events.PoolInstancesObserved;
import io.clusterapi.events.ReportedCondition;
import io.clusterapi.loop.messaging.Metas;
import io.clusterapi.loop.plan.Effect;
import io.clusterapi.model.Mapper;
import io.clusterapi.provider.lifecycle.InfraPoolController.Group;
import io.clusterapi.provider.lifecycle.InfraPoolController.Limits;
import io.clusterapi.provider.lifecycle.InfraPoolController.Obstacle;
import io.clusterapi.schemas.Topics;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.OwnerReference;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** Makes the record that tells machine-svc of an infrastructure pool. */
final class PoolReport {
  private final Meta meta;

  PoolReport(HasMetadata object, OwnerReference owner, String cluster) {
    meta = Metas.identity(object, cluster);
    meta.setOwners(
        List.of(
            io.clusterapi.events.Owner.newBuilder()
                .setApiVersion(owner.getApiVersion())
                .setKind(owner.getKind())
                .setName(owner.getName())
                .setUid(owner.getUid())
                .setController(true)
                .build()));
    meta.setAnnotations(new TreeMap<>());
  }

  void annotate(String key, Object value) {
    meta.getAnnotations().put(key, Mapper.valueToTree(value).toString());
  }

  Effect publish(Optional<Group> group, Limits limits, Optional<Obstacle> obstacle) {
    List<PoolInstance> instances = group.map(Group::instances).orElse(List.of());
    return new Effect.Publish(
        Topics.POOLINSTANCES_OBSERVED.name(),
        PoolInstancesObserved.newBuilder()
            .setMeta(meta)
            .setActs(
                List.of(
                    Act.newBuilder()
                        .setReason(LifecycleReason.InstancesListed.name())
                        .setMessage("the pool has %d instances".formatted(instances.size()))
                        .build()))
            .setCapacity(group.map(Group::capacity).orElse(null))
            .setInstances(instances)
            .setMinSize(limits.minSize())
            .setMaxSize(limits.maxSize())
            .setMaxSurge(limits.maxSurge())
            .setMaxUnavailable(limits.maxUnavailable())
            .setCloudReplaces(limits.cloudReplaces())
            .setReady(
                ReportedCondition.newBuilder()
                    .setType("Ready")
                    .setStatus(obstacle.isEmpty() ? ConditionStatus.TRUE : ConditionStatus.FALSE)
                    .setReason(obstacle.map(Obstacle::reason).orElse("Ready"))
                    .setMessage(obstacle.map(Obstacle::message).orElse(""))
                    .build())
            .build());
  }
}
