package io.clusterapi.simulation;

import io.clusterapi.embedded.ProcessIdentity;
import io.clusterapi.embedded.Running;
import io.clusterapi.embedded.StartException;
import io.clusterapi.local.Component;
import io.clusterapi.local.Launcher;
import io.clusterapi.local.Options;
import io.clusterapi.loop.persistence.Commits;
import io.clusterapi.simulation.fault.Faults;
import io.clusterapi.simulation.kafka.Log;
import io.clusterapi.simulation.kafka.RecordNotes;
import io.clusterapi.simulation.kernel.VirtualProcess;
import io.clusterapi.simulation.postgres.Database;
import io.clusterapi.simulation.postgres.DatabaseProxy;
import io.clusterapi.simulation.wiring.Entities;
import io.clusterapi.simulation.wiring.Program;
import io.clusterapi.simulation.wiring.Service;
import io.clusterapi.simulator.Simulator;
import io.clusterapi.simulator.SimulatorSettings;
import io.clusterapi.simulator.workload.WorkloadClusters;
import io.clusterapi.simulator.workload.WorkloadSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.locks.LockSupport;

/**
 * One management plane in a simulation. Each component is a {@link VirtualProcess}. The log and the
 * database outlive their components, as data on a disk does.
 */
public final class Plane implements Launcher {
  private static final int KILLED = 137;

  /** Long enough for the peers of an ended process to notice that it is gone. */
  private static final Duration START = Duration.ofMillis(100);

  private static final Duration BROKER_RESTART = Duration.ofSeconds(1);

  private final Simulation simulation;
  private final Options options;
  private final Faults faults;
  private final Log log;
  private final Database database;
  private final Map<String, VirtualProcess> processes = new HashMap<>();
  private final List<Commits.Listener> commitListeners = new ArrayList<>();
  private Simulator simulator;
  private boolean hadFaults;

  @FunctionalInterface
  private interface Work {
    void run() throws IOException;
  }

  Plane(Simulation simulation, Options options) {
    this.simulation = simulation;
    this.options = options;
    this.faults =
        new Faults(simulation.scheduler().newProcess("faults", Map.of()), simulation.account());
    this.log = new Log(simulation.scheduler());
    log.listen(record -> RecordNotes.note(record, simulation.account()));
    faults.crashBy(service -> processes.get(service).kill());
    faults.loseBy(this::lose);
    List<Program> programs =
        Component.services().stream()
            .filter(service -> service != Component.BRIDGE)
            .map(this::program)
            .toList();
    this.database =
        Database.create(
            simulation.scheduler(),
            programs.stream()
                .map(program -> program.defaults().get("capi.postgres.schema"))
                .filter(Objects::nonNull)
                .toList());
    Entities.prepare(programs);
  }

  public Log log() {
    return log;
  }

  public Faults faults() {
    return faults;
  }

  /** What a standby or a disk snapshot would have at this moment. */
  public Database.Copy copyDatabase() {
    return database.copy();
  }

  /** Kills PostgreSQL. When the caller starts it again, it has only the rows of the copy. */
  public void replaceDatabase(Database.Copy copy) {
    process(Component.POSTGRES).kill();
    database.replaceBy(copy);
  }

  /** Tells the listener the commits of all services that start from now on. It must not wait. */
  public void onCommit(Commits.Listener listener) {
    commitListeners.add(listener);
  }

  /**
   * Whether a process has ended, a fault has struck, or a clock was set. The faults of the clouds
   * count if they were in force at any call of this method.
   */
  public boolean hasHadFaults() {
    hadFaults =
        hadFaults
            || !faults.struck().isEmpty()
            || simulation.scheduler().wasClockSet()
            || (simulator != null && !simulator.faults().list().isEmpty());
    return hadFaults;
  }

  /** The latest process of a component. */
  public VirtualProcess process(Component component) {
    return processes.get(component.id());
  }

  /** A bean of a service's latest process. */
  public <T> T bean(Component service, Class<T> type) {
    return Service.of(process(service)).bean(type);
  }

  /** The number of objects that a service keeps in its memory. */
  public int countObjects(Component service) {
    return Footprint.count(Service.of(process(service)));
  }

