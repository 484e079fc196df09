package io.clusterapi.provider.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.provider.part.Account;
import io.clusterapi.provider.part.PartPhase;
import io.clusterapi.provider.part.PartWatchRequest;
import io.clusterapi.provider.part.Sighting;
import io.clusterapi.provider.part.Sighting.Presence;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class PartComparisonTest {
  @Test
  void aPartThatIsMissingStoppedOrUnansweredDiffers() {
    assertThat(judge(PartPhase.READY, Sighting.of("i", Presence.UNKNOWN, Map.of())))
        .isEqualTo("gone: host i of m");
    assertThat(judge(PartPhase.READY, Sighting.broken("i", "Stopped", "")))
        .endsWith("was ready and is broken");
    assertThat(judge(PartPhase.READY, Sighting.drift("i", Map.of(), "")))
        .endsWith("does not match the spec");
    assertThat(judge(PartPhase.READY, null)).startsWith("unchecked");
  }

  @Test
  void aLossThatTheBackupKnowsIsNoDifferenceButARecoveryIs() {
    assertThat(judge(PartPhase.ABSENT, Sighting.of("i", Presence.GONE, Map.of()))).isEmpty();
    assertThat(judge(PartPhase.FAILED, ready("size", "2"))).endsWith("was failed and is ready");
  }

  @Test
  void onlyKnownAttributesCountThatDoNotChangeByThemselves() {
    assertThat(judge(PartPhase.READY, ready("size", "3"))).endsWith("differs in size");
    assertThat(judge(PartPhase.READY, ready("rack", "b"))).isEmpty();
    assertThat(judge(PartPhase.PENDING, ready("address", "new"))).isEmpty();
  }

  private static Sighting ready(String attribute, String value) {
    return Sighting.of("i", Presence.READY, Map.of(attribute, value));
  }

  private static String judge(PartPhase known, Sighting seen) {
    PartWatchRequest part =
        new PartWatchRequest(
            new Account("here", "default"),
            "kind",
            "uid",
            "host",
            "i",
            known,
            Map.of("size", "2", "rack", "a"),
            "",
            Map.of(),
            0);
    return PartComparison.judge("m", part, seen, Set.of("rack")).map(Object::toString).orElse("");
  }
}
