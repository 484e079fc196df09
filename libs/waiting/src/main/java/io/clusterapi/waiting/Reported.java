package io.clusterapi.waiting;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.clusterapi.model.conditions.ConditionCause;
import io.clusterapi.model.conditions.Conditions;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** One condition of any object, also in a provider's older form. Absent texts are empty. */
record Reported(
    String type,
    String status,
    String reason,
    String severity,
    String message,
    String since,
    JsonNode source) {
  /** Ordinary steps whose cause depends on the object, so that the catalog names none. */
  private static final Set<String> ROUTINE =
      Set.of(
          "",
          "APIServerNotReady",
          "Adopting",
          "Cloning",
          "Creating",
          "Deleting",
          "DeletionCompleted",
          "InProgress",
          "NotDeleting",
          "NotReady",
          "NotYetReported",
          "ObjectDoesNotExist",
          "Provisioning",
          "ReadyUnknown",
          "Updating",
          "WaitingForBootstrapData",
          "WaitingForClusterInfrastructure",
          "WaitingForClusterInfrastructureReady",
          "WaitingForEKSControlPlane",
          "WaitingForFailureDomainStatus",
          "WaitingForKubeconfig");

  /** A report that is no stored condition, and so has no cause. */
  Reported(
      String type, String status, String reason, String severity, String message, String since) {
    this(type, status, reason, severity, message, since, MissingNode.getInstance());
  }

  static Stream<Reported> all(JsonNode object) {
    return object.at("/status/conditions").valueStream().map(Reported::read);
  }

  /** The condition. All its texts but the type are empty if the object lacks it. */
  static Reported of(JsonNode object, String type) {
    return all(object)
        .filter(condition -> condition.type.equals(type))
        .findFirst()
        .orElseGet(() -> new Reported(type, "", "", "", "", ""));
  }

  /** The condition, if the object has it and it is not True. */
  static Optional<Reported> unmet(JsonNode object, String type) {
    return Optional.of(of(object, type)).filter(Reported::isUnmet);
  }

  private static Reported read(JsonNode condition) {
    return new Reported(
        condition.path("type").asText(""),
        condition.path("status").asText(""),
        condition.path("reason").asText(""),
        condition.path("severity").asText(""),
        condition.path("message").asText(""),
        condition.path("lastTransitionTime").asText(""),
        condition);
  }

  Cause cause() {
    return ReasonCatalog.causeOf(reason);
  }

  /** Whether the reason is known as a step that ends by itself. A new reason is not. */
  boolean isRoutine() {
    return cause().need() == Need.Time || ROUTINE.contains(reason);
  }

  boolean beganBefore(Instant time) {
    try {
      return Instant.parse(since).isBefore(time);
    } catch (DateTimeException _) {
      return false;
    }
  }

  boolean isTrue() {
    return status.equals(Conditions.TRUE);
  }

  boolean isUnmet() {
    return !status.isEmpty() && !isTrue();
  }

  /** A summary is a nested list of other conditions. Its first innermost item is the cause. */
  String sentence() {
    if (!message.startsWith("*")) {
      return message.replaceAll("(?<!:)\n\\s*\\* ", "; ").replaceAll("\n\\s*\\* ", " ");
    }
    return message
        .lines()
        .map(line -> line.strip().replaceFirst("^\\* *", ""))
        .filter(line -> !line.isEmpty() && !line.endsWith(":"))
        .findFirst()
        .orElse("");
  }

  /** The sentence after its reason, which is the word that manuals and searches know. */
  String withReason() {
    return message.isEmpty() || reason.isEmpty() ? reason + sentence() : reason + ": " + sentence();
  }

  /** The condition's field {@code cause}, if it has this code. */
  Optional<ConditionCause> find(ConditionCause.Code code) {
    return ConditionCause.find(source, code);
  }

  boolean has(ConditionCause.Code code) {
    return find(code).isPresent();
  }
}
