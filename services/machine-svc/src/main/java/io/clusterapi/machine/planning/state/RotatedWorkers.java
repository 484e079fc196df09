package io.clusterapi.machine.planning.state;

import io.clusterapi.events.ControlPlaneDesired;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.RolloutGate;
import io.clusterapi.model.conditions.ConditionCause;
import io.clusterapi.model.core.Machine;
import io.clusterapi.model.core.MachineDeployment;
import io.clusterapi.model.operations.CredentialRotation;
import io.clusterapi.model.rollout.RolloutAnnotations;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A CredentialRotation outdates all workers from before a time. Their owners keep that time, so
 * that no late or missing record of the control plane turns a rollout back.
 */
public final class RotatedWorkers {
  private RotatedWorkers() {}

  /**
   * Copies the time and its rotation from the control plane to a MachineDeployment or a
   * MachinePool.
   */
  public static void follow(HasMetadata owner, ClusterSnapshot snapshot) {
    snapshot.views(ControlPlaneDesired.class).stream()
        .filter(controlPlane -> findNewer(owner, controlPlane).isPresent())
        .findFirst()
        .ifPresent(controlPlane ->
            Stream.of(CredentialRotation.WORKERS_AFTER, RolloutAnnotations.ROTATION)
                .forEach(key ->
                    Objects.setAnnotation(
                        owner, key, controlPlane.getMeta().getAnnotations().get(key))));
  }

  /** The time, if its rotation is a change of its own. Otherwise the time counts as a restart. */
  public static Optional<String> findApart(HasMetadata owner) {
    return RolloutGate.findRotation(owner).flatMap(_ -> find(owner));
  }

  /** The control plane's time, unless the owner has it already. */
  private static Optional<String> findNewer(HasMetadata owner, ControlPlaneDesired controlPlane) {
    return Optional.ofNullable(
            controlPlane.getMeta().getAnnotations().get(CredentialRotation.WORKERS_AFTER))
        .filter(time -> isTime(time) && !find(owner).equals(Optional.of(time)));
  }

  /** Whether a Machine has yet to report that the rotation outdates it. */
  public static boolean outdates(MachineDeployment deployment, Machine machine) {
    return find(deployment)
            .filter(time ->
                Instant.parse(machine.getMetadata().getCreationTimestamp())
                    .isBefore(Deployments.toInstant(time)))
            .isPresent()
        && machine.getStatus() != null
        && ConditionCause.find(
                machine.getStatus().conditions, "UpToDate", ConditionCause.Code.CredentialsRotated)
            .isEmpty();
  }

  public static Optional<String> find(HasMetadata owner) {
    return Objects.annotation(owner, CredentialRotation.WORKERS_AFTER)
        .filter(RotatedWorkers::isTime);
  }

  /** A foreign control plane may have any text there. */
  private static boolean isTime(String text) {
    try {
      return OffsetDateTime.parse(text).getYear() > 0;
    } catch (DateTimeParseException _) {
      return false;
    }
  }
}
