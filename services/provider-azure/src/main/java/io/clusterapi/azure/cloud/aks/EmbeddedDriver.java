package io.clusterapi.azure.cloud.aks;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.azure.cloud.ArmAnswer;
import io.clusterapi.azure.cloud.ArmCalls;
import io.clusterapi.azure.cloud.AzureFailures;
import io.clusterapi.azure.planning.ArmType;
import io.clusterapi.azure.planning.AzureTags;
import io.clusterapi.azure.planning.aks.AksParams;
import io.clusterapi.azure.planning.aks.ArmDifferences;
import io.clusterapi.azure.planning.aks.ArmUpdate;
import io.clusterapi.loop.operation.OperationFailure;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.infrastructure.azure.embedded.EmbeddedResource.Policy;
import io.clusterapi.provider.driver.Absences;
import io.clusterapi.provider.driver.CloudException;
import io.clusterapi.provider.driver.CloudFailure;
import io.clusterapi.provider.driver.CloudFailure.Category;
import io.clusterapi.provider.driver.Collateral;
import io.clusterapi.provider.driver.PartDriver;
import io.clusterapi.provider.driver.PartTry;
import io.clusterapi.provider.part.Account;
import io.clusterapi.provider.part.PartGraph;
import io.clusterapi.provider.part.PartOutcome;
import io.clusterapi.provider.part.PartPhase;
import io.clusterapi.provider.part.PartRequest.Verb;
import io.clusterapi.provider.part.PartWatchRequest;
import io.clusterapi.provider.part.Sighting;
import io.clusterapi.provider.part.Sighting.Presence;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Drives an embedded resource. Each try reads the resource, and writes at most once. Observations
 * follow Azure's operation. A failed resource is written again and never replaced, since it may
 * hold data.
 */
abstract class EmbeddedDriver implements PartDriver {
  static final String SUCCEEDED = "Succeeded";
  private static final Set<String> FAILED = Set.of("Failed", "Canceled");
  private static final int LONGEST_CAUSE = 1000;

  protected final ArmCalls calls;
  protected final ArmType type;

  EmbeddedDriver(ArmCalls calls, ArmType type) {
    this.calls = calls;
    this.type = type;
  }

  /**
   * @param found null if the resource is to be created
   */
  protected Uni<Boolean> owns(PartTry attempt, AksParams.Resource wanted, ObjectNode found) {
    return Uni.createFrom().item(found == null || hasMark(found, attempt.owner().mark()));
  }

  protected ObjectNode creation(AksParams.Resource wanted) {
    return wanted.body();
  }

  /** Whether the resource needs a write although it has all values of the body. */
  protected boolean isBehind(AksParams.Resource wanted, ObjectNode found) {
    return false;
  }

  /**
   * Completes the body of an update.
   *
   * @param differs whether the update has another cause than {@link #isBehind}
   */
  protected Uni<ObjectNode> complete(
      PartTry attempt, ObjectNode found, ObjectNode body, boolean differs) {
    return Uni.createFrom().item(body);
  }

  protected Map<String, String> attributes(ObjectNode found) {
    return Map.of();
  }

  /**
   * Whether a deletion would take other resources along. The resource then stays. Fails if the
   * deletion must wait instead.
   */
  protected Uni<Boolean> holdsOthers(PartTry attempt, String id, ObjectNode found) {
    return Uni.createFrom().item(false);
  }

  @Override
  public final String kind() {
    return AksParams.partKind(type);
  }

  @Override
  public final Uniqueness uniqueness() {
    return Uniqueness.NAME;
  }

  /**
   * The identifier is known beforehand. {@link #configure} creates the resource, and checks its
   * owner.
   */
  @Override
  public final Uni<Optional<String>> find(PartTry attempt) {
    return create(attempt).map(Optional::of);
  }

  @Override
  public final Uni<String> create(PartTry attempt) {
    return Uni.createFrom().item(attempt.parameters(AksParams.Resource.class).id());
  }

  @Override
  public final Uni<PartOutcome> configure(PartTry attempt, String known) {
    AksParams.Resource wanted = attempt.parameters(AksParams.Resource.class);
    String id = wanted.id();
    Uni<ObjectNode> read =
        attempt.request().verb() == Verb.ENSURE
            ? calls.find(attempt.account(), type, id)
            : calls.get(attempt.account(), type, id);
    return read.flatMap(found ->
        owns(attempt, wanted, found)
            .flatMap(owned -> {
              if (found == null) {
                return createMissing(attempt, wanted, owned);
              }
              if (owned && wanted.policy() != Policy.SKIP) {
                return update(attempt, wanted, found);
              }
              if (wanted.policy() != Policy.SKIP && !wanted.usesExisting()) {
                throw taken(type, id, found);
              }
              if (isBusy(found)) {
                throw busy(id, found);
              }
              return Uni.createFrom().item(PartOutcome.ready(id, settled(found, owned, "")));
            }));
  }

