package io.clusterapi.e2e.access;

import static io.clusterapi.embedded.test.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.clusterapi.e2e.stack.Settings;
import io.clusterapi.e2e.stack.SimulatedClouds;
import io.clusterapi.e2e.stack.Stack;
import io.clusterapi.e2e.stack.TestCluster;
import io.clusterapi.embedded.Ports;
import io.clusterapi.local.Component;
import io.clusterapi.local.LauncherSettings;
import io.clusterapi.local.access.AccessSettings;
import io.clusterapi.local.cluster.Recipe;
import io.clusterapi.model.pinned.EndOfLifeDates;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Debian's Prometheus monitors a secured stack with the three files that the launcher prints. */
@Tag("long")
class PrometheusTest {
  private static final List<String> SERVICES =
      List.of("gateway", "cluster-svc", "machine-svc", "controlplane-svc", "provider-aws");

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path directory;

  private final String address = "127.0.0.1:" + Ports.free();

  @Test
  void everyServiceIsScrapedAndNoAlertFires() throws Exception {
    Path state = directory.resolve("state");
    LauncherSettings secure = new LauncherSettings(Map.of(AccessSettings.SECURE, "true"));
    // The real end of life of the cluster's version would raise an alert on some dates.
    String minor = Recipe.KUBERNETES.substring(1, Recipe.KUBERNETES.lastIndexOf('.'));
    Map<String, String> dates = Map.of(EndOfLifeDates.SETTING, minor + "=2099-12-31");
    try (Stack stack =
        Stack.start(
            state,
            List.of("aws"),
            Map.of(),
            options -> options.withLauncher(secure).withServiceSettings(dates))) {
      // The simulator's built-in images are old enough to raise an alert.
      new SimulatedClouds(stack)
          .publishImage(
              "aws",
              "capa-ami-ubuntu-24.04-%s-today".formatted(Recipe.KUBERNETES),
              Map.of("kubernetes", Recipe.KUBERNETES));
      new TestCluster(stack, "default", "demo").apply(1, 0).awaitReady(1, 0);
      printFiles(stack, state);
      Process prometheus = startPrometheus();
      try {
        await()
            .atMost(Duration.ofMinutes(1))
            .ignoreExceptionsInstanceOf(IOException.class)
            .untilAsserted(() ->
                assertThat(
                        query("count_over_time(up[1m]) >= 10 and up == 1")
                            .findValuesAsText("capi_service"))
                    .containsExactlyInAnyOrderElementsOf(SERVICES));

        // A pending alert would fire later.
        await()
            .atMost(Settings.patience())
            .untilAsserted(
                () -> assertThat(get("alerts").path("alerts").toString()).isEqualTo("[]"));
        assertThat(query("max_over_time(ALERTS{alertstate=\"firing\"}[1h])")).isEmpty();
        assertThat(get("rules").findValuesAsText("health"))
            .hasSizeGreaterThan(30)
            .containsOnly("ok");
      } finally {
        prometheus.destroyForcibly().waitFor();
      }
    }
  }

  private void printFiles(Stack stack, Path state) throws IOException {
    LauncherDirectory launcher =
        LauncherDirectory.create(
            directory,
            Map.of(
                "capi.local.state",
                state.toString(),
                AccessSettings.SECURE,
                "true",
                Component.GATEWAY.portSetting(),
                Integer.toString(stack.local().port(Component.GATEWAY))));
    // The printed file leaves the intervals to Prometheus, whose default is a minute.
    Files.writeString(
        directory.resolve("prometheus.yml"),
        launcher.capi("prometheus", "config")
            + "\nglobal: {scrape_interval: 2s, evaluation_interval: 2s}\n");
    Files.writeString(directory.resolve("capi-rules.yml"), launcher.capi("prometheus", "rules"));
    Files.writeString(directory.resolve("capi-ca.crt"), launcher.capi("ca"));
  }

  private Process startPrometheus() throws IOException {
    return new ProcessBuilder(
            "prometheus",
            "--config.file=prometheus.yml",
            "--storage.tsdb.path=samples",
            "--web.listen-address=" + address)
        .directory(directory.toFile())
        .redirectErrorStream(true)
        .redirectOutput(directory.resolve("prometheus.log").toFile())
        .start();
  }

  private JsonNode query(String expression) throws IOException {
    return get("query?query=" + URLEncoder.encode(expression, StandardCharsets.UTF_8))
        .path("result");
  }

  private JsonNode get(String path) throws IOException {
    try (var body = URI.create("http://" + address + "/api/v1/" + path).toURL().openStream()) {
      return new ObjectMapper().readTree(body).path("data");
    }
  }
}
