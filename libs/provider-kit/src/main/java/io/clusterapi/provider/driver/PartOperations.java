package io.clusterapi.provider.driver;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.failure.ProductFault;
import io.clusterapi.loop.operation.OperationFailure;
import io.clusterapi.loop.operation.OperationHandler;
import io.clusterapi.loop.operation.OperationResult;
import io.clusterapi.loop.operation.OperationTry;
import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.loop.plan.OperationIntent;
import io.clusterapi.model.Mapper;
import io.clusterapi.provider.driver.CloudFailure.Category;
import io.clusterapi.provider.driver.PartDriver.Uniqueness;
import io.clusterapi.provider.part.AccountRecord;
import io.clusterapi.provider.part.CreationProgress;
import io.clusterapi.provider.part.PartGraph;
import io.clusterapi.provider.part.PartOutcome;
import io.clusterapi.provider.part.PartRequest;
import io.smallrye.mutiny.Uni;
import java.time.Clock;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jboss.logging.Logger;

/**
 * Runs the operations of all parts. It looks a part up before it creates it, and never treats a
 * missing answer as a failure.
 */
public final class PartOperations implements OperationHandler {
  private static final Duration NEXT_TRY = Duration.ofMillis(200);
  private static final Duration LOOK_AGAIN = Duration.ofSeconds(1);

  private final Map<String, PartDriver> drivers;
  private final UnknownOutcomes outcomes;
  private final RecentWrites writes;
  private final BlockedDeletions blocked;
  private final Inheritance inheritance;
  private final Optional<AccountGuard> guard;

  /**
   * @param drivers one per kind
   * @param settle how long a part has to be looked for in vain before the provider decides that it
   *     does not exist
   */
  public PartOperations(Collection<? extends PartDriver> drivers, Clock clock, Duration settle) {
    this(drivers, Inheritance.NONE, Optional.empty(), clock, settle);
  }

  /** The same for a provider that takes over upstream's resources and has accounts. */
  public PartOperations(
      Collection<? extends PartDriver> drivers,
      Inheritance inheritance,
      Optional<AccountGuard> guard,
      Clock clock,
      Duration settle) {
    this.inheritance = inheritance;
    this.guard = guard;
    this.drivers =
        drivers.stream().collect(Collectors.toMap(PartDriver::kind, Function.identity()));
    this.outcomes = new UnknownOutcomes(clock, settle);
    this.writes = new RecentWrites(clock);
    this.blocked = new BlockedDeletions(clock);
  }

  @Override
  public String type() {
    return PartGraph.OPERATION_TYPE;
  }

  /** A managed cluster's marker cannot be read until its kubeconfig is renewed. */
  @Override
  public boolean writesOutside(OperationIntent intent) {
    PartDriver driver = drivers.get(read(intent.request()).kind());
    return driver == null || driver.writesOutside();
  }

  @Override
  public Uni<OperationResult> run(OperationTry attempt) {
    PartRequest request = read(attempt.intent().request());
    PartDriver driver = drivers.get(request.kind());
    if (driver == null) {
      return Uni.createFrom()
          .failure(
              OperationFailure.terminal(
                  "UnknownPartKind",
                  "This provider has no driver for cloud resources of kind " + request.kind()));
    }
    String address = request.owner().uid() + "/" + request.key();
    outcomes.belongs(address, attempt.clusterKey());
    switch (outcomes.enter(address, request.serial())) {
      case SUPERSEDED:
        return Uni.createFrom()
            .failure(
                OperationFailure.terminal(
                    "Superseded",
                    "This operation was superseded by a later operation on cloud resource "
                        + request.key()));
      case BUSY:
        return Uni.createFrom()
            .failure(
                OperationFailure.throttled(
                    "OperationUnderWay",
                    "An earlier call for cloud resource %s has not finished"
                        .formatted(request.key()),
                    NEXT_TRY));
      default:
        break;
    }
    PartTry part =
        new PartTry(attempt.clusterKey(), request, attempt.intent().token(), attempt.attempt());
    Function<Optional<String>, Uni<OperationResult>> work =
        account ->
            recheck(attempt, driver, part)
                .chain(() -> claim(part))
                .chain(() -> dispatchWhenShown(driver, part, address))
                .map(outcome -> result(outcome, account));
    return Uni.createFrom()
        .deferred(() ->
            guard.isPresent() ? guard.get().operate(part, work) : work.apply(Optional.empty()))
        .onTermination()
        .invoke(() -> outcomes.leave(address))
        .invoke(_ -> outcomes.done(address))
        .onFailure()
        .transform(
            failure -> withProgress(classify(failure, part, address), driver, part, address));
  }

