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

/** Checks that the provider reaches a load balancer. Many engines hide their containers. */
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
    int port = attempt.parameters(Params.Route.class).port();
    return engine
        .listContainers(Labels.ownedBy(attempt))
        .map(
            owned ->
                owned.stream()
                    .filter(container -> container.path("State").asText().equals("running"))
                    .map(container -> Labels.read(container, Labels.ADDRESS))
                    .findFirst()
                    .orElseThrow(
                        () ->
                            EngineFailures.of(
                                Category.NOT_YET, "The load balancer is not running")))
        .flatMap(address -> connect(address, port));
  }

  private Uni<Optional<String>> connect(String address, int port) {
    String endpoint = address + ":" + port;
    return connections
        .tryOut(address, port)
        .flatMap(
            failure ->
                failure.isEmpty()
                    ? Uni.createFrom().item(Optional.of(endpoint))
                    : engine
                        .readInfo()
                        .onItem()
                        .failWith(info -> unreachable(endpoint, failure.get(), info))
                        .replaceWith(Optional.<String>empty()));
  }

  private static OperationFailure unreachable(String endpoint, String why, JsonNode info) {
    String advice =
        EngineInfo.findObstacle(info)
            .map(obstacle -> "The engine " + obstacle)
            .orElse("A firewall, a virtual machine or a remote engine may hide its address");
    return OperationFailure.throttled(
        "LoadBalancerUnreachable",
        ("The load balancer runs, but the provider cannot connect to %s (%s). %s: use Docker"
                + " Engine or Podman as root, on the Linux host of the services")
            .formatted(endpoint, why, advice),
        AGAIN);
  }
}