  private Uni<PartOutcome> createMissing(
      PartTry attempt, AksParams.Resource wanted, boolean owned) {
    if (wanted.policy() == Policy.SKIP || !owned) {
      throw OperationFailure.throttled(
          "NotFound",
          ("%s does not exist in Azure. This object only references that resource, so the provider"
                  + " does not create it: create the resource in Azure, or correct its name")
              .formatted(wanted.id()),
          Duration.ofSeconds(30));
    }
    return written(wanted, calls.create(attempt.account(), type, wanted.id(), creation(wanted)));
  }

  private Uni<PartOutcome> update(PartTry attempt, AksParams.Resource wanted, ObjectNode found) {
    String id = wanted.id();
    List<String> removed = attempt.removedPaths(_ -> true);
    String differences = ArmDifferences.summarize(found, wanted.body());
    boolean removes = ArmUpdate.hasRemoved(found, removed);
    boolean differs =
        removes
            || FAILED.contains(state(found))
            || !(differences.isEmpty() || differences.equals(wanted.tolerated()));
    if (isBusy(found)) {
      // The next observation compares again, but it knows nothing of removed values.
      if (removes || state(found).equals("Deleting")) {
        throw busy(id, found);
      }
      return Uni.createFrom()
          .item(
              PartOutcome.pending(
                  id,
                  Map.of(
                      AksParams.MANAGED,
                      "true",
                      AksParams.STATE,
                      state(found),
                      AksParams.OPERATION,
                      "")));
    }
    if (!differs && !isBehind(wanted, found)) {
      return Uni.createFrom().item(PartOutcome.ready(id, settled(found, true, differences)));
    }
    String etag = found.path("etag").asText(found.path("eTag").asText(""));
    return complete(attempt, found, ArmUpdate.of(found, wanted.body(), removed), differs)
        .flatMap(body -> written(wanted, calls.replace(attempt.account(), type, id, body, etag)));
  }

  /** An answer with an operation proves nothing yet, whatever its status and state are. */
  private Uni<PartOutcome> written(AksParams.Resource wanted, Uni<ArmAnswer> write) {
    return write
        .onFailure(failure -> CloudException.is(failure, Category.NOT_FOUND))
        .transform(failure ->
            AzureFailures.exception(
                Category.NOT_YET,
                ((CloudException) failure).failure().code(),
                failure.getMessage()))
        .map(answer ->
            answer.operation().isEmpty() && state(answer.body()).equals(SUCCEEDED)
                ? PartOutcome.ready(
                    wanted.id(),
                    settled(
                        answer.body(),
                        true,
                        ArmDifferences.summarize(answer.body(), wanted.body())))
                : PartOutcome.pending(
                    wanted.id(),
                    Map.of(AksParams.MANAGED, "true", AksParams.OPERATION, answer.operation())));
  }

  private Map<String, String> settled(ObjectNode found, boolean owned, String tolerated) {
    Map<String, String> all = new TreeMap<>(attributes(found));
    all.put(AksParams.STATE, state(found));
    all.put(AksParams.MANAGED, Boolean.toString(owned));
    all.put(AksParams.OPERATION, "");
    all.put(AksParams.FAILURE, "");
    all.put(AksParams.TOLERATED, tolerated);
    if (state(found).equals(SUCCEEDED)) {
      all.put(AksParams.WORKED, "true");
    }
    return all;
  }

