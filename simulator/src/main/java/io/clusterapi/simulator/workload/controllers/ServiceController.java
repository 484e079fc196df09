package io.clusterapi.simulator.workload.controllers;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.simulator.workload.api.ServiceBackends;
import io.clusterapi.simulator.workload.store.DisruptionBudget;
import io.clusterapi.simulator.workload.store.Json;
import io.clusterapi.simulator.workload.store.ObjectKey;
import io.clusterapi.simulator.workload.store.PodLife;
import io.clusterapi.simulator.workload.store.Selectors;
import io.clusterapi.simulator.workload.store.StoredObject;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;

/** The addresses of Services, and the EndpointSlices of those with a selector. */
final class ServiceController {
  private static final String MANAGED = "endpointslice.kubernetes.io/managed-by";
  private static final String MANAGER = "endpointslice-controller.k8s.io";

  private final Writer writer;
  private final Supplier<String> addresses;

  /**
   * @param addresses gives loopback addresses that nobody has
   */
  ServiceController(Writer writer, Supplier<String> addresses) {
    this.writer = writer;
    this.addresses = addresses;
  }

  void reconcile() {
    Set<String> wanted = new TreeSet<>();
    for (ObjectNode service : writer.list("", "services")) {
      JsonNode spec = service.path("spec");
      boolean external = spec.path("type").asText().equals("ExternalName");
      if (!external && spec.path("clusterIP").asText().isEmpty()) {
        address(service);
      }
      if (!external && !spec.path("selector").isEmpty()) {
        slices(service, wanted);
      }
    }
    for (ObjectNode slice : writer.list("discovery.k8s.io", "endpointslices")) {
      boolean ours = slice.at("/metadata/labels").path(MANAGED).asText().equals(MANAGER);
      if (ours && !wanted.contains(name(slice))) {
        writer.remove(slice, "discovery.k8s.io", "endpointslices");
      }
    }
  }

  private static String name(JsonNode object) {
    return object.at("/metadata/namespace").asText() + "/" + object.at("/metadata/name").asText();
  }

  private void address(ObjectNode service) {
    String address = addresses.get();
    writer.update(
        ObjectKey.core(
            "services",
            service.at("/metadata/namespace").asText(),
            service.at("/metadata/name").asText()),
        stored -> {
          ObjectNode spec = Json.child(stored, "spec").put("clusterIP", address);
          spec.putArray("clusterIPs").add(address);
          if (!spec.has("type")) {
            spec.put("type", "ClusterIP");
          }
        });
  }

  /** One slice for each set of port numbers: Pods may name their ports differently. */
  private void slices(ObjectNode service, Set<String> wanted) {
    String namespace = service.at("/metadata/namespace").asText();
    JsonNode labels = Json.object().set("matchLabels", service.at("/spec/selector"));
    Map<ArrayNode, ArrayNode> endpoints = new LinkedHashMap<>();
    for (StoredObject stored : writer.store().list("", "pods", namespace)) {
      ObjectNode pod = stored.node();
      boolean reachable = !PodLife.ended(pod) && !pod.at("/status/podIP").asText().isEmpty();
      if (reachable && Selectors.matches(labels, pod.at("/metadata/labels"))) {
        endpoints.computeIfAbsent(ports(service, pod), _ -> Json.array()).add(endpoint(pod));
      }
    }
    int number = 0;
    for (var one : endpoints.entrySet()) {
      String name = service.at("/metadata/name").asText() + "-" + number++;
      wanted.add(namespace + "/" + name);
      ObjectKey key = ObjectKey.of("discovery.k8s.io", "endpointslices", namespace, name);
      if (writer.get(key).isEmpty()) {
        ObjectNode slice = Json.object().put("addressType", "IPv4");
        slice
            .putObject("metadata")
            .put("name", name)
            .putObject("labels")
            .put(ServiceBackends.SERVICE_LABEL, service.at("/metadata/name").asText())
            .put(MANAGED, MANAGER);
        Writer.own(slice, service);
        writer.create("discovery.k8s.io", "endpointslices", namespace, slice);
      }
      writer.update(
          key,
          slice -> {
            slice.set("endpoints", one.getValue());
            slice.set("ports", one.getKey());
          });
    }
  }

  private static ArrayNode ports(JsonNode service, JsonNode pod) {
    ArrayNode ports = Json.array();
    for (JsonNode port : service.at("/spec/ports")) {
      JsonNode target = port.has("targetPort") ? port.path("targetPort") : port.path("port");
      int number =
          target.isInt()
              ? target.asInt()
              : Json.stream(pod.at("/spec/containers"))
                  .flatMap(container -> Json.stream(container.path("ports")))
                  .filter(one -> one.path("name").equals(target))
                  .mapToInt(one -> one.path("containerPort").asInt())
                  .findFirst()
                  .orElse(0);
      if (number > 0) {
        ports
            .addObject()
            .put("name", port.path("name").asText())
            .put("port", number)
            .put("protocol", port.path("protocol").asText("TCP"));
      }
    }
    return ports;
  }

  private static ObjectNode endpoint(JsonNode pod) {
    boolean ready = DisruptionBudget.ready(pod);
    ObjectNode endpoint = Json.object();
    endpoint.putArray("addresses").add(pod.at("/status/podIP").asText());
    endpoint
        .putObject("conditions")
        .put("ready", ready)
        .put("serving", ready)
        .put("terminating", PodLife.leaving(pod));
    endpoint.put("nodeName", pod.at("/spec/nodeName").asText());
    if (pod.at("/spec").has("hostname")) {
      endpoint.put("hostname", pod.at("/spec/hostname").asText());
    }
    endpoint
        .putObject("targetRef")
        .put("kind", "Pod")
        .put("namespace", pod.at("/metadata/namespace").asText())
        .put("name", pod.at("/metadata/name").asText())
        .put("uid", pod.at("/metadata/uid").asText());
    return endpoint;
  }

  /** Claims are bound at once: there is room on this machine. */
  void bindClaims() {
    for (ObjectNode claim : writer.list("", "persistentvolumeclaims")) {
      if (!claim.at("/status/phase").asText().equals("Bound")) {
        writer.update(
            ObjectKey.core(
                "persistentvolumeclaims",
                claim.at("/metadata/namespace").asText(),
                claim.at("/metadata/name").asText()),
            stored -> {
              String volume = "pvc-" + stored.at("/metadata/uid").asText();
              Json.child(stored, "spec").put("volumeName", volume);
              ObjectNode status = Json.child(stored, "status").put("phase", "Bound");
              status.set("accessModes", stored.at("/spec/accessModes"));
              status.set("capacity", stored.at("/spec/resources/requests"));
            });
      }
    }
  }
}
