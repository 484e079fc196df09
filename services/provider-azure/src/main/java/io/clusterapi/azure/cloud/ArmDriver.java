package io.clusterapi.azure.cloud;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.azure.cloud.group.GroupContents;
import io.clusterapi.azure.planning.ArmType;
import io.clusterapi.azure.planning.AzureTags;
import io.clusterapi.loop.operation.OperationFailure;
import io.clusterapi.provider.driver.Blocker;
import io.clusterapi.provider.driver.CloudFailure;
import io.clusterapi.provider.driver.CloudFailure.Category;
import io.clusterapi.provider.driver.Collateral;
import io.clusterapi.provider.driver.PartDriver;
import io.clusterapi.provider.driver.PartTry;
import io.clusterapi.provider.part.Account;
import io.clusterapi.provider.part.DocumentPaths;
import io.clusterapi.provider.part.PartOutcome;
import io.clusterapi.provider.part.PartPhase;
import io.clusterapi.provider.part.PartRequest.Verb;
import io.clusterapi.provider.part.PartWatchRequest;
import io.clusterapi.provider.part.Sighting;
import io.clusterapi.provider.part.Sighting.Presence;
import io.smallrye.mutiny.Uni;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Drives a kind of part that is a resource of Resource Manager. The resource's name follows from
 * the declaration, and a tag holds the UID of its owner. The driver never waits for an operation of
 * Azure: it stores the operation's address and reads the progress later, so a restart or a deletion
 * need not wait either.
 */
abstract class ArmDriver implements PartDriver {
  /** Attribute with the address of the operation in progress. */
  static final String OPERATION = "operation";

  /** Attribute that tells whether the provider may change and delete the resource. */
  static final String MANAGED = "managed";

  /** Attribute of a resource that was ready once and therefore is in use. */
  private static final String WORKED = "worked";

  private static final Duration LOOK_AGAIN = Duration.ofSeconds(2);

  protected final ArmCalls calls;
  protected final ArmType type;

  /** Addresses of operations that this process has begun for parts not stored yet, by resource. */
  private final Map<String, String> begun = new ConcurrentHashMap<>();

  private final ArmObserver observer;

  ArmDriver(ArmCalls calls, ArmType type) {
    this.calls = calls;
    this.type = type;
    this.observer =
        new ArmObserver(calls, type, (part, found) -> seen(part.account(), part, found));
  }

  @Override
  public final String kind() {
    return type.part();
  }

  @Override
  public final Uniqueness uniqueness() {
    return Uniqueness.NAME;
  }

  /** The resource's identifier. */
  protected abstract String id(PartTry attempt);

  /** The document with which the resource is created. */
  protected abstract Uni<ObjectNode> document(PartTry attempt);

  /** The part of the document that is kept as declared; null for none. */
  protected abstract ObjectNode kept(PartTry attempt);

  /** Attributes that other parts read. */
  protected Map<String, String> attributes(ObjectNode found) {
    return Map.of();
  }

  /**
   * Whether the cluster may use a resource of this name that somebody else owns. The provider never
   * changes it.
   */
  protected boolean usesForeign() {
    return false;
  }

  /** Whether the cluster may use this resource, which somebody else owns. */
  protected boolean mayUse(PartTry attempt, ObjectNode found) {
    return usesForeign();
  }

  protected boolean ours(PartTry attempt, ObjectNode found) {
    return attempt.owner().mark().equals(found.path("tags").path(AzureTags.OWNER_UID).asText());
  }

  @Override
  public final Uni<Optional<String>> find(PartTry attempt) {
    String id = id(attempt);
    return calls
        .find(attempt.account(), type, id)
        .map(found -> {
          if (found == null) {
            return Optional.empty();
          }
          if (ours(attempt, found) || mayUse(attempt, found)) {
            return Optional.of(id);
          }
          if (attempt.request().verb() == Verb.DELETE) {
            return Optional.empty();
          }
          throw AzureFailures.taken(id, found);
        });
  }

