package io.clusterapi.azure.cloud.aks;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.azure.cloud.ArmAnswer;
import io.clusterapi.azure.cloud.ArmCalls;
import io.clusterapi.azure.cloud.AzureFailures;
import io.clusterapi.azure.cloud.aks.FoundAgentPool.Step;
import io.clusterapi.azure.planning.ArmType;
import io.clusterapi.azure.planning.aks.AgentPool;
import io.clusterapi.azure.planning.aks.AgentPoolDocument;
import io.clusterapi.azure.planning.aks.AgentPoolState;
import io.clusterapi.loop.operation.OperationFailure;
import io.clusterapi.model.Mapper;
import io.clusterapi.provider.driver.CloudException;
import io.clusterapi.provider.driver.CloudFailure;
import io.clusterapi.provider.driver.CloudFailure.Category;
import io.clusterapi.provider.driver.PartDriver;
import io.clusterapi.provider.driver.PartTry;
import io.clusterapi.provider.part.Account;
import io.clusterapi.provider.part.PartGraph;
import io.clusterapi.provider.part.PartOutcome;
import io.clusterapi.provider.part.PartRequest.Verb;
import io.clusterapi.provider.part.PartWatchRequest;
import io.clusterapi.provider.part.Sighting;
import io.clusterapi.provider.part.Sighting.Presence;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * Keeps an agent pool. Each try takes one step, and the observer reports a drift while another is
 * due. The cluster's document shows all its pools, and whether AKS takes a write.
 */
final class AgentPoolDriver implements PartDriver {
  private static final ArmType TYPE = ArmType.AGENT_POOL;
  private static final int READ_TOGETHER = 4;
  private static final Duration LOOK_AGAIN = Duration.ofSeconds(10);

  private final ArmCalls calls;

  /** The operations of creations, by pool, until the same try stores them. */
  private final Map<String, String> begun = new ConcurrentHashMap<>();

  AgentPoolDriver(ArmCalls calls) {
    this.calls = calls;
  }

  @Override
  public String kind() {
    return TYPE.part();
  }

  @Override
  public Uniqueness uniqueness() {
    return Uniqueness.NAME;
  }

  @Override
  public Set<String> incidentalAttributes() {
    return Set.of(AgentPoolSighting.OPERATION, AgentPoolSighting.SENT, AgentPoolState.PROBLEM);
  }

  /** An empty document if the cluster does not exist. */
  private Uni<ObjectNode> readCluster(Account account, String pool) {
    return calls
        .find(account, ArmType.MANAGED_CLUSTER, AgentPool.clusterOf(pool))
        .replaceIfNullWith(Mapper.json()::createObjectNode);
  }

  private Uni<FoundAgentPool> read(PartTry attempt, String id) {
    return readCluster(attempt.account(), id)
        .map(cluster ->
            FoundAgentPool.in(cluster, id)
                .orElseThrow(() ->
                    AzureFailures.exception(
                        Category.NOT_FOUND, "", "AKS does not list agent pool " + id)));
  }

  @Override
  public Uni<Optional<String>> find(PartTry attempt) {
    String id = attempt.parameters(AgentPool.class).id();
    return readCluster(attempt.account(), id)
        .map(cluster -> {
          Optional<FoundAgentPool> found = FoundAgentPool.in(cluster, id);
          if (attempt.request().verb() != Verb.DELETE) {
            found.ifPresent(pool -> requireOwned(pool, attempt, id));
            if (found.isEmpty() && !FoundAgentPool.isAtRest(cluster.path("properties"))) {
              throw busy(id);
            }
          }
          return found.filter(pool -> pool.belongsTo(attempt.owner().mark())).map(_ -> id);
        });
  }

  private static void requireOwned(FoundAgentPool found, PartTry attempt, String id) {
    if (!found.belongsTo(attempt.owner().mark())) {
      throw AzureFailures.taken(id, found.profile());
    }
  }

