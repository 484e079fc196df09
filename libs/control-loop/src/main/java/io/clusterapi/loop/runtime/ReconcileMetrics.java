package io.clusterapi.loop.runtime;

import io.clusterapi.loop.plan.ServiceDefinition;
import io.clusterapi.model.Kinds;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;

/** The counters of reconciliations. */
final class ReconcileMetrics {
  final Counter reconciliations;
  final Counter idle;
  final Counter waiting;
  final Counter plans;
  final Counter reads;
  private final MeterRegistry registry;

  ReconcileMetrics(ServiceDefinition definition, MeterRegistry registry) {
    this.registry = registry;
    faults("").increment(0);
    definition
        .controllers()
        .forEach(controller -> faults(Kinds.of(controller.type()).kind()).increment(0));
    reconciliations = counter("capi.reconcile", "Reconciliations");
    idle = counter("capi.reconcile.idle", "Reconciliations that changed nothing");
    waiting =
        counter(
            "capi.conditions.waiting",
            "Changes to condition messages that were not saved immediately, but deferred until the next write");
    plans =
        counter(
            "capi.planning.plans",
            "Number of times that the changes for an object or a cluster were planned");
    reads =
        counter(
            "capi.planning.reads",
            "Number of objects and internal controller states that controllers listed while planning changes");
  }

  /**
   * Counts the faults of planners.
   *
   * @param kind of the planned object; empty for the planner of a whole cluster
   */
  Counter faults(String kind) {
    return Counter.builder("capi.planning.faults").tag("kind", kind).register(registry);
  }

  private Counter counter(String name, String description) {
    return Counter.builder(name).description(description).register(registry);
  }
}
