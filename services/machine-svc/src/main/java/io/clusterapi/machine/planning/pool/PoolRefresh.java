package io.clusterapi.machine.planning.pool;

import io.clusterapi.events.PoolInstance;
import io.clusterapi.events.PoolInstancesObserved;
import io.clusterapi.loop.plan.RefreshGate;
import io.clusterapi.loop.plan.RolloutGate;
import io.clusterapi.model.core.Machine;
import io.clusterapi.rollout.BootedImage;
import io.clusterapi.rollout.ImagePin;
import io.clusterapi.rollout.RefreshStart;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The part of a MachinePool in a refresh. A pool takes none if the cloud replaces its instances, or
 * if its limits allow no replacement.
 */
final class PoolRefresh {
  private final PoolScope scope;
  private final Optional<PoolInstancesObserved> group;
  private final Optional<RefreshStart> start;

  PoolRefresh(PoolScope scope) {
    this.scope = scope;
    this.group =
        scope
            .group()
            .filter(found ->
                !found.getCloudReplaces() && found.getMaxSurge() + found.getMaxUnavailable() > 0);
    this.start = RefreshStart.of(scope.object()).filter(_ -> group.isPresent());
  }

  boolean isOrdered() {
    return start.isPresent();
  }

  boolean outdates(Machine machine) {
    return start.filter(found -> found.outdates(machine)).isPresent();
  }

  /** Those of all Machines that it outdates, with the ones that are outdated for another cause. */
  List<Machine> addOutdated(List<Machine> others, List<Machine> all) {
    return Stream.concat(others.stream(), all.stream().filter(this::outdates)).toList();
  }

  /** Whether a new instance would still boot the previous image. */
  boolean awaitsImage() {
    Optional<Instant> followed =
        group
            .flatMap(found -> BootedImage.Pool.of(found.getMeta().getAnnotations()))
            .map(BootedImage.Pool::pin);
    return isOrdered()
        && followed.isPresent()
        && ImagePin.of(RefreshGate.copyImagePin(scope.snapshot()))
            .filter(pin -> !pin.ended() && followed.get().isBefore(pin.since()))
            .isPresent();
  }

  /** Null if nobody asks, and while the instances are unknown during a refresh. */
  RefreshGate.Facts facts(List<Machine> machines, boolean available) {
    if (!RefreshGate.isAsked(scope.snapshot())
        || (scope.group().isEmpty() && RefreshStart.of(scope.object()).isPresent())) {
      return null;
    }
    if (group.isEmpty()) {
      return RefreshGate.Facts.EXEMPT;
    }
    // The provider does not say why it calls an instance outdated, so the refresh takes all of
    // them.
    boolean outdated =
        isOrdered()
            && (machines.stream().anyMatch(this::outdates)
                || group.get().getInstances().stream().anyMatch(PoolInstance::getOutdated));
    return new RefreshGate.Facts(
        machines.stream()
            .map(machine -> Instant.parse(machine.getMetadata().getCreationTimestamp()))
            .min(Instant::compareTo)
            .orElse(null),
        RolloutGate.Distance.of(outdated, available));
  }
}
