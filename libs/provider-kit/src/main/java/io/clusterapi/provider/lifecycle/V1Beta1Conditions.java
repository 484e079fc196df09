package io.clusterapi.provider.lifecycle;

import io.clusterapi.model.conditions.ConditionCause;
import io.clusterapi.model.core.V1Beta1Condition;
import io.clusterapi.provider.boot.BootFailure;
import io.clusterapi.provider.boot.BootWatch;
import io.clusterapi.provider.lifecycle.InfraPoolController.Obstacle;
import io.clusterapi.provider.part.Parts;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Conditions with a severity, as the providers of the v1beta1 contract show them: Ready first, the
 * others by type. A condition that is True has neither severity nor reason.
 */
public final class V1Beta1Conditions {
  public static final String READY = "Ready";

  /** The severity of a condition that is False. */
  public enum Severity {
    Info,
    Warning,
    Error
  }

  private final List<V1Beta1Condition> conditions;
  private final Instant now;

  public V1Beta1Conditions(List<V1Beta1Condition> before, Instant now) {
    this.conditions = before == null ? new ArrayList<>() : new ArrayList<>(before);
    this.now = now;
  }

  /** The conditions of an object with one condition besides Ready, such as a pool. */
  public static List<V1Beta1Condition> ofObstacle(
      List<V1Beta1Condition> before, String type, Optional<Obstacle> obstacle, Instant now) {
    V1Beta1Conditions conditions = new V1Beta1Conditions(before, now);
    obstacle.ifPresentOrElse(
        found ->
            conditions.isFalse(
                type,
                found.failure() ? Severity.Warning : Severity.Info,
                found.reason(),
                found.message()),
        () -> conditions.isTrue(type));
    return conditions.summarize(List.of(type)).list();
  }

  public V1Beta1Conditions isTrue(String type) {
    return set(type, "True", null, null, null);
  }

  /** The same with a message, which may be null. */
  public V1Beta1Conditions isTrue(String type, String message) {
    return set(type, "True", null, null, message);
  }

  public V1Beta1Conditions isFalse(String type, Severity severity, String reason, String message) {
    return set(type, "False", severity.name(), reason, message);
  }

  /** Gives a cause to a condition that has just been set with a message. */
  public V1Beta1Conditions addCause(String type, ConditionCause.Code code, String subject) {
    conditions.stream()
        .filter(condition -> condition.type.equals(type))
        .forEach(condition ->
            condition.cause = new ConditionCause(code, subject, condition.message).toMap());
    return this;
  }

  /** Shows why the host's boot failed, for as long as the parts have such a reading. */
  public V1Beta1Conditions reportBoot(Parts parts) {
    return BootWatch.failure(parts)
        .map(message -> isFalse(BootWatch.CONDITION, Severity.Error, BootFailure.REASON, message))
        .orElseGet(() -> remove(BootWatch.CONDITION));
  }

  /** Shows {@link HostPlacement#warning} for as long as it applies. */
  public V1Beta1Conditions reportPlacement(HostRequest request, String zone) {
    return HostPlacement.warning(request, zone)
        .map(message ->
            isFalse(HostPlacement.CONDITION, Severity.Warning, HostPlacement.REASON, message))
        .orElseGet(() -> remove(HostPlacement.CONDITION));
  }

  public V1Beta1Conditions remove(String type) {
    conditions.removeIf(condition -> condition.type.equals(type));
    return this;
  }

  /**
   * Sets Ready to the worst of the named conditions, and to the first of equals. Ignores absent
   * ones.
   */
  public V1Beta1Conditions summarize(List<String> types) {
    V1Beta1Condition worst = null;
    for (String type : types) {
      for (V1Beta1Condition condition : conditions) {
        if (condition.type.equals(type)
            && !condition.status.equals("True")
            && (worst == null || rank(condition) > rank(worst))) {
          worst = condition;
        }
      }
    }
    return worst == null
        ? isTrue(READY)
        : set(READY, worst.status, worst.severity, worst.reason, worst.message);
  }

  /**
   * The same while the parts are being created, with the number of completed steps: upstream's "3
   * of 7 completed". A step is completed as a whole. Reporting progress within a step would change
   * the object, and the Cluster it belongs to, for each of forty parts.
   *
   * @param types as for {@link #summarize}
   * @param steps the types that are steps; absent ones are ignored
   */
  public V1Beta1Conditions summarize(List<String> types, List<String> steps) {
    summarize(types);
    List<V1Beta1Condition> counted =
        conditions.stream().filter(condition -> steps.contains(condition.type)).toList();
    long done = counted.stream().filter(condition -> condition.status.equals("True")).count();
    return conditions.stream()
        .filter(condition -> condition.type.equals(READY))
        .filter(ready -> Severity.Info.name().equals(ready.severity))
        .findFirst()
        .map(ready ->
            set(
                READY,
                ready.status,
                ready.severity,
                ready.reason,
                "%d of %d completed%s"
                    .formatted(
                        done, counted.size(), ready.message == null ? "" : ", " + ready.message)))
        .orElse(this);
  }

  public List<V1Beta1Condition> list() {
    conditions.sort(
        Comparator.comparing((V1Beta1Condition condition) -> !condition.type.equals(READY))
            .thenComparing(condition -> condition.type));
    return conditions;
  }

  private static int rank(V1Beta1Condition condition) {
    return condition.severity == null ? 0 : Severity.valueOf(condition.severity).ordinal();
  }

  private V1Beta1Conditions set(
      String type, String status, String severity, String reason, String message) {
    V1Beta1Condition condition = new V1Beta1Condition();
    condition.type = type;
    condition.status = status;
    condition.severity = severity;
    condition.reason = reason;
    condition.message = message == null || message.isEmpty() ? null : message;
    condition.lastTransitionTime = now.truncatedTo(ChronoUnit.SECONDS).toString();
    for (int i = 0; i < conditions.size(); i++) {
      V1Beta1Condition before = conditions.get(i);
      if (before.type.equals(type)) {
        if (before.status.equals(status)) {
          condition.lastTransitionTime = before.lastTransitionTime;
        }
        conditions.set(i, condition);
        return this;
      }
    }
    conditions.add(condition);
    return this;
  }
}
