package io.clusterapi.provider.boot;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.provider.part.PartPhase;
import io.clusterapi.provider.part.PartSpec;
import io.clusterapi.provider.part.PartState;
import io.clusterapi.provider.part.Parts;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class BootWatchTest {
  private static final BootWatch WATCH = new BootWatch("host", Duration.ofMinutes(4));

  private static Parts hostIn(PartPhase phase) {
    return new Parts(
        Map.of(
            "host",
            new PartState(
                "host", "host", phase, false, "i-1", Map.of(), "{}", Map.of(), null, 1, 1, false, 0,
                0, 0, 0, null, null, null)));
  }

  @Test
  void aHostThatNeverJoinsIsReadSixTimes() {
    List<String> readings = new ArrayList<>();
    Optional<Instant> next = Optional.of(Instant.EPOCH);
    while (next.isPresent()) {
      BootWatch.Plan plan = WATCH.plan(hostIn(PartPhase.READY), false, next.get());
      readings.add(
          next.get().getEpochSecond() / 60
              + " "
              + plan.reading().map(PartSpec::key).orElse("none"));
      next = plan.wakeAt();
    }

    assertThat(readings)
        .containsExactly(
            "0 none",
            "4 boot-log-1",
            "6 boot-log-2",
            "9 boot-log-3",
            "13 boot-log-4",
            "21 boot-log-5",
            "41 boot-log-6");
  }

  @Test
  void aFailedHostIsReadAtOnceAndAStartingHostIsNot() {
    assertThat(WATCH.plan(hostIn(PartPhase.FAILED), false, Instant.EPOCH).reading()).isPresent();
    assertThat(WATCH.plan(hostIn(PartPhase.PENDING), false, Instant.EPOCH.plusSeconds(600)))
        .isEqualTo(BootWatch.Plan.NOTHING);
  }
}
