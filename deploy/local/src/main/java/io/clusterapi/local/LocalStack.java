package io.clusterapi.local;

import io.clusterapi.embedded.ChildProcess;
import io.clusterapi.embedded.EmbeddedKafka;
import io.clusterapi.embedded.EmbeddedPostgres;
import io.clusterapi.embedded.Ports;
import io.clusterapi.embedded.ProcessRecord;
import io.clusterapi.embedded.Running;
import io.clusterapi.embedded.StartException;
import io.clusterapi.local.access.AccessSettings;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * The whole system on one machine: broker, database, simulated clouds and services. Each is a
 * process with its own log file, and they start and stop in order.
 */
public final class LocalStack implements AutoCloseable {
  // The smallest supported machine has two cores. Nine processes that write together also need
  // their memory together, and have taken up to 300 s.
  private static final int WRITING_AT_ONCE = 2;

  private final Options options;
  private final ManagementPki pki;
  private final ProcessDescriptions processes;
  private final StackListener listener;
  private final Launcher launcher;
  private final Map<Component, Running> running = Collections.synchronizedMap(new TreeMap<>());
  // Processes instead of components: the end of a killed process may be reported when its successor
  // already runs.
  private final Set<Running> toldToStop = ConcurrentHashMap.newKeySet();

  private LocalStack(Options options, StackListener listener) {
    this(options, listener, Optional.empty());
  }

  private LocalStack(Options options, StackListener listener, Optional<Launcher> launcher) {
    this.options = options;
    this.listener = listener;
    this.processes = new ProcessDescriptions(options);
    this.launcher = launcher.orElse(this::startProcess);
    this.pki = new ManagementPki(options.state());
  }

  /**
   * Starts a stack and returns when every component is ready. After a failure no process stays.
   *
   * @throws StartException with the component that failed, its last log lines and the next step
   */
  public static LocalStack start(Options options) {
    return start(options, StackListener.NONE);
  }

  /** The same with reports of the progress. */
  public static LocalStack start(Options options, StackListener listener) {
    try (StackRecords.Lock _ = new StackRecords(options.state()).lock()) {
      LocalStack stack = new LocalStack(options, listener);
      stack.refuseWhatRuns();
      stack.startOrNone(options.components());
      return stack;
    }
  }

  /** Starts a stack whose components the launcher runs, instead of the built programs. */
  public static LocalStack start(Options options, Launcher launcher) {
    LocalStack stack = new LocalStack(options, StackListener.NONE, Optional.of(launcher));
    stack.pki.ensure(options, Instant.now());
    stack.startAll(options.components(), Together::allOrNone);
    return stack;
  }

  /**
   * Starts the missing components of a running stack. Of the others, only services that need to
   * learn of a new provider are restarted. The new processes outlive this JVM.
   *
   * @throws StartException of the first component that failed; the others run
   */
  public static void complete(Options options, StackListener listener) {
    StackRecords records = new StackRecords(options.state());
    try (StackRecords.Lock _ = records.lock()) {
      LocalStack stack = new LocalStack(options.withEndsWithThisJvm(false), listener);
      Set<Component> missing = new TreeSet<>(options.components());
      missing.removeAll(records.running().keySet());
      Set<Component> changed = stack.changed(records.recorded());
      changed.removeAll(missing);
      records.stop(changed, listener);
      missing.addAll(changed);
      stack.requireProgramsAndPorts(missing);
      stack.pki.ensure(options, Instant.now());
      stack.startAll(missing, Together::all);
      FurtherReplicas.startMissing(options.components(), stack.options);
      stack.requireAlive(missing);
    }
  }

  /**
   * Starts some components of a stack whose others run from another state folder, or not at all.
   * After a failure none of them stays.
   */
  public static void startOnly(Set<Component> components, Options options, StackListener listener) {
    try (StackRecords.Lock _ = new StackRecords(options.state()).lock()) {
      new LocalStack(options, listener).startOrNone(components);
    }
  }

  private void startOrNone(Set<Component> components) {
    requireProgramsAndPorts(components);
    finishTraining();
    pki.ensure(options, Instant.now());
    try {
      startAll(components, Together::allOrNone);
      FurtherReplicas.startMissing(components, options);
      requireAlive(components);
    } catch (RuntimeException e) {
      close();
      throw e;
    }
  }

