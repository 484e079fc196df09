package io.clusterapi.docker.cloud;

import io.clusterapi.docker.boot.BootFiles;
import io.clusterapi.docker.boot.BootResult;
import io.clusterapi.docker.boot.UnusableBootstrapData;
import io.clusterapi.docker.engine.Engine;
import io.clusterapi.docker.planning.Params;
import io.clusterapi.docker.planning.PartKinds;
import io.clusterapi.loop.operation.OperationFailure;
import io.clusterapi.provider.boot.BootFailure;
import io.clusterapi.provider.driver.PartDriver;
import io.clusterapi.provider.driver.PartTry;
import io.clusterapi.provider.part.Account;
import io.clusterapi.provider.part.PartOutcome;
import io.clusterapi.provider.part.PartWatchRequest;
import io.clusterapi.provider.part.Sighting;
import io.clusterapi.provider.part.Sighting.Presence;
import io.clusterapi.provider.secret.BootstrapData;
import io.clusterapi.provider.secret.IgnitionData;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Puts the bootstrap data into a container, starts it, and reads how the boot ended. The container
 * runs the data by itself and once, so the provider may die at any moment.
 */
final class BootDriver implements PartDriver {
  /** The states of a container that has never run, in Docker's and in Podman's words. */
  private static final Set<String> NEW = Set.of("created", "configured", "initialized");

  private static final int READ_TOGETHER = 4;

  private final Engine engine;
  private final BootstrapData bootstrap;

  BootDriver(Engine engine, BootstrapData bootstrap) {
    this.engine = engine;
    this.bootstrap = bootstrap;
  }

  @Override
  public String kind() {
    return PartKinds.BOOT;
  }

  @Override
  public Uniqueness uniqueness() {
    return Uniqueness.NAME;
  }

  /** A boot has the identifier of its container. */
  @Override
  public Uni<Optional<String>> find(PartTry attempt) {
    return Uni.createFrom()
        .item(() ->
            Optional.of(attempt.input(PartKinds.sibling(attempt.key(), PartKinds.CONTAINER))));
  }

  @Override
  public Uni<String> create(PartTry attempt) {
    return find(attempt).map(Optional::orElseThrow);
  }

  @Override
  public Uni<PartOutcome> configure(PartTry attempt, String id) {
    return engine
        .inspectContainer(id)
        .flatMap(container ->
            NEW.contains(container.path("State").path("Status").asText())
                ? start(attempt, id)
                : Uni.createFrom().voidItem())
        .chain(() -> readResult(id))
        .map(seen -> new PartOutcome(id, seen.presence() == Presence.READY, Map.of()));
  }

  private Uni<Void> start(PartTry attempt, String id) {
    Params.Boot boot = attempt.parameters(Params.Boot.class);
    String instance = Labels.hostId(attempt);
    return bootstrap
        .read(attempt.owner().namespace(), boot.secret())
        .invoke(BootDriver::refuseIgnition)
        .flatMap(data ->
            engine
                .hasFile(id, BootFiles.CLOUD_INIT)
                .map(cloudInit ->
                    cloudInit
                        ? BootFiles.forCloudInit(data, boot.hostname(), instance)
                        : BootFiles.withoutCloudInit(data, boot.hostname(), instance)))
        .onFailure(UnusableBootstrapData.class)
        .transform(failure -> OperationFailure.terminal(BootFailure.REASON, failure.getMessage()))
        .flatMap(files -> engine.writeFiles(id, files))
        .chain(() -> engine.startContainer(id));
  }

  private static void refuseIgnition(byte[] data) {
    if (IgnitionData.version(data).isPresent()) {
      throw OperationFailure.terminal(
          BootFailure.REASON,
          "The bootstrap data has the format ignition, which containers do not support: set format"
              + " to cloud-config in the KubeadmControlPlane or KubeadmConfigTemplate, and"
              + " replace the Machine");
    }
  }

  /** Does nothing: the boot ends with its container. */
  @Override
  public Uni<PartOutcome> delete(PartTry attempt, String id) {
    return Uni.createFrom().item(PartOutcome.gone());
  }

  @Override
  public Uni<List<Sighting>> observe(Account account, List<PartWatchRequest> parts) {
    return Multi.createFrom()
        .iterable(parts)
        .onItem()
        .transformToUni(part -> readResult(part.id()))
        .merge(READ_TOGETHER)
        .collect()
        .asList();
  }

  // A container whose files cannot be read must not hide the results of the others.
  private Uni<Sighting> readResult(String id) {
    return engine
        .readFile(id, BootResult.PATH)
        .onFailure()
        .recoverWithItem(Optional.empty())
        .map(result ->
            result
                .map(text -> ended(id, text))
                .orElseGet(() -> Sighting.of(id, Presence.PENDING, Map.of())));
  }

  private static Sighting ended(String id, String result) {
    return BootResult.failure(result)
        .map(message -> Sighting.broken(id, BootFailure.REASON, message))
        .orElseGet(() -> Sighting.of(id, Presence.READY, Map.of()));
  }

  @Override
  public boolean createsInConfigure() {
    return true;
  }

  @Override
  public boolean isResource() {
    return false;
  }
}
