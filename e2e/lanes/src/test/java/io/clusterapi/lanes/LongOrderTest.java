package io.clusterapi.lanes;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.lanes.LongOrder.Candidate;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LongOrderTest {
  private static final int COUNT = 20;

  /** Part N belongs to the module mN, and also tests the library. */
  private static final List<Candidate> PARTS =
      IntStream.range(0, COUNT)
          .mapToObj(n -> new Candidate("p" + n, List.of("m" + n), List.of("library")))
          .toList();

  @Test
  void theNewestChangeComesFirst() {
    List<List<String>> commits = List.of(List.of("m7/A.java"), List.of("m1/B.java"));

    for (int turn = 0; turn < COUNT; turn++) {
      assertThat(LongOrder.of(PARTS, commits, turn))
          .startsWith("p7", "p1")
          .hasSize(COUNT)
          .doesNotHaveDuplicates();
    }
  }

  @Test
  void aModulesOwnPartComesBeforeThoseThatUseIt() {
    List<Candidate> parts = new ArrayList<>(PARTS);
    parts.add(new Candidate("own", List.of("library"), List.of()));

    assertThat(LongOrder.of(parts, List.of(List.of("library/A.java")), 5)).startsWith("own");
  }

  @Test
  void aFolderDoesNotMatchTheBeginningOfAnother() {
    assertThat(LongOrder.isChanged(PARTS.get(1), List.of(List.of("m10/A.java")))).isFalse();
  }

  @Test
  void eachPartLeadsTheRotationOnce() {
    assertThat(IntStream.range(0, COUNT).mapToObj(n -> LongOrder.of(PARTS, List.of(), n).get(0)))
        .doesNotHaveDuplicates();
  }

  @Test
  void aLargeChangeLeavesRoomForTheRotation() {
    List<String> allButOne = IntStream.range(1, COUNT).mapToObj(n -> "m" + n + "/A.java").toList();

    assertThat(IntStream.range(0, COUNT))
        .anyMatch(turn -> LongOrder.of(PARTS, List.of(allButOne), turn).indexOf("p0") == 4);
  }
}