  /** A component that was ready may have exited while the others started. */
  private void requireAlive(Set<Component> components) {
    for (Component component : components) {
      if (!isAlive(component)) {
        listener.failed(component);
        throw new StartException(
            "%s exited with code %d after it had started.%nSee why: ./capi logs %1$s"
                .formatted(component.id(), runningOrRefuse(component).onExit().join()));
      }
    }
  }

  /** The known services whose settings change when the new components are added. */
  private Set<Component> changed(Set<Component> known) {
    Options before = options.withComponents(known);
    Set<Component> changed = new TreeSet<>();
    for (Component component : known) {
      if (component.role() == Component.Role.SERVICE
          && !ServiceEnvironment.of(component, before, pki)
              .equals(ServiceEnvironment.of(component, options, pki))) {
        changed.add(component);
      }
    }
    return changed;
  }

  private void refuseWhatRuns() {
    Map<Component, ProcessRecord> earlier = new StackRecords(options.state()).running();
    if (!earlier.isEmpty()) {
      throw new StartException(
          "Processes of a previous ./capi up are still running here: %s. Stop them first: ./capi down"
              .formatted(
                  earlier.entrySet().stream()
                      .map(each ->
                          "%s (process %d)"
                              .formatted(each.getKey().id(), each.getValue().identity().pid()))
                      .collect(Collectors.joining(", "))));
    }
  }

  // Before any start: the reason is clearer than after stopping half a stack.
  private void requireProgramsAndPorts(Set<Component> components) {
    if (components.contains(Component.GATEWAY)) {
      new GatewayAccess(options).checkCertificate(Instant.now());
    }
    if (components.contains(Component.KAFKA)) {
      options
          .access()
          .kafkaAddress()
          .ifPresent(
              address -> Ports.require(address.getPort(), "Kafka", AccessSettings.KAFKA_ADDRESS));
    }
    if (components.contains(Component.CONTROL_PLANE)) {
      new GatewayAccess(options)
          .restorePort()
          .ifPresent(port ->
              Ports.require(port, Component.CONTROL_PLANE.id(), GatewayAccess.RESTORE_PORT));
    }
    for (Component component : components) {
      if (component.role() != Component.Role.BASE) {
        Program.of(component, options).requireBuilt();
      }
    }
    for (Component component : components) {
      if (!Ports.isFree(port(component))) {
        StackRecords.ofPort(port(component)).ifPresent(other -> refuseBeside(other, component));
        Ports.require(port(component), component.id(), component.portSetting());
      }
    }
  }

  private void refuseBeside(Path other, Component component) {
    throw new StartException(
        """
        Another local management plane is using port %d, which %s needs. It runs from
          %s
        Run ./capi down there to stop it, or use different ports for the new one:
          export CAPI_LOCAL_PORT_OFFSET=100\
        """
            .formatted(port(component), component.id(), other));
  }

  private void startAll(
      Set<Component> components, BiConsumer<List<Component>, Consumer<Component>> together) {
    // The simulated clouds depend on nothing; services need Kafka and PostgreSQL to start.
    together.accept(
        components.stream()
            .filter(component -> component.role() != Component.Role.SERVICE)
            .toList(),
        this::startOne);
    together.accept(
        components.stream()
            .filter(component -> component.role() == Component.Role.SERVICE)
            .toList(),
        this::startOne);
  }

  private Running startProcess(Component component, Map<String, String> settings) {
    if (component == Component.KAFKA) {
      return EmbeddedKafka.start(processes.kafka());
    }
    return component == Component.POSTGRES
        ? EmbeddedPostgres.start(processes.postgres())
        : startProgram(component, settings, List.of());
  }

  private void startOne(Component component) {
    Instant start = Instant.now();
    listener.starting(component);
    try {
      Running process = launcher.start(component, processes.settings(component));
      running.put(component, process);
      process.onExit().thenAccept(exitCode -> ended(component, process, exitCode));
      listener.ready(component, Duration.between(start, Instant.now()));
    } catch (StartException e) {
      if (Thread.currentThread().isInterrupted()) {
        // Another component has failed first, and its failure is reported.
        listener.stopped(component, Duration.between(start, Instant.now()));
      } else {
        listener.failed(component);
      }
      throw new StartException(
          e.getMessage() + "%nSee the whole log: ./capi logs %s".formatted(component.id()), e);
    }
  }

