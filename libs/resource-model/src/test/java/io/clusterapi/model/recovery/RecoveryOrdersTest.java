package io.clusterapi.model.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.model.recovery.RecoveryState.Phase;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RecoveryOrdersTest {
  @ParameterizedTest
  @CsvSource({
    "2, Preparing, 1, Finished, 2, Preparing, 'a, b'",
    "2, Prepared, 2, Preparing, 2, Preparing, b",
    "2, Prepared, 2, Prepared, 2, Republishing, 'a, b'",
    "2, Republished, 2, Republishing, 2, Republishing, b",
    "2, Republished, 2, Finished, 2, CatchingUp, ''",
    "3, Prepared, 2, CatchingUp, 3, Preparing, b",
    "1, Prepared, 5, Finished, 6, Preparing, ''",
    "1, Prepared, 1, Finished, 2, Preparing, ''"
  })
  void noServiceGetsAheadOfTheSlowest(
      long roundA,
      Phase phaseA,
      long roundB,
      Phase phaseB,
      long round,
      Phase phase,
      String awaited) {
    assertThat(
            RecoveryOrders.next(
                Map.of("a", state(roundA, phaseA), "b", state(roundB, phaseB)), Set.of()))
        .contains(new RecoveryState(round, phase, awaited));
  }

  @Test
  void aSilentServiceIsAwaited() {
    assertThat(RecoveryOrders.next(Map.of("a", state(1, Phase.Republished)), Set.of("b")))
        .contains(new RecoveryState(1, Phase.Preparing, "b"));
  }

  @Test
  void aNewOrSilentServiceBeginsNoRecovery() {
    assertThat(
            RecoveryOrders.next(
                Map.of("a", state(4, Phase.Finished), "b", state(0, Phase.Finished)), Set.of("c")))
        .isEmpty();
  }

  private static RecoveryState state(long round, Phase phase) {
    return new RecoveryState(round, phase, "");
  }
}
