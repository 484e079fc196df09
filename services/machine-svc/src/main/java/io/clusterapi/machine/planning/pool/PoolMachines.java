package io.clusterapi.machine.planning.pool;

import io.clusterapi.events.PoolInstance;
import io.clusterapi.events.PoolInstancesObserved;
import io.clusterapi.loop.plan.Effect;
import io.clusterapi.machine.planning.machine.Adoption;
import io.clusterapi.machine.planning.machine.Duplicates;
import io.clusterapi.machine.planning.machine.InPlaceChanges;
import io.clusterapi.machine.planning.machine.MachineConditions;
import io.clusterapi.machine.planning.machine.Machines;
import io.clusterapi.machine.planning.machine.PoolHost;
import io.clusterapi.machine.planning.state.LabelValues;
import io.clusterapi.machine.planning.state.Labels;
import io.clusterapi.machine.planning.state.MachineReason;
import io.clusterapi.machine.planning.state.Objects;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.core.ContractVersionedObjectReference;
import io.clusterapi.model.core.Machine;
import io.clusterapi.model.core.MachinePool;
import io.clusterapi.model.core.MachineSet;
import io.clusterapi.model.core.MachineSetSpec;
import io.clusterapi.model.core.MachineSpec;
import io.clusterapi.model.core.TemplateMetadata;
import io.clusterapi.planning.ChildNames;
import io.clusterapi.planning.Note;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;

/**
 * Keeps one Machine for each instance of a pool. Its infrastructureRef names the infrastructure
 * pool.
 */
public final class PoolMachines {
  /**
   * A cloud's list may be stale, and the deletion of a Machine ends its instance. So an instance
   * must be missing for this long.
   */
  public static final Duration MISSING_GRACE = Duration.ofSeconds(90);

  /**
   * The usual five characters would be equal for two of a thousand instances in one of 30 pools.
   */
  private static final int SUFFIX = 10;

  private PoolMachines() {}

  /** Whether the Machine's deletion has passed the drain and the hooks. */
  static boolean isReleased(Machine machine) {
    return Conditions.reason(MachineConditions.conditions(machine), "Deleting")
        .equals(MachineReason.WaitingForInfrastructureDeletion.name());
  }

  /**
   * Returns the pool's Machines, one for each instance, which follow its template. It adopts those
   * that have lost their owner, and deletes its own {@link Duplicates}.
   */
  static List<Machine> claim(PoolScope scope) {
    MachinePool pool = scope.object();
    InPlaceChanges changes =
        InPlaceChanges.of(asSet(pool), fresh(scope), scope.memory().handedDown());
    scope.remember(scope.memory().withHandedDown(changes.keys()));
    List<Machine> candidates =
        scope.snapshot().all(Machine.class).stream()
            .filter(machine -> Objects.isControlledBy(machine, pool) || isAdoptable(machine, scope))
            .toList();
    Machines controlled = Machines.of(scope.snapshot()).controlledBy(pool);
    Set<String> stale = Set.copyOf(controlled.where(each -> !changes.isAppliedTo(each)).names());
    Map<String, String> versions = findVersionsInPlace(scope);
    boolean asStored = true;
    BinaryOperator<Machine> first = BinaryOperator.minBy(Duplicates.holderFirst(scope.snapshot()));
    Map<String, Machine> holders = new HashMap<>();
    candidates.forEach(machine -> holders.merge(instanceKey(machine), machine, first));
    List<Machine> machines = new ArrayList<>();
    for (Machine machine : candidates) {
      Machine holder = holders.get(instanceKey(machine));
      boolean own = Objects.isControlledBy(machine, pool);
      asStored &= (holder == machine) == own;
      if (holder == machine && own) {
        machines.add(
            stale.contains(machine.getMetadata().getName())
                ? update(machine, changes, scope)
                : followVersion(machine, versions.get(instanceKey(machine)), scope));
      } else if (holder == machine) {
        machines.add(adopt(machine, scope));
      } else if (own) {
        String name = holder.getMetadata().getName();
        delete(
            machine,
            Note.of(MachineReason.Duplicate, "Machine %s has the same instance", name),
            scope);
      }
    }
    scope.count(asStored ? controlled : Machines.of(machines));
    return machines;
  }

  /** Machines without a providerID share no instance. */
  private static String instanceKey(Machine machine) {
    String id = machine.getSpec().providerID;
    return id == null ? machine.getMetadata().getUid() : id;
  }

