package io.clusterapi.gateway.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.gateway.api.Answer;
import io.clusterapi.model.Mapper;
import io.clusterapi.planning.MachineChange;
import io.clusterapi.topology.explain.TopologyChange;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Set;

/** Collects the answer to a request for a plan. */
final class Plan {
  private final ArrayNode refusals = Mapper.json().createArrayNode();
  private final ArrayNode objects = Mapper.json().createArrayNode();
  private final ArrayNode machines = Mapper.json().createArrayNode();
  private final Set<String> notes = new LinkedHashSet<>();
  private final Set<String> namedMachines = new HashSet<>();
  private final ObjectNode destroys = Mapper.json().createObjectNode();
  private boolean complete = true;

  /** Adds one refusal for each field that an owner's answer names. */
  void refuse(String kind, String name, Answer answer) {
    JsonNode causes = answer.body().at("/details/causes");
    if (causes.isEmpty()) {
      refuse(kind, name, answer.code(), "", answer.message());
    }
    for (JsonNode cause : causes) {
      refuse(
          kind, name, answer.code(), cause.path("field").asText(), cause.path("message").asText());
    }
  }

  void refuse(String kind, String name, int code, String field, String message) {
    ObjectNode refusal = refusals.addObject().put("kind", kind).put("name", name);
    refusal.put("code", code).put("field", field).put("message", message);
  }

  boolean isRefused() {
    return !refusals.isEmpty();
  }

  void add(TopologyChange change, String reason) {
    String action =
        switch (change.action()) {
          case CREATE -> "Create";
          case CHANGE -> "Change";
          case DELETE -> "Delete";
        };
    ObjectNode entry = objects.addObject().put("action", action).put("kind", change.kind());
    ArrayNode fields = entry.put("name", change.name()).put("reason", reason).putArray("fields");
    for (TopologyChange.Field field : change.fields()) {
      ObjectNode shown = fields.addObject().put("path", field.path());
      if (!field.before().isMissingNode()) {
        shown.set("before", field.before());
      }
      if (!field.after().isMissingNode()) {
        shown.set("after", field.after());
      }
    }
  }

  /** A Machine appears once, with the first change that names it. */
  void add(MachineChange change, String ownerKind, String ownerName) {
    if (change.name().isEmpty() || namedMachines.add(change.name())) {
      machines
          .addObject()
          .put("action", change.action().name())
          .put("name", change.name())
          .put("count", change.count())
          .put("ownerKind", ownerKind)
          .put("ownerName", ownerName)
          .put("reason", change.reason());
    }
  }

  /** What the deletion of the Cluster would destroy, for {@link Destruction} to fill. */
  ObjectNode destroys() {
    return destroys;
  }

  void note(String sentence) {
    notes.add(sentence);
  }

  /** Says which effects the plan does not show. */
  void markIncomplete(String sentence) {
    complete = false;
    note(sentence);
  }

  /** A refused plan shows no effects, since none would happen. */
  ObjectNode toJson() {
    ObjectNode json = Mapper.json().createObjectNode();
    json.put("allowed", !isRefused()).put("complete", complete).set("refusals", refusals);
    json.set("objects", isRefused() ? objects.arrayNode() : objects);
    json.set("machines", isRefused() ? machines.arrayNode() : machines);
    if (!isRefused() && !destroys.isEmpty()) {
      json.set("destroys", destroys);
    }
    notes.forEach(json.putArray("notes")::add);
    return json;
  }
}
