package io.clusterapi.loop.plan;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.clusterapi.events.ClusterDesired;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.runtime.InPlaceMarks;
import io.clusterapi.planning.ChildNames;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The extension that updates a cluster's Machines in place, as planners see it. */
public final class InPlaceUpdater {
  /** A plan calls no extension. It adds this to the reasons of a replacement. */
  public static final String IN_PLANS = "unless the extension updates it in place";

  /** The reason of a question that is repeated because the extension is still deciding. */
  public static final String DECIDING = "WaitingForRolloutDecision";

  /** The reason of a question that is repeated because no possible operation is allowed. */
  public static final String BLOCKED = "RolloutBlocked";

  /** How long an extension's response holds, unless it has {@code retryAfterSeconds}. */
  public static final Duration VALIDITY = Duration.ofMinutes(5);

  /** Why no extension can update a Machine whose instance was adopted after a restore. */
  public static final String ADOPTED =
      "the instance was adopted after a restore, so the specs that it was created from are unknown";

  private InPlaceUpdater() {}

  /** The result of an operation that has updated a Machine. */
  public record Completion(boolean dirty) {}

  /**
   * The result of an operation that asks whether a change can be made in place. It always permits
   * an update or a replacement. While the extension permits neither, the operation is retried.
   *
   * @param obstacle why Machines must be replaced; empty if they need not
   * @param keepsAvailability whether a Machine stays available during its update
   * @param expiresAt in epoch milliseconds; 0 if the verdict does not expire
   */
  public record Verdict(String obstacle, boolean keepsAvailability, long expiresAt) {
    public Verdict(String obstacle) {
      this(obstacle, false, 0);
    }

    /** Empty until the operation has succeeded. */
    public static Optional<Verdict> of(Operation question) {
      return question
          .state()
          .flatMap(OperationState::result)
          .map(result -> read(result, Verdict.class));
    }

    public boolean allows() {
      return obstacle.isEmpty();
    }

    public String toJson() {
      return Mapper.valueToTree(this).toString();
    }
  }

  public static boolean exists(ClusterSnapshot snapshot) {
    return !name(snapshot).isEmpty();
  }

  /**
   * An operation that calls the extension. Its type names the extension, which so fills only its
   * own share of the running operations. A change of the ExtensionConfig makes it a new operation.
   */
  public static Operation call(PlanningScope<?, ?> scope, String type, String... inputs) {
    String name = name(scope.snapshot());
    return scope.operation(
        type + ":" + name.replaceFirst("/.*", ""),
        ChildNames.token(name, String.join("/", inputs)));
  }

  /** Forgets the calls of a type, except those that are still wanted. */
  public static void forgetOthers(PlanningScope<?, ?> scope, String type, List<Operation> wanted) {
    scope.operations().stream()
        .filter(call -> call.type().startsWith(type + ":"))
        .filter(call -> wanted.stream().noneMatch(kept -> kept.id().equals(call.id())))
        .forEach(Operation::forget);
  }

  /**
   * The verdict on which a rollout may act. An expired one is forgotten, so that the next plan asks
   * again. No timer does that: a rollout that takes no step calls nobody.
   */
  public static Optional<Verdict> takeVerdict(Operation question, PlanningScope<?, ?> scope) {
    Optional<Verdict> verdict = Verdict.of(question);
    long expiresAt = verdict.map(Verdict::expiresAt).orElse(0L);
    if (expiresAt != 0 && expiresAt <= scope.now().toEpochMilli()) {
      question.forget();
      scope.wakeAfter(Duration.ofSeconds(1));
      return Optional.empty();
    }
    return verdict;
  }

  public static boolean isBlocked(Operation question) {
    return hasReason(question, BLOCKED);
  }

  /** Gives a True condition RollingOut the reason for which an extension holds the rollout. */
  public static void showReason(Condition rollingOut, List<Operation> questions) {
    if (!Conditions.TRUE.equals(rollingOut.getStatus())) {
      return;
    }
    if (questions.stream().anyMatch(question -> hasReason(question, DECIDING))) {
      rollingOut.setReason(DECIDING);
    } else if (questions.stream().anyMatch(InPlaceUpdater::isBlocked)) {
      rollingOut.setReason(BLOCKED);
    }
  }

  private static boolean hasReason(Operation question, String reason) {
    return question.isUnderWay()
        && question
            .state()
            .flatMap(OperationState::problem)
            .filter(problem -> problem.reason().equals(reason))
            .isPresent();
  }

  /** The line of the condition RollingOut about a question; empty if it allows the update. */
  public static Optional<String> describe(Operation question) {
    if (isBlocked(question)) {
      return Optional.of(question.describe("The rollout is blocked"));
    }
    Optional<Verdict> verdict = Verdict.of(question);
    return verdict.isEmpty()
        ? Optional.of(
            question.describe(
                "Asking the runtime extension whether the change can be made in place"))
        : verdict
            .filter(known -> !known.allows())
            .map(known -> "Not updated in place: " + known.obstacle());
  }

  /** Reads the request or the result of an operation. */
  public static <T> T read(String json, Class<T> type) {
    try {
      return Mapper.json().readValue(json, type);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("a stored " + type.getSimpleName() + " is unreadable", e);
    }
  }

  private static String name(ClusterSnapshot snapshot) {
    return snapshot
        .view(ClusterDesired.class)
        .map(cluster -> cluster.getMeta().getAnnotations().get(InPlaceMarks.UPDATER))
        .orElse("");
  }
}
