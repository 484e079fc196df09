package io.clusterapi.machine.planning.deployment;

import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.InPlaceUpdater;
import io.clusterapi.loop.plan.MachineForecast;
import io.clusterapi.machine.planning.set.DeletionOrder;
import io.clusterapi.machine.planning.set.MachineSetController;
import io.clusterapi.machine.planning.set.SetForecast;
import io.clusterapi.machine.planning.state.Deployments;
import io.clusterapi.machine.planning.state.Objects;
import io.clusterapi.machine.planning.state.RolloutReasons;
import io.clusterapi.model.core.Machine;
import io.clusterapi.model.core.MachineDeployment;
import io.clusterapi.model.core.MachineSet;
import io.clusterapi.planning.MachineChange;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The Machines that a MachineDeployment would create, replace or delete. */
public final class DeploymentForecast implements MachineForecast<MachineDeployment> {
  @Override
  public Class<MachineDeployment> type() {
    return MachineDeployment.class;
  }

  @Override
  public List<MachineChange> forecast(MachineDeployment deployment, ClusterSnapshot snapshot) {
    if (Objects.isDeleting(deployment)) {
      return List.of();
    }
    List<MachineSet> sets =
        snapshot.all(MachineSet.class).stream()
            .filter(set -> Objects.isControlledBy(set, deployment) && !Objects.isDeleting(set))
            .sorted(Comparator.comparing(set -> set.getMetadata().getCreationTimestamp()))
            .toList();
    int existing =
        sets.stream().mapToInt(set -> SetForecast.findMachines(set, snapshot).size()).sum();
    String scaling = MachineChange.describeScaling(existing, Deployments.replicas(deployment));
    return Boolean.TRUE.equals(deployment.getSpec().paused)
        ? forecastPaused(deployment, sets, scaling, snapshot)
        : forecastRollout(deployment, sets, existing, scaling, snapshot);
  }

  /** A paused deployment scales, and replaces nothing. */
  private static List<MachineChange> forecastPaused(
      MachineDeployment deployment,
      List<MachineSet> sets,
      String scaling,
      ClusterSnapshot snapshot) {
    Map<String, Integer> replicas = RolloutPlanner.planPaused(deployment, sets).replicas();
    List<MachineChange> changes = new ArrayList<>();
    for (MachineSet set : sets) {
      changes.addAll(
          SetForecast.scale(
              SetForecast.findMachines(set, snapshot),
              replicas.getOrDefault(set.getMetadata().getName(), MachineSetController.desired(set)),
              deletionOrder(deployment),
              scaling,
              snapshot.now()));
    }
    return changes;
  }

  /** All Machines of old sets go. Those that go first get no replacement if there are too many. */
  private static List<MachineChange> forecastRollout(
      MachineDeployment deployment,
      List<MachineSet> sets,
      int existing,
      String scaling,
      ClusterSnapshot snapshot) {
    Optional<MachineSet> current = Deployments.currentSet(deployment, sets, snapshot.now());
    int wanted = Deployments.replicas(deployment);
    int surplus = existing - wanted;
    int replaced = 0;
    String order = deletionOrder(deployment);
    List<MachineChange> changes = new ArrayList<>();
    for (MachineSet set : sets) {
      if (current.filter(candidate -> candidate == set).isPresent()) {
        continue;
      }
      for (Machine machine :
          DeletionOrder.sorted(SetForecast.findMachines(set, snapshot), order, snapshot.now())) {
        String name = machine.getMetadata().getName();
        if (surplus-- > 0) {
          changes.add(MachineChange.deletion(name, scaling));
        } else {
          changes.add(MachineChange.replacement(name, describeOutdated(deployment, set, snapshot)));
          replaced++;
        }
      }
    }
    List<Machine> upToDate =
        current.map(set -> SetForecast.findMachines(set, snapshot)).orElse(List.of());
    changes.addAll(SetForecast.scale(upToDate, wanted - replaced, order, scaling, snapshot.now()));
    return changes;
  }

  private static String describeOutdated(
      MachineDeployment deployment, MachineSet set, ClusterSnapshot snapshot) {
    List<String> reasons = RolloutReasons.of(deployment, set, snapshot.now());
    String text =
        reasons.isEmpty()
            ? "MachineSet "
                + set.getMetadata().getName()
                + " is not the current MachineSet of its MachineDeployment"
            : String.join("; ", reasons);
    if (InPlaceRollout.isEligible(deployment, set, snapshot)) {
      return text + "; " + InPlaceUpdater.IN_PLANS;
    }
    return Deployments.isOnDelete(deployment)
        ? text + "; with the OnDelete strategy, the Machine is replaced only when you delete it"
        : text;
  }

  private static String deletionOrder(MachineDeployment deployment) {
    return deployment.getSpec().deletion == null ? null : deployment.getSpec().deletion.order;
  }
}