  @Override
  public final Uni<String> create(PartTry attempt) {
    String id = id(attempt);
    return document(attempt)
        .flatMap(body -> calls.create(attempt.account(), type, id, body))
        .map(answer -> {
          if (!answer.operation().isEmpty()) {
            begun.put(id, answer.operation());
          }
          return id;
        });
  }

  @Override
  public final Uni<PartOutcome> configure(PartTry attempt, String id) {
    Account account = attempt.account();
    return calls
        .get(account, type, id)
        .call(found -> rejectSuccessor(attempt, id, found))
        .flatMap(found -> {
          if (!ours(attempt, found)) {
            return Uni.createFrom().item(PartOutcome.ready(id, described(found, false)));
          }
          return switch (state(found)) {
            case "Succeeded" -> settle(attempt, id, found);
            case "Failed", "Canceled" -> failed(attempt, id, found);
            default ->
                pruned(attempt, found).equals(found)
                    ? Uni.createFrom().item(underWay(id, found))
                    : Uni.createFrom().<PartOutcome>failure(busy(id));
          };
        });
  }

  /** Ends an update or a deletion if the name has passed to another owner's resource. */
  private Uni<?> rejectSuccessor(PartTry attempt, String id, ObjectNode found) {
    if (found == null || attempt.request().verb() == Verb.ENSURE || attempt.request().unclaimed()) {
      return Uni.createFrom().voidItem();
    }
    return isOfSuccessor(attempt, id, found)
        .invoke(taken -> {
          if (taken) {
            throw AzureFailures.exception(
                Category.ENDED,
                "",
                id + " was deleted; the resource that now has this name belongs to another owner");
          }
        });
  }

  /** A resource without tags overrides this, and reads the resource that it belongs to. */
  protected Uni<Boolean> isOfSuccessor(PartTry attempt, String id, ObjectNode found) {
    return Uni.createFrom()
        .item(
            !usesForeign()
                && AzureTags.hasAnotherOwner(found, attempt.owner().mark(), attempt.key()));
  }

  /** Whether the holder has another owner. For a deletion, a lack of our tags is enough. */
  protected final Uni<Boolean> isAnothers(PartTry attempt, ArmType holder, String id) {
    return calls
        .find(attempt.account(), holder, id)
        .map(found ->
            found != null
                && (found.path("tags").has(AzureTags.OWNER_UID)
                    ? AzureTags.hasAnotherOwner(found, attempt.owner().mark(), attempt.key())
                    : attempt.request().verb() == Verb.DELETE
                        && !AzureTags.isOwned(found, attempt.owner().cluster())));
  }

  /** The resource without the values that have left its declaration. */
  private ObjectNode pruned(PartTry attempt, ObjectNode found) {
    ObjectNode wanted = kept(attempt);
    return wanted == null ? found : DocumentPaths.without(found, attempt.removedPaths(wanted::has));
  }

  /** A success would forget the values that must still be removed. */
  static Throwable busy(String id) {
    return AzureFailures.exception(
        Category.NOT_YET,
        "",
        ("Azure is still updating %s; the provider waits before it removes settings that are no"
                + " longer declared")
            .formatted(id));
  }

  private PartOutcome underWay(String id, ObjectNode found) {
    Map<String, String> attributes = new HashMap<>(described(found, true));
    String operation = begun.remove(id);
    if (operation != null) {
      attributes.put(OPERATION, operation);
    }
    return PartOutcome.pending(id, attributes);
  }

  private Uni<PartOutcome> settle(PartTry attempt, String id, ObjectNode found) {
    begun.remove(id);
    ObjectNode wanted = kept(attempt);
    if (wanted == null
        || (Documents.covers(found, wanted) && pruned(attempt, found).equals(found))) {
      return Uni.createFrom().item(PartOutcome.ready(id, described(found, true)));
    }
    return write(attempt, id, found, wanted);
  }

