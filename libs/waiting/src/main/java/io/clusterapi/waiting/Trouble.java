package io.clusterapi.waiting;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.model.Groups;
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
            .map(status ->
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
      return Optional.of(listed).filter(_ -> listed != Cause.HostGone || !severity.equals("Info"));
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
    LastResorts resorts = new LastResorts(facts);
    Wait wait =
        switch (cause) {
          case CredentialsRefused ->
              Wait.of(cause, "The provider has no working credentials for " + who)
                  .look(
                      "Correct the credentials or their permissions. To see which identity is in"
                          + " use",
                      facts
                          .infrastructure()
                          .map(one -> Facts.kubectl("describe", one))
                          .orElse(look));
          case CloudAccountMismatch ->
              Wait.of(
                      cause,
                      "The provider is using a cloud account that does not contain the resources of "
                          + who)
                  .look(
                      "Correct the credentials or the endpoint. The machines may still be running,"
                          + " so do not restore or replace them. To see which identity is in use",
                      look);
          case QuotaExceeded ->
              Wait.of(cause, "A cloud quota is blocking " + who)
                  .look(
                      "Raise the quota, or free some of it. The provider retries automatically",
                      look);
          case NoCapacity ->
              Wait.of(cause, "There is no capacity for " + who)
                  .fix(Fix.ChooseOtherCapacity, facts.editSourceOf(subject));
          case RequestRefused ->
              Wait.of(cause, "The provider cannot create " + who + " as specified")
                  .fix(chooseCorrection(subject, facts), facts.editSourceOf(subject));
          case BootstrapFailed ->
              adviseOnBootstrap(
                  Wait.of(cause, "The bootstrap of " + who + " has failed"), subject, facts);
          case HostStopped -> {
            Wait stopped =
                Wait.of(cause, "The instance of " + who + " is stopped")
                    .look("Start the instance in the cloud. To identify the instance", look);
            yield machine
                ? resorts.offerDeletionIfLasting(
                    stopped,
                    condition,
                    subject,
                    "If the instance cannot be started, delete the Machine")
                : stopped;
          }
          case HostGone ->
              machine
                  ? resorts.offerDeletion(
                      Wait.of(cause, "The instance of " + who + " is gone"),
                      subject,
                      "To replace the lost instance, delete the Machine")
                  : Wait.of(cause, "A cloud resource of " + who + " is gone")
                      .look("To identify the resource", look);
          case KindNotServed ->
              Wait.of(cause, "No provider serves a kind that " + who + " references")
                  .fix(Fix.ReferenceServedKind, facts.editSourceOf(subject));
          case ObjectMissing ->
              Wait.of(cause, who + " needs an object that does not exist")
                  .fix(Fix.ReferenceExistingObject, facts.editSourceOf(subject));
          case PlanningFails ->
              Wait.of(cause, "A controller fails to reconcile " + who)
                  .look("Read the log of the service that owns this object", look);
          case CloudCallFails ->
              Wait.of(cause, "The provider is retrying a failed call for " + who)
                  .look("If this persists, fix the cause shown in the object's status", look);
          default ->
              Wait.of(cause, "The provider reports a failure of " + who)
                  .look("Fix the cause shown in the object's status", look);
        };
    return wait.about(subject).detail(condition.withReason()).since(condition.since());
  }

  private static Fix chooseCorrection(JsonNode subject, Facts facts) {
    if (facts.isOfTopology(subject)) {
      return Fix.CorrectVariable;
    }
    return Facts.kind(subject).equals("Machine")
            && !subject.at("/metadata/labels").has(Groups.POOL_NAME_LABEL)
        ? Fix.CorrectTemplate
        : Fix.CorrectField;
  }

  /** kubeadm blames the kubelet when an API server cannot start. */
  private static Wait adviseOnBootstrap(Wait wait, JsonNode subject, Facts facts) {
    if (!Facts.kind(subject).equals("Machine")) {
      return wait.look(
          "Correct the bootstrap step that failed", Facts.kubectl("describe", subject));
    }
    LastResorts resorts = new LastResorts(facts);
    if (!MachineWaits.isControlPlane(subject)) {
      return resorts.offerDeletion(
          wait, subject, "Correct the bootstrap step that failed, then delete the Machine");
    }
    Wait advised =
        resorts.offerDeletion(
            wait,
            subject,
            "If kubeadm has timed out, read the API server's log in /var/log/pods on the instance."
                + " Correct the cause, then delete the Machine. Do not delete the instance"
                + " directly: it may be an etcd member");
    String running =
        facts.controlPlane().map(plane -> plane.at("/status/version").asText()).orElse("");
    return running.isEmpty() || running.equals(subject.at("/spec/version").asText())
        ? advised
        : advised.look(
            "To roll back the upgrade instead, review this plan",
            facts.clusterctl("upgrade undo") + " --dry-run");
  }

  Wait toWait(Facts facts) {
    return toWait(object, Facts.title(object), facts);
  }
}
