package io.clusterapi.cluster.history;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;

/**
 * A user's change that an object is carrying out. The object hands it on to the objects that it
 * creates, changes or deletes, until it has settled.
 *
 * @param shown the user, time, reason and object of the change, as the API shows them
 * @param settledAt since when the object has been settled; null while it works
 */
public record Cause(ObjectNode shown, Instant settledAt) {
  /** An object looks settled just after a change, since its conditions may be a second late. */
  private static final Duration GRACE = Duration.ofSeconds(2);

  private static final Set<String> BUSY_IF_TRUE =
      Set.of("RollingOut", "ScalingUp", "ScalingDown", "Deleting");

  private static final Set<String> BUSY_UNLESS_TRUE =
      Set.of("Available", "Ready", "MachinesReady", "TopologyReconciled");

  /** Reads the text of {@link #toText}. */
  public static Cause parse(String text) {
    ObjectNode shown = Entry.parse(text);
    JsonNode settled = shown.remove("settledAt");
    return new Cause(shown, settled == null ? null : Instant.parse(settled.asText()));
  }

  public String toText() {
    return (settledAt == null ? shown : shown.deepCopy().put("settledAt", settledAt.toString()))
        .toString();
  }

  Instant requestedAt() {
    return Instant.parse(shown.path("at").asText());
  }

  /** Whether the object was carrying out the change at this time. */
  boolean covers(Instant at) {
    return !at.isBefore(requestedAt()) && (settledAt == null || !at.isAfter(settledAt.plus(GRACE)));
  }

  /** The cause as a dependant takes it over. */
  Cause handOn() {
    return new Cause(shown, null);
  }

  /** Notes whether the object has settled with this change. */
  Cause advance(Change change, Instant at) {
    if (!change.isEnd() && isBusy(change.object())) {
      return new Cause(shown, null);
    }
    return settledAt == null ? new Cause(shown, at) : this;
  }

  private static boolean isBusy(ObjectNode object) {
    if (!object.has("status")) {
      // Its controller has not seen it yet.
      return Kinds.findByApiVersion(
              object.path("apiVersion").asText(), object.path("kind").asText())
          .filter(Kind::statusSubresource)
          .isPresent();
    }
    JsonNode observed = object.at("/status/observedGeneration");
    if (object.path("metadata").hasNonNull("deletionTimestamp")
        || (observed.isNumber()
            && observed.asLong() < object.at("/metadata/generation").asLong())) {
      return true;
    }
    for (JsonNode condition : object.at("/status/conditions")) {
      boolean holds = condition.path("status").asText().equals("True");
      if ((holds ? BUSY_IF_TRUE : BUSY_UNLESS_TRUE).contains(condition.path("type").asText())) {
        return true;
      }
    }
    return false;
  }
}