  /**
   * The end of a partition would let a call through whose check had failed. So the cloud must first
   * answer a read, and the cluster must still be silent after that.
   */
  private static Uni<Void> recheck(OperationTry attempt, PartDriver driver, PartTry part) {
    if (attempt.recheck().isEmpty()) {
      return Uni.createFrom().voidItem();
    }
    return Uni.createFrom()
        .deferred(() -> driver.find(part))
        .onFailure(failure -> !isUnanswered(failure))
        .recoverWithNull()
        .chain(attempt.recheck()::get);
  }

  private static boolean isUnanswered(Throwable failure) {
    return CloudException.is(failure, Category.UNKNOWN_OUTCOME)
        || CloudException.is(failure, Category.THROTTLED)
        || CloudException.is(failure, Category.UNAUTHORIZED);
  }

  /** Tells the planner what a failed creation has left in the cloud. */
  private OperationFailure withProgress(
      OperationFailure failure, PartDriver driver, PartTry part, String address) {
    if (part.request().verb() != PartRequest.Verb.ENSURE || part.request().adopted()) {
      return failure;
    }
    doubtEarlierTries(part, address);
    String id = outcomes.idOf(address).filter(_ -> !driver.createsInConfigure()).orElse(null);
    CreationProgress progress = new CreationProgress(id, id != null || outcomes.isDoubted(address));
    return failure.withProgress(Mapper.json().valueToTree(progress).toString());
  }

  private void doubtEarlierTries(PartTry part, String address) {
    if (part.number() > 1 || part.request().obtained() != null) {
      outcomes.doubtIfUnknown(address);
    }
  }

  /** Marks an inherited resource, since a driver changes and deletes only what has its mark. */
  private Uni<Void> claim(PartTry part) {
    PartRequest request = part.request();
    if (!request.unclaimed() || request.id() == null) {
      return Uni.createFrom().voidItem();
    }
    return Uni.createFrom()
        .deferred(() -> inheritance.claim(part, request.id()))
        .onFailure(failure -> request.verb() == PartRequest.Verb.DELETE && gone(failure))
        .recoverWithNull();
  }

  @Override
  public void forget(Predicate<ClusterKey> clusters) {
    outcomes.forget(clusters);
    writes.forget(clusters);
    guard.ifPresent(present -> present.forget(clusters));
  }

  private Uni<PartOutcome> dispatchWhenShown(PartDriver driver, PartTry part, String address) {
    if (part.request().verb() == PartRequest.Verb.DELETE || !driver.comparesWithLateReads(part)) {
      return dispatch(driver, part, address);
    }
    Duration wait = writes.untilShown(address, part);
    if (!wait.isZero()) {
      throw OperationFailure.throttled(
          PartGraph.AWAITING_READS,
          "Waiting for the cloud to report the previous change to %s before updating it again"
              .formatted(part.key()),
          wait);
    }
    return dispatch(driver, part, address)
        .onTermination()
        .invoke(() -> writes.tried(address, part));
  }

  private Uni<PartOutcome> dispatch(PartDriver driver, PartTry part, String address) {
    return switch (part.request().verb()) {
      case ENSURE ->
          ensure(driver, part, address)
              .onFailure()
              .invoke(failure -> noteFailedCreation(driver, address, failure));
      case UPDATE -> driver.configure(part, part.request().id());
      case DELETE -> remove(driver, part, address);
    };
  }

  // ---------------------------------------------------------------- creating

