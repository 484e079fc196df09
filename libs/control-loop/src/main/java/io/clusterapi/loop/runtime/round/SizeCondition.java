package io.clusterapi.loop.runtime.round;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.loop.messaging.RecordSizes;
import io.clusterapi.loop.plan.ResourcePlan;
import io.clusterapi.loop.plan.ServiceDefinition;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.Schemas;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.conditions.Publication;
import io.clusterapi.planning.Note;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Gives an object {@code Published=False} while one of its records is too large. Pure. */
final class SizeCondition {
  private final RecordSizes sizes;

  /** The next state of an object, with the reasons for it. */
  record Checked(HasMetadata object, List<Note> notes) {}

  SizeCondition(ServiceDefinition definition) {
    this.sizes = new RecordSizes(definition);
  }

  /** The object without the condition, for its planner; the same one if it has none. */
  static ObjectNode without(ObjectNode object) {
    if (find(object).isEmpty()) {
      return object;
    }
    ObjectNode next = object.deepCopy();
    ((ArrayNode) next.at("/status/conditions")).removeIf(SizeCondition::isOurs);
    return next;
  }

  /** Whether a change has made an object large, which {@link #check} has not measured. */
  static boolean hasBecomeLarge(ObjectNode before, ObjectNode after) {
    return RecordSizes.isLarge(after) && !RecordSizes.isLarge(before);
  }

  /** Adds the condition to the result of a plan, if it needs one. */
  Checked check(Kind kind, ObjectNode stored, ResourcePlan<?> plan, Instant now) {
    Optional<RecordSizes.Excess> ofEffects = RecordSizes.findExcess(plan.effects());
    if (ofEffects.isEmpty() && !RecordSizes.isLarge(stored)) {
      return new Checked(plan.next(), plan.notes());
    }
    ObjectNode next = Mapper.toTree(plan.next());
    Optional<RecordSizes.Excess> excess = sizes.findExcess(kind, next).or(() -> ofEffects);
    if (excess.isEmpty()
        || !hasConditions(kind)
        || Conditions.has(Conditions.read(next), Publication.TYPE)) {
      return new Checked(plan.next(), plan.notes());
    }
    String message =
        "Other services may miss changes of this object: %s. To fix this, %s."
            .formatted(excess.get().describe(), excess.get().advise());
    Optional<JsonNode> former = find(stored);
    next.withArray("/status/conditions")
        .addObject()
        .put("type", Publication.TYPE)
        .put("status", Conditions.FALSE)
        .put("reason", Publication.TOO_LARGE)
        .put("message", message)
        .put(
            "lastTransitionTime",
            former
                .map(condition -> condition.path("lastTransitionTime").asText())
                .orElse(now.truncatedTo(ChronoUnit.SECONDS).toString()));
    List<Note> notes = new ArrayList<>(plan.notes());
    if (former.isEmpty()) {
      notes.add(new Note(LoopReason.RecordTooLarge, message));
    }
    return new Checked(Mapper.fromTree(next, kind.type()), notes);
  }

  private static boolean hasConditions(Kind kind) {
    return Schemas.of(kind).document().at("/properties/status/properties/conditions").isObject();
  }

  private static Optional<JsonNode> find(ObjectNode object) {
    for (JsonNode condition : object.path("status").path("conditions")) {
      if (isOurs(condition)) {
        return Optional.of(condition);
      }
    }
    return Optional.empty();
  }

  private static boolean isOurs(JsonNode condition) {
    return condition.path("type").asText().equals(Publication.TYPE)
        && condition.path("reason").asText().equals(Publication.TOO_LARGE);
  }
}