  private static Machine adopt(Machine machine, PoolScope scope) {
    Machine adopted = Adoption.adoptedCopy(machine, scope.object(), Machine.class);
    scope.effect(
        new Effect.Update(
            adopted,
            Note.of(
                MachineReason.Adopted,
                "MachinePool %s adopts the Machine, which represents one of its instances",
                scope.name())));
    return adopted;
  }

  private static Machine update(Machine machine, InPlaceChanges changes, PoolScope scope) {
    Machine next = Mapper.copy(machine, Machine.class);
    changes.applyTo(next);
    scope.effect(
        new Effect.Update(
            next,
            Note.of(
                MachineReason.TemplateChanged,
                "updating the Machine in place to match MachinePool %s",
                scope.name())));
    return next;
  }

  /** The versions of the instances that a managed service upgrades in place, by providerID. */
  private static Map<String, String> findVersionsInPlace(PoolScope scope) {
    Map<String, String> versions = new HashMap<>();
    scope.terms().flatMap(_ -> scope.group()).stream()
        .flatMap(group -> group.getInstances().stream())
        .filter(instance -> !instance.getVersion().isEmpty())
        .forEach(instance -> versions.put(instance.getProviderId(), instance.getVersion()));
    return versions;
  }

  private static Machine followVersion(Machine machine, String version, PoolScope scope) {
    if (version == null
        || version.equals(machine.getSpec().version)
        || Objects.isDeleting(machine)) {
      return machine;
    }
    Machine next = Mapper.copy(machine, Machine.class);
    next.getSpec().version = version;
    scope.effect(
        new Effect.Update(
            next,
            Note.of(
                MachineReason.InstanceUpgraded,
                "the cloud has upgraded the instance to %s",
                version)));
    return next;
  }

  private static boolean isAdoptable(Machine machine, PoolScope scope) {
    return PoolHost.refersTo(machine, scope.template().infrastructureRef)
        && machine.getSpec().providerID != null
        && Objects.controller(machine).isEmpty()
        && !Objects.isDeleting(machine)
        && scope.report().isPresent();
  }

  /**
   * Creates the Machines of new instances, and deletes those of ended instances.
   *
   * @return the existing Machines that stay and whose instances are listed
   */
  static List<Machine> followInstances(List<Machine> machines, PoolScope scope) {
    if (scope.group().isEmpty()) {
      return List.of();
    }
    Map<String, PoolInstance> instances = new HashMap<>();
    scope
        .group()
        .get()
        .getInstances()
        .forEach(instance -> instances.put(instance.getProviderId(), instance));
    List<Machine> listed = new ArrayList<>();
    Map<String, Long> missingSince = new TreeMap<>();
    for (Machine machine : machines) {
      String id = String.valueOf(machine.getSpec().providerID);
      PoolInstance instance = instances.get(id);
      if (Objects.isDeleting(machine)) {
        continue;
      }
      if (instance == null
          ? isMissingForGood(id, missingSince, scope)
          : instance.getTerminating()) {
        delete(
            machine,
            Note.of(MachineReason.InstanceEnded, "instance %s has left the instance group", id),
            scope);
      } else if (instance != null) {
        listed.add(machine);
      }
    }
    scope.remember(scope.memory().withMissingSince(missingSince));
    createMissing(machines, scope);
    return Collections.unmodifiableList(listed);
  }

  /**
   * Creates a Machine for each instance that has none and is not ending.
   *
   * @return whether it created any
   */
  static boolean createMissing(List<Machine> machines, PoolScope scope) {
    Set<String> known = new HashSet<>();
    machines.forEach(machine -> known.add(machine.getSpec().providerID));
    List<PoolInstance> missing =
        scope.group().stream()
            .flatMap(group -> group.getInstances().stream())
            .filter(
                instance -> !instance.getTerminating() && !known.contains(instance.getProviderId()))
            .toList();
    for (PoolInstance instance : missing) {
      scope.effect(
          new Effect.Create(
              machine(instance, scope),
              Note.of(
                  MachineReason.InstanceStarted,
                  "MachinePool %s has the new instance %s",
                  scope.name(),
                  instance.getProviderId())));
    }
    return !missing.isEmpty();
  }

  /**
   * Whether another pool has taken over the infrastructure pool, and has no Machine yet for the
   * instance of one of these. Once it has, they are {@link Duplicates}, whose Nodes are not
   * drained.
   */
  static boolean awaitsSuccessors(List<Machine> machines, PoolScope scope) {
    ContractVersionedObjectReference infrastructure = scope.template().infrastructureRef;
    MachinePool pool = scope.object();
    Set<String> open = new HashSet<>();
    scope
        .snapshot()
        .view(PoolInstancesObserved.class, infrastructure.kind, infrastructure.name)
        .filter(report ->
            report.getMeta().getOwners().stream()
                .noneMatch(owner -> owner.getName().equals(scope.name())))
        .ifPresent(report -> report.getInstances().forEach(one -> open.add(one.getProviderId())));
    if (open.isEmpty()) {
      return false;
    }
    scope.snapshot().all(Machine.class).stream()
        .filter(machine -> !Objects.isControlledBy(machine, pool))
        .forEach(machine -> open.remove(machine.getSpec().providerID));
    return machines.stream().anyMatch(machine -> open.contains(machine.getSpec().providerID));
  }

