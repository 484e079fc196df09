package io.clusterapi.loop.plan;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.clusterapi.events.ClusterDesired;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.feature.Features;
import io.clusterapi.model.runtime.InPlaceMarks;
import io.clusterapi.planning.ChildNames;
import java.util.List;
import java.util.Optional;

/** The extension that updates a cluster's Machines in place, as planners see it. */
public final class InPlaceUpdater {
  /** A plan calls no extension. It adds this to the reasons of a replacement. */
  public static final String IN_PLANS = "unless the extension updates it in place";

  private InPlaceUpdater() {}

  /**
   * The result of an operation that asks whether a change can be made in place.
   *
   * @param obstacle why Machines must be replaced; empty if they need not
   */
  public record Verdict(String obstacle) {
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
    return snapshot.featureLevel() >= Features.IN_PLACE_UPDATES.level()
        && !name(snapshot).isEmpty();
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

  /** The line of the condition RollingOut about a question; empty if it allows the update. */
  public static Optional<String> describe(Operation question) {
    Optional<Verdict> verdict = Verdict.of(question);
    return verdict.isEmpty()
        ? Optional.of(question.describe("Asking whether the change can be made in place"))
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
