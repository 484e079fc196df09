package io.clusterapi.local;

import io.clusterapi.embedded.Ports;
import io.clusterapi.local.access.AccessSettings;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The options of a stack.
 *
 * @param project the project's folder, with the built services
 * @param state folder with the stack's data
 * @param ports the port of each component
 * @param components components to run
 * @param endsWithThisJvm whether every process ends with this JVM, even if that is killed
 * @param startWithin how long a starting component may show no progress
 * @param heapMegabytes maximum heap of a service
 * @param serviceSettings {@code capi.*} settings of every service
 * @param simulatorSettings {@code capi.simulator.*} settings of the simulator
 * @param training whether programs without a class-data archive write one when they first stop,
 *     which takes some seconds each
 * @param replicas active processes of each service but the gateway
 * @param launcher the other {@code capi.local.*} settings
 */
@RecordBuilder
public record Options(
    Path project,
    StateFolder state,
    Map<Component, Integer> ports,
    Set<Component> components,
    boolean endsWithThisJvm,
    Duration startWithin,
    int heapMegabytes,
    Map<String, String> serviceSettings,
    Map<String, String> simulatorSettings,
    boolean training,
    int replicas,
    LauncherSettings launcher)
    implements OptionsBuilder.With {

  // Such a start has no archive and records classes. On a busy machine it takes longer than any
  // other.
  private static final int TRAINING_TAKES = 4;

  /** The user's stack: fixed ports, the project's state folder. */
  public static Options of(Path project, LocalSettings settings) {
    Options all =
        new Options(
            project,
            new StateFolder(settings.state()),
            settings.ports(),
            withProviders(settings.providers()),
            true,
            settings.startWithin(),
            settings.heapMegabytes(),
            handedOn(settings, false),
            simulatorSettings(settings),
            false,
            settings.replicas(),
            settings.launcher());
    return new ExternalServers(all).withoutReplacedServers();
  }

  // Simulators on one machine need different load balancer addresses.
  private static Map<String, String> simulatorSettings(LocalSettings settings) {
    Map<String, String> chosen = new TreeMap<>(handedOn(settings, true));
    int port = settings.ports().get(Component.SIMULATOR);
    chooseAddresses(port, Ports.hasAllLoopbackAddresses())
        .ifPresent(block -> chosen.putIfAbsent("capi.simulator.load-balancer.addresses", block));
    return chosen;
  }

  /** The addresses of the simulator's load balancers; empty for its default. */
  static Optional<String> chooseAddresses(int port, boolean hasAllLoopbackAddresses) {
    if (!hasAllLoopbackAddresses) {
      return Optional.of("shared");
    }
    return port == Component.SIMULATOR.defaultPort()
        ? Optional.empty()
        : Optional.of("127.%d.128.0/17".formatted(65 + port % 62));
  }

  private static Map<String, String> handedOn(LocalSettings settings, boolean simulator) {
    return settings.handedOn().entrySet().stream()
        .filter(each -> each.getKey().startsWith("capi.simulator.") == simulator)
        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
  }

  /** An independent stack: it uses free ports and ends with this JVM. */
  public static Options onFreePorts(Path project, Path state) {
    return new Options(
        project,
        new StateFolder(state),
        freePorts(),
        withProviders(Set.of("aws")),
        true,
        Duration.ofSeconds(90),
        128,
        Map.of(),
        Map.of("capi.simulator.load-balancer.addresses", ownAddresses()),
        false,
        1,
        LauncherSettings.DEFAULTS);
  }

  // The user's stack has 127.64.0.0/10. This is one of 2,032 blocks above it.
  private static String ownAddresses() {
    Random random = new Random();
    return "127.%d.%d.0/20".formatted(128 + random.nextInt(127), random.nextInt(16) * 16);
  }

  private static Map<Component, Integer> freePorts() {
    Map<Component, Integer> ports = new TreeMap<>();

    for (Component component : Component.values()) {
      ports.put(component, Ports.free());
    }
    return ports;
  }

  /** The same with the clouds' own endpoints and the credentials of the environment. */
  public Options withRealClouds() {
    Set<Component> kept = new TreeSet<>(components);
    kept.remove(Component.SIMULATOR);
    return withComponents(kept);
  }

  private static Set<Component> withProviders(Set<String> infrastructures) {
    Set<Component> chosen = new TreeSet<>(Component.values());
    chosen.remove(Component.BRIDGE);
    chosen.removeIf(component ->
        component.infrastructure().map(name -> !infrastructures.contains(name)).orElse(false));
    return chosen;
  }

  /** The same with the provider of another infrastructure; unknown names are ignored. */
  public Options withInfrastructure(String infrastructure) {
    Set<Component> more = new TreeSet<>(components);
    Component.named("provider-" + infrastructure).ifPresent(more::add);
    return withComponents(more);
  }

  /**
   * The same, and missing class-data archives are written. A start may then take four times as
   * long.
   */
  public Options asTraining() {
    return with(next -> next.startWithin(startWithin.multipliedBy(TRAINING_TAKES)).training(true));
  }

  /** Address of the simulated clouds' DNS server, {@code address:port}. */
  public String simulatedDns() {
    return "127.0.0.1:"
        + simulatorSettings.getOrDefault(
            "capi.simulator.maas.dns.port", Integer.toString(ports.get(Component.SIMULATOR)));
  }

  /**
   * The folder for unpacked programs and class-data archives, which all stacks of a project share.
   */
  public Path cache() {
    return cache(project);
  }

  static Path cache(Path project) {
    return StateFolder.standard(project).resolve("cache").toAbsolutePath();
  }

  /**
   * The same for the user's stack of a package. A package has no build step that creates archives,
   * so each program writes its own when it first stops.
   */
  public Options withArchivesOfFirstRun() {
    return withTraining(ProgramFiles.isPackage(project) && !Training.isDone(this));
  }

  /**
   * Distinguishes the archives of this stack from those that another stack writes at the same time.
   * If a stack outlives this JVM, another JVM stops it, and the next start must find the archives.
   */
  String draft() {
    return endsWithThisJvm ? Long.toString(ProcessHandle.current().pid()) : "detached";
  }

  /** Who can reach the stack, and under which name. */
  public AccessSettings access() {
    Map<String, String> defaults =
        Map.of(AccessSettings.SECURE, Boolean.toString(managesRealMachines()));
    return AccessSettings.read(
        key -> launcher.find(key).orElse(serviceSettings.getOrDefault(key, defaults.get(key))));
  }

  /** Whether one of its providers calls a real cloud or a container engine. */
  public boolean managesRealMachines() {
    return components.stream()
        .filter(component -> component.infrastructure().isPresent())
        .anyMatch(provider ->
            provider.simulation().isEmpty() || !components.contains(Component.SIMULATOR));
  }

  /** The same with the providers that have run in the state directory. */
  public Options withRememberedProviders() {
    Options all = this;
    for (String infrastructure : state.infrastructures()) {
      all = all.withInfrastructure(infrastructure);
    }
    return all;
  }

  /** Whether all clusters that the stack makes are simulated. */
  public boolean isOnlySimulated() {
    return components.contains(Component.SIMULATOR)
        && Component.simulatedStack().containsAll(components);
  }
}