  private ChildProcess startProgram(
      Component component, Map<String, String> settings, List<String> jvmOptions) {
    Program program = Program.of(component, options);
    program.requireBuilt();
    ChildProcess process = ChildProcess.start(processes.program(component, settings, jvmOptions));
    // Registered from now on, so that a failed or interrupted start stops it too.
    running.put(component, process);
    process.awaitReady(Health.of(component, port(component), pki), options.startWithin());
    if (options.training()) {
      program.keepTraining(options.draft());
    }
    return process;
  }

  /** Starts a service and stops it again. Its JVM writes the names of its classes to the file. */
  void listClasses(Component service, Path file) {
    startProgram(service, processes.settings(service), List.of("-XX:DumpLoadedClassList=" + file))
        .close();
  }

  private void ended(Component component, Running process, int exitCode) {
    if (!toldToStop.contains(process)) {
      listener.ended(component, exitCode);
    }
  }

  /** Kills a component at once, like a crash (SIGKILL). */
  public void kill(Component component) {
    Running process = runningOrRefuse(component);
    toldToStop.add(process);
    process.kill();
  }

  /** Stops a component gracefully. */
  public void stop(Component component) {
    Running process = runningOrRefuse(component);
    toldToStop.add(process);
    process.close();
  }

  /** Restarts a stopped component on the same port and data. */
  public void startService(Component component) {
    if (isAlive(component)) {
      throw new IllegalStateException(component.id() + " is already running");
    }
    startOne(component);
  }

  /** Restarts a replica that has ended. */
  public void startReplica(Replica replica) {
    if (replica.number() == 1) {
      startOne(replica.service());
    } else {
      FurtherReplicas.start(replica, replica.port(options.state()), options);
    }
  }

  /** Stops the broker gracefully. */
  public void stopKafka() {
    stop(Component.KAFKA);
  }

  /** Restarts the broker on the same port and data. */
  public void startKafka() {
    startService(Component.KAFKA);
  }

  /** Whether the component's process runs. */
  public boolean isAlive(Component component) {
    return Optional.ofNullable(running.get(component)).map(Running::isAlive).orElse(false);
  }

  /** The process id of the component. */
  public long pid(Component component) {
    return runningOrRefuse(component).pid();
  }

  /** The component's port on 127.0.0.1. */
  public int port(Component component) {
    return options.ports().get(component);
  }

  /** The component's HTTP address. */
  public URI address(Component component) {
    String scheme = component == Component.GATEWAY ? "https" : "http";
    return URI.create("%s://127.0.0.1:%d".formatted(scheme, port(component)));
  }

  /** The component's log file. */
  public Path logFile(Component component) {
    return options.state().log(component);
  }

  /** The administrator's kubeconfig for the management API. */
  public Path kubeconfig() {
    return options.state().adminKubeconfig();
  }

  /** The management API's certificates. */
  public ManagementPki pki() {
    return pki;
  }

  /** The options with which this stack was started. */
  public Options options() {
    return options;
  }

  private Running runningOrRefuse(Component component) {
    Running process = running.get(component);
    if (process == null) {
      throw new IllegalStateException(component.id() + " is not part of this stack");
    }
    return process;
  }

  /** Stops all components in order: services, clouds, then PostgreSQL and Kafka. */
  @Override
  public void close() {
    synchronized (running) {
      toldToStop.addAll(running.values());
    }
    int atOnce = options.training() ? WRITING_AT_ONCE : Component.values().size();
    Semaphore stopping = new Semaphore(atOnce);
    StackRecords.stopInOrder(component -> {
      stopping.acquireUninterruptibly();
      try {
        stopOne(component);
      } finally {
        stopping.release();
      }
    });
    finishTraining();
  }

  private void stopOne(Component component) {
    FurtherReplicas.stop(component, options.state());
    Running process = running.get(component);
    if (process == null || !process.isAlive()) {
      return;
    }
    Instant start = Instant.now();
    listener.stopping(component);
    process.close();
    listener.stopped(component, Duration.between(start, Instant.now()));
  }

  private void finishTraining() {
    if (options.training()) {
      options.components().stream()
          .filter(component -> component.role() != Component.Role.BASE)
          .forEach(component -> Program.of(component, options).finishTraining(options.draft()));
    }
  }
}
