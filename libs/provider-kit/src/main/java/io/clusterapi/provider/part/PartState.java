package io.clusterapi.provider.part;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.clusterapi.model.conditions.LegacyMessages;
import io.clusterapi.provider.part.PartPhase.Cause;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The known state of a part. It is stored with its owner, in the same transaction as the operations
 * that change it.
 *
 * @param key unique within the owner
 * @param kind selects the driver
 * @param phase its phase
 * @param adopted whether it is looked up only and never deleted
 * @param id the cloud's identifier; null until known
 * @param attributes the cloud's description (addresses, zone, DNS name)
 * @param parameters the applied parameters, or those being applied
 * @param inputs the applied identifiers of the parts it depends on, by key
 * @param operation id of the operation in progress; null if none
 * @param serial number of operations begun so far
 * @param incarnation grows with each new creation, so that an idempotency token does not return the
 *     deleted resource
 * @param uncertain whether it may appear late, since an attempt to create it was abandoned
 * @param asOf epoch milliseconds of the last change that did not come from a sighting; older
 *     sightings are ignored
 * @param createdAt epoch milliseconds when the cloud confirmed it; 0 before
 * @param retryAt epoch milliseconds when a refused attempt may be repeated; 0 for never
 * @param failures number of consecutive refused attempts
 * @param reason code of its problem, in CamelCase; null if there is none
 * @param message description of its problem; null if there is none
 * @param code the cloud's code for its problem; null if it gave none
 * @param removedTags keys of tags and paths that have left the parameters since an operation last
 *     succeeded
 */
