package io.clusterapi.gateway.routing;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class WaitingRoomTest {
  private final WaitingRoom<String> room = new WaitingRoom<>(40);

  @Test
  void aCallerThatFillsTheRoomLosesItsNewestRequestsToOthers() {
    for (int i = 1; i <= 4; i++) {
      assertThat(room.enter("a" + i, "a", 10)).isEmpty();
    }

    assertThat(room.enter("a5", "a", 10)).containsExactly("a5");
    assertThat(room.enter("b1", "b", 10)).containsExactly("a4");
    assertThat(room.enter("b2", "b", 10)).containsExactly("a3");
    assertThat(room.enter("b3", "b", 10)).as("the shares are equal").containsExactly("b3");
    assertThat(room.leaveAll(_ -> true)).containsExactly("a1", "a2", "b1", "b2");
  }

  @Test
  void bytesCountAndAreFreeAgainAfterLeaving() {
    room.enter("large", "a", 35);
    assertThat(room.enter("small", "b", 10)).containsExactly("large");

    assertThat(room.leave("large")).isFalse();
    assertThat(room.leave("small")).isTrue();
    assertThat(room.enter("whole", "b", 40)).isEmpty();
  }
}
