package io.clusterapi.docker.cloud;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.docker.engine.Engine;
import io.clusterapi.docker.engine.EngineFailures;
import io.clusterapi.docker.planning.Params;
import io.clusterapi.docker.planning.PartKinds;
import io.clusterapi.provider.driver.CloudFailure.Category;
import io.clusterapi.provider.driver.PartDriver;
import io.clusterapi.provider.driver.PartTry;
import io.clusterapi.provider.part.Account;
import io.clusterapi.provider.part.PartOutcome;
import io.clusterapi.provider.part.PartWatchRequest;
import io.clusterapi.provider.part.Sighting;
import io.clusterapi.provider.part.Sighting.Presence;
import io.smallrye.mutiny.Uni;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The bridge network of a cluster. The provider chooses its subnet, since Docker gives containers
 * fixed addresses only in such a network.
 */
final class NetworkDriver implements PartDriver {
  private final Engine engine;
  private final Subnet addresses;

  NetworkDriver(Engine engine, Subnet addresses) {
    this.engine = engine;
    this.addresses = addresses;
  }

  @Override
  public String kind() {
    return PartKinds.NETWORK;
  }

  @Override
  public Uniqueness uniqueness() {
    return Uniqueness.NAME;
  }

  @Override
  public Uni<Optional<String>> find(PartTry attempt) {
    return engine
        .listNetworks()
        .map(all ->
            all.stream()
                .filter(network -> Labels.isOwned(network, attempt))
                .map(NetworkDriver::id)
                .findFirst());
  }

  @Override
  public Uni<String> create(PartTry attempt) {
    String name = attempt.parameters(Params.Named.class).name();
    return engine
        .listNetworks()
        .map(all -> chooseSubnet(all, attempt))
        .flatMap(subnet ->
            engine.createNetwork(
                name,
                Map.of(
                    "Name",
                    name,
                    "Driver",
                    "bridge",
                    // Older versions of Docker allow two networks of one name without it.
                    "CheckDuplicate",
                    true,
                    "Labels",
                    Labels.of(attempt),
                    "IPAM",
                    ipam(subnet))));
  }

  private static Map<String, Object> ipam(Subnet subnet) {
    return Map.of(
        "Config", List.of(Map.of("Subnet", subnet.toString(), "Gateway", subnet.gateway())));
  }

  // If two clusters choose the same subnet, the engine refuses the second, which chooses again.
  private Subnet chooseSubnet(List<JsonNode> networks, PartTry attempt) {
    List<Subnet> taken = networks.stream().flatMap(NetworkDriver::subnets).toList();
    return addresses
        .networksFor(attempt.owner().mark())
        .filter(subnet -> taken.stream().noneMatch(subnet::overlaps))
        .findFirst()
        .orElseThrow(() ->
            EngineFailures.of(
                Category.QUOTA,
                ("The container engine's networks use every /24 of %s: remove a network, or set"
                        + " capi.docker.addresses to another range")
                    .formatted(addresses)));
  }

  private static Stream<Subnet> subnets(JsonNode network) {
    return network.path("IPAM").findValuesAsText("Subnet").stream()
        .flatMap(text -> Subnet.parse(text).stream());
  }

  /** The subnet of a network that this driver created. */
  static Subnet subnet(JsonNode network) {
    return subnets(network).findFirst().orElseThrow();
  }

  @Override
  public Uni<PartOutcome> configure(PartTry attempt, String id) {
    return engine
        .inspectNetwork(id)
        .map(
            network -> PartOutcome.ready(id, Map.of(PartKinds.SUBNET, subnet(network).toString())));
  }

  @Override
  public Uni<PartOutcome> delete(PartTry attempt, String id) {
    return engine.removeNetwork(id).replaceWith(PartOutcome.gone());
  }

  @Override
  public Uni<List<Sighting>> observe(Account account, List<PartWatchRequest> parts) {
    return engine
        .listNetworks()
        .map(all -> all.stream().map(NetworkDriver::id).toList())
        .map(ids ->
            parts.stream()
                .map(part ->
                    Sighting.of(
                        part.id(),
                        ids.contains(part.id()) ? Presence.READY : Presence.GONE,
                        Map.of()))
                .toList());
  }

  private static String id(JsonNode network) {
    return network.path("Id").asText();
  }
}
