package io.clusterapi.aws.lifecycle;

import io.clusterapi.events.Act;
import io.clusterapi.events.ClusterDesired;
import io.clusterapi.events.InfraClusterObserved;
import io.clusterapi.loop.messaging.Metas;
import io.clusterapi.loop.plan.ClusterPlanner;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.Effect;
import io.clusterapi.model.infrastructure.aws.AWSManagedControlPlane;
import io.clusterapi.provider.lifecycle.InfraPublishing;
import io.clusterapi.provider.lifecycle.LifecycleReason;
import io.clusterapi.provider.managed.ManagedKind;
import io.clusterapi.schemas.Topics;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Publishes an AWSManagedControlPlane as infrastructure too, if its Cluster names it in both
 * references. That is upstream's older form, which has no AWSManagedCluster.
 */
public final class EksAsInfrastructure implements ClusterPlanner {
  private static final String KIND = "AWSManagedControlPlane";

  @Override
  public boolean isAffectedBy(Object change) {
    return change instanceof AWSManagedControlPlane || change instanceof ClusterDesired;
  }

  @Override
  public List<Effect> plan(ClusterSnapshot snapshot) {
    Optional<AWSManagedControlPlane> plane =
        snapshot
            .view(ClusterDesired.class)
            .map(ClusterDesired::getInfrastructureRef)
            .filter(reference -> reference.getKind().equals(KIND))
            .flatMap(
                reference -> snapshot.named(AWSManagedControlPlane.class, reference.getName()));
    String topic = Topics.INFRACLUSTER_OBSERVED.name();
    List<Effect> effects = new ArrayList<>();
    for (InfraClusterObserved published : snapshot.views(InfraClusterObserved.class)) {
      String name = published.getMeta().getName();
      if (published.getMeta().getKind().equals(KIND)
          && plane.filter(found -> found.getMetadata().getName().equals(name)).isEmpty()) {
        effects.add(new Effect.Retract(topic, InfraClusterObserved.class, KIND, name));
      }
    }
    plane.ifPresent(found -> effects.add(new Effect.Publish(topic, observed(found, snapshot))));
    return effects;
  }

  private static InfraClusterObserved observed(
      AWSManagedControlPlane plane, ClusterSnapshot snapshot) {
    Act act =
        Act.newBuilder()
            .setReason(LifecycleReason.AdoptedByCluster.name())
            .setMessage(
                "Cluster %s references this object as its infrastructure"
                    .formatted(snapshot.cluster()))
            .build();
    InfraClusterObserved observed =
        (InfraClusterObserved)
            InfraPublishing.cluster(AWSManagedControlPlane.class, "aws")
                .observed()
                .map(plane, Metas.identity(plane, snapshot.cluster()), List.of(act));
    observed.setControlPlaneEndpoint(ManagedKind.endpoint(plane));
    return observed;
  }
}
