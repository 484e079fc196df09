package io.clusterapi.lanes;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TurnTest {
  private static final List<Integer> PARTS = IntStream.range(0, 20).boxed().toList();

  @Test
  void eachPartLeadsOnceInAsManyTurns() {
    assertThat(PARTS.stream().map(n -> new Turn(1400 + n).rotate(PARTS).get(0)))
        .containsExactlyInAnyOrderElementsOf(PARTS);
  }

  @Test
  void aTurnHasEachPartInARepeatableOrder() {
    assertThat(new Turn(7).rotate(PARTS))
        .containsExactlyInAnyOrderElementsOf(PARTS)
        .isEqualTo(new Turn(7).rotate(PARTS));
  }
}
