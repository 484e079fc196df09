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
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** The container with HAProxy before a cluster's API servers. */
final class LoadBalancerDriver extends ContainerDriver {
  private static final Duration LOOK_AGAIN = Duration.ofMillis(200);
  private static final int LOOKS = 10;

  private final Images images;
  private final PublishedPorts ports;

  LoadBalancerDriver(Engine engine, Images images, PublishedPorts ports) {
    super(engine);
    this.images = images;
    this.ports = ports;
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
        .flatMap(network -> {
          Subnet subnet = NetworkDriver.subnet(network);
          Attachment where = new Attachment(network.path("Name").asText(), subnet.loadBalancer());
          Uni<Map<String, Object>> bindings =
              wanted.published()
                  ? ports.chooseBindings(subnet, wanted.port())
                  : Uni.createFrom().item(Map.<String, Object>of());
          return bindings.map(chosen -> describe(attempt, image, where, chosen));
        })
        .flatMap(request -> engine.createContainer(wanted.name(), request));
  }

  private Map<String, Object> describe(
      PartTry attempt, String image, Attachment where, Map<String, Object> bindings) {
    Map<String, Object> host =
        new HashMap<>(Map.of("Init", false, "Sysctls", HaProxyConfig.KEEPALIVES));
    if (!bindings.isEmpty()) {
      host.put("PortBindings", bindings);
    }
    Map<String, Object> request = request(attempt, image, "load-balancer", where, host);
    // Docker publishes only exposed ports.
    bindings.keySet().forEach(port -> request.put("ExposedPorts", Map.of(port, Map.of())));
    // HAProxy creates its marker beside the configuration, which root owns.
    request.put("User", "0");
    return request;
  }

  /** Ready only when HAProxy runs with the wanted servers. */
  @Override
  public Uni<PartOutcome> configure(PartTry attempt, String id) {
    Params.LoadBalancer wanted = attempt.parameters(Params.LoadBalancer.class);
    return engine
        .inspectContainer(id)
        .flatMap(container ->
            wanted.published() && PublishedPorts.read(container, wanted.port()).isEmpty()
                ? replace(attempt, id)
                : load(attempt, id, container));
  }

  // An engine cannot add a port to a container. After a crash here, the part counts as lost, and
  // the provider finds or creates its successor.
  private Uni<PartOutcome> replace(PartTry attempt, String old) {
    return engine
        .removeContainer(old)
        .chain(() -> create(attempt))
        .flatMap(id -> engine.inspectContainer(id).flatMap(made -> load(attempt, id, made)));
  }

  private Uni<PartOutcome> load(PartTry attempt, String id, JsonNode container) {
    Params.LoadBalancer wanted = attempt.parameters(Params.LoadBalancer.class);
    HaProxyConfig config = HaProxyConfig.of(wanted, attempt.request().serial());
    return write(id, config)
        .call(() ->
            container.path("State").path("Running").asBoolean()
                ? engine.signalContainer(id, "SIGHUP")
                : start(id, wanted, container))
        .call(() -> awaitLoaded(id, wanted.name(), config, LOOKS))
        .chain(() -> engine.findMachine())
        .map(machine -> PartOutcome.ready(id, attributes(wanted, container, machine)));
  }

  private static Map<String, String> attributes(
      Params.LoadBalancer wanted, JsonNode container, String machine) {
    Map<String, String> attributes = new HashMap<>();
    attributes.put(PartKinds.ADDRESS, Labels.read(container.path("Config"), Labels.ADDRESS));
    attributes.put(PartKinds.SERVERS, String.join(",", wanted.servers()));
    PublishedPorts.read(container, wanted.port())
        .ifPresent(port -> {
          attributes.put(PartKinds.PUBLISHED_HOST, machine);
          attributes.put(PartKinds.PUBLISHED_PORT, port.toString());
        });
    return attributes;
  }

  // Each engine has words of its own for a taken port, and all name the port.
  private Uni<Void> start(String id, Params.LoadBalancer wanted, JsonNode container) {
    Optional<Integer> port = PublishedPorts.read(container, wanted.port());
    return engine
        .startContainer(id)
        .onFailure(failure ->
            port.isPresent() && String.valueOf(failure.getMessage()).contains(":" + port.get()))
        .transform(failure ->
            OperationFailure.transientProblem(
                "PublishedPortTaken",
                ("Port %d is already in use on the container engine's host: free the port, or remove"
                        + " container %s so that it is recreated with another port. %s")
                    .formatted(port.orElseThrow(), wanted.name(), failure.getMessage()),
                null));
  }

  // Upstream has seen HAProxy reload a file that the engine had not written yet
  // (kubernetes-sigs/cluster-api#10356).
  private Uni<?> write(String id, HaProxyConfig config) {
    return engine
        .writeFiles(id, new Archive().file(HaProxyConfig.PATH, 0644, config.text()))
        .chain(() -> engine.readFile(id, HaProxyConfig.PATH))
        .invoke(found -> {
          if (!found.equals(Optional.of(config.text()))) {
            throw EngineFailures.of(
                Category.NOT_YET, "The load balancer has not applied its new configuration yet");
          }
        });
  }

  // HAProxy drops a signal that arrives while it starts or reloads. The next try signals again.
  private Uni<Void> awaitLoaded(String id, String name, HaProxyConfig config, int looks) {
    return engine
        .hasFile(id, config.marker())
        .flatMap(loaded -> {
          if (loaded) {
            return Uni.createFrom().voidItem();
          }
          if (looks == 1) {
            return engine
                .inspectContainer(id)
                .flatMap(container -> Uni.createFrom().<Void>failure(notLoaded(name, container)));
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
            ("Container %s exits on startup: read its log, and check that image %s has HAProxy 2.2"
                    + " or newer")
                .formatted(name, container.at("/Config/Image").asText()),
            null);
  }

  @Override
  protected Sighting judge(String id, JsonNode container) {
    return container.path("State").asText().equals("running")
        ? Sighting.of(id, Presence.READY, Map.of())
        : Sighting.drift(
            id, Map.of(), "The load balancer has stopped; the provider is restarting it");
  }
}