public record PartState(
    String key,
    String kind,
    PartPhase phase,
    boolean adopted,
    String id,
    Map<String, String> attributes,
    String parameters,
    Map<String, String> inputs,
    String operation,
    int serial,
    int incarnation,
    boolean uncertain,
    long asOf,
    long createdAt,
    long retryAt,
    int failures,
    String reason,
    String message,
    @JsonInclude(JsonInclude.Include.NON_NULL) String code,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> removedTags) {

  /** Attribute of an absent part: the identifier of the resource that was last seen. */
  private static final String LOST = "lost";

  /** Attribute of an inherited part until an operation on it has succeeded. */
  private static final String UNCLAIMED = "unclaimed";

  /** Attribute of a predecessor's part until an operation on it has succeeded. */
  private static final String UNCONFIRMED = "unconfirmed";

  /** Attribute of a part whose true parameters are lost. No operation changes it before its end. */
  public static final String AS_FOUND = "asFound";

  /**
   * Attribute of a part whose creation has not finished, although its resource may exist. It holds
   * the identifier, or is empty if the call ended without an answer.
   */
  private static final String OBTAINED = "obtained";

  /** The reasons by which a cloud says that a call has created nothing. */
  private static final Set<String> REJECTIONS =
      Set.of("InvalidRequest", "QuotaExceeded", "InsufficientCapacity");

  public PartState {
    attributes = attributes == null ? Map.of() : new TreeMap<>(attributes);
    inputs = inputs == null ? Map.of() : new TreeMap<>(inputs);
    removedTags = removedTags == null ? List.of() : List.copyOf(removedTags);
  }

  /** A state whose problem has no code of the cloud. */
  public PartState(
      String key,
      String kind,
      PartPhase phase,
      boolean adopted,
      String id,
      Map<String, String> attributes,
      String parameters,
      Map<String, String> inputs,
      String operation,
      int serial,
      int incarnation,
      boolean uncertain,
      long asOf,
      long createdAt,
      long retryAt,
      int failures,
      String reason,
      String message,
      List<String> removedTags) {
    this(
        key,
        kind,
        phase,
        adopted,
        id,
        attributes,
        parameters,
        inputs,
        operation,
        serial,
        incarnation,
        uncertain,
        asOf,
        createdAt,
        retryAt,
        failures,
        reason,
        message,
        null,
        removedTags);
  }

  /** A part that upstream has made. Unless it is only looked up, its first operation claims it. */
  public static PartState inherited(
      PartSpec spec, PartOutcome found, Map<String, String> inputs, long now) {
    Map<String, String> attributes = new TreeMap<>(found.attributes());
    if (!spec.adopted()) {
      attributes.put(UNCLAIMED, "true");
    }
    return absent(spec)
        .edit()
        .phase(PartPhase.READY)
        .id(found.id())
        .replaceAttributes(attributes)
        .applying(spec.parameters(), inputs)
        .created(now, now)
        .state();
  }

  /** An inherited part that has its mark already. It stays as found, or is applied once more. */
  public PartState marked(boolean asFound) {
    String next = asFound ? AS_FOUND : UNCONFIRMED;
    return edit().without(UNCLAIMED).attributes(Map.of(next, "true")).state();
  }

  /** Whether the resource still lacks its owner's mark. */
  public boolean unclaimed() {
    return attributes.containsKey(UNCLAIMED);
  }

  PartState unconfirmed() {
    return edit().attributes(Map.of(UNCONFIRMED, "true")).state();
  }

  /** Whether its owner has taken it over, and has not applied it yet. */
  boolean awaitsUpdate() {
    return unclaimed() || attributes.containsKey(UNCONFIRMED);
  }

  /** A wanted part that no operation has begun. */
  public static PartState absent(PartSpec spec) {
    return new PartState(
        spec.key(),
        spec.kind(),
        PartPhase.ABSENT,
        spec.adopted(),
        null,
        Map.of(),
        spec.parameters(),
        Map.of(),
        null,
        0,
        0,
        false,
        0,
        0,
        0,
        0,
        null,
        null,
        List.of());
  }

  /** Whether its problem has this code of the cloud. */
  public boolean failedWith(String wanted) {
    return message != null
        && wanted.equals(code == null ? LegacyMessages.readCloudCode(message) : code);
  }

  PartState coded(String given) {
    return edit().code(given.isEmpty() ? null : given).state();
  }

  /** One attribute, or empty text. */
  public String attribute(String name) {
    return attributes.getOrDefault(name, "");
  }

  public boolean ready() {
    return phase == PartPhase.READY;
  }

  /** Whether something of it may exist in the cloud. */
  public boolean exists() {
    return phase != PartPhase.ABSENT;
  }

  /**
   * Whether the cloud reported its end although this provider did not delete it. A search may have
   * missed it, for example with the credentials of another account, so the provider searches once
   * more before it deletes the owner.
   */
  boolean missed() {
    return phase == PartPhase.ABSENT
        && PartGraph.VANISHED.equals(reason)
        && !adopted
        && !parameters.isEmpty();
  }

  /**
   * The identifier to observe. A missing part has one too, since it may still exist, for example in
   * another account than that of the credentials. Null if there is nothing to observe.
   */
  String trace() {
    return phase == PartPhase.ABSENT ? attributes.get(LOST) : id;
  }

  /** Whether the cloud has rejected its creation, or its lookup has failed. */
  public boolean rejected() {
    return id == null
        && reason != null
        && (adopted ? !reason.equals("Throttled") : REJECTIONS.contains(reason));
  }

  /** Whether the provider has created it, or a call may be doing so. */
  public boolean mayBeCreated() {
    return !adopted && (missed() || (exists() && (!rejected() || obtained() != null)));
  }

  /**
   * What an unfinished creation has obtained: the identifier, empty text if a resource may exist
   * whose identifier is unknown, or null.
   */
  String obtained() {
    return id == null ? attributes.get(OBTAINED) : null;
  }

  /** The identifier of its resource, also if the creation has not finished. */
  public Optional<String> findResource() {
    return Optional.ofNullable(id == null ? obtained() : id).filter(known -> !known.isEmpty());
  }

  /** An identifier stays, even if a later process no longer knows it. */
  PartState progressed(CreationProgress progress) {
    if (progress.id() != null) {
      return edit().attributes(Map.of(OBTAINED, progress.id())).state();
    }
    if (findResource().isPresent()) {
      return this;
    }
    return (progress.mayExist()
            ? edit().attributes(Map.of(OBTAINED, ""))
            : edit().without(OBTAINED))
        .state();
  }

  /** A lookup without its result. */
  PartState forgotten() {
    return edit()
        .phase(PartPhase.ABSENT)
        .id(null)
        .operation(null)
        .replaceAttributes(Map.of())
        .failures(0, 0)
        .problem(null, null)
        .state();
  }

  boolean leaving() {
    return phase == PartPhase.DELETING || phase == PartPhase.TERMINATING;
  }

  boolean busy() {
    return operation != null;
  }

  PartState begun(String operationId, String newParameters, Map<String, String> newInputs) {
    return edit()
        .phase(phase.on(Cause.BEGUN))
        .applying(newParameters, newInputs)
        .operation(operationId)
        .id(null)
        .replaceAttributes(obtained() == null ? Map.of() : Map.of(OBTAINED, obtained()))
        .problem(null, null)
        .state();
  }

  /** Replaces the current attempt, whose outcome is unknown, by one with other parameters. */
  PartState superseded(String operationId, String newParameters, Map<String, String> newInputs) {
    return edit()
        .applying(newParameters, newInputs)
        .operation(operationId)
        .uncertain(true)
        .problem(null, null)
        .state();
  }

  PartState updating(String operationId, String newParameters, Map<String, String> newInputs) {
    return edit().applying(newParameters, newInputs).operation(operationId).state();
  }

  PartState withdrawn(String operationId, boolean mayTurnUp) {
    return edit()
        .phase(phase.on(Cause.WITHDRAWN))
        .operation(operationId)
        .uncertain(uncertain || mayTurnUp)
        .failures(0, 0)
        .problem(null, null)
        .state();
  }

  PartState made(PartOutcome outcome, long now) {
    Cause cause = outcome.complete() ? Cause.COMPLETED : Cause.CREATED;
    return edit()
        .without(UNCLAIMED)
        .without(UNCONFIRMED)
        .without(OBTAINED)
        .without(RefusedCredentials.ATTRIBUTE)
        .noRemovedTags()
        .phase(phase.on(cause))
        .operation(null)
        .id(outcome.id())
        .attributes(outcome.attributes())
        .created(createdAt == 0 ? now : createdAt, now)
        .uncertain(false)
        .failures(0, 0)
        .problem(null, null)
        .state();
  }

  PartState seen(Sighting sighting) {
    Cause cause = sighting.presence() == Sighting.Presence.READY ? Cause.COMPLETED : Cause.CREATED;
    return edit()
        .phase(phase.on(cause))
        .attributes(sighting.attributes())
        .failures(phase == PartPhase.FAILED ? 0 : failures, retryAt)
        .problem(
            failures > 0 && phase != PartPhase.FAILED ? reason : sighting.reason(),
            failures > 0 && phase != PartPhase.FAILED ? message : sighting.message())
        .state();
  }

  PartState refused(String why, String text, long now, long again) {
    return edit()
        .phase(phase.on(Cause.REFUSED))
        .uncertain(uncertain || id == null)
        .operation(null)
        .created(createdAt, now)
        .failures(failures + 1, again)
        .problem(why, text)
        .state();
  }

  PartState updateRefused(String why, String text, long now, long again) {
    return edit()
        .operation(null)
        .created(createdAt, now)
        .failures(failures + 1, again)
        .problem(why, text)
        .state();
  }

  PartState vanished(long now, boolean mayTurnUp, String text) {
    return edit()
        .phase(phase.on(Cause.VANISHED))
        .uncertain(mayTurnUp)
        .operation(null)
        .problem(PartGraph.VANISHED, text)
        .failures(0, 0)
        .id(null)
        .replaceAttributes(mayTurnUp && id != null ? Map.of(LOST, id) : Map.of())
        .created(0, now)
        .incarnation(incarnation + 1)
        .state();
  }

  /** The missing part was found again. */
  PartState shown(Sighting sighting, long now) {
    return edit()
        .phase(phase.on(Cause.SHOWN))
        .id(trace())
        .replaceAttributes(sighting.attributes())
        .created(now, now)
        .uncertain(false)
        .problem(null, null)
        .state();
  }

  /** The missing part has ended. */
  PartState endedUnseen() {
    return edit().replaceAttributes(Map.of()).state();
  }

  PartState removed(long now) {
    return edit()
        .phase(phase.on(Cause.REMOVED))
        .noRemovedTags()
        .operation(null)
        .id(null)
        .replaceAttributes(Map.of())
        .created(0, now)
        .incarnation(incarnation + 1)
        .uncertain(false)
        .problem(null, null)
        .state();
  }

  PartState removalAccepted(PartOutcome outcome, long now) {
    return edit()
        .id(outcome.id() == null ? id : outcome.id())
        .attributes(outcome.attributes())
        .phase(phase.on(Cause.ACCEPTED))
        .operation(null)
        .created(createdAt, now)
        .problem(null, null)
        .state();
  }

  /** The cloud accepted the deletion but did not carry it out, so it is requested again. */
  PartState removalForgotten() {
    return edit().phase(phase.on(Cause.WITHDRAWN)).state();
  }

  PartState removalRefused(String why, String text, long now, long again) {
    return edit()
        .operation(null)
        .created(createdAt, now)
        .failures(failures + 1, again)
        .problem(why, text)
        .state();
  }

  /** With the refusal that an observation got; null for none. */
  PartState observedWith(String refusal) {
    PartStateBuilder without = edit().without(RefusedCredentials.ATTRIBUTE);
    return (refusal == null
            ? without
            : without.attributes(Map.of(RefusedCredentials.ATTRIBUTE, refusal)))
        .state();
  }

  PartState troubled(String why, String text) {
    return edit().problem(why, text).state();
  }

  /** The operation ended without an outcome, so the applied parameters are unknown. */
  PartState interrupted() {
    boolean existed = phase == PartPhase.PENDING || phase == PartPhase.READY;
    return edit().applying(existed ? "" : parameters, inputs).operation(null).state();
  }

  PartState numbered() {
    return edit().serial(serial + 1).state();
  }

  private PartStateBuilder edit() {
    return new PartStateBuilder(this);
  }
}