  /** Writes the wanted values, unless somebody has changed the resource since it was read. */
  protected final Uni<PartOutcome> write(
      PartTry attempt, String id, ObjectNode found, ObjectNode wanted) {
    return calls
        .replace(
            attempt.account(),
            type,
            id,
            Documents.merged(pruned(attempt, found), wanted),
            found.path("etag").asText(""))
        .map(answer -> {
          if (!answer.operation().isEmpty()) {
            begun.put(id, answer.operation());
          }
          return underWay(id, found);
        });
  }

  /** Reports that Azure accepted the request but could not fulfil it. */
  protected Uni<PartOutcome> failed(PartTry attempt, String id, ObjectNode found) {
    String operation = begun.remove(id);
    ObjectNode wanted = kept(attempt);
    return wanted == null
        ? reason(attempt.account(), operation)
            .flatMap(why -> Uni.createFrom().failure(broken(id, why)))
        : write(attempt, id, found, wanted);
  }

  protected static Throwable broken(String id, String why) {
    return AzureFailures.exception(
        Category.INVALID, "ProvisioningFailed", "Azure could not create %s: %s".formatted(id, why));
  }

  /** The reason why an operation failed, if Azure still has it. */
  protected Uni<String> reason(Account account, String operation) {
    String unknown = "no reason was given";
    if (operation == null || operation.isEmpty()) {
      return Uni.createFrom().item(unknown);
    }
    return calls
        .operation(account, operation)
        .map(answer -> answer.path("error"))
        .map(error ->
            error.isMissingNode()
                ? unknown
                : error.path("code").asText() + ": " + error.path("message").asText())
        .onFailure()
        .recoverWithItem(unknown);
  }

  static String state(ObjectNode found) {
    return found.path("properties").path("provisioningState").asText("Succeeded");
  }

  private Map<String, String> described(ObjectNode found, boolean managed) {
    Map<String, String> all = new TreeMap<>(attributes(found));
    all.put(MANAGED, Boolean.toString(managed));
    all.put("state", state(found));
    if (state(found).equals("Succeeded")) {
      all.put(WORKED, "true");
      all.put(OPERATION, ""); // The address is long, and no longer needed.
    }
    return all;
  }

  /**
   * Deletes the resource even while Azure creates or changes it: Azure then ends that operation.
   */
  @Override
  public final Uni<PartOutcome> delete(PartTry attempt, String id) {
    begun.remove(id);
    return calls
        .find(attempt.account(), type, id)
        .call(found -> rejectSuccessor(attempt, id, found))
        .flatMap(found -> {
          if (found != null) {
            shown(id);
          }
          boolean hidden = found == null && attempt.mayBeUnlisted() && madeHere(attempt);
          if (found == null && !hidden && mayBeHidden(id)) {
            return Uni.createFrom().failure(lookingAgain(id));
          }
          if (!hidden && (found == null || !removable(attempt, found))) {
            return Uni.createFrom().item(PartOutcome.gone());
          }
          if (!hidden && state(found).equals("Deleting")) {
            return Uni.createFrom().item(PartOutcome.going(id));
          }
          return holdsOthers(attempt, id)
              .flatMap(keep ->
                  keep ? Uni.createFrom().item(PartOutcome.gone()) : requestDeletion(attempt, id));
        });
  }

  /** Only a resource that may belong to somebody else is read. */
  @Override
  public Uni<Collateral> collateral(PartTry attempt, String id) {
    if (!usesForeign() || attempt.request().adopted()) {
      return Uni.createFrom().item(Collateral.NONE);
    }
    return isOwn(attempt, id).map(own -> own ? Collateral.NONE : Collateral.FOREIGN);
  }

  /** A deletion claims an inherited resource first. */
  protected final Uni<Boolean> isOwn(PartTry attempt, String id) {
    return calls
        .get(attempt.account(), type, id)
        .map(found -> attempt.request().unclaimed() || ours(attempt, found));
  }

