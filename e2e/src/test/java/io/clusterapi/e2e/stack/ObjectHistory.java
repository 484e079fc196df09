package io.clusterapi.e2e.stack;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.model.operations.Protection;
import io.clusterapi.model.usage.Usage;
import io.clusterapi.model.usage.UsageMarks;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** The facts of one object that can explain a destruction, and when they changed. */
final class ObjectHistory {
  /**
   * @param deleting whether its deletion has begun, and can no longer be canceled
   * @param owners the UIDs of its owners, except a Cluster
   * @param edits how often the API has changed its spec
   * @param instance the provider ID of a Machine
   * @param release the namespace and name of the Helm release of a HelmReleaseProxy
   */
  record State(
      boolean exists,
      boolean isProtected,
      boolean deleting,
      boolean allowed,
      boolean ofTopology,
      List<String> owners,
      int edits,
      String instance,
      String release,
      String chart,
      boolean deployed) {}

  private record Step(Instant at, State state) {}

  private final String kind;
  private final String namespace;
  private final String name;
  private final List<Step> steps = new ArrayList<>();
  private String cluster = "";
  private long generation;
  private int edits;

  ObjectHistory(String kind, String namespace, String name) {
    this.kind = kind;
    this.namespace = namespace;
    this.name = name;
  }

  /**
   * @param member the name of its Cluster; empty for none
   * @param requested whether a client of the API has made the change
   */
  void add(Instant at, JsonNode object, String member, boolean requested, boolean gone) {
    JsonNode metadata = object.path("metadata");
    JsonNode spec = object.path("spec");
    long next = metadata.path("generation").asLong();
    boolean deleted = metadata.has("deletionTimestamp");
    // A planner writes a HelmReleaseProxy for its HelmChartProxy.
    if (!steps.isEmpty() && next != generation && !deleted && (requested || isRelease())) {
      edits++;
    }
    generation = next;
    cluster = member.isEmpty() ? cluster : member;
    State state =
        new State(
            !gone,
            Protection.isOn(object),
            gone || (deleted && !metadata.path("annotations").has(UsageMarks.USED_BY)),
            Usage.isDeletionAllowed(object),
            Usage.isOfTopology(object),
            metadata
                .path("ownerReferences")
                .valueStream()
                .filter(owner -> !owner.path("kind").asText().equals("Cluster"))
                .map(owner -> owner.path("uid").asText())
                .toList(),
            edits,
            kind.equals("Machine") ? spec.path("providerID").asText() : "",
            isRelease()
                ? spec.path("namespace").asText() + "/" + spec.path("releaseName").asText()
                : "",
            spec.path("chartName").asText(),
            isRelease() && object.at("/status/status").asText().equals("deployed"));
    if (steps.isEmpty() || !latest().equals(state)) {
      steps.add(new Step(at, state));
    }
  }

  String kind() {
    return kind;
  }

  String namespace() {
    return namespace;
  }

  String cluster() {
    return cluster;
  }

  boolean isRelease() {
    return kind.equals("HelmReleaseProxy");
  }

  State latest() {
    return steps.getLast().state();
  }

  /** The states until a time, oldest first. */
  List<State> until(Instant time) {
    return steps.stream().filter(step -> !step.at().isAfter(time)).map(Step::state).toList();
  }

  /** Empty before its creation. */
  Optional<State> at(Instant time) {
    return until(time).stream().reduce((_, later) -> later);
  }

  /** Since when a fact has held without a break. Empty if it does not hold at that time. */
  Optional<Instant> findStart(Predicate<State> fact, Instant time) {
    Optional<Instant> start = Optional.empty();
    for (Step step : steps) {
      if (!step.at().isAfter(time)) {
        start = fact.test(step.state()) ? start.or(() -> Optional.of(step.at())) : Optional.empty();
      }
    }
    return start;
  }

  /** Whether the spec was edited after the first time, and until the second. */
  boolean wasEdited(Instant after, Instant until) {
    return at(until).map(State::edits).orElse(0) > at(after).map(State::edits).orElse(0);
  }

  @Override
  public String toString() {
    return kind + " " + namespace + "/" + name;
  }
}
