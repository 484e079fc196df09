package io.clusterapi.docker.cloud;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.docker.engine.Engine;
import io.clusterapi.provider.driver.PartDriver;
import io.clusterapi.provider.driver.PartTry;
import io.clusterapi.provider.part.Account;
import io.clusterapi.provider.part.PartOutcome;
import io.clusterapi.provider.part.PartWatchRequest;
import io.clusterapi.provider.part.Sighting;
import io.clusterapi.provider.part.Sighting.Presence;
import io.smallrye.mutiny.Uni;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What the containers of machines and of load balancers share. */
abstract class ContainerDriver implements PartDriver {
  protected final Engine engine;

  ContainerDriver(Engine engine) {
    this.engine = engine;
  }

  /** Judges an entry of the engine's list of containers. */
  protected abstract Sighting judge(String id, JsonNode container);

  @Override
  public final Uniqueness uniqueness() {
    return Uniqueness.NAME;
  }

  @Override
  public final Uni<Optional<String>> find(PartTry attempt) {
    return engine
        .listContainers(Labels.ownedBy(attempt))
        .map(all ->
            all.stream()
                .filter(container -> Labels.isOwned(container, attempt))
                .map(container -> container.path("Id").asText())
                .findFirst());
  }

  /**
   * Where a container is attached.
   *
   * @param network the network's name; Podman does not take its identifier everywhere
   */
  protected record Attachment(String network, String address) {}

  /**
   * The request that creates a container, with the settings that all containers have.
   *
   * @param host further settings of its {@code HostConfig}
   */
  protected final Map<String, Object> request(
      PartTry attempt, String image, String role, Attachment where, Map<String, Object> host) {
    Map<String, String> labels = Labels.of(attempt);
    labels.put(Labels.ROLE, role);
    labels.put(Labels.ADDRESS, where.address());
    Map<String, Object> hostConfig = new HashMap<>(host);
    hostConfig.put("NetworkMode", where.network());
    Map<String, Object> request = new HashMap<>();
    request.put("Image", image);
    request.put("Labels", labels);
    // Podman waits this long before it kills a container that it removes.
    request.put("StopTimeout", 0);
    request.put("HostConfig", hostConfig);
    request.put(
        "NetworkingConfig",
        Map.of(
            "EndpointsConfig",
            Map.of(where.network(), Map.of("IPAMConfig", Map.of("IPv4Address", where.address())))));
    return request;
  }

  @Override
  public final Uni<PartOutcome> delete(PartTry attempt, String id) {
    return engine.removeContainer(id).replaceWith(PartOutcome.gone());
  }

  @Override
  public final Uni<List<Sighting>> observe(Account account, List<PartWatchRequest> parts) {
    return engine
        .listContainers(Labels.OWNER)
        .map(all -> {
          Map<String, JsonNode> byId = new HashMap<>();
          all.forEach(container -> byId.put(container.path("Id").asText(), container));
          return parts.stream()
              .map(PartWatchRequest::id)
              .map(id -> byId.containsKey(id) ? judge(id, byId.get(id)) : removed(id))
              .toList();
        });
  }

  private static Sighting removed(String id) {
    return new Sighting(
        id,
        Presence.GONE,
        Map.of(),
        false,
        null,
        "The container no longer exists, but this provider did not remove it");
  }
}