  @Override
  public final Uni<PartOutcome> delete(PartTry attempt, String known) {
    AksParams.Resource wanted = applied(attempt, known);
    String id = wanted.id();
    Uni<PartOutcome> left = Uni.createFrom().item(PartOutcome.gone());
    if (wanted.policy() != Policy.MANAGE) {
      return left;
    }
    return calls
        .get(attempt.account(), type, id)
        .flatMap(found ->
            owns(attempt, wanted, found)
                .flatMap(owned -> {
                  if (!owned) {
                    return left;
                  }
                  if (state(found).equals("Deleting")) {
                    return Uni.createFrom().item(PartOutcome.going(id));
                  }
                  return holdsOthers(attempt, id, found)
                      .flatMap(stays ->
                          stays
                              ? left
                              : calls
                                  .delete(attempt.account(), type, id)
                                  .map(answer -> accepted(id, answer)));
                }))
        // Nothing was ever made in a mistyped subscription.
        .onFailure(failure ->
            attempt.request().id() == null
                && failure instanceof CloudException cloud
                && Set.of("SubscriptionNotFound", "InvalidSubscriptionId")
                    .contains(cloud.failure().code()))
        .recoverWithUni(left);
  }

  private static AksParams.Resource applied(PartTry attempt, String id) {
    return AksParams.readResource(attempt.request().parameters())
        .orElseGet(() ->
            new AksParams.Resource(
                id,
                Mapper.json().createObjectNode(),
                Policy.MANAGE,
                false,
                false,
                "",
                "",
                null,
                null));
  }

  @Override
  public final Uni<Collateral> collateral(PartTry attempt, String id) {
    AksParams.Resource wanted = applied(attempt, id);
    Uni<Collateral> left = Uni.createFrom().item(Collateral.FOREIGN);
    if (wanted.policy() != Policy.MANAGE) {
      return left;
    }
    return calls
        .get(attempt.account(), type, id)
        .flatMap(found ->
            owns(attempt, wanted, found).flatMap(own -> own ? contents(attempt, id, found) : left));
  }

  /** What goes with a resource of this owner, or keeps it. */
  protected Uni<Collateral> contents(PartTry attempt, String id, ObjectNode found) {
    return Uni.createFrom().item(Collateral.NONE);
  }

  private static PartOutcome accepted(String id, ArmAnswer deletion) {
    return deletion.status() == 202
        ? PartOutcome.pending(id, Map.of(AksParams.OPERATION, deletion.operation()))
        : PartOutcome.gone();
  }

  /** Each part costs a call, and its failure must not hide another part. */
  @Override
  public final int batch() {
    return 1;
  }

  @Override
  public int intervalsPerObservation() {
    return 10;
  }

  @Override
  public Set<String> incidentalAttributes() {
    return Set.of(AksParams.STATE, AksParams.OPERATION);
  }

  @Override
  public final Uni<List<Sighting>> observe(Account account, List<PartWatchRequest> parts) {
    return Multi.createFrom()
        .iterable(parts)
        .onItem()
        .transformToUniAndConcatenate(this::observe)
        .collect()
        .asList();
  }

  private Uni<Sighting> observe(PartWatchRequest part) {
    return readOperation(part)
        .flatMap(operation -> {
          String status = operation.path("status").asText(SUCCEEDED);
          if (!status.equals(SUCCEEDED) && !FAILED.contains(status)) {
            return Uni.createFrom().item(Sighting.of(part.id(), Presence.PENDING, Map.of()));
          }
          return calls
              .find(part.account(), type, part.id())
              .map(found -> judge(part, found, operation));
        });
  }

  /**
   * Empty if there is none. Azure forgets old operations, and a role for one group may not read
   * them.
   */
  private Uni<ObjectNode> readOperation(PartWatchRequest part) {
    String address = known(part, AksParams.OPERATION);
    ObjectNode none = Mapper.json().createObjectNode();
    return address.isEmpty()
        ? Uni.createFrom().item(none)
        : calls
            .operation(part.account(), address)
            .onFailure(failure ->
                Stream.of(Category.NOT_FOUND, Category.UNAUTHORIZED, Category.INVALID)
                    .anyMatch(category -> CloudException.is(failure, category)))
            .recoverWithItem(none);
  }

  private Sighting judge(PartWatchRequest part, ObjectNode found, ObjectNode operation) {
    String id = part.id();
    boolean pending = part.phase() == PartPhase.PENDING;
    if (found == null || isReplacedCluster(part, found)) {
      // A cluster that is only missing is observed further, in case it shows again.
      return Sighting.of(
          id,
          pending || type == ArmType.MANAGED_CLUSTER ? Presence.UNKNOWN : Presence.GONE,
          Map.of());
    }
    if (isBusy(found)) {
      return Sighting.of(
          id,
          part.phase() == PartPhase.READY ? Presence.READY : Presence.PENDING,
          Map.of(AksParams.STATE, state(found)));
    }
    if (part.phase() == PartPhase.TERMINATING
        && FAILED.contains(operation.path("status").asText())) {
      return Sighting.broken(
          id,
          "ProvisioningFailed",
          "The deletion failed in Azure, and the provider will retry it: " + cause(operation));
    }
    boolean owned =
        type.tagged() ? hasMark(found, part.mark()) : known(part, AksParams.MANAGED).equals("true");
    AksParams.Resource wanted = AksParams.readResource(part.parameters()).orElse(null);
    if (!owned || wanted == null || wanted.policy() == Policy.SKIP) {
      return Sighting.of(id, Presence.READY, settled(found, owned, ""));
    }
    return compare(part, wanted, found, operation);
  }

