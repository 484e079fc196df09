package io.clusterapi.machine.planning.state;

import io.clusterapi.model.core.ContractVersionedObjectReference;
import io.clusterapi.model.core.MachineDeployment;
import io.clusterapi.model.core.MachineSet;
import io.clusterapi.model.core.MachineSpec;
import io.clusterapi.rollout.MachineRefresh;
import io.clusterapi.rollout.RefreshStart;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Why a MachineDeployment replaces the Machines of one of its sets, in upstream's words. */
public final class RolloutReasons {
  public static final String ROTATED = "A CredentialRotation has changed the credentials";

  private RolloutReasons() {}

  /** Empty when the set is up to date. */
  public static List<String> of(MachineDeployment deployment, MachineSet set, Instant now) {
    MachineSpec current = set.getSpec().template.spec;
    MachineSpec wanted = deployment.getSpec().template.spec;
    List<String> reasons = new ArrayList<>();
    if (!same(current.version, wanted.version)) {
      reasons.add(version(current.version, wanted.version));
    }
    if (wanted.bootstrap.configRef != null) {
      if (differ(current.bootstrap.configRef, wanted.bootstrap.configRef)) {
        reasons.add(outdatedMessage(wanted.bootstrap.configRef));
      }
    } else if (!same(current.bootstrap.dataSecretName, wanted.bootstrap.dataSecretName)) {
      reasons.add(
          "spec.bootstrap.dataSecretName %s, %s required"
              .formatted(current.bootstrap.dataSecretName, wanted.bootstrap.dataSecretName));
    }
    if (differ(current.infrastructureRef, wanted.infrastructureRef)) {
      reasons.add(outdatedMessage(wanted.infrastructureRef));
    }
    if (!same(current.failureDomain, wanted.failureDomain)) {
      reasons.add(
          "Failure domain %s, %s required".formatted(current.failureDomain, wanted.failureDomain));
    }
    if (Deployments.isOverdue(deployment, set, now)) {
      reasons.add(describeRestart(deployment, set, now));
    }
    return List.copyOf(reasons);
  }

  private static String describeRestart(MachineDeployment deployment, MachineSet set, Instant now) {
    Optional<String> rotation = RotatedWorkers.find(deployment);
    if (RefreshStart.of(deployment).filter(start -> start.outdates(set)).isPresent()) {
      return rotation
              .filter(time -> Deployments.isOverdue(set, Deployments.toInstant(time), now))
              .isPresent()
          ? ROTATED
          : MachineRefresh.OUTDATED;
    }
    return Deployments.findRestart(deployment, now).equals(rotation)
        ? ROTATED
        : "MachineDeployment spec.rollout.after expired";
  }

  public static String version(String current, String wanted) {
    return "Version " + current + ", " + wanted + " required";
  }

  private static String outdatedMessage(ContractVersionedObjectReference template) {
    return template.kind.replaceAll("Template$", "") + " is not up-to-date";
  }

  private static boolean differ(
      ContractVersionedObjectReference current, ContractVersionedObjectReference wanted) {
    return current == null
        || !current.kind.equals(wanted.kind)
        || !current.name.equals(wanted.name);
  }

  private static boolean same(String current, String wanted) {
    return java.util.Objects.equals(current, wanted);
  }
}