  private static OperationFailure busy(String id) {
    return OperationFailure.throttled(
        PartGraph.AWAITING_READS,
        "Agent pool %s is waiting for AKS to finish its current operation"
            .formatted(AgentPool.nameOf(id)),
        LOOK_AGAIN);
  }

  @Override
  public Uni<String> create(PartTry attempt) {
    AgentPool wanted = attempt.parameters(AgentPool.class);
    return calls
        .create(
            attempt.account(), TYPE, wanted.id(), AgentPoolDocument.wrap(wanted.firstProperties()))
        .invoke(answer -> begun.put(wanted.id(), answer.operation()))
        .replaceWith(wanted.id());
  }

  /** A new part changes nothing, so that a refused change cannot hide an existing pool. */
  @Override
  public Uni<PartOutcome> configure(PartTry attempt, String id) {
    if (attempt.request().verb() == Verb.ENSURE) {
      return Uni.createFrom()
          .item(underWay(id, Objects.requireNonNullElse(begun.remove(id), ""), ""));
    }
    return read(attempt, id)
        .invoke(found -> requireOwned(found, attempt, id))
        .flatMap(found ->
            attempt.parameters(AgentPool.class).released().isEmpty()
                ? Uni.createFrom().item(found)
                : withMachines(attempt.account(), id, found))
        .flatMap(found -> takeStep(attempt, id, found))
        .onFailure(CloudException.class)
        .transform(AgentPoolDriver::leaveToObserver);
  }

  /**
   * The planner ignores sightings while it retries an update, so the provider IDs would lag. The
   * update ends instead, and each observation begins another.
   */
  private static Throwable leaveToObserver(Throwable thrown) {
    CloudFailure failure = ((CloudException) thrown).failure();
    return Set.of(Category.QUOTA, Category.NO_CAPACITY, Category.NOT_YET)
            .contains(failure.category())
        ? OperationFailure.terminal(failure.reason(), failure.asFailure().getMessage())
        : thrown;
  }

  private Uni<PartOutcome> takeStep(PartTry attempt, String id, FoundAgentPool found) {
    AgentPool wanted = attempt.parameters(AgentPool.class);
    List<String> removed = attempt.removedPaths("properties"::equals);
    Optional<Step> step = found.next(wanted, removed).filter(_ -> found.takesWrites());
    Uni<PartOutcome> outcome =
        step.map(next ->
                send(attempt.account(), id, found, next)
                    .map(answer -> underWay(id, answer.operation(), next.digest())))
            .orElseGet(() -> Uni.createFrom().item(PartOutcome.pending(id, Map.of())));
    // A success would forget the values that must still be removed.
    return step.filter(next -> !next.deletesMachines()).isEmpty() && found.stillHas(wanted, removed)
        ? outcome
            .onItem()
            .failWith(() -> AzureFailures.exception(Category.NOT_YET, "", busy(id).getMessage()))
        : outcome;
  }

  private Uni<ArmAnswer> send(Account account, String id, FoundAgentPool found, Step step) {
    return step.deletesMachines()
        ? calls.post(account, TYPE, id + "/deleteMachines", step.body())
        : calls.replace(account, TYPE, id, step.body(), found.profile().path("eTag").asText(""));
  }

  private static PartOutcome underWay(String id, String operation, String sent) {
    return PartOutcome.pending(
        id, Map.of(AgentPoolSighting.OPERATION, operation, AgentPoolSighting.SENT, sent));
  }

  @Override
  public Uni<PartOutcome> delete(PartTry attempt, String id) {
    return read(attempt, id)
        .flatMap(found -> {
          if (!found.belongsTo(attempt.owner().mark())) {
            return Uni.createFrom().item(PartOutcome.gone());
          }
          if (found.state().equals("Deleting")) {
            return Uni.createFrom().item(PartOutcome.going(id));
          }
          if (found.systemPools().equals(List.of(AgentPool.nameOf(id)))) {
            throw AzureFailures.exception(
                Category.INVALID, "", AgentPool.describeLastSystemPool(AgentPool.nameOf(id)));
          }
          if (!found.takesWrites()) {
            throw busy(id);
          }
          return calls
              .delete(attempt.account(), TYPE, id)
              .map(answer -> underWay(id, answer.operation(), ""));
        });
  }

