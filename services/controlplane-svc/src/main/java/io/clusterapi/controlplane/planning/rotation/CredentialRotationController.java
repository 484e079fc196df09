package io.clusterapi.controlplane.planning.rotation;

import io.clusterapi.controlplane.pki.CertificatePurpose;
import io.clusterapi.controlplane.pki.RotationKeys;
import io.clusterapi.controlplane.planning.cluster.Metadata;
import io.clusterapi.controlplane.planning.state.RotationMemory;
import io.clusterapi.controlplane.planning.state.RotationMemory.Phase;
import io.clusterapi.controlplane.planning.state.RotationMemory.Step;
import io.clusterapi.controlplane.planning.state.Rotations;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.Controller;
import io.clusterapi.loop.plan.Effect;
import io.clusterapi.loop.plan.Operation;
import io.clusterapi.loop.plan.ResourcePlan;
import io.clusterapi.model.operations.CredentialRotation;
import io.clusterapi.model.operations.CredentialRotationSpec;
import io.clusterapi.model.operations.CredentialRotationStatus;
import io.clusterapi.model.operations.Progress;
import io.clusterapi.model.order.Order;
import io.clusterapi.model.order.Orders;
import io.clusterapi.planning.Note;
import io.fabric8.kubernetes.api.model.Secret;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/** Takes a rotation from phase to phase (ADR 0063). {@link RotationSteps} plans each phase. */
public final class CredentialRotationController implements Controller<CredentialRotation> {
  private static final String FINALIZER = "operations.clusterapi.io/rotation";

  /**
   * Only the status has this phase. The memory has Abandoned, which release 0.4 can read and also
   * takes as final.
   */
  private static final String REFUSED = "Refused";

  @Override
  public Class<CredentialRotation> type() {
    return CredentialRotation.class;
  }

  @Override
  public boolean isAffectedBy(CredentialRotation rotation, Object change) {
    return rotation.getStatus() == null || rotation.getStatus().finishedAt == null;
  }

  @Override
  public ResourcePlan<CredentialRotation> plan(
      CredentialRotation rotation, ClusterSnapshot snapshot) {
    if (rotation.getStatus() == null) {
      rotation.setStatus(new CredentialRotationStatus());
    }
    RotationScope scope = new RotationScope(rotation, snapshot);
    // No object is planned again because of its own change, so a new step begins in this plan.
    RotationMemory planned;
    do {
      planned = scope.memory();
      advance(scope);
    } while (!scope.memory().equals(planned));
    CredentialRotationStatus status = rotation.getStatus();
    status.phase = isRefused(scope) ? REFUSED : planned.phase().name();
    status.step = planned.phase().isRunning() ? planned.step().name() : null;
    if (planned.phase().isFinal() && status.finishedAt == null) {
      status.finishedAt = scope.now().truncatedTo(ChronoUnit.SECONDS).toString();
    }
    // A deletion waits: only this object has the keys for the way on and the way back.
    Metadata.setFinalizer(rotation, FINALIZER, planned.phase().isRunning());
    return scope.build();
  }

  private static void advance(RotationScope scope) {
    Phase phase = scope.memory().phase();
    if (phase.isFinal()) {
      finish(scope);
    } else if (phase == Phase.Checking) {
      check(scope);
    } else if (RotationChecks.findLoss(scope).isPresent()) {
      scope.enter(Phase.Abandoned, "The Cluster is gone or is being deleted");
    } else if (scope.findControlPlane().isEmpty()) {
      scope.reportWaiting("Waiting for the Cluster's KubeadmControlPlane");
    } else {
      RotationChecks.findHalt(scope).ifPresentOrElse(halt -> halt(halt, scope), () -> run(scope));
    }
  }

  private static void halt(String why, RotationScope scope) {
    scope.operations().stream().filter(Operation::isUnderWay).forEach(Operation::forget);
    scope.reportWaiting(why);
  }

  private static void check(RotationScope scope) {
    if (scope.goal().equals(CredentialRotationSpec.UNDO) || Metadata.isDeleting(scope.object())) {
      scope.enter(Phase.Undone, "The rotation had not begun");
      return;
    }
    Optional<Order.Objection> objection = RotationChecks.findObjection(scope);
    if (objection.isPresent()) {
      stop(objection.get(), scope);
      return;
    }
    bind(scope);
    RotationChecks.findHalt(scope)
        .or(() -> RotationChecks.findUnsettled(scope))
        .ifPresentOrElse(
            scope::reportWaiting,
            () ->
                scope.enter(
                    Phase.Trust,
                    "The Cluster starts trusting the new credentials in addition to the old ones"));
  }

  private static void bind(RotationScope scope) {
    scope.remember(scope.memory().withClusterUid(scope.cluster().uid()));
  }

  private static void stop(Order.Objection objection, RotationScope scope) {
    if (objection.isFinal()) {
      Progress refusal = RotationChecks.order(scope).refuse(objection.progress());
      scope.enter(Phase.Abandoned, refusal.message());
      scope.object().getStatus().phase = REFUSED;
      scope.report(refusal);
      return;
    }
    scope.report(objection.progress());
    objection.until().ifPresent(scope::wakeAt);
    if (Orders.reportsHold(scope.object().getStatus())) {
      bind(scope);
    }
  }