  @Override
  public final Uni<List<Blocker>> blockers(PartTry attempt, String id, CloudFailure refusal) {
    return Uni.createFrom().item(GroupContents.findBlockers(id, refusal));
  }

  private Uni<PartOutcome> requestDeletion(PartTry attempt, String id) {
    return calls
        .delete(attempt.account(), type, id)
        .map(answer -> answer.status() == 202 ? PartOutcome.going(id) : PartOutcome.gone());
  }

  /**
   * Whether the resource contains resources of another cluster. Then the owner gives it up without
   * deleting it, and deletes its own parts one by one.
   */
  protected Uni<Boolean> holdsOthers(PartTry attempt, String id) {
    return Uni.createFrom().item(false);
  }

  /**
   * Whether the provider certainly created the resource. Then a new one is deleted even if a read
   * does not show it, since that answer may be older than the resource. False if the resource may
   * belong to somebody else.
   */
  protected boolean madeHere(PartTry attempt) {
    return !usesForeign();
  }

  /**
   * Whether the resource may exist although a read did not show it. Becomes false after enough such
   * reads.
   */
  protected boolean mayBeHidden(String id) {
    return false;
  }

  /** Notes that a read has shown the resource. */
  protected void shown(String id) {}

  protected static OperationFailure lookingAgain(String id) {
    return OperationFailure.throttled(
        "LookingAgain",
        "Azure did not find %s; the provider will check again before treating it as deleted"
            .formatted(id),
        LOOK_AGAIN);
  }

  protected boolean removable(PartTry attempt, ObjectNode found) {
    return ours(attempt, found);
  }

  @Override
  public final int batch() {
    return 500;
  }

  /** Each cluster costs a call for each kind, so only machines are read at every interval. */
  @Override
  public final int intervalsPerObservation() {
    return type == ArmType.MACHINE ? 1 : 10;
  }

  @Override
  public final Uni<List<Sighting>> observe(Account account, List<PartWatchRequest> parts) {
    return observer.observe(account, parts);
  }

  private Uni<Sighting> seen(Account account, PartWatchRequest part, ObjectNode found) {
    boolean managed = !"false".equals(part.attributes().get(MANAGED));
    Map<String, String> attributes = described(found, managed);
    boolean leaving = part.phase() == PartPhase.TERMINATING;
    return switch (state(found)) {
      case "Succeeded" ->
          Uni.createFrom().item(judged(part, found, attributes, managed && !leaving));
      case "Failed", "Canceled" ->
          // A failed deletion is requested again, like one that was never requested.
          leaving || inUse(part)
              ? Uni.createFrom()
                  .item(judged(part, found, attributes, managed && part.phase() == PartPhase.READY))
              : broken(account, part);
      default ->
          Uni.createFrom()
              .item(
                  Sighting.of(
                      part.id(),
                      part.phase() == PartPhase.READY ? Presence.READY : Presence.PENDING,
                      attributes));
    };
  }

  private Uni<Sighting> broken(Account account, PartWatchRequest part) {
    return reason(account, part.attributes().get(OPERATION))
        .map(why ->
            Sighting.broken(
                part.id(),
                "ProvisioningFailed",
                "Azure could not create %s: %s".formatted(part.id(), why)));
  }

  /**
   * Whether the resource works although its state is "Failed". That state belongs to the last
   * change by any client, for example a volume that could not be attached.
   */
  private static boolean inUse(PartWatchRequest part) {
    return part.phase() == PartPhase.READY || "true".equals(part.attributes().get(WORKED));
  }

  /** Compares the resource with its declaration. */
  protected Sighting judged(
      PartWatchRequest part, ObjectNode found, Map<String, String> attributes, boolean compare) {
    return Sighting.of(part.id(), Presence.READY, attributes);
  }
}
