package io.clusterapi.cluster.history;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.cluster.history.Entry.State;
import io.clusterapi.events.Act;
import io.clusterapi.events.ChangeType;
import io.clusterapi.events.ObjectChanged;
import io.clusterapi.model.conditions.LegacyMessages;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Turns a batch of changes into entries. A change that arrives again gives none. */
public final class Entries {
  /** Controllers use the API under these names. */
  private static final Set<String> CONTROLLERS =
      Set.of("system:capi:topology", "system:capi:service");

  private record Timed(Change change, Instant at) {}

  private final Map<ObjectKey, State> latest;

  private Entries(Map<ObjectKey, State> stored) {
    this.latest = new HashMap<>(stored);
  }

  /**
   * @param stored the latest states of the changed objects and of their owners
   */
  public static List<Entry> of(List<Change> batch, Map<ObjectKey, State> stored) {
    Entries entries = new Entries(stored);
    List<Entry> made = new ArrayList<>();
    for (Timed timed : orderByTime(batch, stored)) {
      entries.next(timed.change(), timed.at()).ifPresent(made::add);
    }
    return made;
  }

  /**
   * Puts causes before their effects in other services. The time of one object never runs
   * backwards, even if a clock does, so its changes keep their order.
   */
  private static List<Timed> orderByTime(List<Change> batch, Map<ObjectKey, State> stored) {
    Map<ObjectKey, Instant> times = new HashMap<>();
    stored.forEach((key, state) -> times.put(key, state.at()));
    List<Timed> timed = new ArrayList<>();
    for (Change change : batch) {
      timed.add(new Timed(change, times.merge(change.key(), change.event().getAt(), Times::later)));
    }
    timed.sort(Comparator.comparing(Timed::at));
    return timed;
  }

  private Optional<Entry> next(Change change, Instant at) {
    ObjectChanged event = change.event();
    State last = latest.get(change.key());
    if (last != null && event.getResourceVersion() <= last.revision()) {
      return Optional.empty();
    }
    State before = last == null || last.gone() ? null : last;
    FieldChanges changes =
        before == null || change.isEnd()
            ? FieldChanges.none()
            : FieldChanges.between(before.object(), change.object(), event.getHiddenChanges());
    String type = nameType(event.getType(), before != null);
    Level level = findLevel(event, type);
    Optional<Cause> cause =
        level == Level.REQUEST ? Optional.of(newCause(change, at)) : findCause(change, at, before);

    ObjectNode shown = change.object().objectNode();
    shown.put("at", Times.format(at)).put("type", type).put("level", level.word());
    shown.set("object", change.reference());
    ArrayNode acts = shown.putArray("acts");
    for (Act act : event.getActs()) {
      acts.addObject().put("reason", act.getReason()).put("message", act.getMessage());
    }
    if (level == Level.REQUEST) {
      shown.putObject("by").put("user", event.getUser()).put("manager", event.getManager());
    } else {
      String controller = event.getUser().isEmpty() ? event.getService() : event.getUser();
      shown.putObject("by").put("controller", controller);
      cause.ifPresent(found -> shown.set("cause", found.shown()));
    }
    changes.writeTo(shown);

    State after =
        new State(
            event.getResourceVersion(),
            at,
            before == null ? at : before.born(),
            change.isEnd(),
            change.object(),
            cause.map(found -> found.advance(change, at)).orElse(null));
    latest.put(change.key(), after);
    return Optional.of(new Entry(change.key(), Entry.kindOf(change.object()), level, after, shown));
  }

  private static String nameType(ChangeType type, boolean known) {
    return switch (type) {
      case CREATED -> "Created";
      case DELETED -> "Deleted";
      case LEFT -> "Left";
      case CHANGED, FOUND -> known ? "Changed" : "Found";
    };
  }

  private static Level findLevel(ObjectChanged event, String type) {
    if (!event.getUser().isEmpty() && !CONTROLLERS.contains(event.getUser())) {
      return Level.REQUEST;
    }
    return type.equals("Changed") && event.getActs().stream().allMatch(Entries::isRoutine)
        ? Level.STATUS
        : Level.ACT;
  }

  private static boolean isRoutine(Act act) {
    return act.getReason().equals("FollowsWhatIsKnown")
        || !act.getCondition().isEmpty()
        || !LegacyMessages.readTurnedCondition(act.getMessage()).isEmpty();
  }

  private static Cause newCause(Change change, Instant at) {
    List<Act> acts = change.event().getActs();
    ObjectNode shown = change.object().objectNode();
    shown.put("user", change.event().getUser()).put("at", Times.format(at));
    shown.put("reason", acts.isEmpty() ? "" : acts.getFirst().getReason());
    return new Cause(shown.set("object", change.reference()), null);
  }

  /** The newest change that the object carries out, or that its owner hands on to it. */
  private Optional<Cause> findCause(Change change, Instant at, State before) {
    Cause own = before == null ? null : before.cause();
    Cause handed = null;
    if (before == null || isDeclaredAnew(before.object(), change)) {
      handed =
          change
              .owner()
              .filter(_ -> !isUnhealthy(change.object()))
              .map(latest::get)
              .map(State::cause)
              .filter(cause -> cause.covers(at))
              .map(Cause::handOn)
              .orElse(null);
    }
    return Stream.of(handed, own)
        .filter(Objects::nonNull)
        .filter(cause -> cause.covers(at))
        .max(Comparator.comparing(Cause::requestedAt));
  }

  private static boolean isDeclaredAnew(ObjectNode before, Change change) {
    return change.isEnd()
        || Stream.of("/metadata/generation", "/metadata/deletionTimestamp")
            .anyMatch(field -> !before.at(field).equals(change.object().at(field)));
  }

  /** A health check, not a user, causes the remediation of a Machine. */
  private static boolean isUnhealthy(ObjectNode object) {
    for (JsonNode condition : object.at("/status/conditions")) {
      if (condition.path("type").asText().equals("HealthCheckSucceeded")) {
        return condition.path("status").asText().equals("False");
      }
    }
    return false;
  }
}
