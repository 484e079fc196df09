package io.clusterapi.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.clusterapi.e2e.stack.Simulated;
import io.clusterapi.e2e.stack.Stack;
import io.clusterapi.local.Component;
import io.clusterapi.local.StateFolder;
import io.clusterapi.local.cluster.Bundle;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** No edit of {@code capi.secrets.key-file} locks the Secrets of a running service. */
@Tag("ci")
@Simulated
class SecretsKeyFileTest {
  private static final String SECRET =
      """
      apiVersion: v1
      kind: Secret
      metadata: {name: kept, namespace: default}
      data: {value: %s}
      """;

  private Stack stack;
  private Path file;
  private String oldKey;

  @BeforeEach
  void storeASecret(Stack stack) throws IOException {
    this.stack = stack;
    file = stack.local().options().state().secretsKey();
    oldKey = Files.readString(file).strip().lines().findFirst().orElseThrow();
    for (String value : List.of("Zmlyc3Q=", "c2Vjb25k")) {
      Bundle.read(SECRET.formatted(value), _ -> Optional.empty()).apply(stack.api(), _ -> {});
    }
  }

  @Test
  void aKeyThatLeavesTheFileTooEarlyServesUntilNothingNeedsIt() throws IOException {
    StateFolder.writePrivately(file, "B".repeat(42) + "A=\n");

    awaitLog("no longer has the key");
    assertThat(readValue()).isEqualTo("c2Vjb25k");
    await()
        .atMost(Duration.ofSeconds(20))
        .untilAsserted(
            () -> assertThat(gauges("removed")).singleElement().asString().endsWith(" 0.0"));
    assertThat(gauges("1")).singleElement().asString().doesNotEndWith(" 0.0");

    stack.local().kill(Component.CONTROL_PLANE);
    stack.local().startService(Component.CONTROL_PLANE);
    await().untilAsserted(() -> assertThat(gauges("none")).containsExactly(unknown(0)));
    await().ignoreExceptions().until(this::readValue, "c2Vjb25k"::equals);
  }

  @Test
  void aStartWithoutTheKeyNamesItsLackAndRecoversWithIt() throws IOException {
    String newKey = "C".repeat(42) + "A=\n";
    stack.local().kill(Component.CONTROL_PLANE);
    StateFolder.writePrivately(file, newKey);
    assertThatThrownBy(() -> stack.local().startService(Component.CONTROL_PLANE))
        .rootCause()
        .hasMessageContainingAll("capi.secrets.key-file", "default/kept", "another line");

    StateFolder.writePrivately(file, newKey + oldKey + "\n");
    stack.local().startService(Component.CONTROL_PLANE);
    await()
        .atMost(Duration.ofSeconds(20))
        .untilAsserted(() -> assertThat(gauges("2")).singleElement().asString().endsWith(" 0.0"));
    assertThat(readValue()).isEqualTo("c2Vjb25k");
  }

  private static String unknown(double count) {
    return "capi_stored_secrets{key=\"unknown\",line=\"none\",} " + count;
  }

  private String readValue() {
    return stack
        .api()
        .get("v1", "Secret", "default", "kept")
        .orElseThrow()
        .at("/data/value")
        .asText();
  }

  private void awaitLog(String text) {
    await("the log says: " + text)
        .atMost(Duration.ofSeconds(15))
        .until(
            () -> Files.readString(stack.local().logFile(Component.CONTROL_PLANE)).contains(text));
  }

  private List<String> gauges(String line) throws IOException {
    try (InputStream metrics =
        stack.local().address(Component.CONTROL_PLANE).resolve("/q/metrics").toURL().openStream()) {
      return new String(metrics.readAllBytes(), StandardCharsets.UTF_8)
          .lines()
          .filter(
              row -> row.startsWith("capi_stored_secrets") && row.contains("line=\"" + line + '"'))
          .toList();
    }
  }
}
