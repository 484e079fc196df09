package io.clusterapi.cluster.planning.rollout;

import io.clusterapi.events.ControlPlaneDesired;
import io.clusterapi.events.MachineDeploymentDesired;
import io.clusterapi.events.MachinePoolDesired;
import io.clusterapi.events.Meta;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.model.Groups;
import io.clusterapi.rollout.MachineRefresh;
import io.clusterapi.rollout.RolloutReport;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/** The control plane, MachineDeployments and MachinePools whose Machines a refresh can replace. */
final class RefreshOwners {
  /**
   * @param report empty until the owner has answered
   */
  private record Owner(int replicas, boolean paused, Optional<RolloutReport.Refresh> report) {
    Optional<Instant> oldest() {
      return report.filter(_ -> !paused).map(RolloutReport.Refresh::oldest);
    }
  }

  private final Map<String, Owner> owners = new TreeMap<>();

  RefreshOwners(ClusterSnapshot snapshot) {
    snapshot.views(ControlPlaneDesired.class).stream()
        .filter(plane -> plane.getMeta().getKind().equals("KubeadmControlPlane"))
        .forEach(plane -> add(plane.getMeta(), plane.getReplicas()));
    snapshot
        .views(MachineDeploymentDesired.class)
        .forEach(one -> add(one.getMeta(), one.getReplicas()));
    snapshot.views(MachinePoolDesired.class).forEach(one -> add(one.getMeta(), one.getReplicas()));
  }

  private void add(Meta owner, int replicas) {
    if (owner.getDeletedAt() == null) {
      owners.put(
          owner.getKind() + " " + owner.getName(),
          new Owner(
              replicas,
              owner.getAnnotations().containsKey(Groups.CLUSTER + "/paused"),
              RolloutReport.of(owner.getAnnotations()).map(RolloutReport::refresh)));
    }
  }

  Optional<Instant> findOldest() {
    return owners.values().stream()
        .flatMap(owner -> owner.oldest().stream())
        .min(Instant::compareTo);
  }

  /** Those with a Machine from before that time. */
  List<String> olderThan(Instant time) {
    return select(owner -> owner.oldest().filter(time::isAfter).isPresent());
  }

  /** Those that have Machines, or have not said yet that they have none. */
  List<String> all() {
    return select(
        owner -> owner.oldest().isPresent() || (owner.report().isEmpty() && !owner.paused()));
  }

  private List<String> select(Predicate<Owner> which) {
    return owners.keySet().stream().filter(name -> which.test(owners.get(name))).toList();
  }

  int countMachines(List<String> names) {
    return names.stream()
        .filter(owners::containsKey)
        .mapToInt(name -> owners.get(name).replicas())
        .sum();
  }

  boolean haveFinished(MachineRefresh.Order order) {
    return order.owners().stream()
        .filter(owners::containsKey)
        .allMatch(name ->
            owners
                .get(name)
                .report()
                .filter(report ->
                    order.id().equals(report.order()) && report.state() == RolloutReport.State.Done)
                .isPresent());
  }
}
