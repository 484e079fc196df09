package io.clusterapi.e2e.stack;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.local.Component;
import io.clusterapi.local.LocalStack;
import io.clusterapi.local.Options;
import io.clusterapi.simulation.Plane;
import io.clusterapi.simulation.Simulation;
import io.clusterapi.simulation.agent.Agent;
import io.clusterapi.simulation.kernel.Scheduler;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.UnaryOperator;

/** The running system all tests of the suite share, and the ways to look at it. */
public final class Stack implements AutoCloseable {
  private static final int LINES_SHOWN = 40;
  private static final Path START_LOCK = Path.of("target", "stack-start.lock");

  /** Null in a stack of real processes. */
  private final Plane plane;

  private final LocalStack local;
  private final EventTap events;
  private final int clouds;
  private final DeclaredStateInvariant declaredState;
  private ApiClient api;
  private RawApi http;
  private int planes = 1;

  private Stack(Options options, OptionalInt otherClouds) {
    this.clouds = otherClouds.orElse(options.ports().get(Component.SIMULATOR));
    this.plane = Agent.isInstalled() ? Simulation.current().newPlane(options) : null;
    PromiseInvariant promises =
        plane == null ? null : new PromiseInvariant(plane, Simulation.current().scheduler());
    if (plane != null) {
      ProtectionInvariant protection = ProtectionInvariant.of(clouds);
      Scheduler scheduler = Simulation.current().scheduler();
      plane.onCommit(
          (entries, _) -> entries.forEach(entry -> protection.follow(entry, scheduler.now())));
    }
    this.local = plane == null ? LocalStack.start(options) : LocalStack.start(options, plane);
    this.api = ApiClient.of(local.kubeconfig());
    this.http = new RawApi(local);
    this.events =
        plane == null ? EventTap.start(options, kafkaAddress()) : EventTap.of(plane.log());
    this.declaredState = new DeclaredStateInvariant(this, clouds, promises);
    if (plane != null) {
      DeclaredStateInvariant.ofSimulation().add(declaredState);
    }
  }

  /** Does nothing on real processes, where settling would take real time. */
  void checkDeclaredState(String namespace, String name) {
    if (plane != null) {
      declaredState.check(namespace, name);
    }
  }

  /** Starts a stack with all providers. */
  static Stack start(Path state) {
    return start(state, Component.infrastructures(), Map.of());
  }

  /** Starts a stack for a test that cannot use the shared stack. The caller closes it. */
  public static Stack start(
      Path state, List<String> infrastructures, Map<String, String> simulatorSettings) {
    return start(state, infrastructures, simulatorSettings, options -> options);
  }

  /** The same with other options. */
  public static Stack start(
      Path state,
      List<String> infrastructures,
      Map<String, String> simulatorSettings,
      UnaryOperator<Options> change) {
    if (Agent.isInstalled()) {
      return startAlone(state, infrastructures, simulatorSettings, change);
    }
    // A chosen port stays free until its program listens. The suite's other JVM must not choose it.
    try (FileChannel file = FileChannel.open(START_LOCK, CREATE, WRITE)) {
      file.lock();
      return startAlone(state, infrastructures, simulatorSettings, change);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot lock " + START_LOCK, e);
    }
  }

  private static Stack startAlone(
      Path state,
      List<String> infrastructures,
      Map<String, String> simulatorSettings,
      UnaryOperator<Options> change) {
    Options options = change.apply(Options.onFreePorts(Settings.root(), state));
    Map<String, String> simulator = new HashMap<>(options.simulatorSettings());
    simulator.putAll(simulatorSettings);
    for (String infrastructure : infrastructures) {
      options = options.withInfrastructure(infrastructure);
    }
    Map<String, String> services = new HashMap<>(Settings.services());
    options.serviceSettings().forEach(services::putIfAbsent);
    Path roles = Settings.root().resolve("e2e/src/test/resources/page/roles.yaml");
    services.putIfAbsent("capi.gateway.roles-file", roles.toString());
    return new Stack(
        options.withServiceSettings(services).withSimulatorSettings(simulator),
        OptionalInt.empty());
  }