  /** For such a driver, the configuration is both the search and the creating call. */
  private void noteFailedCreation(PartDriver driver, String address, Throwable failure) {
    if (!driver.createsInConfigure()) {
      return;
    }
    if (mayHaveHadEffect(failure)) {
      outcomes.doubt(address);
    } else {
      outcomes.notShown(address);
    }
  }

  private static boolean mayHaveHadEffect(Throwable failure) {
    return failure instanceof CloudException
        ? CloudException.is(failure, Category.UNKNOWN_OUTCOME)
            || CloudException.is(failure, Category.TOKEN_USED)
        : !(failure instanceof OperationFailure);
  }

  private Uni<PartOutcome> ensure(PartDriver driver, PartTry part, String address) {
    doubtEarlierTries(part, address);
    Optional<String> known = outcomes.idOf(address);
    if (known.isPresent()) {
      return driver.configure(part, known.get());
    }
    boolean open = outcomes.open(address, part.number(), part.request().uncertain());
    boolean tokenOnFirstTry = driver.uniqueness() == Uniqueness.TOKEN && !open;
    if (tokenOnFirstTry && !part.request().adopted()) {
      return create(driver, part, address, true);
    }
    return driver
        .find(part)
        .flatMap(found -> {
          if (found.isPresent()) {
            outcomes.created(address, found.get());
            return driver.configure(part, found.get());
          }
          if (part.request().adopted()) {
            return Uni.createFrom().failure(notFound(part));
          }
          outcomes.notShown(address);
          boolean wait = open && driver.uniqueness() == Uniqueness.LOOKUP;
          return wait && !outcomes.settled(address)
              ? Uni.createFrom().failure(stillLookingUp(part))
              : create(driver, part, address, wait || !open);
        });
  }

  private Uni<PartOutcome> create(
      PartDriver driver, PartTry part, String address, boolean nothingOpen) {
    outcomes.calling(address);
    return Uni.createFrom()
        .deferred(() -> driver.create(part))
        .onFailure()
        .invoke(failure -> {
          if (mayHaveHadEffect(failure)) {
            outcomes.doubt(address);
          } else if (failure instanceof CloudException && nothingOpen) {
            outcomes.answered(address);
          }
        })
        .flatMap(id -> {
          outcomes.created(address, id);
          return driver.configure(part, id);
        });
  }

  private static CloudException notFound(PartTry part) {
    return new CloudException(
        new CloudFailure(
            Category.NOT_FOUND,
            "",
            "Expected an existing %s for %s, found none: create it or correct the reference"
                .formatted(part.request().kind(), part.key()),
            Optional.empty()),
        null);
  }

  private static OperationFailure stillLookingUp(PartTry part) {
    return OperationFailure.throttled(
        PartGraph.OUTCOME_UNKNOWN,
        ("An earlier attempt to create %s got no response: the provider checks whether the"
                + " resource exists before trying again")
            .formatted(part.key()),
        LOOK_AGAIN);
  }

  // ---------------------------------------------------------------- deleting

  private Uni<PartOutcome> remove(PartDriver driver, PartTry part, String address) {
    Optional<String> known =
        Optional.ofNullable(part.request().id()).or(() -> outcomes.idOf(address));
    if (known.isPresent()) {
      return delete(driver, part, known.get(), address)
          .map(outcome ->
              outcome.complete()
                  ? outcome
                  : PartOutcome.pending(known.get(), outcome.attributes()));
    }
    boolean open = outcomes.open(address, part.number(), part.request().uncertain());
    // The search comes first, since it also shows a resource that a later try has created.
    Optional<String> obtained =
        Optional.ofNullable(part.request().obtained()).filter(id -> !id.isEmpty());
    return driver
        .find(part)
        .map(found -> found.or(() -> obtained))
        .flatMap(found -> {
          if (found.isPresent()) {
            return delete(driver, part, found.get(), address)
                .map(outcome -> outcome.complete() ? outcome : PartOutcome.going(found.get()));
          }
          return open && !outcomes.settled(address)
              ? Uni.createFrom()
                  .failure(
                      OperationFailure.throttled(
                          PartGraph.OUTCOME_UNKNOWN,
                          "%s may still appear in the cloud, because the call to create it got no response"
                              .formatted(part.key()),
                          LOOK_AGAIN))
              : Uni.createFrom().item(PartOutcome.gone());
        });
  }