  private static boolean isMissingForGood(
      String id, Map<String, Long> missingSince, PoolScope scope) {
    long now = scope.now().toEpochMilli();
    // A later time means that the clock was set back.
    long since = Math.min(now, scope.memory().missingSince().getOrDefault(id, now));
    missingSince.put(id, since);
    Instant due = Instant.ofEpochMilli(since).plus(MISSING_GRACE);
    if (scope.now().isBefore(due)) {
      scope.wakeAt(due);
      return false;
    }
    return true;
  }

  static void delete(Machine machine, Note because, PoolScope scope) {
    if (!Objects.isDeleting(machine)) {
      scope.effect(new Effect.Delete(machine, because));
    }
  }

  private static Machine machine(PoolInstance instance, PoolScope scope) {
    String id = instance.getProviderId();
    Machine machine = fresh(scope);
    machine.getMetadata().setName(ChildNames.child(scope.name(), SUFFIX, scope.uid(), id));
    MachineSpec spec = machine.getSpec();
    spec.providerID = id;
    spec.version = instance.getVersion().isEmpty() ? null : instance.getVersion();
    spec.failureDomain = instance.getFailureDomain().isEmpty() ? null : instance.getFailureDomain();
    return machine;
  }

  /** A Machine of the pool's template, without a name and an instance. */
  private static Machine fresh(PoolScope scope) {
    MachinePool pool = scope.object();
    TemplateMetadata metadata = pool.getSpec().template.metadata;
    Map<String, String> labels =
        new HashMap<>(metadata == null || metadata.labels == null ? Map.of() : metadata.labels);
    labels.put(Labels.CLUSTER, pool.getSpec().clusterName);
    labels.put(Labels.POOL, LabelValues.of(scope.name()));
    labels.remove(Labels.CONTROL_PLANE);
    MachineSpec spec = Mapper.value(Mapper.valueToTree(scope.template()), MachineSpec.class);
    // The bootstrap data is the pool's. No Machine may discard it.
    spec.bootstrap = new MachineSpec.Bootstrap();
    spec.bootstrap.dataSecretName = "";
    if (spec.deletion == null) {
      spec.deletion = new MachineSpec.Deletion();
    }
    if (spec.deletion.nodeDeletionTimeoutSeconds == null) {
      spec.deletion.nodeDeletionTimeoutSeconds = 10;
    }
    Machine machine = new Machine();
    machine.setMetadata(
        new ObjectMetaBuilder()
            .withNamespace(pool.getMetadata().getNamespace())
            .withLabels(labels)
            .withAnnotations(
                new HashMap<>(
                    metadata == null || metadata.annotations == null
                        ? Map.of()
                        : metadata.annotations))
            .withFinalizers(Labels.MACHINE_FINALIZER)
            .withOwnerReferences(Objects.controllerReference(pool))
            .build());
    machine.setSpec(spec);
    return machine;
  }

  /**
   * The pool's metadata and template as a MachineSet, for the rules that both kinds share. It is
   * never stored.
   */
  private static MachineSet asSet(MachinePool pool) {
    MachineSet set = new MachineSet();
    set.setMetadata(pool.getMetadata());
    set.setSpec(new MachineSetSpec());
    set.getSpec().clusterName = pool.getSpec().clusterName;
    set.getSpec().template = pool.getSpec().template;
    return set;
  }

  /** The set by which the preflight checks judge new instances of this version. */
  static MachineSet asJoining(String version, PoolScope scope) {
    MachineSet set = Mapper.copy(asSet(scope.object()), MachineSet.class);
    set.getSpec().template.spec.version = version;
    if (scope.terms().isPresent()) {
      set.getSpec().template.spec.bootstrap.configRef = null;
      // The provider compares the running versions, since its control plane may wait for this pool.
      String skipped = Objects.annotation(set, Labels.SKIP_PREFLIGHT).orElse("");
      Objects.setAnnotation(set, Labels.SKIP_PREFLIGHT, skipped + ",ControlPlaneIsStable");
    }
    return set;
  }
}
