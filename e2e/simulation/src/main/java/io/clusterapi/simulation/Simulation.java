package io.clusterapi.simulation;

import io.clusterapi.certificates.NativeCryptography;
import io.clusterapi.clusterctl.command.Clusterctl;
import io.clusterapi.local.Options;
import io.clusterapi.simulation.agent.Agent;
import io.clusterapi.simulation.fault.Account;
import io.clusterapi.simulation.kernel.Scheduler;
import io.clusterapi.simulation.kernel.VirtualProcess;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * One run with one seed. A thread takes part between {@link #enter} and {@link #leave}. Meanwhile
 * its clocks, sleeps and timeouts are virtual, and so are those of each thread that it starts.
 */
public final class Simulation {
  /** Each run begins on this Monday. */
  public static final Instant BEGINNING = Instant.parse("2027-01-04T09:00:00Z");

  static final String VERSION = Clusterctl.version();

  static {
    Logs.install();
    NativeCryptography.prefer();
  }

  private final Scheduler scheduler;
  private final Account account;
  private final List<Plane> planes = new ArrayList<>();

  public Simulation(long seed) {
    if (!Agent.isInstalled()) {
      throw new IllegalStateException(
          "This JVM lacks the simulation's agent. Run the test with Maven, or copy the options of"
              + " the execution \"simulated\" from e2e/pom.xml.");
    }
    scheduler = new Scheduler(seed, BEGINNING);
    account = new Account(scheduler);
    scheduler.shared(Simulation.class.getName(), () -> this);
  }

  /** The simulation in which the calling thread takes part. */
  public static Optional<Simulation> find() {
    return VirtualProcess.find()
        .map(process -> process.scheduler().shared(Simulation.class.getName(), () -> null));
  }

  public static Simulation current() {
    return find().orElseThrow(() -> new IllegalStateException("this test is not @Simulated"));
  }

  public Scheduler scheduler() {
    return scheduler;
  }

  public Account account() {
    return account;
  }

  public void enter() {
    scheduler.enter();
  }

  public void leave() {
    scheduler.leave();
  }

  /** A management plane with an empty database and log. {@code LocalStack} starts it. */
  public Plane newPlane(Options options) {
    Plane plane = new Plane(this, options);
    planes.add(plane);
    return plane;
  }

  /** Ends all processes and drops the databases. The caller has entered, and is outside then. */
  public void close() {
    try {
      planes.forEach(Plane::close);
    } finally {
      scheduler.close();
    }
  }
}
