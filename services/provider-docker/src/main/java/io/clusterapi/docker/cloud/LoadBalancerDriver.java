package io.clusterapi.docker.cloud;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.docker.engine.Archive;
import io.clusterapi.docker.engine.Engine;
import io.clusterapi.docker.engine.EngineFailures;
import io.clusterapi.docker.planning.Params;
import io.clusterapi.docker.planning.PartKinds;
import io.clusterapi.loop.operation.OperationFailure;
import io.clusterapi.provider.driver.CloudFailure.Category;
import io.clusterapi.provider.driver.PartTry;
import io.clusterapi.provider.part.PartOutcome;
import io.clusterapi.provider.part.Sighting;
import io.clusterapi.provider.part.Sighting.Presence;
import io.smallrye.mutiny.Uni;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/** The container with HAProxy before a cluster's API servers. */
final class LoadBalancerDriver extends ContainerDriver {
  private static final Duration LOOK_AGAIN = Duration.ofMillis(200);
  private static final int LOOKS = 10;

  private final Images images;

  LoadBalancerDriver(Engine engine, Images images) {
    super(engine);
    this.images = images;
  }

  @Override
  public String kind() {
    return PartKinds.LOAD_BALANCER;
  }

  @Override
  public Uni<String> create(PartTry attempt) {
    Params.LoadBalancer wanted = attempt.parameters(Params.LoadBalancer.class);
    String image = images.of(wanted);
    return images
        .require(image)
        .chain(() -> engine.inspectNetwork(attempt.input(PartKinds.NETWORK)))
        .flatMap(
            network -> {
              Attachment where =
                  new Attachment(
                      network.path("Name").asText(), NetworkDriver.subnet(network).loadBalancer());
              Map<String, Object> host = Map.of("Init", false, "Sysctls", HaProxyConfig.KEEPALIVES);
              Map<String, Object> request = request(attempt, image, "load-balancer", where, host);
              // HAProxy creates its marker beside the configuration, which root owns.
              request.put("User", "0");
              return engine.createContainer(wanted.name(), request);
            });
  }

  /** Ready only when HAProxy runs with the wanted servers. */
  @Override
  public Uni<PartOutcome> configure(PartTry attempt, String id) {
    Params.LoadBalancer wanted = attempt.parameters(Params.LoadBalancer.class);
    HaProxyConfig config = HaProxyConfig.of(wanted, attempt.request().serial());
    return engine
        .inspectContainer(id)
        .call(() -> write(id, config))
        .call(
            container ->
                container.path("State").path("Running").asBoolean()
                    ? engine.signalContainer(id, "SIGHUP")
                    : engine.startContainer(id))
        .call(() -> awaitLoaded(id, wanted.name(), config, LOOKS))
        .map(
            container ->
                PartOutcome.ready(
                    id,
                    Map.of(
                        PartKinds.ADDRESS,
                        Labels.read(container.path("Config"), Labels.ADDRESS),
                        PartKinds.SERVERS,
                        String.join(",", wanted.servers()))));
  }

  // Upstream has seen HAProxy reload a file that the engine had not written yet
  // (kubernetes-sigs/cluster-api#10356).
  private Uni<?> write(String id, HaProxyConfig config) {
    return engine
        .writeFiles(id, new Archive().file(HaProxyConfig.PATH, 0644, config.text()))
        .chain(() -> engine.readFile(id, HaProxyConfig.PATH))
        .invoke(
            found -> {
              if (!found.equals(Optional.of(config.text()))) {
                throw EngineFailures.of(
                    Category.NOT_YET, "The load balancer does not show its new configuration yet");
              }
            });
  }

  // HAProxy drops a signal that arrives while it starts or reloads. The next try signals again.
  private Uni<Void> awaitLoaded(String id, String name, HaProxyConfig config, int looks) {
    return engine
        .hasFile(id, config.marker())
        .flatMap(
            loaded -> {
              if (loaded) {
                return Uni.createFrom().voidItem();
              }
              if (looks == 1) {
                return engine
                    .inspectContainer(id)
                    .flatMap(
                        container -> Uni.createFrom().<Void>failure(notLoaded(name, container)));
              }
              return Uni.createFrom()
                  .voidItem()
                  .onItem()
                  .delayIt()
                  .by(LOOK_AGAIN)
                  .chain(() -> awaitLoaded(id, name, config, looks - 1));
            });
  }

  private static RuntimeException notLoaded(String name, JsonNode container) {
    return container.at("/State/Running").asBoolean()
        ? EngineFailures.of(
            Category.NOT_YET,
            "HAProxy has not loaded its configuration: read the log of container " + name)
        : OperationFailure.transientProblem(
            "LoadBalancerExited",
            "Container %s exits at its start: read its log, and check that image %s has HAProxy 2.2 or newer"
                .formatted(name, container.at("/Config/Image").asText()),
            null);
  }

  @Override
  protected Sighting judge(String id, JsonNode container) {
    return container.path("State").asText().equals("running")
        ? Sighting.of(id, Presence.READY, Map.of())
        : Sighting.drift(id, Map.of(), "The load balancer has stopped; the provider starts it");
  }
}
