package io.clusterapi.model.waiting;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.conditions.Fault;
import io.clusterapi.model.conditions.Referenced;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A failure that a Machine or a provider's object reports. Reasons and severities decide, and
 * messages never do.
 */
record Trouble(Cause cause, JsonNode object, Reported condition) {
  private static final Map<String, Cause> BY_REASON = new HashMap<>();

  static {
    enter(Cause.CredentialsRefused, "CredentialsRefused", "Unauthorized", "CredentialsNotFound");
    enter(Cause.QuotaExceeded, "QuotaExceeded");
    enter(Cause.NoCapacity, "InsufficientCapacity", "PoolExhausted");
    enter(
        Cause.RequestRefused,
        "InvalidRequest",
        "NotSupported",
        "NotPermitted",
        "ImageMissing",
        "ImagePullFailed",
        "PublishedPortTaken");
    enter(
        Cause.ProviderFault,
        "ControlledByOther",
        "EngineNotSupported",
        "HostNotTakenOver",
        "KindNotInstalled",
        "KindNotUsable",
        "LoadBalancerExited",
        "LoadBalancerUnreachable",
        "RemainsNotAdopted");
    enter(Cause.BootstrapFailed, "BootstrapFailed");
    enter(Cause.HostStopped, "InstanceStopped", "ContainerStopped");
    enter(
        Cause.HostGone,
        "InstanceTerminated",
        "Vanished",
        "MachineNotFound",
        "NotFoundByBIOSUUID",
        Referenced.DELETED);
    enter(Cause.KindNotServed, Fault.KIND_NOT_SERVED);
    enter(Cause.ObjectMissing, "TemplateDoesNotExist", "WaitingForTemplate");
    enter(Cause.PlanningFails, "InternalError");
    enter(
        Cause.CloudCallFails,
        "AlreadyExists",
        "CredentialsUnavailable",
        "DependencyViolation",
        "NotFound",
        "NotYetPossible",
        "OutcomeUnknown",
        "PoolNotReady",
        "RefusedByHost",
        "Throttled",
        "VCenterUnreachable");
  }

  /** These are no failures of an object that is being deleted. */
  private static final Set<Cause> ENDS =
      EnumSet.of(Cause.HostGone, Cause.HostStopped, Cause.BootstrapFailed, Cause.ObjectMissing);

  /** A lasting failure comes before one that may pass, and a known reason before any other. */
  static final Comparator<Trouble> WORST_FIRST =
      Comparator.comparing((Trouble one) -> !one.lasts())
          .thenComparing(one -> !BY_REASON.containsKey(one.condition.reason()));

  private static void enter(Cause cause, String... reasons) {
    Stream.of(reasons).forEach(reason -> BY_REASON.put(reason, cause));
  }

  /** The worst failure of a provider's object. */
  static Optional<Trouble> of(JsonNode object) {
    return among(object, Reported.all(object));
  }

  /** The worst failure among these conditions and the object's older fields for failures. */
  static Optional<Trouble> among(JsonNode object, Stream<Reported> conditions) {
    Stream<Reported> ofFields =
        Stream.of(object.path("status"), object.at("/status/deprecated/v1beta1"))
            .filter(status -> !status.path("failureMessage").asText("").isEmpty())
            .map(
                status ->
                    new Reported(
                        "",
                        Conditions.FALSE,
                        status.path("failureReason").asText("Failed"),
                        "Error",
                        status.path("failureMessage").asText(),
                        ""));
    return Stream.concat(conditions.filter(Reported::isUnmet), ofFields)
        .flatMap(one -> classify(one).map(cause -> new Trouble(cause, object, one)).stream())
        .filter(one -> !Facts.isDeleting(object) || !one.isEnd())
        .min(WORST_FIRST);
  }

  private static Optional<Cause> classify(Reported condition) {
    String reason = condition.reason();
    Cause known = BY_REASON.get(reason);
    if (condition.severity().equals("Error") && (known == null || known == Cause.CloudCallFails)) {
      return Optional.of(Cause.ProviderFault);
    }
    // A new name takes minutes to resolve, and AWS' provider calls that wait a warning.
    boolean fails =
        (condition.severity().equals("Warning") && !reason.equals("WaitForDNSNameResolve"))
            || (reason.endsWith("Failed") && condition.status().equals(Conditions.FALSE));
    return Optional.ofNullable(known == null && fails ? Cause.CloudCallFails : known);
  }

