package io.clusterapi.e2e.real;

import static io.clusterapi.e2e.real.ToyProvider.isDeleting;
import static io.clusterapi.e2e.real.ToyProvider.name;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** ToyCluster, a DNS name, and ToyMachine, a server. They follow contract v1beta2. */
final class ToyInfrastructure {
  static final String API_VERSION = "infrastructure.cluster.x-k8s.io/v1alpha1";

  private static final String HOLD = "{'metadata': {'finalizers': ['example.com/toy']}}";
  private static final String RELEASE = "{'metadata': {'finalizers': []}}";

  /** The name of the Machine of each server that was ever started, by the ToyMachine's UID. */
  final Map<String, String> started = new ConcurrentHashMap<>();

  /** The servers that exist, by the ToyMachine's UID. */
  final Map<String, JsonNode> servers = new ConcurrentHashMap<>();

  /** The paths of the DNS names that exist, by the name of the Cluster. */
  final Map<String, String> names = new ConcurrentHashMap<>();

  private final Map<String, String> apiServerAddresses = new ConcurrentHashMap<>();
  private final Map<String, Integer> uses = new ConcurrentHashMap<>();
  private final ToyProvider provider;
  private final ToyCloud cloud;

  ToyInfrastructure(ToyProvider provider, ToyCloud cloud) {
    this.provider = provider;
    this.cloud = cloud;
    provider.control(API_VERSION, "ToyCluster", this::reconcileCluster);
    provider.control(API_VERSION, "ToyMachine", this::reconcileMachine);
  }

  private void reconcileCluster(JsonNode object) throws Exception {
    String cluster = name(provider.findOwner(object, "Cluster").orElseThrow());
    String host = cluster + ".maas.example.internal";
    if (isDeleting(object)) {
      if (!servers.isEmpty()) {
        throw new IllegalStateException("the cluster is deleted before its machines");
      }
      if (names.containsKey(cluster)) {
        cloud.call("DELETE", names.remove(cluster), Map.of());
      }
      provider.patch(object, RELEASE);
    } else if (object.at("/metadata/finalizers").isEmpty()) {
      provider.patch(object, HOLD);
    } else if (!object.has("status")) {
      if (!names.containsKey(cluster)) {
        JsonNode made = cloud.call("POST", "dnsresources/", Map.of("fqdn", host));
        names.put(cluster, "dnsresources/" + made.path("id") + "/");
      }
      provider.patch(
          object,
          """
          {'spec': {'controlPlaneEndpoint': {'host': '%s', 'port': 6443}},
           'status': {'initialization': {'provisioned': true}, 'failureDomains': [{'name': 'rack-1', 'controlPlane': true}]}}\
          """
              .formatted(host));
    }
  }

  private void reconcileMachine(JsonNode object) throws Exception {
    JsonNode machine = provider.findOwner(object, "Machine").orElseThrow();
    String uid = object.at("/metadata/uid").asText();
    if (isDeleting(object)) {
      if (servers.containsKey(uid)) {
        apiServerAddresses.remove(uid);
        publishAddresses(object);
        cloud.call("POST", path(servers.remove(uid), "release"), Map.of());
      }
      provider.patch(object, RELEASE);
    } else if (object.at("/metadata/finalizers").isEmpty()) {
      provider.patch(object, HOLD);
    } else if (!object.has("status") && machine.at("/spec/bootstrap").has("dataSecretName")) {
      if (!started.containsKey(uid)) {
        startServer(object, machine, uid);
      }
      provider.patch(
          object,
          "{'spec': {'providerID': 'toy://%s'}, 'status': {'initialization': {'provisioned': true}}}"
              .formatted(instanceId(servers.get(uid))));
    }
  }

  private void startServer(JsonNode object, JsonNode machine, String uid) throws Exception {
    String data =
        provider.readSecret(machine.at("/spec/bootstrap/dataSecretName").asText(), "value");
    String image = object.at("/spec/image").asText() + "-" + machine.at("/spec/version").asText();
    JsonNode server = cloud.call("POST", "machines/?op=allocate", Map.of("tags", "worker"));
    servers.put(uid, server);
    uses.merge(server.path("system_id").asText(), 1, Integer::sum);
    started.put(uid, name(machine));

    cloud.call("POST", path(server, "deploy"), Map.of("distro_series", image, "user_data", data));
    if (object.at("/metadata/labels").has("cluster.x-k8s.io/control-plane")) {
      JsonNode deployed =
          cloud.call("GET", "machines/" + server.path("system_id").asText() + "/", Map.of());
      apiServerAddresses.put(uid, deployed.at("/ip_addresses/0").asText());
      publishAddresses(object);
    }
  }

  private void publishAddresses(JsonNode object) throws Exception {
    String addresses = apiServerAddresses.values().stream().collect(Collectors.joining(" "));
    cloud.call(
        "PUT", names.get(name(provider.findCluster(object))), Map.of("ip_addresses", addresses));
  }

  /** The name that cloud-init knows. A server gets a new one with each use. */
  private String instanceId(JsonNode server) {
    String id = server.path("system_id").asText();
    return id + "-" + uses.get(id);
  }

  private static String path(JsonNode server, String operation) {
    return "machines/" + server.path("system_id").asText() + "/?op=" + operation;
  }
}