  /** Clusters share groups and networks, but never take another owner's AKS cluster. */
  private boolean isReplacedCluster(PartWatchRequest part, ObjectNode found) {
    return type == ArmType.MANAGED_CLUSTER
        && known(part, AksParams.MANAGED).equals("true")
        && AzureTags.hasAnotherOwner(found, part.mark(), part.key());
  }

  private Sighting compare(
      PartWatchRequest part, AksParams.Resource wanted, ObjectNode found, ObjectNode operation) {
    boolean pending = part.phase() == PartPhase.PENDING;
    boolean wrote = pending && !known(part, AksParams.OPERATION).isEmpty();
    boolean failed =
        FAILED.contains(state(found)) || FAILED.contains(operation.path("status").asText());
    String differences = ArmDifferences.summarize(found, wanted.body());
    boolean tolerated =
        differences.isEmpty()
            || (wrote && !failed)
            || differences.equals(known(part, AksParams.TOLERATED));
    Map<String, String> attributes = settled(found, true, tolerated ? differences : "");
    boolean outdated = !tolerated || isBehind(wanted, found);
    String failure =
        pending
            ? (failed ? cause(operation) : "")
            : failed || outdated ? known(part, AksParams.FAILURE) : "";
    attributes.put(AksParams.FAILURE, failure);

    // A write that has achieved nothing is repeated only at the next observation at rest.
    boolean advanced =
        !attributes.getOrDefault(AksParams.VERSION, "").equals(known(part, AksParams.VERSION));
    boolean due =
        pending ? outdated && !failed && (!wrote || advanced) : outdated || !failure.isEmpty();
    return due && !"true".equals(attributes.get(AksParams.STOPPED))
        ? Sighting.drift(part.id(), attributes, part.id() + " differs from its declaration")
        : Sighting.of(part.id(), Presence.READY, attributes);
  }

  private static String cause(ObjectNode operation) {
    JsonNode error = operation.path("error");
    String cause =
        error.isEmpty()
            ? "Azure gave no reason"
            : CloudFailure.withoutRequestIds(
                error.path("code").asText() + ": " + error.path("message").asText());
    return cause.substring(0, Math.min(cause.length(), LONGEST_CAUSE));
  }

  private static String known(PartWatchRequest part, String attribute) {
    return part.attributes().getOrDefault(attribute, "");
  }

  static String state(ObjectNode found) {
    return found.at("/properties/provisioningState").asText(SUCCEEDED);
  }

  private static boolean isBusy(ObjectNode found) {
    return !state(found).equals(SUCCEEDED) && !FAILED.contains(state(found));
  }

  static boolean hasMark(JsonNode found, String mark) {
    return mark.equals(found.path("tags").path(AzureTags.OWNER_UID).asText());
  }

  private static CloudException busy(String id, ObjectNode found) {
    return AzureFailures.exception(
        Category.NOT_YET,
        "",
        "%s is in the state %s; the provider waits for the operation to finish"
            .formatted(id, state(found)));
  }

  static OperationFailure lookingAgain(String id) {
    return OperationFailure.throttled(
        PartGraph.AWAITING_READS,
        "Azure's responses may be stale, so the provider will read %s again".formatted(id),
        Absences.BELIEVED_AFTER);
  }

  static CloudException taken(ArmType type, String id, ObjectNode found) {
    return type == ArmType.NETWORK || type == ArmType.SUBNET
        ? AzureFailures.exception(
            Category.INVALID,
            "",
            ("%s already exists in Azure and does not belong to this object."
                    + " To use the existing resource unchanged, add the annotation"
                    + " serviceoperator.azure.com/reconcile-policy: skip to its entry in spec.resources."
                    + " Otherwise choose another name")
                .formatted(id))
        : AzureFailures.taken(id, found);
  }

  @Override
  public boolean createsInConfigure() {
    return true;
  }
}