  // EC2 does not know a host that is a second old. A provider that believes this answer would leave
  // the host running for ever.
  private Uni<PartOutcome> delete(PartDriver driver, PartTry part, String id, String address) {
    return Uni.createFrom()
        .deferred(() -> driver.delete(part, id))
        .onFailure(failure -> CloudException.is(failure, Category.IN_USE))
        .recoverWithUni(refusal -> blocked.explain(driver, part, id, (CloudException) refusal))
        .onFailure(PartOperations::gone)
        .recoverWithUni(failure -> {
          boolean hidden =
              CloudException.is(failure, Category.NOT_FOUND) && part.request().uncertain();
          return hidden && !outcomes.settled(address)
              ? Uni.createFrom().failure(notKnownYet(part, id))
              : Uni.createFrom().item(PartOutcome.gone());
        });
  }

  private static OperationFailure notKnownYet(PartTry part, String id) {
    return OperationFailure.throttled(
        PartGraph.AWAITING_READS,
        ("The cloud does not show the resource %s with ID %s."
                + " The cloud's responses may be stale, so the provider will check again")
            .formatted(part.key(), id),
        LOOK_AGAIN);
  }

  private static boolean gone(Throwable failure) {
    return CloudException.is(failure, Category.NOT_FOUND)
        || CloudException.is(failure, Category.ENDED);
  }

  // ---------------------------------------------------------------- outcomes

  private OperationFailure classify(Throwable failure, PartTry part, String address) {
    PartRequest request = part.request();
    boolean removal = request.verb() == PartRequest.Verb.DELETE;
    if (failure instanceof CloudException cloud) {
      boolean known = request.id() != null || outcomes.idOf(address).isPresent();
      if (!removal
          && known
          && cloud.failure().category() == Category.NOT_FOUND
          && outcomes.gone(address)) {
        outcomes.done(address);
        return OperationFailure.terminal(PartGraph.VANISHED, cloud.failure().message());
      }
      if (cloud.failure().category() == Category.TOKEN_USED && outcomes.gone(address)) {
        // No search finds what the token has created. The next incarnation gets another token.
        outcomes.done(address);
        return OperationFailure.terminal(
            PartGraph.VANISHED,
            "An earlier call created %s, which no longer exists".formatted(part.key()));
      }
      if (cloud.failure().category() == Category.ENDED) {
        outcomes.done(address);
      }
      OperationFailure ended =
          removal ? cloud.failure().asRemovalFailure() : cloud.failure().asFailure();
      return OperationFailure.findAwaited(cloud).map(ended::untilChangeOf).orElse(ended);
    }
    if (failure instanceof OperationFailure known) {
      if (removal && known.kind() == OperationFailure.Kind.TERMINAL) {
        return OperationFailure.throttled(
            known.reason(), known.getMessage(), Duration.ofSeconds(30));
      }
      return known;
    }
    // A defect of this program, for example an unexpected answer. Its text may hold anything.
    return OperationFailure.transientProblem(
        PartGraph.OUTCOME_UNKNOWN,
        ProductFault.report(
            request.verb().name().toLowerCase(java.util.Locale.ROOT) + " " + request.key(),
            failure,
            Logger.getLogger(PartOperations.class)::warn),
        failure);
  }

  private static OperationResult result(PartOutcome outcome, Optional<String> account) {
    ObjectNode result = Mapper.json().valueToTree(outcome);
    account.ifPresent(name -> result.put(AccountRecord.RESULT_FIELD, name));
    return OperationResult.of(result.toString());
  }

  private static PartRequest read(String json) {
    try {
      return Mapper.json().readValue(json, PartRequest.class);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("the request of a cloud resource operation is unreadable", e);
    }
  }
}