  private static boolean isRefused(RotationScope scope) {
    return scope.memory().phase() == Phase.Abandoned
        && REFUSED.equals(scope.object().getStatus().phase);
  }

  private static void run(RotationScope scope) {
    RotationMemory memory = scope.memory();
    Phase phase = memory.phase();
    if (scope.goal().equals(CredentialRotationSpec.UNDO)
        && (phase == Phase.Trust || phase == Phase.Switch)) {
      undo(scope);
    } else if (memory.step() == Step.Secrets) {
      RotationSteps.plan(scope);
    } else if (memory.restores() != scope.controlPlaneMemory().restores().size()) {
      RotationSteps.resumeAfterRestore(scope);
    } else if (RotationChecks.findChangedSecret(scope).isPresent()) {
      repair(RotationChecks.findChangedSecret(scope).orElseThrow(), scope);
    } else if (memory.step() == Step.Done) {
      leave(scope);
    } else {
      RotationSteps.plan(scope);
    }
  }

  private static void undo(RotationScope scope) {
    boolean unwritten =
        scope.findSecret(RotationKeys.secretName(scope.uid())).isEmpty()
            && scope.memory().written().isEmpty();
    if (unwritten) {
      scope.enter(Phase.Undone, "The rotation is undone; it had not changed any Secret yet");
    } else if (scope.memory().phase() == Phase.Trust) {
      scope.enter(
          Phase.DropNew,
          "The rotation is being undone: the Cluster stops trusting the new credentials");
    } else {
      scope.enter(
          Phase.SwitchBack,
          "The Cluster is switching back to signing certificates and tokens with the old keys");
    }
  }

  /**
   * Writing it again at once would fight the tool that changed it, and replace Machines for ever.
   */
  private static void repair(String secret, RotationScope scope) {
    if (scope.findSecret(secret).isEmpty()) {
      scope.enter(
          scope.memory().phase(),
          "Restarting the current phase of the rotation, because Secret "
              + secret
              + " was deleted");
      return;
    }
    scope.remember(scope.memory().withSince(null).withStep(Step.Clients));
    scope.report(
        Progress.stalled(
            "SecretChanged",
            ("Another client has changed Secret %s during the rotation."
                    + " Stop that client from writing the Secret, and delete the Secret; the rotation then recreates it")
                .formatted(secret)));
  }

  private static void leave(RotationScope scope) {
    String goal = scope.goal();
    switch (scope.memory().phase()) {
      case Trust -> {
        if (goal.equals(CredentialRotationSpec.TRUST)) {
          awaitWord(
              "The Cluster trusts both the old and the new credentials. Fetch its"
                  + " kubeconfig again, and then set spec.advanceTo to Switch",
              scope);
        } else {
          scope.enter(
              Phase.Switch,
              "The Cluster is switching to signing certificates and tokens with the new keys");
        }
      }
      case Switch -> {
        if (!goal.equals(CredentialRotationSpec.RETIRE)) {
          awaitWord(
              "The Cluster signs with the new keys, and still trusts the old ones. Fetch its kubeconfig again, and then set spec.advanceTo to Retire",
              scope);
        } else if (areTokensCurrent(scope)) {
          scope.enter(Phase.Retire, "The old keys are erased");
        }
      }
      case SwitchBack -> {
        if (areTokensCurrent(scope)) {
          scope.enter(
              Phase.DropNew,
              "The rotation is being undone: the Cluster stops trusting the new credentials");
        }
      }
      case Retire ->
          RotationSteps.end(
              Phase.Completed,
              "The rotation is complete, and the Cluster rejects the old credentials",
              scope);
      default ->
          RotationSteps.end(
              Phase.Undone,
              "The rotation is undone, and the Cluster has only its old credentials",
              scope);
    }
  }

  private static void awaitWord(String message, RotationScope scope) {
    scope.operations().forEach(Operation::forget);
    scope.report(Progress.ready("PhaseReached", message));
  }

  /** Kubernetes never signs a token Secret again, so such a token would end with its key. */
  private static boolean areTokensCurrent(RotationScope scope) {
    return !scope.rotates(CertificatePurpose.SERVICE_ACCOUNT)
        || Boolean.TRUE.equals(scope.object().getSpec().ignoreTokenSecrets)
        || scope
            .run(Rotations.CHECK_TOKENS, scope.request(), "Checking the token Secrets")
            .isPresent();
  }

  private static void finish(RotationScope scope) {
    Phase phase = scope.memory().phase();
    scope
        .snapshot()
        .named(Secret.class, RotationKeys.secretName(scope.uid()))
        .ifPresent(keys ->
            scope.effect(new Effect.Delete(keys, new Note(phase, "the rotation has ended"))));
    scope.report(
        switch (phase) {
          case Completed ->
              Progress.ready(
                  "Rotated",
                  "The rotation is complete, and the Cluster rejects the old credentials");
          case Undone ->
              Progress.ready(
                  "Undone", "The rotation is undone, and the Cluster has only its old credentials");
          default ->
              isRefused(scope)
                  ? Progress.of(scope.object().getStatus())
                  : Progress.stalled(
                      "ClusterNotFound", "The Cluster was deleted during the rotation");
        });
  }
}
