package io.clusterapi.loop.runtime;

import io.clusterapi.loop.leadership.Leadership;
import io.clusterapi.loop.leadership.Ownership;
import io.clusterapi.loop.persistence.ClusterRows;
import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.loop.plan.ServiceDefinition;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.interceptor.Interceptor;
import java.util.Set;
import org.jboss.logging.Logger;

/** Starts and stops a service. Each of its processes is a {@link Replica}. */
@ApplicationScoped
class ControlLoop {
  private static final Logger LOG = Logger.getLogger(ControlLoop.class);

  private final Leadership leadership;
  private final Ownership ownership;
  private final Replica replica;
  private volatile boolean ready;

  ControlLoop(Leadership leadership, Ownership ownership, Replica replica, MeterRegistry metrics) {
    this.leadership = leadership;
    this.ownership = ownership;
    this.replica = replica;
    Gauge.builder("capi.leading", () -> leadership.isServing() && leadership.isHeld() ? 1 : 0)
        .description(
            "1 if this process is the leader of its service, 0 if it is on standby or disconnected"
                + " from the database")
        .register(metrics);
  }

  /** Called after the channels connected. */
  void start(
      @Observes @Priority(Interceptor.Priority.LIBRARY_AFTER) StartupEvent event,
      ServiceDefinition definition,
      Foundation foundation,
      ClusterRows rows) {
    Mapper.prepare(Kinds.ownedBy(definition.owner()).stream().map(Kind::type).toList());
    replica.start();
    if (foundation.isLaid()) {
      // Nobody else could answer the first requests.
      replica.awaitLead();
    } else {
      warm(rows);
      foundation.awaitTurn();
    }
    ready = true;
  }

  /** Reads a little, so that a takeover finds the classes for it loaded. */
  private static void warm(ClusterRows rows) {
    rows.keys()
        .map(keys -> keys.stream().findFirst().orElse(new ClusterKey("", "")))
        .flatMap(key -> rows.read(key, Set.of()))
        .subscribe()
        .with(
            read -> LOG.debugf("read %s", read.key()),
            failure -> LOG.debugf("nothing to read yet: %s", failure.getMessage()));
  }

  void stop(
      @Observes ShutdownEvent event, WorkQueue queue, OperationRunner operations, Reconciler run) {
    ready = false;
    leadership.setServing(false);
    ownership.setServing(false);
    queue.stop();
    operations.stop();
    run.stop();
    replica.stop();
  }

  boolean isReady() {
    return ready;
  }
}
