package io.clusterapi.simulator.workload.api;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.simulator.workload.store.Json;
import io.clusterapi.simulator.workload.store.ObjectKey;
import io.clusterapi.simulator.workload.store.ObjectStore;
import io.clusterapi.simulator.workload.store.StoredObject;
import io.vertx.core.net.SocketAddress;
import java.util.List;
import java.util.Optional;

/** What is behind a Service: the ready addresses of its EndpointSlices, or its external name. */
public final class ServiceBackends {
  /** The label by which an EndpointSlice belongs to a Service. */
  public static final String SERVICE_LABEL = "kubernetes.io/service-name";

  private final ObjectStore store;

  public ServiceBackends(ObjectStore store) {
    this.store = store;
  }

  Optional<JsonNode> service(String namespace, String name) {
    return store.get(ObjectKey.core("services", namespace, name)).map(StoredObject::node);
  }

  /** The addresses that serve the Service's port; none when nothing is ready. */
  public List<SocketAddress> ready(JsonNode service, int port) {
    if (service.at("/spec/type").asText().equals("ExternalName")) {
      return List.of(
          SocketAddress.inetSocketAddress(port, service.at("/spec/externalName").asText()));
    }
    JsonNode own = port(service, port);
    String namespace = service.at("/metadata/namespace").asText();
    String name = service.at("/metadata/name").asText();
    return store.list("discovery.k8s.io", "endpointslices", namespace).stream()
        .<JsonNode>map(StoredObject::node)
        .filter(slice -> slice.at("/metadata/labels").path(SERVICE_LABEL).asText().equals(name))
        .flatMap(slice ->
            Json.stream(slice.path("ports"))
                .filter(one -> one.path("name").asText().equals(own.path("name").asText()))
                .flatMap(one -> addresses(slice, one.path("port").asInt()).stream()))
        .toList();
  }

  private static JsonNode port(JsonNode service, int port) {
    return Json.stream(service.at("/spec/ports"))
        .filter(one -> one.path("port").asInt() == port)
        .findFirst()
        .orElseGet(Json::object);
  }

  private static List<SocketAddress> addresses(JsonNode slice, int port) {
    return Json.stream(slice.path("endpoints"))
        .filter(endpoint -> endpoint.at("/conditions/ready").asBoolean(true))
        .map(endpoint -> endpoint.path("addresses").path(0).asText())
        .map(address -> SocketAddress.inetSocketAddress(port, address))
        .toList();
  }
}
