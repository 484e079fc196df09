package io.clusterapi.model.conditions;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Condition;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class FaultTest {
  private static final Instant FIRST_STATUS = Instant.parse("2027-01-04T09:10:00Z");

  @Test
  void anOwnerThatIsUnavailableSinceItsFirstStatusWasNeverAvailable() {
    List<Condition> first = report(List.of(), false, 0);

    assertThat(Fault.wasNeverAvailable(first)).isTrue();
    assertThat(Fault.wasNeverAvailable(report(first, false, 3600))).isTrue();
  }

  @Test
  void anOwnerThatLosesItsAvailabilityWithinSecondsWasAvailable() {
    List<Condition> available = report(report(List.of(), false, 0), true, 1);

    assertThat(Fault.wasNeverAvailable(available)).isFalse();
    assertThat(Fault.wasNeverAvailable(report(available, false, 2))).isFalse();
  }

  @Test
  void anOwnerWithoutStatusIsNotJudged() {
    assertThat(Fault.wasNeverAvailable(List.of())).isFalse();
  }

  private static List<Condition> report(List<Condition> before, boolean available, int seconds) {
    Instant now = FIRST_STATUS.plusSeconds(seconds);
    List<Condition> after =
        Conditions.set(before, Conditions.of("Available", available, "Any", ""), 1L, now);
    return Conditions.set(after, Conditions.of("Deleting", false, "NotDeleting", ""), 1L, now);
  }
}
