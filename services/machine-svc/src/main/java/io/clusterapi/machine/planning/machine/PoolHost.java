package io.clusterapi.machine.planning.machine;

import io.clusterapi.events.ConditionStatus;
import io.clusterapi.events.InfraMachineObserved;
import io.clusterapi.events.PoolInstance;
import io.clusterapi.events.PoolInstancesObserved;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.machine.planning.state.Objects;
import io.clusterapi.machine.planning.state.RolloutReasons;
import io.clusterapi.model.core.ContractVersionedObjectReference;
import io.clusterapi.model.core.Machine;
import io.clusterapi.model.core.MachinePool;
import io.clusterapi.rollout.PoolTerms;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.semver4j.Semver;

/**
 * The instance of a pool's Machine, from the report of its provider.
 *
 * @param pool the report that lists the instance
 */
public record PoolHost(PoolInstancesObserved pool, PoolInstance instance) {
  /** Empty for other Machines, and while the instance is not listed. */
  static Optional<PoolHost> of(Machine machine, ClusterSnapshot snapshot) {
    if (!isOfPool(machine)) {
      return Optional.empty();
    }
    ContractVersionedObjectReference reference = machine.getSpec().infrastructureRef;
    return snapshot
        .view(PoolInstancesObserved.class, reference.kind, reference.name)
        .flatMap(pool ->
            pool.getInstances().stream()
                .filter(instance -> instance.getProviderId().equals(machine.getSpec().providerID))
                .findFirst()
                .map(instance -> new PoolHost(pool, instance)));
  }

  /** The instance in the form of any other host. */
  InfraMachineObserved observed(Machine machine) {
    boolean ready = instance.getRunning();
    return InfraMachineObserved.newBuilder()
        .setMeta(pool.getMeta())
        .setProvider("")
        .setMachine(machine.getMetadata().getName())
        .setProvisioned(ready)
        .setProviderId(instance.getProviderId())
        .setAddresses(instance.getAddresses())
        .setFailureDomain(instance.getFailureDomain())
        .setInstanceState(instance.getState())
        .setConditions(
            List.of(
                io.clusterapi.events.Condition.newBuilder()
                    .setType("Ready")
                    .setStatus(ready ? ConditionStatus.TRUE : ConditionStatus.FALSE)
                    .setReason("")
                    .setMessage(ready ? "" : "The instance's state is " + instance.getState())
                    .setLastTransitionTime(Instant.EPOCH)
                    .build()))
        .build();
  }

  /** Why the Machine is not up to date; empty if it is. */
  static List<String> outdated(Machine machine, Optional<PoolHost> host, ClusterSnapshot snapshot) {
    String own = machine.getSpec().version;
    Optional<String> otherVersion =
        Objects.controller(machine)
            .flatMap(owner -> snapshot.named(MachinePool.class, owner.getName()))
            .map(pool -> pool.getSpec().template.spec.version)
            .filter(wanted -> lacksVersion(machine, wanted, snapshot));
    return otherVersion
        .map(wanted -> RolloutReasons.version(own, wanted))
        .or(() ->
            host.filter(found -> found.instance().getOutdated())
                .map(_ ->
                    "the pool's "
                        + machine.getSpec().infrastructureRef.kind
                        + " or bootstrap configuration has changed since this instance was created"))
        .stream()
        .toList();
  }

  /** Whether a pool's Machine still needs this version. A managed service may upgrade beyond it. */
  public static boolean lacksVersion(Machine machine, String wanted, ClusterSnapshot snapshot) {
    String own = machine.getSpec().version;
    if (own == null || own.equals(wanted)) {
      return false;
    }
    ContractVersionedObjectReference reference = machine.getSpec().infrastructureRef;
    return snapshot
        .view(PoolInstancesObserved.class, reference.kind, reference.name)
        .flatMap(pool -> PoolTerms.of(pool.getMeta().getAnnotations()))
        .map(_ -> Semver.coerce(own))
        .filter(running -> running.isGreaterThan(Semver.coerce(wanted)))
        .isEmpty();
  }

  /** Whether a pool controls the Machine. */
  public static boolean isOfPool(Machine machine) {
    return Objects.controller(machine)
        .filter(owner -> owner.getKind().equals("MachinePool"))
        .isPresent();
  }

  public static boolean refersTo(Machine machine, ContractVersionedObjectReference infrastructure) {
    ContractVersionedObjectReference own = machine.getSpec().infrastructureRef;
    return own.kind.equals(infrastructure.kind) && own.name.equals(infrastructure.name);
  }
}
