package io.clusterapi.cluster.fence;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.cluster.fence.Claim.Decision;
import io.clusterapi.cluster.fence.Claim.Step;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClaimTest {
  private static final Instant NOW = Instant.parse("2027-01-04T09:00:00Z");
  private static final Marker OTHER = new Marker("b", NOW.toEpochMilli() + 1, "b.example", "move");

  @Test
  void aClusterThatWasCreatedHereGetsNoMarkerAndYieldsToAny() {
    assertThat(Claim.NONE.decide(Optional.empty(), "a", NOW).step()).isEqualTo(Step.NOTHING);
    assertThat(Claim.NONE.decide(Optional.of(OTHER), "a", NOW).claim().successor())
        .isEqualTo(OTHER);
  }

  @Test
  void aClaimThatWaitedForItsClusterYieldsToALaterOne() {
    Claim pending = Claim.arrived(NOW, "restore");
    assertThat(pending.decide(Optional.of(OTHER), "a", NOW.plus(Claim.OVERRIDE)).step())
        .isEqualTo(Step.YIELD);
  }

  @Test
  void theHighestGenerationCanBeTakenOverAndStillFences() {
    Marker highest = new Marker("b", Marker.HIGHEST, "", "");
    Decision taken = Claim.arrived(NOW, "move").decide(Optional.of(highest), "a", NOW);
    assertThat(taken.step()).isEqualTo(Step.WRITE);
    Marker written = new Marker("a", taken.claim().generation(), "", "");
    assertThat(Marker.parse(written.toData("uid"), "uid")).contains(written);
    assertThat(
            new Claim(Marker.HIGHEST, "", null, null).decide(Optional.of(written), "b", NOW).step())
        .isEqualTo(Step.YIELD);
  }

  /** Clocks differ by up to a day, and etcd restores bring back any earlier marker, or none. */
  @Test
  void theLastPlaneToArriveKeepsTheClusterAndAllOthersYield() {
    for (int seed = 0; seed < 200; seed++) {
      Random random = new Random(seed);
      List<Claim> planes = new ArrayList<>(List.of(Claim.NONE));
      List<Optional<Marker>> history = new ArrayList<>(List.of(Optional.empty()));
      for (int last = 1; last < 6; last++) {
        Instant clock = NOW.plusSeconds(random.nextInt(86_400));
        planes.add(Claim.arrived(clock, "restore"));
        Optional<Marker> marker = look(planes, last, history.getLast(), clock);
        Optional<Marker> restored = history.get(random.nextInt(history.size()));
        history.add(marker);
        Instant later = clock.plus(Duration.ofDays(2));
        assertThat(look(planes, last, restored, later)).as("seed " + seed).isEqualTo(marker);
        for (int earlier = 0; earlier < last; earlier++) {
          assertThat(look(planes, earlier, marker, later)).isEqualTo(marker);
          assertThat(planes.get(earlier).decide(restored, "p" + earlier, later).step())
              .isEqualTo(Step.YIELD);
        }
        assertThat(planes.get(last).successor()).isNull();
      }
    }
  }

  /** Lets one plane read the marker, and returns the marker after that. */
  private static Optional<Marker> look(
      List<Claim> planes, int plane, Optional<Marker> found, Instant now) {
    Decision decision = planes.get(plane).decide(found, "p" + plane, now);
    boolean writes = decision.step() == Step.WRITE;
    planes.set(plane, writes ? decision.claim().written() : decision.claim());
    return writes
        ? Optional.of(new Marker("p" + plane, decision.claim().generation(), "", ""))
        : found;
  }

  @ParameterizedTest
  @CsvSource({
    "clusterUID, another",
    "generation, -1",
    "generation, 0",
    "generation, 999999999999999",
    "generation, 99999999999999999999",
    "id, two words",
    "id, ''"
  })
  void anInvalidMarkerCountsAsNone(String key, String value) {
    assertThat(Marker.parse(edited(key, value), "uid")).isEmpty();
  }

  @Test
  void aNameThatIsNoShortWordIsNotRepeated() {
    for (String name : List.of("run this command", "<b>", "a\u001b[2J", "a\nb", "a".repeat(101))) {
      assertThat(Marker.parse(edited("name", name), "uid").orElseThrow().describe())
          .startsWith("The management plane unknown (ID b) ");
    }
  }

  private static Map<String, String> edited(String key, String value) {
    Map<String, String> data = new HashMap<>(OTHER.toData("uid"));
    data.put(key, value);
    return data;
  }
}
