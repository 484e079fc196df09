package io.clusterapi.cluster.planning.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.cluster.planning.ClusterWorld;
import io.clusterapi.cluster.planning.state.RolloutMemory;
import io.clusterapi.events.ControlPlaneDesired;
import io.clusterapi.events.MachineDeploymentDesired;
import io.clusterapi.events.Meta;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.operations.EtcdRestore;
import io.clusterapi.model.operations.MaintenanceWindow;
import io.clusterapi.model.rollout.RolloutAnnotations;
import io.clusterapi.rollout.ClusterRollout;
import io.clusterapi.rollout.RolloutReport;
import io.clusterapi.rollout.RolloutReport.State;
import io.clusterapi.topology.plan.PartRollout;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RolloutStepTest {
  private static final String WORKERS = "MachineDeployment a";

  private final ClusterWorld world = new ClusterWorld();
  private final Instant opening = world.cluster.now().plus(Duration.ofHours(2));
  private Optional<Instant> wake;

  @BeforeEach
  void aWindowOpensInTwoHours() {
    world.create();
    world.infrastructure(true, "host");
    world.controlPlane(true, true);
    world.reconcile();
    assertThat(RolloutStep.stateOf(world.cluster())).isEmpty();
    world.cluster.put(
        ClusterWorld.read(
            """
            {"apiVersion":"operations.clusterapi.io/v1alpha1","kind":"MaintenanceWindow","metadata":{"name":"nights","namespace":"default"},
             "spec":{"clusterSelector":{"matchLabels":{"cni":"calico"}},"windows":[{"start":"%s","duration":"1h"}]}}
            """
                .formatted(LocalTime.ofInstant(opening, ZoneOffset.UTC)),
            MaintenanceWindow.class));
    assertThat(plan()).isEqualTo(ClusterRollout.IDLE);
    assertThat(wake).isEmpty();
  }

  @Test
  void aChangeSleepsUntilItsWindowAndKeepsItsIdToTheEnd() {
    long generation = world.cluster().getMetadata().getGeneration();
    report("a", State.Held, "a2", false);
    report("b", State.Held, "b2", false);
    ClusterRollout held = plan();
    assertThat(held.admitted()).isEmpty();
    assertThat(held.change().machines()).isEqualTo(6);
    assertThat(wake).contains(opening);
    assertThat(world.reason("RollingOut")).isEqualTo("RolloutHeld");
    assertThat(world.message("RollingOut"))
        .endsWith("waits for MaintenanceWindow nights, until " + opening);

    world.cluster.advance(Duration.ofHours(2));
    assertThat(plan())
        .isEqualTo(
            new ClusterRollout(
                held.change(), null, List.of("a2", "b2"), false, opening.plusSeconds(3600)));
    assertThat(wake).contains(opening.plusSeconds(3600));
    assertThat(world.isTrue("RollingOut")).isTrue();

    report("a", State.Done, "a2", false);
    world.cluster.advance(Duration.ofHours(1));
    assertThat(plan().change()).isEqualTo(held.change());
    assertThat(plan().closed()).isTrue();
    assertThat(wake).contains(opening.plus(Duration.ofDays(1)));

    report("a", State.Held, "a3", false);
    assertThat(plan().change().id()).isNotEqualTo(held.change().id());
    assertThat(plan().admitted()).doesNotContain("a3");

    report("a", State.Done, "a2", false);
    report("b", State.Done, "b2", false);
    assertThat(plan()).isEqualTo(ClusterRollout.IDLE);
    assertThat(world.cluster().getMetadata().getGeneration()).isEqualTo(generation);
  }

  @Test
  void aWayBackIsAdmittedAtOnceButTakesNoOtherEditAlong() {
    report("a", State.Held, "a1", true);
    assertThat(plan().admitted()).containsExactly("a1");
    assertThat(plan().closed()).isTrue();

    report("b", State.Held, "b2", false);
    assertThat(plan().admitted()).containsExactly("a1");
    assertThat(plan().change().returning()).isFalse();
  }

  @Test
  void anUndoIsAWayBackOnlyAfterItsRestoreHasPassedItsChecks() {
    String report =
        Mapper.valueToTree(
                new RolloutReport(
                    State.Held, "old", null, 3, "v1.34.0", "v1.34.1", null, false, false))
            .toString();
    Map<String, String> facts =
        new HashMap<>(Map.of(RolloutAnnotations.REPORT, report, EtcdRestore.VERSION, "v1.34.0"));
    publishControlPlane(facts);
    assertThat(plan().admitted()).isEmpty();

    facts.put(EtcdRestore.IN_PROGRESS, "undo");
    publishControlPlane(facts);
    assertThat(plan().admitted()).containsExactly("old");
  }

  private void publishControlPlane(Map<String, String> annotations) {
    ControlPlaneDesired next =
        ControlPlaneDesired.newBuilder(world.cluster.view(ControlPlaneDesired.class).orElseThrow())
            .build();
    next.getMeta().setAnnotations(Map.copyOf(annotations));
    world.cluster.publish(next);
  }

  @Test
  void aTopologysChangeLastsUntilTheOwnerHasRolledWhatWasApplied() {
    report("a", State.Done, "a1", false);
    RolloutMemory idle = due("1", false, "a1", RolloutMemory.NOTHING).settle();
    DueReplacements held = due("2", true, "a1", idle);
    RolloutMemory admitted = held.admit();
    assertThat(due("2", false, "a2", admitted).change()).isPresent().isEqualTo(held.change());

    report("a", State.Held, "by-hand", false);
    assertThat(due("2", false, "a2", admitted).tokens(admitted, List.of()))
        .containsExactly("topology-2");
    report("a", State.Held, "a2", false);
    assertThat(due("2", false, "a2", admitted).tokens(admitted, List.of())).contains("a2");
    DueReplacements mend = due("3", true, "a2", admitted);
    List<String> published = List.of("topology-2", "a2");
    assertThat(mend.tokens(admitted, published)).contains("a2");
    assertThat(mend.tokens(mend.admit(), published)).containsExactly("topology-3");
    assertThat(due("1", true, "a2", admitted).change().orElseThrow().returning()).isTrue();
    assertThat(due("3", true, "a2", admitted).change().orElseThrow().returning()).isFalse();

    report("a", State.Done, "a2", false);
    assertThat(due("2", false, "a2", admitted).change()).isEmpty();
  }

  private DueReplacements due(String token, boolean kept, String stored, RolloutMemory memory) {
    return new DueReplacements(
        List.of(new PartRollout(WORKERS, PartRollout.PREFIX + token, kept, kept, stored, 3, null)),
        memory,
        world.cluster);
  }

  private void report(String name, State state, String target, boolean returning) {
    Meta meta = ClusterWorld.meta("MachineDeployment", name);
    meta.setAnnotations(
        Map.of(
            RolloutAnnotations.REPORT,
            Mapper.valueToTree(
                    new RolloutReport(state, target, null, 3, null, null, null, false, returning))
                .toString()));
    world.cluster.publish(
        MachineDeploymentDesired.newBuilder().setMeta(meta).setReplicas(3).build());
  }

  private ClusterRollout plan() {
    wake = world.reconcile().wakes().get("uid-c1");
    assertThat(world.cluster.faults()).isEmpty();
    assertThat(world.reconcile().isIdle()).isTrue();
    return RolloutStep.stateOf(world.cluster()).orElseThrow();
  }
}
