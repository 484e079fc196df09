package io.clusterapi.controlplane.planning.state;

import io.clusterapi.certificates.PkiException;
import io.clusterapi.controlplane.pki.CertificatePurpose;
import io.clusterapi.controlplane.pki.ClusterCertificates;
import io.clusterapi.controlplane.pki.ClusterSecrets;
import io.clusterapi.controlplane.pki.Credentials;
import io.clusterapi.controlplane.pki.KeyGenerations;
import io.clusterapi.controlplane.pki.RotationKeys;
import io.clusterapi.controlplane.planning.cluster.MachineConfigs;
import io.clusterapi.controlplane.planning.cluster.Metadata;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.RolloutGate;
import io.clusterapi.model.bootstrap.KubeadmConfig;
import io.clusterapi.model.controlplane.KubeadmControlPlane;
import io.clusterapi.model.operations.CredentialRotation;
import io.clusterapi.model.rollout.RolloutAnnotations;
import io.clusterapi.planning.ChildNames;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** What all planners and operations know about a cluster's rotations. */
public final class Rotations {
  public static final String WRITE = "write-rotated-credentials";
  public static final String PUBLISH = "update-cluster-info";
  public static final String RESET_CLIENTS = "reset-client-authorities";
  public static final String CHECK_TOKENS = "check-token-secrets";

  private Rotations() {}

  public static RotationMemory memory(CredentialRotation rotation, ClusterSnapshot snapshot) {
    return snapshot.memory(rotation, RotationMemory.class).orElse(RotationMemory.NOTHING);
  }

  /** The rotation that has begun and not ended. A cluster has at most one. */
  public static Optional<CredentialRotation> findRunning(ClusterSnapshot snapshot) {
    return snapshot.all(CredentialRotation.class).stream()
        .filter(rotation -> memory(rotation, snapshot).phase().isRunning())
        .findFirst();
  }

  /** Tells the control plane and machine-svc which Machines the running phase outdates. */
  public static void annotate(KubeadmControlPlane controlPlane, ClusterSnapshot snapshot) {
    RotationNames.write(controlPlane, snapshot);
    Optional<CredentialRotation> rotation = findRunning(snapshot);
    Optional<RotationMemory> running = rotation.map(found -> memory(found, snapshot));
    String step =
        running
            .filter(memory -> memory.step() != RotationMemory.Step.Clients)
            .map(RotationMemory::since)
            .orElse(null);
    // A step that release 0.4 began ends as a restart, under the permit that it has.
    if (step == null || !step.equals(stepOf(controlPlane))) {
      rotation.ifPresent(found ->
          Metadata.setAnnotation(
              controlPlane,
              RolloutAnnotations.ROTATION,
              ChildNames.suffix(10, found.getMetadata().getUid())));
    }
    boolean atWork =
        RolloutGate.findRotation(controlPlane).isPresent()
            && running.filter(memory -> memory.step() != RotationMemory.Step.Done).isPresent();
    Metadata.setAnnotation(
        controlPlane, RolloutAnnotations.ROTATION_AT_WORK, atWork ? "true" : null);
    Metadata.setAnnotation(controlPlane, CredentialRotation.STEP, step);
    running
        .map(RotationMemory::workersSince)
        .ifPresent(
            time -> Metadata.setAnnotation(controlPlane, CredentialRotation.WORKERS_AFTER, time));
  }

  /** Notes on a configuration that its data is rendered with the running phase's credentials. */
  public static void stamp(KubeadmConfig config, ClusterSnapshot snapshot) {
    findRunning(snapshot)
        .map(found -> memory(found, snapshot).since())
        .ifPresent(step -> Metadata.setAnnotation(config, CredentialRotation.STEP, step));
  }

  /**
   * Whether a Machine has other credentials than those of a phase. A Machine without data will get
   * the current ones.
   *
   * @param step the start of that phase; null outside a rotation
   */
  public static boolean isOutdated(ControlPlaneMachine machine, String step) {
    return step != null
        && machine
            .config()
            .map(config -> MachineConfigs.hasData(config) && !step.equals(stepOf(config)))
            .orElse(true);
  }

  /** Null outside a rotation. */
  public static String stepOf(HasMetadata object) {
    return Metadata.annotations(object).get(CredentialRotation.STEP);
  }

  /** Whether the running rotation writes the Secret of this purpose. */
  public static boolean isRotating(CertificatePurpose purpose, ClusterSnapshot snapshot) {
    return findRunning(snapshot).stream()
        .flatMap(rotation -> rotation.getSpec().targets.stream())
        .anyMatch(target -> CertificatePurpose.ofTarget(target) == purpose);
  }

  /** The control plane's record of its keys, brought up to date with the Secrets that exist. */
  public static Map<String, KeyGenerations> followKeys(
      ControlPlaneMemory memory, ClusterSnapshot snapshot) {
    Map<String, KeyGenerations> keys = new TreeMap<>(memory.keys());
    for (CertificatePurpose purpose : ClusterCertificates.needed(false)) {
      KeyGenerations before = keys.getOrDefault(purpose.suffix(), KeyGenerations.NONE);
      snapshot
          .sharedNamed(Secret.class, purpose.secretName(snapshot.cluster()))
          .map(secret -> follow(before, secret, isRotating(purpose, snapshot)))
          .filter(after -> !after.equals(before))
          .ifPresent(after -> keys.put(purpose.suffix(), after));
    }
    return keys;
  }

  private static KeyGenerations follow(KeyGenerations before, Secret secret, boolean rotating) {
    List<String> seen = new ArrayList<>(RotationKeys.knownSigners(secret));
    Collections.reverse(seen);
    if (!rotating && seen.isEmpty() && before.equals(KeyGenerations.NONE)) {
      return before;
    }
    try {
      Credentials live = ClusterSecrets.read(secret);
      if (rotating) {
        seen.addAll(live.trustedIds());
      }
      return before.follow(seen, live);
    } catch (PkiException _) {
      return before;
    }
  }
}