  @Override
  public Running start(Component component, Map<String, String> settings) {
    LockSupport.parkNanos(START.toNanos());
    // A run must not depend on the machine's disk, and its checks read the whole logs.
    Map<String, String> environment = new TreeMap<>(settings);
    environment.remove("CAPI_DISK_DIRECTORY");
    environment.remove("CAPI_LOG_ROTATED_DIRECTORY");
    VirtualProcess process = simulation.scheduler().newProcess(component.id(), environment);
    processes.put(component.id(), process);
    Logs.direct(process, options.state().log(component), simulation.account());
    Started started = new Started(component, process);
    try {
      runIn(process, () -> begin(component, settings));
    } catch (CompletionException e) {
      process.kill();
      throw new StartException(component + " did not start: " + e.getCause(), e.getCause());
    }
    simulation.account().note(component.id(), "has started");
    return started;
  }

  private void begin(Component component, Map<String, String> settings) throws IOException {
    if (component == Component.KAFKA) {
      if (!log.records().isEmpty()) {
        LockSupport.parkNanos(BROKER_RESTART.toNanos());
      }
      log.setUp(true);
      VirtualProcess.current().whenEnded(() -> log.setUp(false));
    } else if (component == Component.POSTGRES) {
      DatabaseProxy.start(database, faults, options.ports().get(component));
    } else if (component == Component.SIMULATOR) {
      simulator = startSimulator(settings);
    } else {
      Service.start(program(component), Simulation.VERSION, log, faults);
      if (component != Component.GATEWAY) {
        commitListeners.forEach(Service.current().bean(Commits.class)::onCommit);
      }
    }
  }

  private static Simulator startSimulator(Map<String, String> settings) {
    Properties properties = new Properties();
    properties.putAll(settings);
    return Simulator.start(
        SimulatorSettings.of(properties),
        (vertx, data, endpoints, machines, ledger, clock) -> {
          WorkloadClusters clusters =
              new WorkloadClusters(
                  vertx, data, endpoints, ledger, clock, WorkloadSettings.of(properties));
          clusters.start(machines);
          return clusters;
        });
  }

  private void lose(Faults.Loss loss) {
    process(Component.KAFKA).kill();
    if (loss == Faults.Loss.TAIL) {
      log.loseTail(faults.random("kafka", "loss"));
    } else {
      log.loseEverything();
    }
  }

  private Program program(Component service) {
    return Program.of(options.project(), service.id());
  }

  /** Waits until the work or its process has ended. */
  private static void runIn(VirtualProcess process, Work work) {
    CompletableFuture<Void> done = new CompletableFuture<>();
    process.whenEnded(() -> done.complete(null));
    process.start(
        process.name() + "-main",
        () -> {
          try {
            work.run();
            done.complete(null);
          } catch (IOException | RuntimeException | LinkageError e) {
            done.completeExceptionally(e);
          }
        });
    done.join();
  }

  void close() {
    processes.values().forEach(VirtualProcess::kill);
    database.close();
  }

  private final class Started implements Running {
    private final Component component;
    private final VirtualProcess process;
    private final CompletableFuture<Integer> exit = new CompletableFuture<>();

    Started(Component component, VirtualProcess process) {
      this.component = component;
      this.process = process;
      process.whenEnded(() -> {
        simulation.account().note(component.id(), "has ended");
        hadFaults = true;
        exit.complete(KILLED);
      });
    }

    @Override
    public int port() {
      return options.ports().get(component);
    }

    @Override
    public long pid() {
      throw new IllegalStateException(component + " has no process of its own in a simulation");
    }

    @Override
    public ProcessIdentity identity() {
      return new ProcessIdentity(pid(), "");
    }

    @Override
    public boolean isAlive() {
      return process.isAlive();
    }

    @Override
    public Path logFile() {
      return options.state().log(component);
    }

    @Override
    public CompletableFuture<Integer> onExit() {
      return exit;
    }

    @Override
    public void kill() {
      process.kill();
    }

    @Override
    public void close() {
      if (process.isAlive() && component.role() == Component.Role.SERVICE) {
        runIn(process, () -> Service.current().stop());
      }
      process.kill();
    }
  }
}
