package io.clusterapi.gateway.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.http.protocol.ApiFailure;
import io.clusterapi.model.Mapper;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A stub of cluster-svc's calls for tickets and people. Nothing in it expires. */
final class InMemoryTickets {
  private record Row(String holder, String value) {}

  private final Map<String, Row> rows = new TreeMap<>();
  private final Map<String, ObjectNode> people = new TreeMap<>();

  volatile boolean down;

  synchronized void store(String id, String holder, String value) {
    rows.put(id, new Row(holder, value));
  }

  /** Returns an action that takes the table back to its present state. */
  synchronized Runnable takeSnapshot() {
    Map<String, Row> snapshot = Map.copyOf(rows);
    return () -> snapshot.forEach((id, row) -> store(id, row.holder(), row.value()));
  }

  synchronized Future<ObjectNode> call(String name, ObjectNode request) {
    String action = request.path("action").asText();
    if (down) {
      return Future.failedFuture(ApiFailure.unavailable(1, "cluster-svc does not answer"));
    }
    ObjectNode answer = Mapper.json().createObjectNode();
    if (name.equals("people")) {
      answerPeople(action, request, answer.putArray("people"));
    } else if (request.has("holders")) {
      answerHolders(action, request, answer.putArray("tickets"));
    } else {
      Row row = change(action, request);
      if (row != null) {
        answer.put("value", row.value());
      }
    }
    return Future.succeededFuture(answer);
  }

  private Row change(String action, ObjectNode request) {
    String id = request.path("id").asText();
    String value = request.path("value").asText();
    return switch (action) {
      case "put" -> rows.put(id, new Row(request.path("holder").asText(), value));
      case "take" -> rows.remove(id);
      case "replace" ->
          rows.computeIfPresent(
              id,
              (_, old) ->
                  old.value().equals(request.path("expected").asText())
                      ? new Row(old.holder(), value)
                      : old);
      default -> rows.get(id);
    };
  }

  private void answerHolders(String action, ObjectNode request, ArrayNode tickets) {
    List<String> holders = request.path("holders").valueStream().map(JsonNode::asText).toList();
    List<Row> held = rows.values().stream().filter(row -> holders.contains(row.holder())).toList();
    held.forEach(row ->
        tickets.addObject().put("holder", row.holder()).put("expires", "2026-01-01T08:00:00Z"));
    if (action.equals("revoke")) {
      rows.values().removeAll(held);
    }
  }

  private void answerPeople(String action, ObjectNode request, ArrayNode found) {
    if (action.equals("put")) {
      people.put(request.path("user").asText(), request.without("action"));
      return;
    }
    people.values().stream()
        .filter(person ->
            Stream.of("user", "displayName", "email")
                .anyMatch(field -> person.path(field).equals(request.path("text"))))
        .forEach(found::add);
  }

  @Override
  public synchronized String toString() {
    return rows.toString();
  }
}
