package io.clusterapi.machine.planning.pool;

import io.clusterapi.events.PoolInstance;
import io.clusterapi.machine.planning.machine.MachineTraits;
import io.clusterapi.machine.planning.machine.Machines;
import io.clusterapi.machine.planning.set.DeletionOrder;
import io.clusterapi.machine.planning.set.MachineBatch;
import io.clusterapi.machine.planning.set.Remediation;
import io.clusterapi.machine.planning.state.MachineReason;
import io.clusterapi.model.core.Machine;
import io.clusterapi.planning.Note;
import io.clusterapi.rollout.PoolTerms;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Chooses the size of a pool's group, and the Machines to delete: unhealthy, surplus and outdated
 * ones. The cloud replaces a released instance if the group is then below its size.
 */
final class PoolScaling {
  private final PoolScope scope;
  private final List<Machine> machines;
  private final List<Machine> staying;
  private final List<String> failing;
  private final boolean held;
  private final boolean newestFirst;
  private final Set<String> outdated = new HashSet<>();

  /**
   * @param machines all Machines of the pool
   * @param listed those that are not being deleted and have an instance
   * @param failing the failed preflight checks. While there are any, no instance is added or
   *     replaced.
   * @param held whether only the replacements that have begun go on
   * @param newestFirst whether the rollout corrects a failed change, whose Machines are the newest
   */
  PoolScaling(
      PoolScope scope,
      List<Machine> machines,
      List<Machine> listed,
      List<String> failing,
      boolean held,
      boolean newestFirst) {
    this.newestFirst = newestFirst;
    this.held = held;
    this.scope = scope;
    this.machines = machines;
    this.staying = new ArrayList<>(listed);
    this.failing = failing;
    scope
        .group()
        .filter(group ->
            !group.getCloudReplaces()
                && group.getMaxSurge() + group.getMaxUnavailable() > 0
                && failing.isEmpty())
        .ifPresent(group ->
            group.getInstances().stream()
                .filter(PoolInstance::getOutdated)
                .forEach(instance -> outdated.add(instance.getProviderId())));
    if (failing.isEmpty()) {
      listed.stream()
          .filter(new PoolRefresh(scope)::outdates)
          .forEach(machine -> outdated.add(machine.getSpec().providerID));
    }
  }

  /**
   * @return why missing instances are not requested yet
   */
  List<String> plan() {
    remediate();
    if (scope.group().filter(group -> !group.getCloudReplaces()).isPresent()) {
      deleteSurplus();
      deleteOutdated();
    }
    return requestCapacity();
  }

  private void remediate() {
    if (!scope.counted().any(MachineTraits::hasMark)) {
      return;
    }
    List<String> obstacles =
        isReimaging() ? List.of("The cloud is upgrading the instances of the pool") : failing;
    for (Machine machine : List.copyOf(staying)) {
      if (Remediation.hasRecovered(machine)) {
        Remediation.clearMark(machine, scope);
      } else if (Remediation.isMarked(machine) && obstacles.isEmpty()) {
        Remediation.replace(machine, scope);
        staying.remove(machine);
      } else if (Remediation.isMarked(machine)) {
        Remediation.defer(machine, obstacles, scope);
      }
    }
  }

  /**
   * A Node that the cloud reimages looks lost. Its repair would later end a healthy, undrained
   * Node.
   */
  private boolean isReimaging() {
    return scope.group().stream()
        .flatMap(group -> group.getInstances().stream())
        .anyMatch(instance -> instance.getState().equals(PoolTerms.UPGRADING));
  }

  private void deleteSurplus() {
    int wanted = scope.wanted();
    // Outdated Machines leave by the rollout's limits, unless they alone are too many.
    deleteBeyond(wanted, staying.stream().filter(this::isOutdated).toList());
    deleteBeyond(wanted, staying.stream().filter(machine -> !isOutdated(machine)).toList());
    deleteBeyond(wanted + surge(), List.copyOf(staying));
  }

  private void deleteBeyond(int count, List<Machine> candidates) {
    if (candidates.size() <= count) {
      return;
    }
    Note because =
        Note.of(
            MachineReason.ScalingDown,
            "MachinePool %s has %d Machines, but needs %d",
            scope.name(),
            staying.size(),
            scope.wanted());
    DeletionOrder.sorted(candidates, "Oldest", scope.now()).stream()
        .limit(candidates.size() - count)
        .forEach(machine -> delete(machine, because));
  }

  /** Unavailable Machines go first. New Machines that are not available yet make no room. */
  private void deleteOutdated() {
    List<Machine> old = staying.stream().filter(this::isOutdated).toList();
    if (old.isEmpty()) {
      return;
    }
    long replacements =
        staying.stream()
            .filter(machine -> !isOutdated(machine) && DeletionOrder.isAvailable(machine))
            .count();
    long room = old.size() + replacements - (scope.wanted() - (held ? 0 : maxUnavailable(scope)));
    if (room <= 0) {
      return;
    }
    DeletionOrder.sorted(old, newestFirst ? "Newest" : "Oldest", scope.now()).stream()
        .sorted(Comparator.comparing(DeletionOrder::isAvailable))
        .limit(room)
        .forEach(machine ->
            delete(
                machine,
                Note.of(
                    MachineReason.RollingOut,
                    "MachinePool %s replaces the outdated instance",
                    scope.name())));
  }

  /**
   * The size of an autoscaled group is not ours to raise, so its rollout must take an instance away
   * first.
   */
  static int maxUnavailable(PoolScope scope) {
    return scope
        .report()
        .map(limits -> Math.max(limits.getMaxUnavailable(), scope.isAutoscaled() ? 1 : 0))
        .orElse(0);
  }

  private int surge() {
    int old = (int) staying.stream().filter(this::isOutdated).count();
    int left = held ? Math.min(old, Math.max(0, staying.size() - scope.wanted())) : old;
    return scope.isAutoscaled()
        ? 0
        : scope.group().map(group -> Math.min(group.getMaxSurge(), left)).orElse(0);
  }

  private List<String> requestCapacity() {
    int capacity = scope.wanted() + surge();
    List<String> blocked = new ArrayList<>();
    if (scope.isAutoscaled() && scope.group().isPresent()) {
      scope.remember(scope.memory().withCapacity(capacity));
      return blocked;
    }
    if (!failing.isEmpty()) {
      capacity = Math.min(capacity, Math.max(scope.memory().capacity(), staying.size()));
      blocked.addAll(failing);
    } else if (capacity > machines.size() && scope.terms().isEmpty()) {
      // A managed service may have made the whole pool with its cluster, and a batch would shrink
      // it.
      MachineBatch batch =
          MachineBatch.next(
              capacity - machines.size(), scope.counted(), Machines.of(scope.snapshot()));
      capacity = machines.size() + batch.size();
      batch
          .limit()
          .filter(MachineBatch.Limit::countsOtherSets)
          .ifPresent(limit -> {
            blocked.add(limit.message());
            scope.wakeAfter(MachineBatch.RECHECK);
          });
    }
    scope.remember(scope.memory().withCapacity(capacity));
    return blocked;
  }

  private boolean isOutdated(Machine machine) {
    return outdated.contains(machine.getSpec().providerID);
  }

  private void delete(Machine machine, Note because) {
    PoolMachines.delete(machine, because, scope);
    staying.removeIf(other -> other == machine);
  }
}
