package io.clusterapi.topology.plan;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.controlplane.KubeadmControlPlane;
import io.clusterapi.model.core.MachineDeployment;
import io.clusterapi.model.schema.FieldError;
import io.clusterapi.topology.TopologyCheck;
import io.clusterapi.topology.extension.Hook;
import io.clusterapi.topology.extension.HookCall;
import io.clusterapi.topology.extension.PendingHooks;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UpgradeHooksTest {
  private final ExampleClass world;
  private final List<String> story = new ArrayList<>();

  UpgradeHooksTest() throws IOException {
    world = new ExampleClass();
    world.hooked = true;
    world.cluster.getSpec().topology.version = "v1.33.9";
    world.run();
  }

  @Test
  void eachHookComesOnceAndHoldsTheNextStep() {
    world.cluster.getSpec().topology.version = "v1.35.3";

    finish();

    assertThat(story)
        .containsExactly(
            "BeforeClusterUpgrade v1.33.9>v1.35.3 at v1.33.9 v1.33.9",
            "BeforeControlPlaneUpgrade v1.33.9>v1.34.6 at v1.33.9 v1.33.9",
            "AfterControlPlaneUpgrade >v1.34.6 at v1.34.6 v1.33.9",
            "BeforeControlPlaneUpgrade v1.34.6>v1.35.3 at v1.34.6 v1.33.9",
            "AfterControlPlaneUpgrade >v1.35.3 at v1.35.3 v1.33.9",
            "BeforeWorkersUpgrade v1.33.9>v1.35.3 at v1.35.3 v1.33.9",
            "AfterWorkersUpgrade >v1.35.3 at v1.35.3 v1.35.3",
            "AfterClusterUpgrade >v1.35.3 at v1.35.3 v1.35.3");
    assertThat(world.cluster.getMetadata().getAnnotations()).isEmpty();
  }

  @Test
  void anUpgradeThatIsTakenBackWhileItIsHeldCallsNothingMore() {
    world.cluster.getSpec().topology.version = "v1.34.6";
    world.apply();
    world.cluster.getSpec().topology.version = "v1.33.9";

    finish();

    assertThat(story).isEmpty();
  }

  @Test
  void anAnnotationAsksForTheHooksWithoutAnExtension() {
    world.hooked = false;
    world
        .cluster
        .getMetadata()
        .setAnnotations(Map.of("before-upgrade.hook.cluster.cluster.x-k8s.io/me", ""));
    world.cluster.getSpec().topology.version = "v1.34.6";

    assertThat(world.apply()).isEmpty();
    assertThat(
            world
                .plan()
                .upgrade()
                .hook()
                .orElseThrow()
                .toRequest(Mapper.toTree(world.cluster))
                .without("cluster")
                .toString())
        .isEqualTo(
            """
            {"apiVersion":"hooks.runtime.cluster.x-k8s.io/v1alpha1","kind":"BeforeClusterUpgradeRequest",\
            "fromKubernetesVersion":"v1.33.9","toKubernetesVersion":"v1.34.6",\
            "controlPlaneUpgrades":[{"version":"v1.34.6"}],"workersUpgrades":[{"version":"v1.34.6"}]}\
            """);
  }

  /** A hook that fails gives the reason ReconcileFailed. The class does not list v1.36.0. */
  @ParameterizedTest
  @CsvSource({"ClusterUpgrading, v1.35.3", "ReconcileFailed, v1.35.3", "ClusterUpgrading, v1.36.0"})
  void theVersionStaysUntilTheLastHookOfAnUpgradeHasPassed(String reason, String wanted) {
    world.cluster.getSpec().topology.version = "v1.34.6";
    new PendingHooks(world.cluster).add(Hook.AfterClusterUpgrade);
    ObjectNode before = Mapper.toTree(world.cluster);
    before
        .withArray("/status/conditions")
        .addObject()
        .put("type", "TopologyReconciled")
        .put("reason", reason);
    ObjectNode after = before.deepCopy();
    after.withObject("/spec/topology").put("version", wanted);

    List<FieldError> errors =
        TopologyCheck.complete(
            after,
            Optional.of(before),
            world.clusterClass.getSpec(),
            List.of(ExampleClass.controlPlaneMachine("v1.34.6", true)));

    assertThat(errors)
        .anyMatch(
            error -> error.detail().contains("\"AfterClusterUpgrade\" hook is still blocking"));
  }

  /** Lets each hook pass after a plan has been applied twice, and lets the Machines come up. */
  /** The write of the new version may fail after the hook before it has passed. */
  @Test
  void noHookFollowsAStepThatTheControlPlaneHasNotReceived() {
    world.cluster.getSpec().topology.version = "v1.34.6";
    for (int hook = 0; hook < 2; hook++) {
      new PendingHooks(world.cluster).pass(world.plan().upgrade().hook().orElseThrow());
    }

    assertThat(new PendingHooks(world.cluster).allowsStep("v1.34.6")).isTrue();
    assertThat(world.all(KubeadmControlPlane.class).getFirst().getSpec().version)
        .isEqualTo("v1.33.9");
    assertThat(world.plan().upgrade().hook()).isEmpty();
  }

  private void finish() {
    for (int round = 0; round < 20; round++) {
      world.apply();
      world.apply();
      Optional<HookCall> due = world.plan().upgrade().hook();
      if (due.isPresent()) {
        story.add(
            "%s %s>%s at %s %s"
                .formatted(
                    due.get().hook(),
                    due.get().from(),
                    due.get().to(),
                    world.all(KubeadmControlPlane.class).getFirst().getSpec().version,
                    world.all(MachineDeployment.class).getFirst().getSpec().template.spec.version));
        new PendingHooks(world.cluster).pass(due.get());
      } else {
        world.controlPlaneIsReady();
        world.workersAreReady();
      }
    }
    assertThat(world.plan().upgrade().reason()).isEmpty();
  }
}
