package io.clusterapi.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.clusterapi.e2e.fault.Standby;
import io.clusterapi.e2e.stack.Settings;
import io.clusterapi.embedded.test.Background;
import io.clusterapi.local.AdminTls;
import io.clusterapi.local.Component;
import io.clusterapi.local.LocalStack;
import io.clusterapi.local.ManagementPki;
import io.clusterapi.local.Options;
import io.clusterapi.local.StackListener;
import java.io.BufferedReader;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** The packaged gateway and a service, while Pods, the broker and its name come and go. */
@Tag("long")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class QuietRestartTest {
  private static final List<Component> SERVICES =
      List.of(Component.CONTROL_PLANE, Component.GATEWAY);
  private static final String NAMES = "127.0.0.1 localhost broker.test\n";
  private static final Map<Component, Integer> EXIT_CODES = new ConcurrentHashMap<>();

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  static Path folder;

  private static Path hosts;
  private static LocalStack local;
  private static HttpClient http;

  @BeforeAll
  static void start() throws Exception {
    // With this file, Java asks no name server.
    hosts = Files.writeString(folder.resolve("hosts"), NAMES);
    Options options = Options.onFreePorts(Settings.root(), folder.resolve("stack"));
    local =
        LocalStack.start(
            options
                .withComponents(
                    Set.of(
                        Component.KAFKA,
                        Component.POSTGRES,
                        Component.CONTROL_PLANE,
                        Component.GATEWAY))
                .withServiceSettings(
                    Map.of(
                        "java.tool.options",
                        "-Djdk.net.hosts.file=" + hosts,
                        "capi.kafka.bootstrap-servers",
                        "broker.test:" + options.ports().get(Component.KAFKA),
                        "capi.http.shutdown-delay",
                        "5s",
                        "capi.gateway.shutdown-timeout",
                        "10s")),
            new StackListener() {
              @Override
              public void ended(Component component, int exitCode) {
                EXIT_CODES.put(component, exitCode);
              }
            });
    http =
        HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .sslContext(AdminTls.context(local.pki()))
            .build();
  }

  @AfterAll
  static void stop() {
    if (local != null) {
      local.close();
    }
  }

  @Test
  @Order(1)
  void idleProcessesNoticeThatTheBrokerIsLostAndBack() throws Exception {
    try (Standby standby = Standby.start(local, Component.CONTROL_PLANE)) {
      List<URI> processes =
          List.of(
              local.address(Component.CONTROL_PLANE),
              URI.create("http://127.0.0.1:" + standby.port()),
              local.address(Component.GATEWAY));
      local.kill(Component.KAFKA);
      try {
        awaitHealth(processes, "Kafka does not answer");
      } finally {
        local.startKafka();
      }
      awaitHealth(processes, "UP");
    }
  }

  @Test
  @Order(2)
  void aStoppingGatewayFailsNoCallOfGosClient() throws Exception {
    ProcessBuilder go =
        new ProcessBuilder(
            "go",
            "run",
            Settings.root().resolve("e2e/src/test/aggregator/main.go").toString(),
            "127.0.0.1:" + local.port(Component.GATEWAY),
            local.pki().authorityCertificate().toString());
    go.environment().put("CGO_ENABLED", "0");
    go.environment()
        .put("TOKEN", ManagementPki.secret(local.options().state().apiTokens()).split(",", 2)[0]);
    Process client = go.redirectErrorStream(true).start();
    try {
      BufferedReader output = client.inputReader(StandardCharsets.UTF_8);
      assertThat(output.readLine()).isEqualTo("writing");
      CompletableFuture<List<String>> rest = Background.supply(() -> output.lines().toList());
      terminate(Component.GATEWAY);
      client.getOutputStream().write('\n');
      client.getOutputStream().flush();
      patiently().until(() -> read(local.address(Component.GATEWAY), "ready").contains("DOWN"));
      patiently().until(() -> !local.isAlive(Component.GATEWAY));
      client.getOutputStream().close();

      assertThat(rest.join()).containsExactly("moved: true");
      assertThat(local.logFile(Component.GATEWAY))
          .content()
          .doesNotContain("shutdown-timeout has passed");
    } finally {
      client.descendants().forEach(ProcessHandle::destroyForcibly);
      client.destroyForcibly();
    }
  }

  @Test
  @Order(3)
  void aProcessThatWasAskedToStopExitsWithZero() {
    SERVICES.stream().filter(local::isAlive).forEach(QuietRestartTest::terminate);
    patiently().until(() -> EXIT_CODES.keySet().containsAll(SERVICES));
    assertThat(EXIT_CODES.values()).containsOnly(0);
  }

  @Test
  @Order(4)
  void aStartWaitsUntilTheBrokersNameResolves() throws Exception {
    SERVICES.stream().filter(local::isAlive).forEach(local::kill);
    Files.writeString(hosts, "127.0.0.1 localhost\n");
    List<CompletableFuture<Void>> starts = new ArrayList<>();
    for (Component service : SERVICES) {
      CompletableFuture<Void> start = Background.run(() -> local.startService(service));
      starts.add(start);
      patiently()
          .until(() ->
              start.isDone()
                  || Files.readString(local.logFile(service))
                      .contains("does not resolve. This service waits"));
      assertThat(start).isNotDone();
    }

    Files.writeString(hosts, NAMES);

    starts.forEach(start -> assertThat(start).succeedsWithin(Settings.patience()));
    awaitHealth(SERVICES.stream().map(local::address).toList(), "UP");
  }

  private static void terminate(Component service) {
    ProcessHandle.of(local.pid(service)).orElseThrow().destroy();
  }

  private static void awaitHealth(List<URI> processes, String text) {
    patiently()
        .untilAsserted(() ->
            assertThat(processes)
                .map(process -> read(process, "well"))
                .allMatch(health -> health.contains(text)));
  }

  private static String read(URI process, String check) throws Exception {
    return http.send(
            HttpRequest.newBuilder(process.resolve("/q/health/" + check)).build(),
            BodyHandlers.ofString())
        .body();
  }

  private static ConditionFactory patiently() {
    return await().atMost(Settings.patience()).pollInterval(Duration.ofMillis(500));
  }
}
