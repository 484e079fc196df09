package io.clusterapi.e2e.real;

import static org.awaitility.Awaitility.await;

import io.clusterapi.e2e.stack.Settings;
import io.clusterapi.embedded.ChildProcess;
import io.clusterapi.embedded.ChildSettings;
import io.clusterapi.embedded.StopSignal;
import io.clusterapi.local.Component;
import io.clusterapi.local.LocalStack;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * A process of a provider that the test can cut off. It runs with a group ID of its own, by which
 * the packet filter of the test's network knows its connections.
 */
final class ProviderProcess implements AutoCloseable {
  /** The test asks from this address, so a cut spares its questions. */
  private static final String OBSERVER = "127.0.0.2";

  private final HttpClient http = HttpClient.newHttpClient();
  private final List<String> command = new ArrayList<>();
  private final Map<String, String> environment = new HashMap<>();
  private final List<String> cuts = new ArrayList<>();
  private final int group;
  private final int port;
  private final Path log;
  private ChildProcess process;

  /** Copies the command and the settings of the stack's own process of the provider. */
  ProviderProcess(LocalStack local, Component provider, int number, int port) throws Exception {
    this.group = 64_000 + number;
    this.port = port;
    this.log = Path.of(local.logFile(provider) + "." + number);
    Path original = Path.of("/proc", Long.toString(local.pid(provider)));
    command.addAll(List.of("setpriv", "--regid=" + group, "--clear-groups"));
    command.addAll(texts(original.resolve("cmdline")));
    for (String variable : texts(original.resolve("environ"))) {
      String[] parts = variable.split("=", 2);
      environment.put(parts[0], parts[1]);
    }
    environment.put("CAPI_HTTP_PORT", Integer.toString(port));
    String own = "iptables -A OUTPUT -p tcp -m owner --gid-owner " + group;
    DatabaseHost.run(own + " -j CONNMARK --set-mark " + group);
    // Only a packet with a request is that long.
    DatabaseHost.run(
        "%s --dport %d -m length --length 150: -m comment --comment cloud%d"
            .formatted(own, local.port(Component.SIMULATOR), group));
    DatabaseHost.run(
        "iptables -t nat -A OUTPUT -p tcp -d %s --dport %d -j DNAT --to-destination 127.0.0.1"
            .formatted(OBSERVER, port));
  }

  /** Starts it, unless it runs. */
  void start(boolean active) {
    if (!runs()) {
      environment.put("CAPI_REPLICAS_ACTIVE", Boolean.toString(active));
      process =
          ChildProcess.start(
              new ChildSettings(
                  log.getFileName().toString(),
                  command,
                  Map.copyOf(environment),
                  null,
                  log,
                  null,
                  port,
                  StopSignal.TERM,
                  Duration.ofSeconds(20),
                  true));
    }
  }

  boolean runs() {
    return process != null && process.isAlive();
  }

  boolean isReady() {
    return get("/q/health/ready").contains("\"UP\"") && !get("/q/health/ready").contains("DOWN");
  }

  boolean leads() {
    return metric("capi_leading") == 1;
  }

  int partitions() {
    return metric("capi_partitions");
  }

  /** Waits until its health names this job, which it cannot do. */
  void awaitTrouble(String job) {
    await("the trouble " + job + " in the health of " + log)
        .atMost(Settings.patience())
        .pollInterval(Duration.ofSeconds(1))
        .until(() -> get("/q/health/well").contains("\"" + job + "\""));
  }

  boolean isHealthy() {
    return get("/q/health/well").contains("\"UP\"");
  }

  /** Drops the packets of its connections to these ports, in both directions. */
  void cutFrom(List<Integer> ports) throws Exception {
    String list = ports.stream().map(String::valueOf).collect(Collectors.joining(","));
    drop("-m connmark --mark %d -m multiport --ports %s".formatted(group, list));
  }

  /** Drops the packets of its callers' connections. */
  void cutFromCallers() throws Exception {
    drop("-m conntrack --ctorigdst 127.0.0.1 --ctorigdstport " + port);
  }

  void heal() throws Exception {
    while (!cuts.isEmpty()) {
      DatabaseHost.run("iptables -D " + cuts.removeFirst());
    }
  }

  /** How many packets with requests it has sent to the cloud. */
  long cloudPackets() throws IOException {
    Process list = new ProcessBuilder("iptables", "-nvxL", "OUTPUT").start();
    return new String(list.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
        .lines()
        .filter(rule -> rule.contains("cloud" + group))
        .mapToLong(rule -> Long.parseLong(rule.strip().split(" ")[0]))
        .findFirst()
        .orElseThrow();
  }

  /** The packets are dropped where they arrive, so their sender gets no error. */
  private void drop(String packets) throws Exception {
    String rule = "INPUT -p tcp " + packets + " -j DROP";
    DatabaseHost.run("iptables -A " + rule);
    cuts.add(rule);
  }

  private int metric(String name) {
    return get("/q/metrics")
        .lines()
        .filter(line -> line.startsWith(name + " "))
        .mapToInt(line -> (int) Double.parseDouble(line.substring(name.length())))
        .sum();
  }

  /** Empty when the process does not answer. */
  private String get(String path) {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://%s:%d%s".formatted(OBSERVER, port, path)))
            .version(HttpClient.Version.HTTP_1_1)
            .timeout(Duration.ofSeconds(20))
            .build();
    return http.sendAsync(request, BodyHandlers.ofString())
        .handle((answer, _) -> answer == null ? "" : answer.body())
        .join();
  }

  private static List<String> texts(Path file) throws IOException {
    return List.of(Files.readString(file).split("\0"));
  }

  @Override
  public void close() {
    if (process != null) {
      process.close();
    }
  }
}
