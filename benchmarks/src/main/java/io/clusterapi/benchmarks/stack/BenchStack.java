package io.clusterapi.benchmarks.stack;

import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.embedded.ProcessRecord;
import io.clusterapi.local.Component;
import io.clusterapi.local.LauncherSettings;
import io.clusterapi.local.LocalSettings;
import io.clusterapi.local.LocalStack;
import io.clusterapi.local.ManagementPki;
import io.clusterapi.local.Options;
import io.clusterapi.local.StackRecords;
import io.clusterapi.local.StateFolder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The stack that a benchmark measures: a temporary stack, or the user's running stack. */
public final class BenchStack implements AutoCloseable {
  private final Path project;
  private final StateFolder state;
  private final Optional<LocalStack> own;
  private final boolean temporary;
  private final ApiClient api;
  private final Thread atExit = new Thread(this::end, "end-stack");

  private BenchStack(Path project, StateFolder state, Optional<LocalStack> own, boolean temporary) {
    this.temporary = temporary;
    this.project = project;
    this.state = state;
    this.own = own;
    this.api = ApiClient.of(state.adminKubeconfig());
    if (own.isPresent()) {
      // Ctrl-C runs no finally block, so the processes and the folder would stay without this hook.
      Runtime.getRuntime().addShutdownHook(atExit);
    }
  }

  /**
   * The settings of a temporary stack.
   *
   * @param infrastructures the providers that run
   * @param heapMegabytes the largest heap of a service
   * @param rateLimits whether providers keep the rate limits of real clouds
   * @param serviceSettings further {@code capi.*} keys for every service, and {@code
   *     capi.local.compiler}
   * @param simulatorSettings further {@code capi.simulator.*} keys
   */
  public record Wish(
      Set<String> infrastructures,
      int heapMegabytes,
      boolean rateLimits,
      Map<String, String> serviceSettings,
      Map<String, String> simulatorSettings) {

    /** The stack {@code ./capi up} starts, with the rate limits of real clouds lifted. */
    public static Wish of(String infrastructure) {
      return new Wish(Set.of(infrastructure), 256, false, Map.of(), Map.of());
    }

    /** The same with more keys for the services. */
    public Wish withServiceSettings(Map<String, String> more) {
      Map<String, String> all = new HashMap<>(serviceSettings);
      all.putAll(more);
      return new Wish(infrastructures, heapMegabytes, rateLimits, all, simulatorSettings);
    }

    /** The same with more keys for the simulator. */
    public Wish withSimulatorSettings(Map<String, String> more) {
      Map<String, String> all = new HashMap<>(simulatorSettings);
      all.putAll(more);
      return new Wish(infrastructures, heapMegabytes, rateLimits, serviceSettings, all);
    }
  }

  /**
   * Starts a stack with its data below {@code benchmarks/target}.
   *
   * @param kept another folder, whose data is used and stays
   */
  public static BenchStack start(Path project, Wish wish, int replicas, Optional<Path> kept) {
    Path temporary = project.resolve("benchmarks/target/stack-" + ProcessHandle.current().pid());
    return start(project, kept.orElse(temporary), wish, replicas, kept.isEmpty());
  }

  /**
   * Starts a stack on free ports. It ends when this object is closed, or with this JVM.
   *
   * @param folder the data folder; emptied first, and deleted at the end
   */
  public static BenchStack start(Path project, Path folder, Wish wish) {
    return start(project, folder, wish, 1, true);
  }

