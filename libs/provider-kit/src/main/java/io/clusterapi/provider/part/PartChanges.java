package io.clusterapi.provider.part;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.loop.plan.Effect;
import io.clusterapi.loop.plan.OperationState;
import io.clusterapi.model.Mapper;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Applies the outcomes of operations and the sightings to the states of the parts. */
final class PartChanges {
  /**
   * A describe that does not find a part that was just created proves nothing. AWS answers NotFound
   * for seconds, and sometimes for minutes (kubernetes-sigs/cluster-api-provider-aws#2915 created a
   * second machine because of it).
   */
  static final Duration CONSISTENCY = Duration.ofMinutes(10);

  /**
   * How often a part that cannot be made as declared is tried again, since the cloud may have
   * changed.
   */
  static final Duration SLOW_RETRY = Duration.ofMinutes(5);

  /** If an accepted deletion has no visible effect within this time, it is requested again. */
  static final Duration REMOVAL_FORGOTTEN = Duration.ofMinutes(2);

  /** The pause before a refused deletion is tried again. The provider never gives up. */
  static final Duration REMOVAL_RETRY = Duration.ofSeconds(30);

  /** The upper bound of pauses. A longer one was computed before a clock was set back. */
  static final Duration LONGEST_PAUSE = Duration.ofMinutes(16);

  private static final Set<String> ACCOUNT_PROBLEMS =
      Set.of(AccountRecord.MISMATCH, "CredentialsRefused", "CredentialsNotFound", "Unauthorized");

  private final PartSituation situation;
  private final Map<String, PartState> parts;
  private final List<Effect> effects;

  /** Keys of parts that differ from their declaration. */
  final Set<String> drifted = new HashSet<>();

  /** The remembered parts, with the cloud account of the latest outcome. */
  Parts located;

  PartChanges(PartSituation situation, Map<String, PartState> parts, List<Effect> effects) {
    this.situation = situation;
    this.parts = parts;
    this.effects = effects;
    this.located = situation.remembered();
  }

  void take() {
    takeOutcomes();
    takeSightings();
  }

  private void takeOutcomes() {
    Map<String, OperationState> byId = new HashMap<>();
    situation.operations().stream()
        .filter(operation -> operation.type().startsWith(PartGraph.OPERATION_TYPE))
        .forEach(operation -> byId.put(operation.id(), operation));
    for (PartState part : List.copyOf(parts.values())) {
      if (part.busy()) {
        OperationState operation = byId.remove(part.operation());
        parts.put(
            part.key(),
            operation == null
                ? part.interrupted()
                : outcome(progressed(part, operation), operation));
      }
    }
    // An earlier plan withdrew these operations, so nobody needs their results.
    byId.values().stream()
        .filter(operation -> !operation.inFlight())
        .forEach(operation -> effects.add(new Effect.Forget(operation.id())));
  }

  private static PartState progressed(PartState part, OperationState operation) {
    return operation
        .result()
        .filter(_ -> part.phase() == PartPhase.INTENDED && operation.problem().isPresent())
        .map(result -> part.progressed(read(result, CreationProgress.class)))
        .orElse(part);
  }

  private PartState outcome(PartState part, OperationState operation) {
    switch (operation.phase()) {
      case RUNNING:
        return part;
      case RETRYING:
        if (waitsForReplacedAccount(operation)) {
          effects.add(new Effect.Forget(operation.id()));
          return (part.phase() == PartPhase.INTENDED
                  ? part.superseded(null, part.parameters(), part.inputs())
                  : part.interrupted())
              .numbered()
              .troubled(null, null);
        }
        return operation
            .problem()
            .filter(problem -> !problem.reason().equals(PartGraph.AWAITING_READS))
            .map(
                problem -> part.troubled(problem.reason(), problem.message()).coded(problem.code()))
            .orElse(part);
      case SUCCEEDED:
        effects.add(new Effect.Forget(operation.id()));
        JsonNode result = read(operation.result().orElse("{}"), JsonNode.class);
        if (result.has(AccountRecord.RESULT_FIELD)) {
          located = located.locatedIn(result.get(AccountRecord.RESULT_FIELD).asText(), null);
        }
        return succeeded(part, Mapper.value(result, PartOutcome.class));
      default:
        effects.add(new Effect.Forget(operation.id()));
        return failed(part, operation)
            .coded(operation.problem().map(OperationState.Problem::code).orElse(""));
    }
  }

  /** An operation keeps its account, so it would outlast the correction of an identityRef. */
  private boolean waitsForReplacedAccount(OperationState operation) {
    return operation
            .problem()
            .filter(problem -> ACCOUNT_PROBLEMS.contains(problem.reason()))
            .isPresent()
        && !read(operation.intent().request(), PartRequest.class)
            .account()
            .equals(situation.account());
  }

  private PartState succeeded(PartState part, PartOutcome outcome) {
    long now = situation.millis();
    if (part.phase() != PartPhase.DELETING) {
      return part.made(outcome, now);
    }
    return outcome.complete() ? part.removed(now) : part.removalAccepted(outcome, now);
  }

  private PartState failed(PartState part, OperationState operation) {
    long now = situation.millis();
    String reason = operation.problem().map(OperationState.Problem::reason).orElse("Failed");
    String message =
        operation
            .problem()
            .map(OperationState.Problem::message)
            .orElse("The operation on the cloud resource failed and gave no reason");
    if (part.phase() == PartPhase.DELETING) {
      return part.removalRefused(reason, message, now, now + REMOVAL_RETRY.toMillis());
    }
    if (reason.equals(PartGraph.VANISHED)) {
      return part.vanished(now, true, message);
    }
    long again = now + SLOW_RETRY.toMillis();
    return part.phase() == PartPhase.INTENDED
        ? part.refused(reason, message, now, again)
        : part.updateRefused(reason, message, now, again);
  }

