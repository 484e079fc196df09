package io.clusterapi.machine.planning.machine;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.events.Condition;
import io.clusterapi.events.ConditionStatus;
import io.clusterapi.events.InfraMachineObserved;
import io.clusterapi.events.NodeObserved;
import io.clusterapi.events.WorkersObserved;
import io.clusterapi.machine.planning.MachineFixture;
import io.clusterapi.machine.planning.World;
import io.clusterapi.machine.planning.pool.PoolWorld;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.core.Machine;
import io.clusterapi.waiting.Cause;
import io.clusterapi.waiting.ReasonCatalog;
import io.clusterapi.waiting.WaitSource;
import io.clusterapi.waiting.Waits;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The condition FaultFree of a Machine, and its sum for the Cluster. */
class MachineFaultsTest extends MachineFixture {
  private static final String TYPE = "FaultFree";

  @Test
  void aNewMachineHasNoFaultWhateverItsMessagesSay() {
    start();
    host(unmet("Ready", "InstanceNotReady", "capacity-test-failed: quota"));

    assertThat(reason("InfrastructureReady")).isEqualTo("InstanceNotReady");
    assertThat(reason(TYPE)).isEmpty();
    assertThat(reported()).isEmpty();
  }

  @Test
  void aRefusedHostIsAFaultUntilItRuns() {
    start();
    host(unmet("Ready", "InstanceProvisionFailed", "m9.huge is not offered"));

    assertThat(reason(TYPE)).isEqualTo("InstanceProvisionFailed");
    assertThat(reported()).containsExactly("MachineHasFault: Machine m: m9.huge is not offered");

    world.hostReady("m");
    world.cluster.reconcile();
    assertThat(reason(TYPE)).isEmpty();
    assertThat(reported()).isEmpty();
  }

  @Test
  void onlyARefusedDeclarationStallsAMachine() {
    start();
    for (ReasonCatalog.Entry entry : ReasonCatalog.entries()) {
      host(unmet("Ready", entry.reason(), "no"));
      assertThat(reason("Stalled"))
          .as(entry.reason())
          .isEqualTo(entry.reason().equals("NotSupported") ? "MachineRefused" : "");
    }
    host(
        unmet("Ready", "InstanceProvisionFailed", "no"),
        new Condition("Stalled", ConditionStatus.TRUE, "InvalidRequest", "", Instant.EPOCH, 0L));
    assertThat(reason("Stalled")).isEqualTo("MachineRefused");

    world.hostReady("m");
    world.cluster.reconcile();
    assertThat(reason("Stalled")).isEmpty();
  }

  @Test
  void eachReasonOfAHostGivesTheFaultAndTheCauseThatTheCatalogueLists() {
    start();
    ObjectNode cluster = Mapper.json().createObjectNode().put("kind", "Cluster");
    cluster.putObject("metadata").put("name", machine().getSpec().clusterName);
    List<String> wrong = new ArrayList<>();
    for (ReasonCatalog.Entry entry : ReasonCatalog.entries()) {
      if (entry.cause().isFailureOfProvider() || entry.cause() == Cause.HostPending) {
        host(unmet("Ready", entry.reason(), ""));
        WaitSource source = WaitSource.of(List.of(Mapper.toTree(machine())));
        Cause cause = Waits.find(cluster, source, Instant.EPOCH).cause();
        boolean fault = reason(TYPE).equals(entry.reason());
        if (cause != entry.cause() || fault != entry.fault()) {
          wrong.add("%s: cause %s, fault %s".formatted(entry.reason(), cause, fault));
        }
      }
    }
    assertThat(wrong).isEmpty();
  }

  @Test
  void anUnknownReasonIsAFaultIfItEndsInFailed() {
    start();
    host(unmet("Ready", "Odd", ""));
    assertThat(reason(TYPE)).isEmpty();

    host(unmet("Ready", "OddFailed", ""));
    assertThat(reason(TYPE)).isEqualTo("OddFailed");
  }

  @Test
  void aStepOfTheHostCountsIfItsSumHasOnlyAGeneralReason() {
    start();
    host(
        unmet("Ready", "NotReady", "* VirtualMachineProvisioned: no space"),
        unmet("VirtualMachineProvisioned", "TaskFailed", "no space"));

    assertThat(reason(TYPE)).isEqualTo("TaskFailed");
  }

  @Test
  void aHostWithANodeHasNoFaultWhileItWaitsForItsLoadBalancer() {
    running();
    host(unmet("Ready", "WaitingForInstance", ""));
    assertThat(reason(TYPE)).isEmpty();

    host(unmet("Ready", "PoweredOff", ""));
    assertThat(reason(TYPE)).isEqualTo("PoweredOff");
  }

  @Test
  void aSilentOrDeletedNodeIsAFaultAndAStartingNodeIsNone() {
    running();
    world.nodeReady("m", false);
    world.cluster.reconcile();
    assertThat(reason(TYPE)).isEmpty();

    NodeObserved.Builder node =
        NodeObserved.newBuilder()
            .setMeta(World.meta("Node", "node-m", "uid-node-m", null))
            .setProviderId("aws:///m")
            .setReady(ConditionStatus.UNKNOWN);
    world.publish(node.setReadyReason("NotReported").build());
    world.cluster.reconcile();
    assertThat(reason(TYPE)).as("before the Node's first report").isEmpty();

    world.publish(node.setReadyReason("NodeStatusUnknown").build());
    world.cluster.reconcile();
    assertThat(reason(TYPE)).isEqualTo("NodeReadyUnknown");

    world.retract(NodeObserved.class, "Node", "node-m");
    world.cluster.reconcile();
    assertThat(reason(TYPE)).isEqualTo("NodeDeleted");

    world.cluster.delete(machine());
    world.cluster.reconcile();
    assertThat(reported()).as("a Machine that leaves").isEmpty();
  }

  @Test
  void aKindThatNoProviderServesIsAFault() {
    Machine odd = World.standalone("m");
    odd.getSpec().infrastructureRef.kind = "OddMachine";
    world.cluster.put(odd);
    world.cluster.reconcile();

    assertThat(reason(TYPE)).isEqualTo("KindNotServed");
  }

  @Test
  void aPoolOfAKindThatNoProviderServesHasAFault() {
    PoolWorld pool = new PoolWorld(1);
    pool.edit(next -> next.getSpec().template.spec.infrastructureRef.kind = "OddPool");
    pool.world.cluster.reconcile();

    assertThat(pool.condition(TYPE).getReason()).isEqualTo("KindNotServed");
  }

  private void start() {
    world.cluster.put(World.standalone("m"));
    world.cluster.reconcile();
    world.bootstrapReady("m");
    world.cluster.reconcile();
  }

  private void host(Condition... conditions) {
    world.publish(
        InfraMachineObserved.newBuilder()
            .setMeta(World.meta("AWSMachine", "m", "uid-host-m", null))
            .setProvider("aws")
            .setMachine("m")
            .setConditions(List.of(conditions))
            .build());
    world.cluster.reconcile();
  }

  private static Condition unmet(String type, String reason, String message) {
    return new Condition(type, ConditionStatus.FALSE, reason, message, Instant.EPOCH, 0L);
  }

  private Stream<String> reported() {
    return world.cluster.view(WorkersObserved.class).orElseThrow().getConditions().stream()
        .filter(condition -> condition.getType().equals(TYPE))
        .map(condition -> condition.getReason() + ": " + condition.getMessage());
  }
}
