package io.clusterapi.docker.cloud;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.docker.engine.Engine;
import io.clusterapi.docker.engine.EngineFailures;
import io.clusterapi.docker.planning.Params;
import io.clusterapi.docker.planning.PartKinds;
import io.clusterapi.loop.operation.OperationFailure;
import io.clusterapi.model.infrastructure.docker.descriptor.EngineInfo;
import io.clusterapi.provider.driver.CloudFailure.Category;
import io.clusterapi.provider.driver.LookedUpDriver;
import io.clusterapi.provider.driver.PartTry;
import io.smallrye.mutiny.Uni;
import java.time.Duration;
import java.util.Optional;

/** Finds the way to a load balancer: its address, else its published port. */
final class RouteDriver extends LookedUpDriver {
  private static final Duration AGAIN = Duration.ofSeconds(10);

  private final Engine engine;
  private final Connections connections;

  RouteDriver(Engine engine, Connections connections) {
    this.engine = engine;
    this.connections = connections;
  }

  @Override
  public String kind() {
    return PartKinds.ROUTE;
  }

  @Override
  public Uni<Optional<String>> find(PartTry attempt) {
    Params.Route route = attempt.parameters(Params.Route.class);
    return engine
        .readInfo()
        .invoke(RouteDriver::requireNodes)
        .flatMap(info ->
            findAddress(attempt)
                .flatMap(address -> choose(address, route, EngineInfo.hidesContainers(info))))
        .map(Optional::of);
  }

  private static void requireNodes(JsonNode info) {
    Optional<String> obstacle = EngineInfo.findObstacle(info);
    if (obstacle.isPresent()) {
      throw OperationFailure.throttled(
          "EngineNotSupported", "Nodes cannot run: the container engine " + obstacle.get(), AGAIN);
    }
  }

  private Uni<String> findAddress(PartTry attempt) {
    return engine
        .listContainers(Labels.ownedBy(attempt))
        .map(owned ->
            owned.stream()
                .filter(container -> container.path("State").asText().equals("running"))
                .map(container -> Labels.read(container, Labels.ADDRESS))
                .findFirst()
                .orElseThrow(
                    () -> EngineFailures.of(Category.NOT_YET, "The load balancer is not running")));
  }

  // A hidden address is not tried: a VPN that accepts every connection would answer for it.
  private Uni<String> choose(String address, Params.Route route, boolean hidden) {
    String endpoint = address + ":" + route.port();
    Uni<Optional<String>> direct =
        hidden
            ? Uni.createFrom()
                .item(
                    Optional.of(
                        "the container engine's network is not reachable from outside the engine"))
            : connections.tryOut(address, route.port());
    return direct.flatMap(failure -> {
      if (failure.isEmpty()) {
        return Uni.createFrom().item(endpoint);
      }
      return route.published() == null
          ? Uni.createFrom().item(PartKinds.HIDDEN)
          : tryPublished(route.published(), "%s (%s)".formatted(endpoint, failure.get()));
    });
  }

  private Uni<String> tryPublished(Params.Published published, String tried) {
    return connections
        .tryOut(published.host(), published.port())
        .map(failure -> {
          if (failure.isEmpty()) {
            return PartKinds.PUBLISHED_PORT;
          }
          throw OperationFailure.throttled(
              "LoadBalancerUnreachable",
              ("The load balancer is running, but the provider cannot connect to %s or to its published"
                      + " port %s:%d (%s): open that port in the firewall."
                      + " If you reach the container engine through a tunnel, forward that port too")
                  .formatted(tried, published.host(), published.port(), failure.get()),
              AGAIN);
        });
  }
}
