package io.clusterapi.azure.planning;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ModelHistoryTest {
  private final ModelHistory first = ModelHistory.parse("").with("a", "v1.34.3", List.of());

  @Test
  void anInstanceKeepsTheModelOfItsCreation() {
    ModelHistory second = ModelHistory.parse(first.with("b", "v1.35.3", List.of(10L, 20L)).text());

    assertThat(second.of(20).version()).isEqualTo("v1.34.3");
    assertThat(second.of(21)).isEqualTo(second.present());
    assertThat(second.with("b", "v1.35.3", List.of(20L, 30L))).isEqualTo(second);
  }

  @Test
  void aRevertedChangeOutdatesOnlyTheInstancesThatItStarted() {
    ModelHistory back =
        first.with("b", "v1.34.3", List.of(10L)).with("a", "v1.34.3", List.of(10L, 20L));

    assertThat(List.of(back.of(10), back.of(20), back.of(30)))
        .extracting(ModelHistory.Entry::revision)
        .containsExactly("a", "b", "a");
  }

  @Test
  void theHistoryFitsIntoATagAndForgetsTheOldestModels() {
    ModelHistory history = first;
    List<Long> created = new ArrayList<>();
    for (long time = 1_800_000_000_000L; created.size() < 30; time++) {
      created.add(time);
      history = history.with("revision" + created.size(), "v1.35.3", created);
    }

    assertThat(history.text()).hasSizeLessThanOrEqualTo(256);
    assertThat(history.of(created.getFirst()).revision()).isEmpty();
    assertThat(history.with("last", "v1.35.3", List.of()).models()).hasSize(1);
  }

  @Test
  void aDamagedTagIsReadAsFarAsPossible() {
    assertThat(ModelHistory.parse("x;99999999999999999999,a,b;;5,c,v1").text()).isEqualTo("5,c,v1");
  }
}
