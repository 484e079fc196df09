package io.clusterapi.machine.planning.pool;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.events.Condition;
import io.clusterapi.events.WorkersObserved;
import io.clusterapi.model.conditions.Reconciling;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A pool whose Machines are up to date may still differ from its spec. */
class PoolDoubtsTest {
  private final PoolWorld pool = new PoolWorld(1);

  @Test
  void aMissingBootstrapConfigurationIsReportedUntilTheRevert() {
    pool.settle();
    pool.edit(edited -> edited.getSpec().template.spec.bootstrap.configRef.name = "missing");
    pool.settle();
    assertThat(pool.condition(Reconciling.TYPE).getStatus()).isEqualTo("True");
    assertThat(doubts()).singleElement().asString().contains("MachinePool mp", "missing");

    pool.edit(edited -> edited.getSpec().template.spec.bootstrap.configRef.name = "mp");
    pool.settle();
    assertThat(pool.condition(Reconciling.TYPE).getReason()).isEqualTo("AsDeclared");
    assertThat(doubts()).isEmpty();
  }

  @Test
  void aPauseIsReportedWhileItLasts() {
    pool.settle();
    pool.edit(edited -> edited.getMetadata().setAnnotations(Map.of("cluster.x-k8s.io/paused", "")));
    pool.settle();
    assertThat(doubts()).extracting(Condition::getReason).containsExactly("Paused");
    assertThat(pool.condition(Reconciling.TYPE).getReason()).isEqualTo("Paused");

    pool.edit(edited -> edited.getMetadata().setAnnotations(Map.of()));
    pool.settle();
    assertThat(doubts()).isEmpty();
  }

  private List<Condition> doubts() {
    return pool.world.cluster.view(WorkersObserved.class).orElseThrow().getConditions().stream()
        .filter(condition -> condition.getType().equals(Reconciling.TYPE))
        .toList();
  }
}