  private void takeSightings() {
    for (PartState part : List.copyOf(parts.values())) {
      if (part.trace() == null || (part.busy() && !retryingUpdate(part))) {
        continue;
      }
      situation
          .sightings()
          .apply(part.key())
          .filter(
              sighting -> part.trace().equals(sighting.id()) && sighting.knownAsOf() == part.asOf())
          .filter(sighting -> !part.busy() || hasEnded(part, sighting))
          .ifPresent(sighting -> {
            if (part.busy()) {
              effects.add(new Effect.Forget(part.operation()));
            }
            parts.put(
                part.key(),
                sighting.presence() == Sighting.Presence.UNSEEN
                    ? part.observedWith(sighting.message())
                    : seen(part, sighting).observedWith(null));
          });
    }
  }

  // If the part no longer exists, its update would be retried for ever.
  private boolean retryingUpdate(PartState part) {
    boolean made = part.phase() == PartPhase.READY || part.phase() == PartPhase.PENDING;
    return made
        && situation.operations().stream()
            .anyMatch(operation ->
                operation.id().equals(part.operation())
                    && operation.phase() == OperationState.Phase.RETRYING);
  }

  private static boolean hasEnded(PartState part, Sighting sighting) {
    return sighting.presence() == Sighting.Presence.GONE
        || (sighting.presence() == Sighting.Presence.UNKNOWN && settled(part, sighting));
  }

  private static boolean settled(PartState part, Sighting sighting) {
    return part.adopted() || sighting.at() - part.createdAt() >= CONSISTENCY.toMillis();
  }

  private PartState seen(PartState part, Sighting sighting) {
    if (!part.exists()) {
      return seenAgain(part, sighting);
    }
    boolean deleting = part.leaving();
    switch (sighting.presence()) {
      case GONE:
        return deleting ? part.removed(situation.millis()) : ended(part, sighting);
      case UNKNOWN:
        if (deleting) {
          return part.removed(situation.millis());
        }
        return settled(part, sighting) ? ended(part, sighting) : part;
      case BROKEN:
        if (deleting) {
          // If MAAS could not switch off a machine to release it, the machine stays allocated until
          // the release is requested again.
          return forgotten(part, sighting)
              ? part.removalForgotten()
              : part.troubled(sighting.reason(), sighting.message());
        }
        return part.phase() == PartPhase.FAILED
            ? part
            : part.refused(
                sighting.reason(),
                sighting.message(),
                sighting.at(),
                sighting.at() + backoff(part.incarnation()));
      default:
        if (deleting) {
          boolean alive = sighting.presence() == Sighting.Presence.READY;
          return alive && forgotten(part, sighting) ? part.removalForgotten() : part;
        }
        if (sighting.drifted()) {
          drifted.add(part.key());
        }
        return unchanged(part, sighting) ? part : part.seen(sighting);
    }
  }

  private PartState seenAgain(PartState part, Sighting sighting) {
    if (sighting.drifted()) {
      drifted.add(part.key());
    }
    return switch (sighting.presence()) {
      case READY -> part.shown(sighting, situation.millis());
      case GONE -> part.endedUnseen();
      default -> part;
    };
  }

  private static boolean forgotten(PartState part, Sighting sighting) {
    return part.phase() == PartPhase.TERMINATING
        && sighting.at() - part.asOf() >= REMOVAL_FORGOTTEN.toMillis();
  }

  private PartState ended(PartState part, Sighting sighting) {
    return part.vanished(
        sighting.at(),
        sighting.presence() == Sighting.Presence.UNKNOWN,
        sighting.message() != null
            ? sighting.message()
            : "%s no longer exists, but this provider did not delete it".formatted(part.id()));
  }

  private static boolean unchanged(PartState part, Sighting sighting) {
    PartPhase phase =
        sighting.presence() == Sighting.Presence.READY ? PartPhase.READY : PartPhase.PENDING;
    return part.phase() == phase
        && part.attributes().entrySet().containsAll(sighting.attributes().entrySet());
  }

  // If a NAT gateway fails right after each creation, the provider must not create a new one every
  // second.
  private static long backoff(int incarnation) {
    return Duration.ofMinutes(1).toMillis() << Math.min(incarnation, 4);
  }

  static <T> T read(String json, Class<T> type) {
    try {
      return Mapper.json().readValue(json, type);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("a cloud resource operation is unreadable", e);
    }
  }

  /**
   * Forgets the lookups that were made with other values or in another account. The rejected parts,
   * which may have failed because of those, are then due at once.
   *
   * @return whether anything was outdated
   */
  boolean takeCorrection(DesiredParts desired) {
    boolean moved = !situation.remembered().mayUse(situation.account());
    boolean outdated = moved;
    for (PartSpec spec : desired.parts()) {
      PartState part = parts.get(spec.key());
      if (part == null || !part.adopted() || !part.exists()) {
        continue;
      }
      // An observed lookup follows the account by itself, and may be the source of its scope.
      if (!part.parameters().equals(spec.parameters())
          || (moved && !(spec.observed() && part.ready()))) {
        abandon(part);
        parts.put(part.key(), part.forgotten());
        outdated = true;
      }
    }
    for (PartState part : List.copyOf(parts.values())) {
      if (outdated && part.rejected() && part.exists() && !part.leaving()) {
        abandon(part);
        parts.put(part.key(), part.refused(part.reason(), part.message(), situation.millis(), 0));
      }
    }
    return outdated;
  }

  private void abandon(PartState part) {
    if (part.busy()) {
      effects.add(new Effect.Forget(part.operation()));
    }
  }
}
