package io.clusterapi.simulator.workload.kubelet;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.simulator.workload.api.ServiceBackends;
import io.clusterapi.simulator.workload.store.Json;
import io.clusterapi.simulator.workload.store.ObjectStore;
import io.clusterapi.simulator.workload.store.StoredObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The names that the DNS of a cluster answers, as lines of a hosts file: Services, and the Pods of
 * those without an address of their own.
 */
final class Names {
  private static final String MACHINE = readMachine();

  private record Entry(String address, String name, String namespace) {
    String line(String from) {
      String qualified = name + "." + namespace;
      return "%s %s%s %s.svc %s.svc.cluster.local%n"
          .formatted(
              address, namespace.equals(from) ? name + " " : "", qualified, qualified, qualified);
    }
  }

  private final List<Entry> entries = new ArrayList<>();

  Names(ObjectStore store, ApiAddress api) {
    for (StoredObject stored : store.list("", "services", null)) {
      JsonNode service = stored.node();
      String namespace = service.at("/metadata/namespace").asText();
      String name = service.at("/metadata/name").asText();
      String address = service.at("/spec/clusterIP").asText();
      if (namespace.equals("default") && name.equals("kubernetes")) {
        entries.add(new Entry(api.host(), name, namespace));
      } else if (service.at("/spec/type").asText().equals("ExternalName")) {
        String target = service.at("/spec/externalName").asText();
        entries.add(new Entry(target.equals("localhost") ? "127.0.0.1" : target, name, namespace));
      } else if (address.equals("None")) {
        endpoints(store, namespace, name);
      } else if (address.startsWith("127.")) {
        entries.add(new Entry(address, name, namespace));
      }
    }
  }

  private void endpoints(ObjectStore store, String namespace, String name) {
    for (StoredObject stored : store.list("discovery.k8s.io", "endpointslices", namespace)) {
      JsonNode slice = stored.node();
      if (!slice.at("/metadata/labels").path(ServiceBackends.SERVICE_LABEL).asText().equals(name)) {
        continue;
      }
      for (JsonNode endpoint : Json.stream(slice.path("endpoints")).toList()) {
        String address = endpoint.path("addresses").path(0).asText();
        if (endpoint.at("/conditions/ready").asBoolean(true)) {
          entries.add(new Entry(address, name, namespace));
        }
        if (endpoint.has("hostname")) {
          String pod = endpoint.path("hostname").asText() + "." + name;
          entries.add(new Entry(address, pod, namespace));
        }
      }
    }
  }

  /** As a Pod of the namespace finds them: its neighbours by their names alone, too. */
  String lines(String namespace) {
    StringBuilder lines = new StringBuilder();
    entries.forEach(entry -> lines.append(entry.line(namespace)));
    return lines.toString();
  }

  /** The name of this machine, which programs look up to find their own address. */
  static String machine() {
    return MACHINE;
  }

  private static String readMachine() {
    try {
      return Files.readString(Path.of("/proc/sys/kernel/hostname")).strip();
    } catch (IOException _) {
      return "localhost";
    }
  }
}
