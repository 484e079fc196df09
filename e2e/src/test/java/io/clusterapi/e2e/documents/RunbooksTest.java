package io.clusterapi.e2e.documents;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Each shipped alert has a runbook, and each runbook an alert. */
class RunbooksTest {
  private static final String PAGE = "docs/guide/runbooks.md";

  private final List<JsonNode> alerts =
      Manual.yaml(Manual.ROOT.resolve("deploy/kubernetes/components/monitoring/rules.yaml"))
          .findParents("alert");
  private final List<String> runbooks =
      Manual.text(Manual.ROOT.resolve(PAGE))
          .transform(page -> List.of(page.split("\n## ", -1)))
          .stream()
          .skip(1)
          .toList();

  @Test
  void theRunbooksAreThoseOfTheAlerts() {
    assertThat(runbooks)
        .extracting(runbook -> runbook.substring(0, runbook.indexOf('\n')))
        .as("headings of %s", PAGE)
        .isNotEmpty()
        .containsExactlyInAnyOrderElementsOf(
            alerts.stream().map(alert -> alert.path("alert").asText()).toList());
  }

  @Test
  void eachAlertLinksToItsRunbook() {
    assertThat(alerts)
        .allSatisfy(alert ->
            assertThat(alert.at("/annotations/runbook").asText())
                .isEqualTo(PAGE + "#" + Manual.anchor(alert.path("alert").asText())));
  }

  @Test
  void theWebUiLinksOnlyToRunbooksThatExist() throws IOException {
    Pattern name = Pattern.compile("\"(Capi[A-Z]\\w+)\"");
    try (Stream<Path> files =
        Files.walk(Manual.ROOT.resolve("services/gateway/src/main/resources/page"))) {
      assertThat(
              files
                  .filter(Files::isRegularFile)
                  .flatMap(file -> name.matcher(Manual.text(file)).results())
                  .map(found -> found.group(1)))
          .isNotEmpty()
          .isSubsetOf(alerts.stream().map(alert -> alert.path("alert").asText()).toList());
    }
  }

  @Test
  void eachRunbookHasMeaningImpactAndSteps() {
    assertThat(runbooks)
        .allSatisfy(runbook ->
            assertThat(runbook)
                .containsSubsequence("**Meaning:** ", "**Impact:** ", "\n1. ", "```sh"));
  }
}
