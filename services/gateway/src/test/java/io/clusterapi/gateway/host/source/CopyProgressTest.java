package io.clusterapi.gateway.host.source;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.gateway.host.source.CopyPlan.Facts;
import io.clusterapi.gateway.host.source.CopyPlan.NamespaceState;
import io.clusterapi.gateway.host.source.CopyPlan.OwnedBy;
import io.clusterapi.gateway.host.source.CopyPlan.State;
import io.clusterapi.gateway.host.source.CopyProgress.Event;
import io.clusterapi.gateway.host.source.CopyProgress.Phase;
import io.clusterapi.gateway.reference.Source;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class CopyProgressTest {
  private static final Facts UNPUBLISHED = facts(Optional.empty(), NamespaceState.MISSING);
  private static final Facts PUBLISHED =
      facts(
          Optional.of(new State("h", "1", "s/5", "demo", OwnedBy.CLUSTER)), NamespaceState.ACTIVE);
  private final CopyProgress copying =
      CopyProgress.STABLE.next(Event.FACTS_CHANGED, UNPUBLISHED).orElseThrow();

  private static Facts facts(Optional<State> host, NamespaceState namespace) {
    return new Facts(
        Source.secret("team", "demo-kubeconfig"),
        host,
        Optional.of(new State("s", "5", "", "demo", OwnedBy.CLUSTER)),
        true,
        true,
        false,
        namespace,
        Optional.empty());
  }

  @Test
  void onlyOneStepRunsAtATime() {
    assertThat(copying.phase()).isEqualTo(Phase.COPYING);
    assertThat(copying.next(Event.FACTS_CHANGED, PUBLISHED)).isEmpty();
    assertThat(copying.next(Event.PAUSE_ENDED, UNPUBLISHED)).isEmpty();
  }

  @Test
  void aWriteIsNotRepeatedWhileItsEventIsOnTheWay() {
    CopyProgress waiting = copying.next(Event.STEP_SUCCEEDED, UNPUBLISHED).orElseThrow();

    assertThat(waiting.next(Event.FACTS_CHANGED, UNPUBLISHED)).isEmpty();
    assertThat(waiting.next(Event.FACTS_CHANGED, PUBLISHED)).contains(CopyProgress.STABLE);
  }

  @Test
  void aFailedStepIsRepeatedWithGrowingPauses() {
    List<Long> pauses = new ArrayList<>();
    CopyProgress state = copying;
    for (int i = 0; i < 7; i++) {
      state = state.next(Event.STEP_FAILED, UNPUBLISHED).orElseThrow();
      pauses.add(state.pause().toSeconds());
      state = state.next(Event.PAUSE_ENDED, UNPUBLISHED).orElseThrow();
    }

    assertThat(pauses).containsExactly(1L, 2L, 4L, 8L, 16L, 30L, 30L);
  }

  @Test
  void aNamespaceThatReturnsEndsThePause() {
    CopyProgress failed = copying.next(Event.STEP_FAILED, UNPUBLISHED).orElseThrow();

    assertThat(
            failed
                .next(Event.FACTS_CHANGED, facts(Optional.empty(), NamespaceState.ACTIVE))
                .map(CopyProgress::phase))
        .contains(Phase.COPYING);
  }
}
