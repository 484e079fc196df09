package io.clusterapi.docker.cloud;

import io.clusterapi.docker.engine.Engine;
import io.clusterapi.docker.engine.EngineFailures;
import io.clusterapi.docker.planning.Params;
import io.clusterapi.docker.planning.PartKinds;
import io.clusterapi.provider.driver.CloudFailure.Category;
import io.clusterapi.provider.driver.PartDriver;
import io.clusterapi.provider.driver.PartTry;
import io.clusterapi.provider.part.PartOutcome;
import io.smallrye.mutiny.Uni;
import java.util.Map;
import java.util.Optional;

/** The volume for a machine's /var: containerd cannot put its overlays on the container's own. */
final class VolumeDriver implements PartDriver {
  private final Engine engine;

  VolumeDriver(Engine engine) {
    this.engine = engine;
  }

  @Override
  public String kind() {
    return PartKinds.VOLUME;
  }

  @Override
  public Uniqueness uniqueness() {
    return Uniqueness.NAME;
  }

  @Override
  public Uni<Optional<String>> find(PartTry attempt) {
    return engine
        .listVolumes(Labels.ownedBy(attempt))
        .map(all ->
            all.stream()
                .filter(volume -> Labels.isOwned(volume, attempt))
                .map(volume -> volume.path("Name").asText())
                .findFirst());
  }

  @Override
  public Uni<String> create(PartTry attempt) {
    String name = attempt.parameters(Params.Named.class).name();
    return engine
        .createVolume(name, Labels.of(attempt))
        .map(volume -> {
          if (!Labels.isOwned(volume, attempt)) {
            throw EngineFailures.of(
                Category.ALREADY_EXISTS,
                ("Volume %s exists but does not belong to this machine: remove it, or delete"
                        + " this machine")
                    .formatted(name));
          }
          return name;
        });
  }

  @Override
  public Uni<PartOutcome> configure(PartTry attempt, String id) {
    return Uni.createFrom().item(PartOutcome.ready(id, Map.of()));
  }

  @Override
  public Uni<PartOutcome> delete(PartTry attempt, String id) {
    return engine.removeVolume(id).replaceWith(PartOutcome.gone());
  }
}