  private static BenchStack start(
      Path project, Path folder, Wish wish, int replicas, boolean temporary) {
    Path state = folder.toAbsolutePath();
    if (temporary) {
      deleteTree(state);
    }
    Options free = Options.onFreePorts(project, state);
    Set<Component> components = new TreeSet<>(free.components());
    components.removeIf(each ->
        each.infrastructure().map(name -> !wish.infrastructures().contains(name)).orElse(false));
    Map<String, String> services = new HashMap<>(wish.serviceSettings());
    services.put("capi.provider.rate-limits", Boolean.toString(wish.rateLimits()));
    Map<String, String> launcher = new HashMap<>(services);
    launcher.keySet().retainAll(Set.of("capi.local.compiler"));
    services.keySet().removeAll(launcher.keySet());
    Map<String, String> simulator = new HashMap<>(free.simulatorSettings());
    simulator.putAll(wish.simulatorSettings());
    Options options =
        new Options(
            project,
            free.state(),
            free.ports(),
            components,
            true,
            free.startWithin(),
            wish.heapMegabytes(),
            services,
            simulator,
            false,
            replicas,
            new LauncherSettings(launcher));
    for (String infrastructure : wish.infrastructures()) {
      options = options.withInfrastructure(infrastructure);
    }
    return new BenchStack(
        project, options.state(), Optional.of(LocalStack.start(options)), temporary);
  }

  /** The stack that runs in the project's folder. */
  public static BenchStack running(Path project) {
    return running(project, new StateFolder(LocalSettings.read(project, System.getenv()).state()));
  }

  static BenchStack running(Path project, StateFolder state) {
    if (!new StackRecords(state).running().containsKey(Component.GATEWAY)) {
      throw new Failure("The stack does not run.", "Start it: ./capi up --detach");
    }
    return new BenchStack(project, state, Optional.empty(), false);
  }

  /** The project's folder. */
  public Path project() {
    return project;
  }

  /** The management API as its administrator. */
  public ApiClient api() {
    return api;
  }

  /** The running components. */
  public Set<Component> components() {
    return new StackRecords(state).running().keySet();
  }

  /** The process ID of a component. */
  public long pid(Component component) {
    return record(component).identity().pid();
  }

  /** The port of 127.0.0.1 a component serves. */
  public int port(Component component) {
    return record(component).port();
  }

  private ProcessRecord record(Component component) {
    return new StackRecords(state)
        .read(component)
        .orElseThrow(() -> new IllegalStateException(component.id() + " does not run"));
  }

  /** The database's address, with its owner's credentials. */
  public String jdbcUrl() {
    return "jdbc:postgresql://127.0.0.1:%d/capi?user=capi&password=%s"
        .formatted(port(Component.POSTGRES), ManagementPki.secret(state.postgresPassword()));
  }

  /** The version of the database. */
  public String databaseVersion() {
    try (Connection database = DriverManager.getConnection(jdbcUrl())) {
      return database.getMetaData().getDatabaseProductVersion();
    } catch (SQLException e) {
      throw new IllegalStateException("The database does not tell its version: " + e, e);
    }
  }

  /** The administrator's kubeconfig. */
  public Path kubeconfig() {
    return state.adminKubeconfig();
  }

  /** The management API's certificates. */
  public ManagementPki pki() {
    return new ManagementPki(state);
  }

  /** The stack's folder. */
  public StateFolder state() {
    return state;
  }

  /**
   * The stack, for killing and starting its processes.
   *
   * @throws Failure if the benchmark has not started it
   */
  public LocalStack own() {
    return own.orElseThrow(() ->
        new Failure(
            "This benchmark kills services, which it does to a stack of its own only.",
            "Run it without --on-running."));
  }

  @Override
  public void close() {
    end();
    try {
      Runtime.getRuntime().removeShutdownHook(atExit);
    } catch (IllegalStateException _) {
      // The JVM is shutting down, so the hook has started and cannot be removed.
      return;
    }
  }

  private synchronized void end() {
    own.ifPresent(stack -> {
      stack.close();
      if (temporary) {
        deleteTree(state.root());
      }
    });
  }

  /** Deletes a folder with all its files. */
  public static void deleteTree(Path folder) {
    if (!Files.exists(folder)) {
      return;
    }
    try (Stream<Path> paths = Files.walk(folder)) {
      for (Path path : paths.sorted(Comparator.reverseOrder()).toList()) {
        Files.deleteIfExists(path);
      }
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot delete " + folder, e);
    }
  }
}
