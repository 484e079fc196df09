package io.clusterapi.machine.planning.deployment;

import io.clusterapi.events.DeletionStage;
import io.clusterapi.events.WorkloadObserved;
import io.clusterapi.loop.runtime.TestCluster.Reconciliation;
import io.clusterapi.machine.planning.World;
import io.clusterapi.machine.planning.machine.MachineConditions;
import io.clusterapi.machine.planning.set.MachineSetController;
import io.clusterapi.machine.planning.set.RemediationTest;
import io.clusterapi.machine.planning.state.Deployments;
import io.clusterapi.machine.planning.state.Objects;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.core.Machine;
import io.clusterapi.model.core.MachineDeployment;
import io.clusterapi.model.core.MachineSet;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;

/** One MachineDeployment with a health check, and what happens to it in one seeded run. */
final class RolloutRun {
  private final World world = new World();
  private final long seed;
  private final Random random;
  private final int surge;
  private final int unavailable;
  private final List<String> events = new ArrayList<>();
  private final Set<String> made = new HashSet<>();
  private final boolean checked;
  private int left;

  /** A user scaled or deleted something, or a Node got sick. */
  private boolean disturbed;

  private int version = 1;

  RolloutRun(long seed, long uidSeed) {
    world.cluster.seedUids(uidSeed);
    this.seed = seed;
    random = new Random(seed);
    surge = random.nextInt(4);
    unavailable = surge == 0 ? 1 + random.nextInt(3) : random.nextInt(4);
    left = 1 + random.nextInt(4);
    world.cluster.publish(
        WorkloadObserved.newBuilder()
            .setMeta(World.meta("Cluster", World.CLUSTER, World.CLUSTER_UID, null))
            .setConnected(true)
            .setLastProbeSuccess(world.cluster.now())
            .build());
    world.cluster(null, DeletionStage.NONE, true);
    checked = seed % 3 == 0;
    if (checked) {
      world.apply(
          RemediationTest.check(
              "\"checks\":{\"unhealthyNodeConditions\":[{\"type\":\"Ready\",\"status\":\"False\",\"timeoutSeconds\":300}]}"));
    }
    world.apply(World.deployment(random.nextInt(5), World.rolling(surge, unavailable)));
  }

  /** The planners take a turn, and must stay within the limits. */
  boolean plan() {
    List<Machine> before = world.machines();
    Map<String, Integer> sizes = new HashMap<>(sizes());
    // A set that is scaled up again while its Machines leave adds none up to their number.
    world.sets().forEach(set -> sizes.merge(set.getMetadata().getName(), existing(set), Math::max));
    Reconciliation result = world.react();
    List<Machine> after = world.machines();
    int desired = Deployments.replicas(world.deployment());
    Set<String> known = names(before);
    Set<String> created = names(after);
    created.removeAll(known);
    check(created.stream().noneMatch(made::contains), "made a Machine twice");
    made.addAll(created);
    // A set replaces a Machine that was lost, whatever else goes on.
    boolean grown =
        sizes().entrySet().stream()
            .anyMatch(set -> set.getValue() > sizes.getOrDefault(set.getKey(), 0));
    check(!grown || total() <= desired + surge, "grew beyond maxSurge to " + total());
    check(disturbed || after.size() <= desired + surge, after.size() + " Machines");
    long given = given(before, after);
    check(
        given == 0 || available(after) >= desired - unavailable,
        "deleted %d available Machines, which leaves %d".formatted(given, available(after)));
    return !result.isIdle();
  }

  private void check(boolean holds, String problem) {
    if (!holds) {
      throw new AssertionError(
          "seed %d: %s; maxSurge %d, maxUnavailable %d, replicas %d, events %s"
              .formatted(
                  seed,
                  problem,
                  surge,
                  unavailable,
                  Deployments.replicas(world.deployment()),
                  events));
    }
  }

  /** Wanted replicas by MachineSet. */
  private Map<String, Integer> sizes() {
    return world.sets().stream()
        .filter(set -> !Objects.isDeleting(set))
        .collect(
            Collectors.toMap(set -> set.getMetadata().getName(), MachineSetController::desired));
  }

  /** Machines there are, and those that sets are still to make. */
  private int total() {
    return world.sets().stream()
        .mapToInt(set ->
            Math.max(
                Objects.isDeleting(set) ? 0 : MachineSetController.desired(set), existing(set)))
        .sum();
  }

  private int existing(MachineSet set) {
    return (int)
        world.machines().stream().filter(machine -> Objects.isControlledBy(machine, set)).count();
  }

  /** How many available Machines the planners have begun to delete. */
  private static long given(List<Machine> before, List<Machine> after) {
    Set<String> leaving = names(after.stream().filter(Objects::isDeleting).toList());
    return before.stream()
        .filter(RolloutRun::isAvailable)
        .filter(machine -> leaving.contains(machine.getMetadata().getName()))
        .count();
  }

  boolean answer() {
    if (!world.owes()) {
      return false;
    }
    world.answer(random);
    return true;
  }

  /** Time passes only when nobody has anything else to do. */
  boolean wake() {
    return !world.owes() && left == 0 && world.wake();
  }

  boolean interfere() {
    if (left == 0) {
      return false;
    }
    if (random.nextInt(6) == 0) {
      left--;
      MachineDeployment deployment = world.deployment();
      List<Machine> machines =
          world.machines().stream().filter(one -> !Objects.isDeleting(one)).toList();
      int event = random.nextInt(6);
      events.add(event + "@" + machines.size());
      disturbed |= event >= 3;
      switch (event) {
        case 0, 1 -> deployment.getSpec().template.spec.version = "v1.34." + ++version;
        case 2 -> deployment.getSpec().template.spec.version = "v1.34.0";
        case 3 -> deployment.getSpec().replicas = random.nextInt(5);
        case 4 -> {
          if (!machines.isEmpty()) {
            world.delete(machines.get(random.nextInt(machines.size())));
          }
        }
        default -> {
          // Without a health check nobody would replace it.
          if (checked && !machines.isEmpty()) {
            Machine sick = machines.get(random.nextInt(machines.size()));
            if (sick.getStatus() != null && sick.getStatus().nodeRef != null) {
              world.nodeReady(sick.getMetadata().getName(), false);
            }
          }
        }
      }
      world.apply(deployment);
    }
    return true;
  }

  /** What is not as declared when all is quiet. */
  List<String> problemsAtTheEnd() {
    List<String> problems = new ArrayList<>(world.cluster.faults());
    MachineDeployment deployment = world.deployment();
    String wanted = deployment.getSpec().template.spec.version;
    if (world.machines().size() != Deployments.replicas(deployment)) {
      problems.add(world.machines().size() + " Machines");
    }
    if (!world.machines().stream()
        .allMatch(one -> one.getSpec().version.equals(wanted) && isAvailable(one))) {
      problems.add("Machines of an old version, or not available");
    }
    if (world.sets().size() != 1) {
      problems.add(world.sets().size() + " MachineSets");
    }
    if (!world.cluster.reconcile().isIdle()) {
      problems.add("a planner was not woken by a change that concerns it");
    }
    return problems;
  }

  private static long available(List<Machine> machines) {
    return machines.stream().filter(RolloutRun::isAvailable).count();
  }

  private static boolean isAvailable(Machine machine) {
    return !Objects.isDeleting(machine)
        && Conditions.isTrue(MachineConditions.conditions(machine), "Available");
  }

  private static Set<String> names(List<Machine> machines) {
    return machines.stream()
        .map(machine -> machine.getMetadata().getName())
        .collect(Collectors.toSet());
  }
}
