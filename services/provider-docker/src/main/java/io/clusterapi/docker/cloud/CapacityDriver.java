package io.clusterapi.docker.cloud;

import io.clusterapi.docker.engine.Engine;
import io.clusterapi.provider.driver.LookedUpDriver;
import io.clusterapi.provider.driver.PartTry;
import io.clusterapi.provider.lifecycle.Capacity;
import io.clusterapi.provider.part.PartOutcome;
import io.smallrye.mutiny.Uni;
import java.util.Optional;

/**
 * Looks up the resources of the engine's host. Containers have no limits, so each Node sees all.
 */
final class CapacityDriver extends LookedUpDriver {
  private final Engine engine;

  CapacityDriver(Engine engine) {
    this.engine = engine;
  }

  @Override
  public String kind() {
    return Capacity.KIND;
  }

  @Override
  public Uni<Optional<String>> find(PartTry attempt) {
    return Uni.createFrom().item(Optional.of(attempt.parameters(Capacity.Size.class).name()));
  }

  @Override
  public Uni<PartOutcome> configure(PartTry attempt, String name) {
    return engine
        .readInfo()
        .map(info ->
            new Capacity(info.required("NCPU").asInt(), info.required("MemTotal").asLong() >> 20))
        .map(capacity -> PartOutcome.ready(name, capacity.attributes()));
  }
}
