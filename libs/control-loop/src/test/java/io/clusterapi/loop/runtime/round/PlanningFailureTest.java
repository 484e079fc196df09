package io.clusterapi.loop.runtime.round;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.Controller;
import io.clusterapi.loop.plan.Effect;
import io.clusterapi.loop.plan.ResourcePlan;
import io.clusterapi.loop.runtime.TestCluster;
import io.clusterapi.loop.runtime.TestService;
import io.clusterapi.model.Owner;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.core.Machine;
import io.clusterapi.model.core.MachineDeployment;
import io.clusterapi.model.core.MachineDeploymentStatus;
import io.clusterapi.model.core.MachineSpec;
import io.clusterapi.model.core.MachineStatus;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** What a user sees of a planner that fails. */
class PlanningFailureTest {
  private static final Consumer<Machine> WORKS = machine -> ready(machine, "True", "Ready");

  private Consumer<Machine> machines = WORKS;
  private Function<ClusterSnapshot, List<Effect>> whole = _ -> List.of();
  private final TestCluster cluster =
      new TestCluster(
          new TestService(
              Owner.MACHINE,
              List.of(
                  controller(MachineDeployment.class, _ -> {}),
                  controller(Machine.class, machine -> machines.accept(machine))),
              List.of(known -> whole.apply(known))),
          "default",
          "c1");

  @Test
  void theObjectSaysSoUntilPlanningWorksAgain() {
    cluster.put(machine("good"));
    cluster.put(machine("bad"));
    machines =
        machine -> {
          if (machine.getMetadata().getName().equals("bad")) {
            throw new IllegalStateException("password: hunter2");
          }
          WORKS.accept(machine);
        };
    TestCluster.Reconciliation result = cluster.reconcile();

    Condition ready = ready("bad");
    assertThat(ready.getStatus()).isEqualTo("Unknown");
    assertThat(ready.getReason()).isEqualTo("InternalError");
    assertThat(ready.getMessage())
        .startsWith("test-svc cannot reconcile this object: this is a bug in the product")
        .containsPattern("fault ID [0-9a-f]{8}")
        .contains("Check the fields that were most recently changed or removed")
        .doesNotContain("hunter2", "Exception");
    assertThat(result.reasons()).as("Events").contains("InternalError");
    assertThat(result.transition().toString()).doesNotContain("hunter2");
    assertThat(ready("good").getStatus()).isEqualTo("True");

    machines = WORKS;
    cluster.reconcile();
    assertThat(ready("bad").getStatus()).isEqualTo("True");
    assertThat(cluster.get(Machine.class, "bad").getStatus().conditions).hasSize(1);
  }

  @Test
  void theConditionGoesAlsoWhenThePlannerSetsNone() {
    cluster.put(machine("m"));
    machines =
        _ -> {
          throw new IllegalStateException();
        };
    cluster.reconcile();
    machines = _ -> {};
    cluster.reconcile();
    assertThat(Conditions.has(conditions("m"), "Ready")).isFalse();
  }

  @Test
  void aMissingFieldIsNamed() {
    cluster.put(machine("m"));
    machines =
        machine -> machine.getMetadata().setSelfLink(machine.getSpec().bootstrap.dataSecretName);
    cluster.reconcile();
    assertThat(ready("m").getMessage())
        .contains("bootstrap has no value")
        .doesNotContain("Exception");
  }

  @Test
  void aFailureThatLastsIsWrittenOnce() {
    cluster.put(machine("m"));
    machines =
        _ -> {
          throw new IllegalStateException();
        };
    assertThat(cluster.reconcile().transition().resources()).hasSize(1);
    for (int i = 0; i < 3; i++) {
      cluster.advance(Duration.ofSeconds(30));
      assertThat(cluster.reconcile().isIdle()).isTrue();
    }
  }

  @Test
  void aFailingPlannerOfTheWholeClusterShowsOnWhatStandsForIt() {
    MachineDeployment deployment = new MachineDeployment();
    deployment.setMetadata(machine("md").getMetadata());
    deployment.setStatus(new MachineDeploymentStatus());
    cluster.put(deployment);
    cluster.put(machine("m"));
    whole =
        _ -> {
          throw new IllegalStateException();
        };
    cluster.reconcile();
    assertThat(Conditions.reason(deploymentConditions(), "Available")).isEqualTo("InternalError");
    assertThat(ready("m").getStatus()).isEqualTo("True");
    cluster.advance(Duration.ofSeconds(30));
    assertThat(cluster.reconcile().isIdle()).isTrue();

    whole = _ -> List.of();
    cluster.reconcile();
    assertThat(Conditions.has(deploymentConditions(), "Available")).isFalse();
  }

  @Test
  void planningThatDoesNotSettleShowsOnTheObjectsThatKeepChanging() {
    cluster.put(machine("calm"));
    cluster.put(machine("one"));
    cluster.put(machine("two"));
    machines =
        machine -> {
          WORKS.accept(machine);
          if (!machine.getMetadata().getName().equals("calm")) {
            String next = machine.getSpec().version + "x";
            machine.getSpec().version = next;
          }
        };
    assertThat(cluster.reconcile().faults())
        .singleElement()
        .asString()
        .contains("does not converge");
    assertThat(ready("one").getReason()).isEqualTo("InternalError");
    assertThat(ready("two").getReason()).isEqualTo("InternalError");
    assertThat(ready("calm").getStatus()).isEqualTo("True");
  }

  private List<Condition> deploymentConditions() {
    return cluster.get(MachineDeployment.class, "md").getStatus().conditions;
  }

  private List<Condition> conditions(String name) {
    return cluster.get(Machine.class, name).getStatus().conditions;
  }

  private Condition ready(String name) {
    return Conditions.get(conditions(name), "Ready").orElseThrow();
  }

  private static void ready(Machine machine, String status, String reason) {
    if (machine.getStatus() == null) {
      machine.setStatus(new MachineStatus());
    }
    machine.getStatus().conditions =
        Conditions.set(
            machine.getStatus().conditions,
            Conditions.of("Ready", status, reason, ""),
            null,
            java.time.Instant.EPOCH);
  }

  private static Machine machine(String name) {
    Machine machine = new Machine();
    machine.setMetadata(
        new ObjectMetaBuilder()
            .withName(name)
            .withLabels(Map.of("cluster.x-k8s.io/cluster-name", "c1"))
            .build());
    machine.setSpec(new MachineSpec());
    machine.getSpec().clusterName = "c1";
    machine.getSpec().version = "v1";
    return machine;
  }

  private static <T extends HasMetadata> Controller<T> controller(Class<T> type, Consumer<T> plan) {
    return new Controller<>() {
      @Override
      public Class<T> type() {
        return type;
      }

      @Override
      public boolean isAffectedBy(T object, Object change) {
        return false;
      }

      @Override
      public ResourcePlan<T> plan(T object, ClusterSnapshot known) {
        plan.accept(object);
        return ResourcePlan.of(object).build();
      }
    };
  }
}
