package io.clusterapi.e2e.waiting;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.waiting.Need;
import io.clusterapi.waiting.ReasonCatalog;
import io.clusterapi.waiting.ReasonCatalog.Entry;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The catalogue has exactly the reasons that the services give. */
class ReasonCatalogTest {
  private static final String FOLDER = "libs/waiting/src/main/resources/reasons";
  private static Map<String, Set<String>> given;

  @BeforeAll
  static void readTheCode() throws Exception {
    given = GivenReasons.find();
  }

  @Test
  void everyReasonOfTheCodeHasAnEntry() {
    String missing =
        given.keySet().stream()
            .filter(reason -> ReasonCatalog.find(reason).isEmpty())
            .map(reason -> "%s | - | - | its meaning in %s".formatted(reason, given.get(reason)))
            .collect(joining("\n"));

    assertThat(missing)
        .withFailMessage(
            "Add these lines to a file in %s, and regenerate docs/reference.%n"
                + "# reason | cause or - | fault or - | one sentence%n%s",
            FOLDER, missing)
        .isEmpty();
  }

  @Test
  void theCodeGivesTheReasonOfEveryEntry() {
    assertThat(ReasonCatalog.entries().stream().map(Entry::reason))
        .filteredOn(reason -> !given.containsKey(reason))
        .as("remove these from %s, or name the field that takes them in GivenReasons", FOLDER)
        .isEmpty();
  }

  @Test
  void everyEntryHasOneSentence() {
    assertThat(ReasonCatalog.entries())
        .filteredOn(entry -> !entry.meaning().endsWith(".") || entry.meaning().contains(". "))
        .isEmpty();
  }

  @Test
  void aProvidersFailureThatNeedsARepairIsAFaultAndAWaitIsNone() {
    assertThat(ReasonCatalog.entries())
        .filteredOn(entry ->
            entry.fault()
                ? Set.of(Need.Time, Need.Release).contains(entry.cause().need())
                : entry.cause().isFailureOfProvider() && entry.cause().need() == Need.Repair)
        .isEmpty();
  }
}
