package io.clusterapi.docker.cloud;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.docker.engine.Engine;
import io.clusterapi.docker.engine.EngineFailures;
import io.clusterapi.provider.driver.CloudFailure.Category;
import io.smallrye.mutiny.Uni;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The ports of the engine's host that lead to load balancers. Docker changes a port of its own
 * choice at each start, so the provider chooses. The port follows from the cluster's network: no
 * two clusters compete for it, and a new container gets the port of the lost container.
 */
final class PublishedPorts {
  /** All choices lie below 32768, where Linux's ephemeral ports begin. */
  private static final int FIRST = 20_000;

  private static final int NETWORKS = 4096;
  private static final int CHOICES = 3;

  private final Engine engine;
  private final Connections connections;

  PublishedPorts(Engine engine, Connections connections) {
    this.engine = engine;
    this.connections = connections;
  }

  /** The {@code PortBindings} of a new container that listens on this port. */
  Uni<Map<String, Object>> chooseBindings(Subnet network, int port) {
    return engine
        .findMachine()
        .flatMap(machine ->
            findFree(machine, network, 0).map(published -> bindings(machine, published, port)));
  }

  /** A remote engine listens on all its addresses, since NAT may hide the one that we call. */
  static Map<String, Object> bindings(String machine, int published, int port) {
    String address = machine.equals(Engine.LOOPBACK) ? machine : "";
    return Map.of(
        key(port), List.of(Map.of("HostIp", address, "HostPort", Integer.toString(published))));
  }

  private Uni<Integer> findFree(String machine, Subnet network, int choice) {
    int port = FIRST + choice * NETWORKS + network.number();
    return connections
        .tryOut(machine, port)
        .flatMap(failure -> {
          if (failure.isPresent()) {
            return Uni.createFrom().item(port);
          }
          if (choice + 1 == CHOICES) {
            throw EngineFailures.of(
                Category.NOT_YET,
                ("The load balancer needs port %d of %s, but another program is using it: stop"
                        + " that program")
                    .formatted(port, machine));
          }
          return findFree(machine, network, choice + 1);
        });
  }

  /** The host's port for this port of an inspected container. */
  static Optional<Integer> read(JsonNode container, int port) {
    JsonNode binding = container.at("/HostConfig/PortBindings").path(key(port)).path(0);
    return Optional.of(binding.path("HostPort").asInt()).filter(published -> published > 0);
  }

  private static String key(int port) {
    return port + "/tcp";
  }
}
