package io.clusterapi.machine.planning.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.events.DeprovisionMachine;
import io.clusterapi.events.DiscardBootstrap;
import io.clusterapi.loop.runtime.TestCluster.Reconciliation;
import io.clusterapi.machine.planning.World;
import io.clusterapi.model.core.Machine;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** How the host of a Machine that is deleted is given back, and how long it is waited for. */
class HostReturnTest {
  private final World world = new World();

  @AfterEach
  void noPlannerFailed() {
    assertThat(world.cluster.faults()).isEmpty();
  }

  /** As when the command is among the dead letters, or was dropped by a fault of its provider. */
  @Test
  void aHostThatIsNotBeingDeletedIsGivenBackAgainAndMoreSeldomEachTime() {
    Machine machine = world.cluster.put(World.standalone("m"));
    world.cluster.reconcile();
    world.bootstrapReady("m");
    world.cluster.reconcile();
    world.hostReady("m");
    world.cluster.reconcile();
    world.cluster.delete(machine);
    Set<String> ids = new HashSet<>(returned());
    for (int minutes : new int[] {1, 1, 2, 4}) {
      world.cluster.advance(Duration.ofMinutes(minutes).minusSeconds(1));
      assertThat(returned()).isEmpty();
      world.cluster.advance(Duration.ofSeconds(1));
      ids.addAll(returned());
    }
    assertThat(ids).as("ids of commands").hasSize(5);
    world.hostLeaving("m");
    world.cluster.advance(Duration.ofHours(1));
    assertThat(returned()).as("once it is being deleted").isEmpty();
  }

  /** Else a command that comes late would take them from the next Machine of that name. */
  @Test
  void hostAndConfigurationAreGivenBackInTheNameOfTheMachineThatHadThem() {
    Machine machine = world.cluster.put(World.standalone("m"));
    world.cluster.reconcile();
    world.bootstrapReady("m");
    world.cluster.reconcile();
    world.hostReady("m");
    world.cluster.reconcile();
    world.cluster.delete(machine);
    String uid = machine.getMetadata().getUid();
    assertThat(world.cluster.reconcile().sent(DeprovisionMachine.class))
        .extracting(DeprovisionMachine::getMachineUid)
        .containsExactly(uid);
    world.hostGone("m");
    assertThat(world.cluster.reconcile().sent(DiscardBootstrap.class))
        .extracting(DiscardBootstrap::getMachineUid)
        .containsExactly(uid);
  }

  /** Else a host whose Node took a day to be drained would be paid for another day. */
  @Test
  void howLongTheDrainTookDoesNotDelayGivingTheHostBackAgain() {
    world.cluster.put(World.standalone("m"));
    world.settle();
    world.cluster.delete(world.machine("m"));
    String drain = world.cluster.reconcile().begun().getFirst();
    world.cluster.advance(Duration.ofDays(1));
    world.cluster.succeed(drain, NodeDrain.DETACHED);
    Reconciliation first = world.cluster.reconcile();
    assertThat(ids(first)).hasSize(1);
    assertThat(first.nextWake()).contains(world.cluster.now().plus(Duration.ofMinutes(1)));
    for (int minutes : new int[] {1, 1, 2}) {
      world.cluster.advance(Duration.ofMinutes(minutes).minusSeconds(1));
      assertThat(returned()).isEmpty();
      world.cluster.advance(Duration.ofSeconds(1));
      assertThat(returned()).hasSize(1);
    }
  }

  /** The ids of the commands that give it back; one that is seen twice would be dropped. */
  private List<String> returned() {
    return ids(world.cluster.reconcile());
  }

  private static List<String> ids(Reconciliation result) {
    return result.sent(DeprovisionMachine.class).stream().map(DeprovisionMachine::getId).toList();
  }

  @Test
  void aHostThatWasAskedForAndNeverHeardOfIsGivenBackAndWaitedForAWhile() {
    Machine machine = world.cluster.put(World.standalone("m"));
    world.cluster.reconcile();
    world.bootstrapReady("m");
    world.cluster.reconcile();
    world.cluster.delete(machine);
    world.reconcile();
    assertThat(world.story).containsExactly("deprovision m");
    assertThat(world.machines()).hasSize(1);
    world.cluster.advance(Duration.ofSeconds(10));
    world.settle();
    assertThat(world.machines()).isEmpty();
  }

  @Test
  void aHostThatWasNeverHeardOfIsWaitedForNoLongerWhenTheClockIsSetBack() {
    Machine machine = world.cluster.put(World.standalone("m"));
    world.cluster.reconcile();
    world.bootstrapReady("m");
    world.cluster.reconcile();
    world.cluster.delete(machine);
    world.reconcile();
    world.cluster.advance(Duration.ofHours(-1));
    Reconciliation result = world.reconcile();
    assertThat(result.nextWake()).contains(world.cluster.now().plusSeconds(10));
    world.cluster.advance(Duration.ofSeconds(10));
    world.settle();
    assertThat(world.machines()).isEmpty();
  }
}
