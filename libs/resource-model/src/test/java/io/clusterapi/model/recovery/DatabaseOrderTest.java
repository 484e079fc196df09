package io.clusterapi.model.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.model.recovery.DatabaseOrder.Step;
import io.clusterapi.model.recovery.DatabaseState.Check;
import io.clusterapi.model.recovery.DatabaseState.Phase;
import io.clusterapi.model.recovery.DatabaseState.Start;
import java.util.Collections;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DatabaseOrderTest {
  private static final DatabaseState CHECKED = unheld(Check.Checked);

  @Test
  void theChecksEndOnlyWhenEveryServiceHasPassed() {
    assertThat(DatabaseOrder.next(Map.of("a", CHECKED, "b", unheld(Check.Checking)), Map.of()))
        .isEmpty();
    assertThat(DatabaseOrder.next(Map.of("a", CHECKED), Collections.singletonMap("b", null)))
        .isEmpty();
    assertThat(DatabaseOrder.next(Map.of("a", CHECKED, "b", unheld(Check.Current)), Map.of()))
        .isEqualTo(Map.of("a", DatabaseOrder.of(Step.Confirm)));
  }

  @Test
  void aServiceThatRestartsAfterItsFindingHoldsTheOthers() {
    assertThat(DatabaseOrder.next(Map.of("a", CHECKED), Map.of("b", held(100))))
        .isEqualTo(
            Map.of(
                "a",
                new DatabaseOrder(Step.Hold, "lost", Map.of("b", new Start("id", 100)), null)));
  }

  @Test
  void aRecoveryUnderWayIsHeldAgainOnlyByAFurtherLoss() {
    Map<String, Start> starts = DatabaseOrder.rebuild(Map.of("b", held(100))).starts();
    for (Phase phase : new Phase[] {Phase.Rebuilding, Phase.None}) {
      DatabaseState ahead = new DatabaseState(Check.Current, phase, "", new Start("a", 90), starts);

      assertThat(DatabaseOrder.next(Map.of("a", ahead, "b", held(100)), Map.of())).isEmpty();
      assertThat(DatabaseOrder.next(Map.of("a", ahead, "b", held(200)), Map.of()))
          .containsOnlyKeys("a");
    }
  }

  private static DatabaseState unheld(Check check) {
    return new DatabaseState(check, Phase.None, "", new Start("id", 0), Map.of());
  }

  private static DatabaseState held(long firstRevision) {
    return new DatabaseState(
        Check.Current, Phase.Held, "lost", new Start("id", firstRevision), Map.of());
  }
}
