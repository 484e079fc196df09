package io.clusterapi.http.inplace;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.loop.operation.OperationFailure;
import io.clusterapi.loop.plan.InPlaceUpdater;
import io.clusterapi.loop.plan.InPlaceUpdater.Completion;
import io.clusterapi.loop.plan.InPlaceUpdater.Verdict;
import io.clusterapi.model.redaction.TextRedaction;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads the response of an in-place hook, as Cluster API 1.15 defines it. An unknown field or value
 * may be a later version's way to forbid something, so it fails the call.
 *
 * <p>Every response that does not let the rollout proceed throws an {@link OperationFailure}.
 */
final class HookResponse {
  private static final List<String> COMMON_FIELDS =
      List.of("apiVersion", "kind", "status", "message", "retryAfterSeconds");
  private static final Duration LONGEST_PAUSE = Duration.ofDays(1);

  /** The values of {@code allowedOperations}. */
  enum Allowed {
    UpdateInPlace,
    Replace
  }

  private enum UpdateStatus {
    InProgress,
    Failed,
    Blocked,
    Completed,
    CompletedButDirty
  }

  /**
   * What CanUpdateMachine or CanUpdateMachineSet permits.
   *
   * @param detail the extension's message after a colon; empty if it has none
   */
  record Permission(Set<Allowed> allowed, boolean keepsAvailability, String detail) {
    /**
     * @param obstacle why the change cannot be made in place; empty if it can
     */
    Verdict decide(String obstacle, Instant now) {
      long expiresAt = now.plus(InPlaceUpdater.VALIDITY).toEpochMilli();
      if (obstacle.isEmpty() && allowed.contains(Allowed.UpdateInPlace)) {
        return new Verdict("", keepsAvailability, expiresAt);
      }
      String why =
          obstacle.isEmpty()
              ? "the extension allows only Replace" + detail
              : TextRedaction.redact(obstacle);
      if (allowed.contains(Allowed.Replace)) {
        return new Verdict(why, false, expiresAt);
      }
      throw OperationFailure.throttled(
          InPlaceUpdater.BLOCKED,
          allowed.isEmpty()
              ? "the runtime extension allows neither UpdateInPlace nor Replace for this Machine"
                  + detail
              : "%s, and the extension does not allow Replace%s".formatted(why, detail),
          InPlaceUpdater.VALIDITY);
    }
  }

  private HookResponse() {}

  static Permission readPermission(JsonNode response, List<String> patchFields) {
    Optional<Duration> pause = readPause(response);
    String message = response.path("message").asText("");
    String detail = message.isEmpty() ? "" : ": " + message;
    if (pause.isPresent()) {
      throw OperationFailure.throttled(
          InPlaceUpdater.DECIDING,
          "the runtime extension has not decided yet how the Machine may be updated" + detail,
          pause.get());
    }
    requireKnown(
        response,
        "",
        Stream.of(COMMON_FIELDS, patchFields, List.of("allowedOperations", "affectsAvailability"))
            .flatMap(List::stream)
            .toList());
    for (String field : patchFields) {
      if (response.hasNonNull(field)) {
        require(response.get(field).isObject(), field, "an object");
        requireKnown(response.get(field), field + ".", List.of("patchType", "patch"));
      }
    }
    JsonNode affects = response.path("affectsAvailability");
    require(isUnset(affects) || affects.isBoolean(), "affectsAvailability", "true or false");
    return new Permission(
        readAllowed(response.path("allowedOperations")),
        affects.isBoolean() && !affects.booleanValue(),
        detail);
  }

  /** An empty list allows nothing, and an absent one everything. */
  private static Set<Allowed> readAllowed(JsonNode list) {
    if (isUnset(list)) {
      return EnumSet.allOf(Allowed.class);
    }
    require(list.isArray(), "allowedOperations", "a list");
    return list.valueStream()
        .map(value -> readEnum(value, "allowedOperations", Allowed.values()))
        .collect(Collectors.toUnmodifiableSet());
  }

  /** Reads a response of UpdateMachine. */
  static Completion readCompletion(JsonNode response) {
    requireKnown(
        response, "", Stream.concat(COMMON_FIELDS.stream(), Stream.of("updateStatus")).toList());
    Optional<Duration> asked = readPause(response);
    JsonNode given = response.path("updateStatus");
    UpdateStatus implied = asked.isPresent() ? UpdateStatus.InProgress : UpdateStatus.Completed;
    UpdateStatus status =
        isUnset(given) || "".equals(given.textValue())
            ? implied
            : readEnum(given, "updateStatus", UpdateStatus.values());
    String message = response.path("message").asText("");
    Duration pause = asked.orElse(InPlaceUpdater.VALIDITY);
    return switch (status) {
      case Completed -> new Completion(false);
      case CompletedButDirty -> new Completion(true);
      case InProgress -> throw OperationFailure.throttled("InPlaceUpdating", message, pause);
      case Blocked -> throw OperationFailure.throttled("InPlaceUpdateBlocked", message, pause);
      case Failed -> throw OperationFailure.throttled("InPlaceUpdateFailed", message, pause);
    };
  }

  private static Optional<Duration> readPause(JsonNode response) {
    JsonNode seconds = response.path("retryAfterSeconds");
    require(
        isUnset(seconds) || (seconds.canConvertToExactIntegral() && seconds.asDouble() >= 0),
        "retryAfterSeconds",
        "an integer of 0 or more");
    return Optional.of(
            Duration.ofSeconds((long) Math.min(seconds.asDouble(), LONGEST_PAUSE.toSeconds())))
        .filter(pause -> !pause.isZero());
  }

  private static <E extends Enum<E>> E readEnum(JsonNode value, String field, E[] known) {
    return Stream.of(known)
        .filter(one -> one.name().equals(value.textValue()))
        .findFirst()
        .orElseThrow(() ->
            unusable(
                "%s: expected one of %s, found %s"
                    .formatted(field, List.of(known), quote(value.asText()))));
  }

  private static void requireKnown(JsonNode object, String prefix, List<String> known) {
    object.forEachEntry((field, _) -> {
      if (!known.contains(field)) {
        throw unusable(
            "unknown field %s%s; the extension must return only the fields of Cluster API 1.15"
                .formatted(prefix, quote(field)));
      }
    });
  }

  /** A response may hold keys, so only a plain word is quoted. */
  private static String quote(String text) {
    return text.matches("[A-Za-z]{1,64}") ? text : "(not shown)";
  }

  private static boolean isUnset(JsonNode value) {
    return value.isMissingNode() || value.isNull();
  }

  private static void require(boolean holds, String field, String wanted) {
    if (!holds) {
      throw unusable(field + ": expected " + wanted);
    }
  }

  static OperationFailure unusable(String problem) {
    return UpdaterClient.failure("the extension's response is not valid: " + problem);
  }
}
