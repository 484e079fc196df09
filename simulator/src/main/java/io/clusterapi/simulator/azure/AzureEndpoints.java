package io.clusterapi.simulator.azure;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.simulator.cloud.Documents;
import io.clusterapi.simulator.cloud.NameSource;
import io.clusterapi.simulator.cloud.Resource;
import io.clusterapi.simulator.cloud.ResourceKey;
import io.clusterapi.simulator.cloud.World;
import io.clusterapi.simulator.machine.Endpoints;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Which machines are behind which address of the load balancers. */
final class AzureEndpoints implements Endpoints, NameSource {
  private record Address(String host, int port) {}

  /**
   * @param address the loopback address at which it listens
   */
  private record Listener(String address, Set<String> machines) {}

  private static final int TTL_SECONDS = 5;

  private final World world;
  private final PrivateNames names;
  private final CopyOnWriteArrayList<Consumer<Set<String>>> callbacks =
      new CopyOnWriteArrayList<>();
  private volatile Map<Address, Listener> known;

  /**
   * The pools that rules lead to, and the IDs of their interfaces and machines. Guarded by this.
   */
  private final Set<String> served = new HashSet<>();

  AzureEndpoints(World world) {
    this.world = world;
    this.names = new PrivateNames(world);
    world.onCommit(this::changed);
    known = compute();
  }

  /** Takes no lock: workload clusters ask while they hold locks of their own. */
  @Override
  public Optional<Set<String>> targets(String host, int port) {
    return Optional.ofNullable(known.get(new Address(host, port))).map(Listener::machines);
  }

  @Override
  public Optional<String> address(String host) {
    return known.entrySet().stream()
        .filter(entry -> entry.getKey().host().equalsIgnoreCase(host))
        .map(entry -> entry.getValue().address())
        .filter(address -> !address.equals(host))
        .findFirst();
  }

  /** An internal load balancer does not. Only those have names here. */
  @Override
  public boolean servesItsTargets(String host) {
    return address(host).isEmpty();
  }

  @Override
  public boolean covers(String name) {
    return names.covers(lower(name));
  }

  @Override
  public Optional<Answer> lookUp(String name) {
    return address(name).map(address -> new Answer(List.of(address), TTL_SECONDS));
  }

  @Override
  public void onChange(Consumer<Set<String>> callback) {
    callbacks.add(callback);
  }

  private void changed(Set<ResourceKey> keys) {
    boolean relevant =
        keys.stream()
            .anyMatch(key ->
                key.scope().cloud().equals(AzureCloud.CLOUD)
                    && !key.type().equals(Operations.TYPE));
    if (!relevant) {
      return;
    }
    // Computed under the lock: of two commits at once, the later look must win.
    Set<String> hosts = new HashSet<>();
    synchronized (this) {
      if (keys.stream().noneMatch(this::concerns)) {
        return;
      }
      Map<Address, Listener> now = compute();
      Map<Address, Listener> before = known;
      Stream.concat(before.keySet().stream(), now.keySet().stream())
          .filter(address -> !Objects.equals(before.get(address), now.get(address)))
          .forEach(address -> hosts.add(address.host()));
      known = now;
    }
    if (!hosts.isEmpty()) {
      callbacks.forEach(callback -> callback.accept(hosts));
    }
  }

  /** Most changes are those of workers, which are behind no rule. */
  private boolean concerns(ResourceKey key) {
    if (key.type().equals(ArmCall.typeKey(AzureType.INTERFACE.arm()))) {
      return served.contains(key.id())
          || world.read(view -> view.find(key)).stream()
              .flatMap(AzureEndpoints::poolsOf)
              .anyMatch(served::contains);
    }
    return served.contains(key.id()) || lower(key.type()).startsWith("microsoft.network/");
  }

  private static Stream<String> poolsOf(Resource nic) {
    return Documents.items(nic.shown().at("/properties/ipConfigurations"))
        .flatMap(one -> Documents.items(one.at("/properties/loadBalancerBackendAddressPools")))
        .map(pool -> lower(pool.path("id").asText()));
  }

  private Map<Address, Listener> compute() {
    Map<String, Resource> addresses = byId(AzureType.PUBLIC_IP);
    Map<String, Resource> balancers = byId(AzureType.LOAD_BALANCER);
    served.clear();
    for (Resource balancer : balancers.values()) {
      balancer
          .shown()
          .at("/properties/loadBalancingRules")
          .forEach(
              rule -> served.add(lower(rule.at("/properties/backendAddressPool/id").asText())));
    }
    Map<String, Set<String>> pools = pools();
    Map<Address, Listener> found = new HashMap<>();
    for (Resource balancer : balancers.values()) {
      JsonNode properties = balancer.shown().path("properties");
      for (JsonNode rule : properties.path("loadBalancingRules")) {
        String frontend = rule.at("/properties/frontendIPConfiguration/id").asText();
        String pool = lower(rule.at("/properties/backendAddressPool/id").asText());
        int port = rule.at("/properties/frontendPort").asInt();
        Set<String> machines = Set.copyOf(pools.getOrDefault(pool, Set.of()));
        for (JsonNode one : properties.path("frontendIPConfigurations")) {
          if (one.path("id").asText().equalsIgnoreCase(frontend)) {
            hosts(balancer, one, addresses)
                .forEach((host, address) ->
                    found.put(new Address(host, port), new Listener(address, machines)));
          }
        }
      }
    }
    return found;
  }

  /** The hosts of a frontend, each with its loopback address. */
  private Map<String, String> hosts(
      Resource balancer, JsonNode frontend, Map<String, Resource> addresses) {
    Map<String, String> hosts = new HashMap<>();
    Resource address = addresses.get(lower(frontend.at("/properties/publicIPAddress/id").asText()));
    if (address != null) {
      String text = address.shown().at("/properties/ipAddress").asText();
      hosts.put(text, text);
    }
    names.of(frontend).forEach(name -> hosts.put(name, balancer.secret(PrivateFrontends.STAND_IN)));
    return hosts;
  }

  /** Machines by the pools their interfaces are in. */
  private Map<String, Set<String>> pools() {
    Map<String, Resource> machines = byId(AzureType.MACHINE);
    Map<String, Set<String>> pools = new HashMap<>();
    for (Resource nic : byId(AzureType.INTERFACE).values()) {
      String machineId = lower(nic.shown().at("/properties/virtualMachine/id").asText());
      for (String pool : poolsOf(nic).filter(served::contains).toList()) {
        served.addAll(List.of(nic.id(), machineId));
        if (machines.containsKey(machineId)) {
          pools
              .computeIfAbsent(pool, _ -> new HashSet<>())
              .add(AzureMachines.id(machines.get(machineId)));
        }
      }
    }
    return pools;
  }

  private Map<String, Resource> byId(AzureType type) {
    Map<String, Resource> found = new HashMap<>();
    world
        .everywhere(AzureCloud.CLOUD, ArmCall.typeKey(type.arm()))
        .forEach(one -> found.put(one.id(), one));
    return found;
  }

  private static String lower(String text) {
    return text.toLowerCase(Locale.ROOT);
  }
}