  boolean lasts() {
    return cause.need() == Need.Repair;
  }

  boolean isEnd() {
    return ENDS.contains(cause);
  }

  /**
   * @param subject the Machine of the failing object, or that object itself
   * @param who names the subject, and counts those that fail alike
   */
  Wait toWait(JsonNode subject, String who, Facts facts) {
    String look = Facts.kubectl("describe", object);
    boolean machine = Facts.kind(subject).equals("Machine");
    String replace = machine ? Facts.kubectl("delete", subject) : look;
    Wait wait =
        switch (cause) {
          case CredentialsRefused ->
              Wait.of(cause, "The provider has no working credentials for " + who)
                  .then(
                      "Correct the credentials or their rights. This shows which identity is in use",
                      facts
                          .infrastructure()
                          .map(one -> Facts.kubectl("describe", one))
                          .orElse(look));
          case QuotaExceeded ->
              Wait.of(cause, "A quota of the cloud stops " + who)
                  .then("Raise the quota, or free some of it. The provider tries again", look);
          case NoCapacity ->
              Wait.of(cause, "There is no capacity for " + who)
                  .then(
                      "Wait for capacity, or choose another machine type, failure domain or pool",
                      facts.editSourceOf(subject));
          case RequestRefused ->
              Wait.of(cause, "The provider cannot make " + who + " as it is declared")
                  .then(
                      machine
                          ? "Copy the machine template, correct the copy, and name it here"
                          : "Correct the field that the message names",
                      facts.editSourceOf(subject));
          case BootstrapFailed ->
              adviseOnBootstrap(
                  Wait.of(cause, "The bootstrap of " + who + " has failed"),
                  subject,
                  replace,
                  facts);
          case HostStopped ->
              Wait.of(cause, "The host of " + who + " is stopped")
                  .then("Start the host in the cloud, or delete the Machine", replace);
          case HostGone ->
              machine
                  ? Wait.of(cause, "The host of " + who + " is gone")
                      .then("To have it replaced, delete the Machine", replace)
                  : Wait.of(cause, "A part of " + who + " is gone").then("See which", look);
          case KindNotServed ->
              Wait.of(cause, "No provider serves a kind that " + who + " names")
                  .then("Run that provider, or name another kind", facts.editSourceOf(subject));
          case ObjectMissing ->
              Wait.of(cause, who + " needs an object that does not exist")
                  .then("Create that object, or name another", facts.editSourceOf(subject));
          case PlanningFails ->
              Wait.of(cause, "A service fails to plan " + who)
                  .then("Read the log of the service that owns this object", look);
          case CloudCallFails ->
              Wait.of(cause, "The provider tries a call for " + who + " again")
                  .then("If this lasts, remove the cause that the object names", look);
          default ->
              Wait.of(cause, "The provider reports a fault of " + who)
                  .then("Remove the cause that the object names", look);
        };
    return wait.about(subject).detail(condition.withReason()).since(condition.since());
  }

  /** kubeadm blames the kubelet when an API server cannot start. */
  private static Wait adviseOnBootstrap(Wait wait, JsonNode subject, String replace, Facts facts) {
    if (!MachineWaits.isControlPlane(subject)) {
      return wait.then("Correct the step that failed, then delete the Machine", replace);
    }
    Wait advised =
        wait.then(
            "If kubeadm has timed out, read the API server's log in /var/log/pods on the host."
                + " Correct the cause, then delete the Machine. Leave its host alone: it may be a member of etcd",
            replace);
    String running =
        facts.controlPlane().map(plane -> plane.at("/status/version").asText()).orElse("");
    return running.isEmpty() || running.equals(subject.at("/spec/version").asText())
        ? advised
        : advised.then(
            "To give up the upgrade instead, look at this plan",
            facts.clusterctl("upgrade undo") + " --dry-run");
  }

  Wait toWait(Facts facts) {
    return toWait(object, Facts.title(object), facts);
  }
}
