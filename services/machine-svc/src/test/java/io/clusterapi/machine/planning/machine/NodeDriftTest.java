package io.clusterapi.machine.planning.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.events.ConditionStatus;
import io.clusterapi.events.Meta;
import io.clusterapi.events.NodeObserved;
import io.clusterapi.events.WorkloadObserved;
import io.clusterapi.loop.runtime.TestCluster.Reconciliation;
import io.clusterapi.machine.planning.MachineFixture;
import io.clusterapi.machine.planning.World;
import io.clusterapi.machine.planning.state.Objects;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.core.Machine;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Somebody changes a Node after it was written. */
class NodeDriftTest extends MachineFixture {
  private static final String POOL = "node.cluster.x-k8s.io/pool";
  private static final String RACK = "node.cluster.x-k8s.io/rack";
  private static final String ALWAYS = "gpu=yes:NoSchedule";
  private static final String AT_FIRST = "warming=:NoSchedule";

  @BeforeEach
  void aNodeThatHasAllOfItsMachine() {
    Machine machine = World.standalone("m");
    Objects.setLabel(machine, POOL, "a");
    machine.getMetadata().getAnnotations().put(RACK, "7");
    machine.getSpec().taints =
        World.read(
                """
                {"kind":"Machine","apiVersion":"cluster.x-k8s.io/v1beta2","spec":{"taints":[
                  {"key":"gpu","value":"yes","effect":"NoSchedule","propagation":"Always"},
                  {"key":"warming","effect":"NoSchedule","propagation":"OnInitialization"}]}}
                """,
                Machine.class)
            .getSpec()
            .taints;
    world.cluster.put(machine);
    link(true);
    world.settle();
    see(_ -> {});
    assertQuiet(world.react());
    world.cluster.advance(Duration.ofHours(1));
  }

  static Stream<Named<Consumer<NodeObserved>>> harm() {
    return Stream.of(
        Named.of("taint removed", node -> node.getTaints().remove(ALWAYS)),
        Named.of("taint changed", node -> node.getTaints().set(0, "gpu=no:NoSchedule")),
        Named.of("label removed", node -> node.getMeta().getLabels().remove(POOL)),
        Named.of("label changed", node -> node.getMeta().getLabels().put(POOL, "b")),
        Named.of("annotation removed", node -> node.getManagedAnnotations().remove(RACK)),
        Named.of("annotation changed", node -> node.getManagedAnnotations().put(RACK, "8")),
        Named.of("all annotations removed", node -> node.getManagedAnnotations().clear()),
        Named.of(
            "list of taints spoilt",
            node -> node.getManagedAnnotations().put(NodeSync.TAINTS_FROM_MACHINE, "no colon")),
        Named.of(
            "owner that the Machine has lost",
            node -> node.getManagedAnnotations().put("cluster.x-k8s.io/owner-name", "former")),
        Named.of(
            "uninitialized again",
            node -> node.getTaints().add("node.cluster.x-k8s.io/uninitialized=:NoSchedule")));
  }

  @ParameterizedTest
  @MethodSource("harm")
  void theNodeIsWrittenAgain(Consumer<NodeObserved> harm) {
    see(harm);
    assertWrites(world.react());
    assertThat(finishWrite().begun()).as("the news of the write is still on its way").isEmpty();
    see(_ -> {});
    assertQuiet(world.react());
  }

  @Test
  void othersMayChangeTheRestOfTheNode() {
    see(node -> {
      node.getTaints().remove(AT_FIRST);
      node.getTaints().add("gpu=yes:NoExecute");
      node.getMeta().getLabels().put("node.cluster.x-k8s.io/theirs", "x");
      node.getManagedAnnotations().put("node.cluster.x-k8s.io/theirs", "x");
    });
    assertQuiet(world.react());
  }

  @Test
  void aRecordOfAnOlderReleaseCausesNoWrite() {
    see(node -> node.setManagedAnnotations(null));
    assertQuiet(world.react());
  }

