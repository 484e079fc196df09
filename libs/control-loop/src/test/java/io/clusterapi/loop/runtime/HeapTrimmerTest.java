package io.clusterapi.loop.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class HeapTrimmerTest {
  @Test
  void onlyAnIdleServiceWithAGrownHeapIsTrimmed() {
    assertThat(HeapTrimmer.isDue(0, 200, 64)).isTrue();
    assertThat(HeapTrimmer.isDue(12, 200, 64)).as("busy").isFalse();
    assertThat(HeapTrimmer.isDue(0, 70, 64)).as("hardly grown").isFalse();
  }
}
