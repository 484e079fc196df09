package io.clusterapi.machine.planning.set;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.loop.persistence.Propagation;
import io.clusterapi.machine.planning.World;
import io.clusterapi.machine.planning.machine.NodeDrain;
import io.clusterapi.machine.planning.machine.PoolHost;
import io.clusterapi.machine.planning.pool.PoolWorld;
import io.clusterapi.machine.planning.state.Objects;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.Owner;
import io.clusterapi.model.core.Machine;
import io.clusterapi.model.core.MachineDrainRule;
import io.clusterapi.model.core.MachineHealthCheck;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Each policy on each kind of the service: only the hosts asked for end, each after its drain. */
class DeletionPolicyTest {
  private final PoolWorld pool = new PoolWorld(2);
  private final World world = pool.world;

  static Stream<Arguments> deletions() {
    List<Arguments> all = new ArrayList<>();
    for (Kind kind : Kinds.ownedBy(Owner.MACHINE)) {
      for (Propagation policy : Propagation.values()) {
        all.add(Arguments.of(kind, policy, false));
        policy.finalizer().ifPresent(_ -> all.add(Arguments.of(kind, policy, true)));
      }
    }
    return all.stream();
  }

  @ParameterizedTest(name = "{0} {1}, by a preset finalizer: {2}")
  @MethodSource("deletions")
  void noHostEndsThatNobodyAskedToEnd(Kind kind, Propagation policy, boolean preset) {
    declareOneOfEachKind();
    assertThat(world.cluster.all(kind.type())).as("declare a %s in this test", kind).isNotEmpty();
    HasMetadata target =
        Mapper.fromTree(Mapper.toTree(world.cluster.all(kind.type()).getFirst()), kind.type());
    String uid = target.getMetadata().getUid();
    List<Machine> before = world.machines();
    Set<String> doomed =
        policy == Propagation.ORPHAN && kind.orphanable() ? Set.of(uid) : withDependants(uid);
    List<Machine> asked =
        before.stream().filter(machine -> doomed.contains(machine.getMetadata().getUid())).toList();

    if (preset) {
      Objects.addFinalizer(target, policy.finalizer().orElseThrow());
      world.apply(target);
    }
    world.delete(target, preset ? Propagation.BACKGROUND : policy);
    pool.settle();

    assertThat(world.cluster.all(kind.type()))
        .noneMatch(left -> left.getMetadata().getUid().equals(uid));
    assertThat(before.stream().filter(this::hasEnded).map(DeletionPolicyTest::host))
        .containsExactlyInAnyOrderElementsOf(asked.stream().map(DeletionPolicyTest::host).toList());
    assertThat(world.story)
        .filteredOn(line -> line.startsWith("begin " + NodeDrain.PODS))
        .hasSameSizeAs(asked);
  }

  private void declareOneOfEachKind() {
    world.apply(World.deployment(2, World.rolling(1, 0)));
    world.apply(World.standalone("alone"));
    world.apply(
        World.read(
            """
            {"apiVersion":"cluster.x-k8s.io/v1beta2","kind":"MachineHealthCheck","metadata":{"name":"check"},
             "spec":{"clusterName":"c1","selector":{"matchLabels":{"cluster.x-k8s.io/pool-name":"mp"}}}}
            """,
            MachineHealthCheck.class));
    world.apply(
        World.read(
            """
            {"apiVersion":"cluster.x-k8s.io/v1beta2","kind":"MachineDrainRule",
             "metadata":{"name":"rule","labels":{"cluster.x-k8s.io/cluster-name":"c1"}},
             "spec":{"drain":{"behavior":"Skip"}}}
            """,
            MachineDrainRule.class));
    pool.settle();
    assertThat(world.available()).isEqualTo(5);
  }

  private Set<String> withDependants(String uid) {
    Set<String> uids = new HashSet<>(Set.of(uid));
    for (Kind kind : Kinds.ownedBy(Owner.MACHINE)) {
      for (HasMetadata object : world.cluster.all(kind.type())) {
        if (Objects.controller(object).filter(owner -> owner.getUid().equals(uid)).isPresent()) {
          uids.addAll(withDependants(object.getMetadata().getUid()));
        }
      }
    }
    return uids;
  }

  private boolean hasEnded(Machine machine) {
    return PoolHost.isOfPool(machine)
        ? !pool.instances.containsKey(host(machine))
        : world.story.contains("deprovision " + machine.getSpec().infrastructureRef.name);
  }

  private static String host(Machine machine) {
    return machine.getSpec().providerID;
  }
}
