package io.clusterapi.simulator.docker;

import static io.clusterapi.simulator.cloud.Documents.items;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.simulator.cloud.Faults;
import io.clusterapi.simulator.cloud.LedgerEntry;
import io.clusterapi.simulator.cloud.Resource;
import io.clusterapi.simulator.cloud.Scope;
import io.clusterapi.simulator.cloud.Transaction;
import io.clusterapi.simulator.cloud.View;
import io.netty.handler.codec.http.QueryStringDecoder;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * One call of the engine's API, with the resources that it sees.
 *
 * @param id the identifier or name in its path; empty if it has none
 */
record Call(String id, String query, String body, View view, Faults faults) {
  private static final Scope SCOPE = new Scope("docker", "", "");
  private static final ObjectMapper JSON = new ObjectMapper();

  String parameter(String name) {
    return new QueryStringDecoder(query, false)
        .parameters()
        .getOrDefault(name, List.of(""))
        .getFirst();
  }

  JsonNode json() {
    return parse(body);
  }

  private static JsonNode parse(String text) {
    try {
      return JSON.readTree(text);
    } catch (JsonProcessingException _) {
      throw new EngineError(400, "invalid JSON");
    }
  }

  List<Resource> all(String type) {
    return List.copyOf(view.list(SCOPE, type));
  }

  /** The resources with every label that the call's filter names. */
  List<Resource> filtered(String type) {
    JsonNode wanted = parse(parameter("filters")).path("label");
    return view.list(
        SCOPE, type, one -> items(wanted).allMatch(label -> hasLabel(one, label.asText())));
  }

  private static boolean hasLabel(Resource resource, String label) {
    String[] parts = label.split("=", 2);
    JsonNode value = resource.shown().path("Labels").path(parts[0]);
    return value.isTextual() && (parts.length == 1 || value.asText().equals(parts[1]));
  }

  Optional<Resource> find(String type, String idOrName) {
    return all(type).stream()
        .filter(one -> one.id().equals(idOrName) || one.text("Name").equals(idOrName))
        .findFirst();
  }

  Resource require(String type, String idOrName) {
    return find(type, idOrName)
        .orElseThrow(() -> new EngineError(404, "No such " + type + ": " + idOrName));
  }

  Resource create(String type, ObjectNode shown, ObjectNode hidden) {
    if (all(type).size() >= faults.quota(type).orElse(Integer.MAX_VALUE)) {
      throw new EngineError(500, "mkdir /var/lib/docker: no space left on device");
    }
    String newId = (UUID.randomUUID().toString() + UUID.randomUUID()).replace("-", "");
    Resource created = transaction().create(SCOPE, type, newId, shown.put("Id", newId), hidden);
    note(created, LedgerEntry.CREATE);
    return created;
  }

  void remove(Resource resource) {
    transaction().delete(resource.key());
    note(resource, LedgerEntry.DELETE);
  }

  private void note(Resource resource, String action) {
    Map<String, String> labels = new HashMap<>();
    resource
        .shown()
        .path("Labels")
        .properties()
        .forEach(label -> labels.put(label.getKey(), label.getValue().asText()));
    transaction()
        .record(
            new LedgerEntry(
                0,
                null,
                SCOPE.cloud(),
                "",
                "",
                resource.key().type(),
                resource.id(),
                resource.text("Name"),
                labels,
                "",
                action,
                Map.of()));
  }

  Transaction transaction() {
    return (Transaction) view;
  }
}