  @Override
  public Uni<List<Sighting>> observe(Account account, List<PartWatchRequest> parts) {
    Map<String, List<PartWatchRequest>> clusters =
        parts.stream().collect(Collectors.groupingBy(part -> AgentPool.clusterOf(part.id())));
    return Multi.createFrom()
        .iterable(clusters.values())
        .onItem()
        .transformToMulti(pools -> observeCluster(account, pools))
        .merge(READ_TOGETHER)
        .collect()
        .asList();
  }

  /** The operations are read first: the pools are then at least as new as their results. */
  private Multi<Sighting> observeCluster(Account account, List<PartWatchRequest> pools) {
    return Multi.createFrom()
        .iterable(pools)
        .onItem()
        .transformToUniAndConcatenate(part -> readOperation(account, part))
        .collect()
        .asList()
        .onItem()
        .transformToMulti(operations -> sightAll(account, pools, operations))
        .onFailure(AgentPoolDriver::sparesOthers)
        .recoverWithCompletion();
  }

  private Multi<Sighting> sightAll(
      Account account, List<PartWatchRequest> pools, List<ObjectNode> operations) {
    return readCluster(account, pools.getFirst().id())
        .onItem()
        .transformToMulti(cluster ->
            Multi.createFrom()
                .range(0, pools.size())
                .onItem()
                .transformToUniAndConcatenate(
                    i -> sight(account, pools.get(i), cluster, operations.get(i))));
  }

  /** One pool must not hide the others, but the observer must hear of refused credentials. */
  private static boolean sparesOthers(Throwable failure) {
    return failure instanceof CloudException && CloudException.findRefusal(failure).isEmpty();
  }

  /**
   * Azure forgets old operations, and the pool's own state tells all but the cause of a failure.
   */
  private Uni<ObjectNode> readOperation(Account account, PartWatchRequest part) {
    return calls
        .operation(account, part.attributes().getOrDefault(AgentPoolSighting.OPERATION, ""))
        .onFailure(CloudException.class)
        .recoverWithItem(Mapper.json().createObjectNode());
  }

  private Uni<Sighting> sight(
      Account account, PartWatchRequest part, ObjectNode cluster, ObjectNode operation) {
    Optional<FoundAgentPool> owned =
        FoundAgentPool.in(cluster, part.id()).filter(found -> found.belongsTo(part.mark()));
    if (owned.isEmpty()) {
      return Uni.createFrom().item(Sighting.of(part.id(), Presence.UNKNOWN, Map.of()));
    }
    return withMachines(account, part.id(), owned.get())
        .map(found -> new AgentPoolSighting(part, found, operation).judge())
        .onFailure(AgentPoolDriver::sparesOthers)
        .recoverWithItem(failure -> unlisted(part, failure));
  }

  /** A missing right needs a person. After other failures the next observation follows. */
  private static Sighting unlisted(PartWatchRequest part, Throwable failure) {
    return CloudException.is(failure, Category.UNAUTHORIZED)
        ? Sighting.of(
            part.id(),
            Presence.READY,
            Map.of(AgentPoolState.PROBLEM, CloudFailure.withoutRequestIds(failure.getMessage())))
        : null;
  }

  /** An empty or failed pool may have no scale set. */
  private Uni<FoundAgentPool> withMachines(Account account, String id, FoundAgentPool found) {
    boolean mayLackSet = found.count() == 0 || found.state().equals("Failed");
    return found.hasMachines()
        ? calls
            .list(account, TYPE, id + "/machines")
            .map(found::with)
            .onFailure(failure -> mayLackSet && CloudException.is(failure, Category.NOT_FOUND))
            .recoverWithItem(found)
        : Uni.createFrom().item(found);
  }
}
