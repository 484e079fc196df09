package io.clusterapi.model.waiting;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.model.conditions.Conditions;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A failure that a Machine or a provider's object reports. Reasons and severities decide, and
 * messages never do.
 */
record Trouble(Cause cause, JsonNode object, Reported condition) {
  /** These say only that something has failed. */
  private static final Set<Cause> GENERAL = EnumSet.of(Cause.CloudCallFails, Cause.ProviderFault);

  /** These are no failures of an object that is being deleted. */
  private static final Set<Cause> ENDS =
      EnumSet.of(Cause.HostGone, Cause.HostStopped, Cause.BootstrapFailed, Cause.ObjectMissing);

  /** A lasting failure comes first, then an exact cause, then a condition with a known reason. */
  static final Comparator<Trouble> WORST_FIRST =
      Comparator.comparing((Trouble one) -> !one.lasts())
          .thenComparing(one -> one.cause != Cause.CloudAccountMismatch)
          .thenComparing(one -> GENERAL.contains(one.cause))
          .thenComparing(
              one -> one.condition.type().isEmpty() || one.condition.cause() != one.cause);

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
    Cause listed = condition.cause();
    String severity = condition.severity();
    if (listed.isFailureOfProvider() && listed != Cause.CloudCallFails) {
      // A provider may delete a part on purpose, such as a bastion that is no longer wanted.
      return Optional.of(listed)
          .filter(any -> listed != Cause.HostGone || !severity.equals("Info"));
    }
    if (severity.equals("Error")) {
      return Optional.of(Cause.ProviderFault);
    }
    boolean fails =
        switch (listed) {
          case CloudCallFails -> true;
          // AWS' provider calls the wait for a new name a warning. MachineWaits tells the others.
          case CloudAtWork, NodeLost, Unhealthy -> false;
          default ->
              severity.equals("Warning")
                  || ReasonCatalog.isFault(condition.status(), condition.reason());
        };
    return fails ? Optional.of(Cause.CloudCallFails) : Optional.empty();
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
          case CloudAccountMismatch ->
              Wait.of(cause, "The provider reaches a cloud account without the resources of " + who)
                  .then(
                      "Correct the credentials or the endpoint. The machines may still run, so do not restore or replace them. This shows which identity is in use",
                      look);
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
