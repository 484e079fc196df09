package io.clusterapi.provider.part;

import io.clusterapi.loop.plan.Effect;
import io.clusterapi.loop.plan.OperationState;
import io.clusterapi.planning.Note;
import io.clusterapi.provider.part.PartRequest.Verb;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Plans the parts of one owner. It creates every part whose dependencies are ready, all at the same
 * time; deletes unwanted parts in reverse order; and observes parts that may change by themselves.
 *
 * <p>Read {@link #parts()}, which includes the latest outcomes and sightings, decide what is
 * desired, and call {@link #plan} or {@link #remove}.
 */
public final class PartGraph {
  /** Operations on parts have this type, followed by a colon and the verb. */
  public static final String OPERATION_TYPE = "part";

  private final PartSituation situation;
  private final PartOwner owner;
  private final TreeMap<String, PartState> parts;
  private final List<Effect> effects = new ArrayList<>();
  private final Map<String, OperationState> operations;
  private final Set<String> drifted;
  private final Parts located;
  private final PartRequests requests;
  private Instant wakeAt;

  public PartGraph(PartSituation situation) {
    this.situation = situation;
    this.owner = situation.owner().owning(situation.remembered());
    this.parts = new TreeMap<>(situation.remembered().parts());
    this.requests = new PartRequests(owner, situation.account(), parts);
    this.operations =
        situation.operations().stream()
            .collect(Collectors.toMap(OperationState::id, operation -> operation));
    PartChanges change = new PartChanges(situation, parts, effects);
    change.take();
    this.drifted = change.drifted;
    this.located = change.located;
  }

  /** The parts, with the latest outcomes and sightings. */
  public Parts parts() {
    return located.with(parts);
  }

  /** Drops what a corrected spec outdates, and returns whether there was anything. */
  public boolean takeCorrection(DesiredParts desired) {
    return new PartChanges(situation, parts, effects).takeCorrection(desired);
  }

  /** Plans the steps from the current parts to the desired ones. */
  public PartPlan plan(DesiredParts desired) {
    return plan(desired, List.of());
  }

  /** As {@link #plan(DesiredParts)}, with further parts that a complete plan does not wait for. */
  public PartPlan plan(DesiredParts desired, List<PartSpec> optional) {
    Map<String, PartSpec> specs = new TreeMap<>();
    desired.parts().forEach(spec -> specs.put(spec.key(), spec));
    optional.forEach(spec -> specs.put(spec.key(), spec));
    if (desired.complete()) {
      withdraw(
          parts.keySet().stream().filter(key -> !specs.containsKey(key)).toList(),
          PartReason.PartNotNeeded);
    }
    specs.values().stream()
        .filter(this::mustBeReplaced)
        .forEach(spec -> delete(parts.get(spec.key()), false, PartReason.PartBroken));
    specs.values().forEach(this::advance);
    resumeRemovals();
    boolean complete =
        desired.complete()
            && specs.values().stream().allMatch(spec -> optional.contains(spec) || asDesired(spec))
            && parts.values().stream().noneMatch(PartState::leaving);
    return finish(specs, complete);
  }

  /** Deletes everything that the provider made for this owner, in any state. */
  public PartPlan remove() {
    withdraw(List.copyOf(parts.keySet()), PartReason.OwnerDeleted);
    resumeRemovals();
    parts.values().removeIf(part -> !part.exists() && !part.missed());
    return finish(Map.of(), parts.isEmpty());
  }

  /**
   * Like {@link #remove()}, but deletes first the part that contains the others. So a foreign
   * resource among them does not block the deletion.
   *
   * @param whole key of that part in the stored parts
   */
  public PartPlan removeWith(String whole) {
    PartState part = parts.get(whole);
    if (part.exists()) {
      if (!part.leaving()) {
        withdraw(part, PartReason.OwnerDeleted);
      }
      resumeRemovals();
      return finish(Map.of(), false);
    }
    // If the cloud deleted the whole, its contents went with it. Otherwise the parts are deleted
    // one by one.
    if (situation.remembered().parts().get(whole).phase() == PartPhase.TERMINATING) {
      letGo(whole);
    }
    return remove();
  }

  private void letGo(String gone) {
    for (PartState part : List.copyOf(parts.values())) {
      if (part.inputs().containsKey(gone) && parts.containsKey(part.key())) {
        abandon(part);
        parts.remove(part.key());
        letGo(part.key());
      }
    }
  }

  private boolean asDesired(PartSpec spec) {
    PartState part = parts.get(spec.key());
    return part != null
        && part.ready()
        && !part.busy()
        && part.failures() == 0
        && !differs(spec, part);
  }

  // ---------------------------------------------------------------- creating

  private void advance(PartSpec spec) {
    PartState part = parts.computeIfAbsent(spec.key(), _ -> PartState.absent(spec));
    if (part.leaving()) {
      return;
    }
    if (part.busy()) {
      supersede(spec, part);
      return;
    }
    switch (part.phase()) {
      case ABSENT:
        if (spec.replaceable() || part.incarnation() == 0) {
          ensure(spec, part, PartReason.PartNeeded);
        }
        break;
      case INTENDED:
        // The operation ended without an outcome, so it begins again under the same id.
        rebegin(spec, part);
        break;
      case FAILED:
        if (part.id() == null && mayTryAgain(spec, part)) {
          ensure(spec, part, PartReason.PartNeeded);
        }
        break;
      case PENDING:
      case READY:
        if (drifted.contains(spec.key()) || (differs(spec, part) && mayUpdate(spec, part))) {
          update(spec, part);
        }
        break;
      default:
        break;
    }
  }

  private boolean mustBeReplaced(PartSpec spec) {
    PartState part = parts.get(spec.key());
    return part != null
        && part.phase() == PartPhase.FAILED
        && part.id() != null
        && spec.replaceable()
        && !spec.adopted()
        && due(part);
  }

  private boolean mayTryAgain(PartSpec spec, PartState part) {
    return isOutdated(spec, part) || (spec.replaceable() && due(part));
  }

  private boolean mayUpdate(PartSpec spec, PartState part) {
    boolean refusedAsItIs = part.failures() > 0;
    return !refusedAsItIs || isOutdated(spec, part) || due(part);
  }

  /**
   * Whether the part's last call had other parameters or dependencies than a new one would. While a
   * dependency is created again, its identifier is unknown and does not count.
   */
  private boolean isOutdated(PartSpec spec, PartState part) {
    return !part.parameters().equals(spec.parameters())
        || (dependenciesReady(spec) && !part.inputs().equals(inputIds(spec.dependsOn())));
  }

  private boolean due(PartState part) {
    long pause = part.retryAt() - situation.millis();
    if (pause <= 0 || pause > PartChanges.LONGEST_PAUSE.toMillis()) {
      return true;
    }
    wake(part.retryAt());
    return false;
  }

  private void ensure(PartSpec spec, PartState part, PartReason why) {
    if (!dependenciesReady(spec)) {
      return;
    }
    PartState next = part.numbered();
    String id = requests.operationId(Verb.ENSURE, next);
    next = next.begun(id, spec.parameters(), inputIds(spec.dependsOn()));
    begin(
        Verb.ENSURE,
        next,
        allInputs(spec),
        Note.of(why, "cloud resource %s is needed", spec.key()));
  }

  private void rebegin(PartSpec spec, PartState part) {
    String id = requests.operationId(Verb.ENSURE, part);
    PartState next = part.updating(id, part.parameters(), part.inputs());
    begin(
        Verb.ENSURE,
        next,
        allInputs(spec),
        Note.of(PartReason.PartNeeded, "cloud resource %s is needed", spec.key()));
  }

  // If a user corrects a value, or a dependency is replaced, the retries with the old one end at
  // once. A creation keeps its token and searches first, since an earlier try may have succeeded.
  private void supersede(PartSpec spec, PartState part) {
    OperationState operation = operations.get(part.operation());
    if (operation == null
        || operation.phase() != OperationState.Phase.RETRYING
        || !dependenciesReady(spec)
        || !(isOutdated(spec, part) || hasReplacedInput(operation, spec.after()))) {
      return;
    }
    effects.add(new Effect.Forget(part.operation()));
    if (part.phase() != PartPhase.INTENDED) {
      update(spec, part);
      return;
    }
    PartState next = part.numbered();
    next =
        next.superseded(
            requests.operationId(Verb.ENSURE, next), spec.parameters(), inputIds(spec.dependsOn()));
    begin(
        Verb.ENSURE,
        next,
        allInputs(spec),
        Note.of(PartReason.PartChanged, "creating %s with the updated spec", spec.key()));
  }

  /** Only the request has the identifiers of the parts that merely came before this one. */
  private boolean hasReplacedInput(OperationState operation, Set<String> keys) {
    return !keys.isEmpty()
        && PartRequests.sentBy(operation).inputs().entrySet().stream()
            .filter(sent -> keys.contains(sent.getKey()))
            .anyMatch(sent -> !sent.getValue().id().equals(parts.get(sent.getKey()).id()));
  }

  private void update(PartSpec spec, PartState part) {
    if (spec.adopted()
        || part.attributes().containsKey(PartState.AS_FOUND)
        || !dependenciesReady(spec)) {
      return;
    }
    PartReason why = drifted.contains(spec.key()) ? PartReason.PartDrifted : PartReason.PartChanged;
    PartState next = part.numbered();
    next =
        next.updating(
            requests.operationId(Verb.UPDATE, next), spec.parameters(), inputIds(spec.dependsOn()));
    begin(
        Verb.UPDATE,
        next,
        allInputs(spec),
        Note.of(why, "updating %s %s to match the spec", spec.key(), part.id()));
  }

  private boolean differs(PartSpec spec, PartState part) {
    if (spec.adopted() || part.attributes().containsKey(PartState.AS_FOUND)) {
      return false;
    }
    return isOutdated(spec, part) || part.failures() > 0 || part.awaitsUpdate();
  }

  private boolean dependenciesReady(PartSpec spec) {
    return allInputs(spec)
        .allMatch(key -> {
          PartState part = parts.get(key);
          return part != null && part.ready() && part.id() != null;
        });
  }

  private static Stream<String> allInputs(PartSpec spec) {
    return Stream.concat(spec.dependsOn().stream(), spec.after().stream());
  }

  private Map<String, String> inputIds(Set<String> keys) {
    Map<String, String> ids = new TreeMap<>();
    for (String key : keys) {
      PartState part = parts.get(key);
      if (part != null && part.id() != null) {
        ids.put(key, part.id());
      }
    }
    return ids;
  }

  // ---------------------------------------------------------------- deleting

  private void withdraw(List<String> keys, PartReason why) {
    for (String key : keys) {
      PartState part = parts.get(key);
      if (part.leaving() || !(part.exists() || part.missed())) {
        continue;
      }
      if (part.adopted()) {
        abandon(part);
        parts.remove(key);
        continue;
      }
      if (needed(key)) {
        continue;
      }
      withdraw(part, why);
    }
  }

  private void withdraw(PartState part, PartReason why) {
    OperationState operation = part.busy() ? operations.get(part.operation()) : null;
    if (operation != null && operation.phase() == OperationState.Phase.RUNNING) {
      // A running call may still take effect. Its outcome then tells what to delete.
      return;
    }
    abandon(part);
    delete(part, part.phase() == PartPhase.INTENDED, why);
  }

  /** The reason of failures with unknown outcome. */
  public static final String OUTCOME_UNKNOWN = "OutcomeUnknown";

  /** The reason of parts that ended although this provider did not delete them. */
  public static final String VANISHED = "Vanished";

  /** The reason of an update or a deletion that only waits, which is no problem of its part. */
  public static final String AWAITING_READS = "AwaitingReads";

  private void abandon(PartState part) {
    if (part.busy() && operations.containsKey(part.operation())) {
      effects.add(new Effect.Forget(part.operation()));
    }
  }

  /** Whether a part that may exist depends on this one. */
  private boolean needed(String key) {
    return parts.values().stream()
        .anyMatch(other -> other.exists() && other.inputs().containsKey(key));
  }

  private void delete(PartState part, boolean mayTurnUp, PartReason why) {
    PartState next = part.numbered();
    next = next.withdrawn(requests.operationId(Verb.DELETE, next), mayTurnUp || madeLately(part));
    begin(
        Verb.DELETE,
        next,
        part.inputs().keySet().stream(),
        Note.of(why, "removing %s %s", part.key(), part.id() == null ? "" : part.id()));
  }

  /** Whether the part is so new that the cloud may not show it yet. */
  private boolean madeLately(PartState part) {
    return part.id() != null
        && situation.millis() - part.createdAt() < PartChanges.CONSISTENCY.toMillis();
  }

  /** Repeats deletions whose operation was refused or lost. The provider never gives up. */
  private void resumeRemovals() {
    for (PartState part : List.copyOf(parts.values())) {
      if (part.phase() != PartPhase.DELETING) {
        continue;
      }
      if (part.busy() ? retriesWithOldParameters(part) : part.failures() == 0 || due(part)) {
        abandon(part);
        delete(part, false, PartReason.OwnerDeleted);
      }
    }
  }

  /** A user may change what a deletion keeps while it is blocked. */
  private boolean retriesWithOldParameters(PartState part) {
    OperationState operation = operations.get(part.operation());
    return operation != null
        && operation.phase() == OperationState.Phase.RETRYING
        && !PartRequests.sentBy(operation).parameters().equals(part.parameters());
  }

  // ---------------------------------------------------------------- common

  private void begin(Verb verb, PartState part, Stream<String> inputs, Note because) {
    parts.put(part.key(), part);
    effects.add(new Effect.Begin(requests.intent(verb, part, inputs), because));
  }

  private PartPlan finish(Map<String, PartSpec> specs, boolean complete) {
    Set<String> seen = new HashSet<>();
    for (PartState part : parts.values()) {
      PartSpec spec = specs.get(part.key());
      boolean observe =
          switch (part.phase()) {
            case PENDING -> true;
            case READY -> spec != null && spec.observed();
            case FAILED -> spec != null && spec.observed();
            case TERMINATING -> true;
            case ABSENT -> spec != null && !spec.replaceable();
            default -> false;
          };
      // A driver may take a resource without its mark for lost.
      boolean recognizable = !part.unclaimed() || part.leaving();
      if (observe && recognizable && part.trace() != null && seen.add(part.key())) {
        effects.add(new Effect.Observe(owner.uid(), "part/" + part.key(), watchRequest(part)));
      }
    }
    return new PartPlan(
        situation.accounts().applyTo(parts(), situation.account()),
        List.copyOf(effects),
        complete,
        Optional.ofNullable(wakeAt));
  }

  private PartWatchRequest watchRequest(PartState part) {
    return PartWatchRequest.of(situation.account(), owner, part, part.phase());
  }

  private void wake(long millis) {
    Instant at = Instant.ofEpochMilli(millis);
    if (wakeAt == null || at.isBefore(wakeAt)) {
      wakeAt = at;
    }
  }
}