  /** Starts another management plane that works in the clouds of this one. The caller closes it. */
  public Stack secondPlane() {
    return secondPlane(Map.of());
  }

  /** The same with further settings. */
  public Stack secondPlane(Map<String, String> further) {
    String simulator = local.address(Component.SIMULATOR).toString();
    Map<String, String> settings = new HashMap<>(Settings.services());
    for (String key :
        List.of(
            "aws.endpoint",
            "vsphere.endpoint",
            "azure.endpoint",
            "azure.authority-host",
            "azure.metadata-endpoint")) {
      settings.put("capi." + key, simulator);
    }
    settings.put("capi.maas.endpoint", simulator + "/MAAS");
    Optional.ofNullable(local.options().serviceSettings().get("capi.addons.mirrors"))
        .ifPresent(mirrors -> settings.put("capi.addons.mirrors", mirrors));
    settings.put("capi.workload.dns-servers", local.options().simulatedDns());
    settings.put("capi.snapshots.folder", local.options().state().snapshots().toString());
    settings.putAll(further);
    Path state = local.options().state().root().resolve("plane-" + ++planes);
    // Only a stack with a simulator gives its services simulated credentials.
    Stack second =
        new Stack(
            Options.onFreePorts(Settings.root(), state)
                .withComponents(local.options().components())
                .withServiceSettings(settings),
            OptionalInt.of(clouds));
    second.local.stop(Component.SIMULATOR);
    return second;
  }

  /** The faults, log and processes of a simulated stack. */
  public Plane plane() {
    return Objects.requireNonNull(plane, "this stack has real processes");
  }

  /** Reads the administrator's kubeconfig again, as each run of kubectl does. */
  public void reconnect() {
    api = ApiClient.of(local.kubeconfig());
    http = new RawApi(local);
  }

  public LocalStack local() {
    return local;
  }

  /** The management API as clusterctl uses it. */
  public ApiClient api() {
    return api;
  }

  /** The management API, byte by byte. */
  public RawApi http() {
    return http;
  }

  /** Every record of every topic since the stack started. */
  public EventTap events() {
    return events;
  }

  /** What the simulated clouds were asked for. */
  public CloudLedger ledger() {
    return new CloudLedger(clouds);
  }

  public String kafkaAddress() {
    return "127.0.0.1:" + local.port(Component.KAFKA);
  }

  /** Starts the processes that a failed test has left dead, so that the next test has them. */
  void restartWhatEnded() {
    for (Component component : Component.values()) {
      if (local.options().components().contains(component) && !local.isAlive(component)) {
        local.startService(component);
      }
    }
  }

  /** The last lines of every component's log, without the frames of stack traces. */
  void printLogs(PrintStream out) {
    for (Component component : local.options().components()) {
      out.printf("---- last lines of %s (%s)%n", component.id(), local.logFile(component));
      lastLines(local.logFile(component)).forEach(out::println);
    }
  }

  private static List<String> lastLines(Path log) {
    try {
      List<String> lines =
          Files.readString(log, StandardCharsets.UTF_8)
              .lines()
              .filter(line -> !line.startsWith("\tat ") && !line.isBlank())
              .toList();
      return lines.subList(Math.max(0, lines.size() - LINES_SHOWN), lines.size());
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + log, e);
    }
  }

  @Override
  public void close() {
    try {
      if (plane != null && DeclaredStateInvariant.ofSimulation().remove(declaredState)) {
        declaredState.checkAll();
        if (clouds == local.port(Component.SIMULATOR)) {
          ProtectionInvariant.end(clouds);
        }
      }
    } finally {
      events.close();
      local.close();
    }
  }
}