  @Test
  void aClusterThatDoesNotAnswerIsWrittenWhenItIsBack() {
    link(false);
    see(node -> node.getTaints().remove(ALWAYS));
    assertThat(world.react().begun()).isEmpty();
    link(true);
    assertWrites(world.react());
  }

  @Test
  void aProgramThatUndoesEachWriteGetsFewerAndFewer() {
    assertThat(fight(11))
        .containsExactly(20L, 40L, 80L, 160L, 320L, 640L, 1280L, 2560L, 3600L, 3600L, 3600L);
  }

  @Test
  void thePausesAreShortAgainAfterACalmTime() {
    fight(6);
    finishWrite();
    see(_ -> {});
    assertQuiet(world.react());
    world.cluster.advance(Duration.ofHours(2));
    assertThat(fight(1)).containsExactly(20L);
  }

  @Test
  void aChangeOfTheMachineDoesNotWaitForThePause() {
    fight(6);
    finishWrite();
    Machine machine = Mapper.copy(machine(), Machine.class);
    Objects.setLabel(machine, POOL, "b");
    world.apply(machine);
    assertWrites(world.react());
  }

  @Test
  void aClockThatIsSetBackDoesNotProlongThePause() {
    fight(1);
    finishWrite();
    world.cluster.advance(Duration.ofDays(-1));
    see(node -> node.getTaints().clear());
    assertWrites(world.react());
  }

  /** The taint never stays. Returns the seconds between the writes. */
  private List<Long> fight(int rounds) {
    see(node -> node.getTaints().remove(ALWAYS));
    assertWrites(world.react());
    List<Long> pauses = new ArrayList<>();
    for (int round = 0; round < rounds; round++) {
      Instant written = world.cluster.now();
      assertThat(finishWrite().begun()).isEmpty();
      assertThat(world.wake()).isTrue();
      assertWrites(world.react());
      pauses.add(Duration.between(written, world.cluster.now()).toSeconds());
    }
    return pauses;
  }

  private Reconciliation finishWrite() {
    world.answer(new Random(1));
    return world.react();
  }

  private void link(boolean connected) {
    world.publish(
        WorkloadObserved.newBuilder()
            .setMeta(World.meta("Cluster", World.CLUSTER, World.CLUSTER_UID, null))
            .setConnected(connected)
            .setLastProbeSuccess(world.cluster.now())
            .build());
  }

  /** Publishes the Node as we wrote it, with a change. */
  private void see(Consumer<NodeObserved> change) {
    Meta meta = World.meta("Node", "node-m", "uid-node-m", null);
    meta.setLabels(new HashMap<>(Map.of(POOL, "a")));
    NodeObserved node =
        NodeObserved.newBuilder()
            .setMeta(meta)
            .setProviderId("aws:///m")
            .setReady(ConditionStatus.TRUE)
            .setTaints(new ArrayList<>(List.of(ALWAYS, AT_FIRST)))
            .setManagedAnnotations(
                new HashMap<>(
                    Map.ofEntries(
                        Map.entry(RACK, "7"),
                        Map.entry("cluster.x-k8s.io/cluster-name", "c1"),
                        Map.entry("cluster.x-k8s.io/cluster-namespace", "default"),
                        Map.entry("cluster.x-k8s.io/machine", "m"),
                        Map.entry(NodeSync.LABELS_FROM_MACHINE, POOL),
                        Map.entry(NodeSync.ANNOTATIONS_FROM_MACHINE, RACK),
                        Map.entry(NodeSync.TAINTS_FROM_MACHINE, "gpu:NoSchedule"))))
            .build();
    change.accept(node);
    world.publish(node);
  }

  private static void assertWrites(Reconciliation result) {
    assertThat(result.begun()).singleElement().asString().contains(NodeSync.OPERATION);
  }

  private static void assertQuiet(Reconciliation result) {
    assertThat(result.begun()).isEmpty();
    assertThat(result.nextWake()).isEmpty();
  }
}
