package io.clusterapi.controlplane.planning.rotation;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.controlplane.pki.CertificatePurpose;
import io.clusterapi.controlplane.pki.ClusterSecrets;
import io.clusterapi.controlplane.planning.certificates.Certificates;
import io.clusterapi.controlplane.planning.certificates.KubeconfigUpkeep;
import io.clusterapi.controlplane.planning.cluster.ControlPlaneSpecs;
import io.clusterapi.controlplane.planning.cluster.Metadata;
import io.clusterapi.controlplane.planning.cluster.Requests;
import io.clusterapi.controlplane.planning.members.ControlPlaneRemoval;
import io.clusterapi.controlplane.planning.snapshot.SnapshotSchedules;
import io.clusterapi.controlplane.planning.state.ControlPlaneMachine;
import io.clusterapi.controlplane.planning.state.RotationMemory.Phase;
import io.clusterapi.controlplane.planning.state.RotationMemory.Step;
import io.clusterapi.controlplane.planning.state.Rotations;
import io.clusterapi.events.MachineObserved;
import io.clusterapi.events.Meta;
import io.clusterapi.loop.plan.RolloutGate;
import io.clusterapi.model.bootstrap.ClusterConfiguration;
import io.clusterapi.planning.Note;
import io.clusterapi.rollout.ClusterRollout;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The steps of each phase of a rotation. Each step reports what it waits for, or goes on. */
final class RotationSteps {
  private RotationSteps() {}

  static void plan(RotationScope scope) {
    switch (scope.memory().step()) {
      case Secrets -> writeSecrets(scope);
      case Clients -> updateClients(scope);
      case ControlPlane -> awaitControlPlane(scope);
      case Workers -> awaitWorkers(scope);
      case Cleanup -> cleanUp(scope);
      case Done -> throw new IllegalStateException("the phase has no step left");
    }
  }

  private static void writeSecrets(RotationScope scope) {
    ClusterConfiguration configuration = Certificates.configuration(scope.controlPlane());
    ObjectNode request =
        Certificates.describe(scope.request(), configuration)
            .put("mix", scope.memory().phase().mix().name())
            .put("first", scope.memory().written().isEmpty());
    scope.object().getSpec().targets.forEach(request.putArray("targets")::add);
    scope.replacements().forEach(request.putObject("replacements")::put);
    request.set("controlPlane", Requests.of(scope.cluster(), scope.controlPlane()));
    scope
        .run(Rotations.WRITE, request, "Writing the Secrets")
        .ifPresent(result -> {
          Map<String, String> written = new TreeMap<>();
          Requests.parse(result).forEachEntry((name, id) -> written.put(name, id.asText()));
          scope.remember(
              scope
                  .memory()
                  .withWritten(written)
                  .withSince(newStamp(scope))
                  .withRestores(scope.controlPlaneMemory().restores().size()));
          scope.goOnTo(Step.Clients);
        });
  }

  /** Our own kubeconfig and joining Nodes must trust a new API server before it starts. */
  private static void updateClients(RotationScope scope) {
    if (scope.rotates(CertificatePurpose.CLUSTER_CA)) {
      if (!KubeconfigUpkeep.followsAuthority(scope.snapshot())) {
        scope.reportWaiting(
            "Waiting for the new Secret " + ClusterSecrets.kubeconfigName(scope.cluster().name()));
        return;
      }
      if (scope
          .run(Rotations.PUBLISH, scope.request(), "Updating ConfigMap kube-public/cluster-info")
          .isEmpty()) {
        return;
      }
    }
    if (scope.memory().since() == null) {
      scope.remember(scope.memory().withSince(newStamp(scope)));
    }
    scope.goOnTo(Step.ControlPlane);
  }

  /** The phase is part of the stamp, since the way back may begin in the same millisecond. */
  private static String newStamp(RotationScope scope) {
    return scope.now() + " " + scope.memory().phase();
  }

  /**
   * A restored Machine has booted with the phase's Secrets, and the workers have kept theirs. So
   * nothing is replaced again. Only the Nodes and the ConfigMaps have gone back in time.
   */
  static void resumeAfterRestore(RotationScope scope) {
    if (RotationChecks.findChangedSecret(scope).isPresent()) {
      scope.enter(
          scope.memory().phase(),
          "Restarting the current phase of the rotation after an etcd restore");
      return;
    }
    Step last = needsNewWorkers(scope) ? Step.Workers : Step.ControlPlane;
    scope.remember(scope.memory().withRestores(scope.controlPlaneMemory().restores().size()));
    scope.goOnTo(Collections.min(List.of(scope.memory().step(), last)));
  }

  /** Ends a rotation that has changed the keys. Older snapshots lack its keys and its workers. */
  static void end(Phase phase, String message, RotationScope scope) {
    scope.enter(phase, message);
    if (!ControlPlaneSpecs.externalEtcd(scope.controlPlane())) {
      Note because =
          Note.of(phase, "CredentialRotation %s has ended", Metadata.name(scope.object()));
      SnapshotSchedules.orderNow(scope.cluster(), because, scope);
    }
  }

  private static void awaitControlPlane(RotationScope scope) {
    List<String> old =
        scope.machines().stream()
            .filter(machine -> Rotations.isOutdated(machine, scope.memory().since()))
            .map(ControlPlaneMachine::name)
            .toList();
    Optional<String> wait =
        old.isEmpty()
            ? RotationChecks.findUnsettled(scope)
            : Optional.of(describe("the control plane replaces the Machines", old, scope));
    if (wait.isPresent()) {
      scope.reportWaiting(wait.get());
    } else if (needsNewWorkers(scope)) {
      outdateWorkers(scope);
    } else {
      scope.goOnTo(Step.Cleanup);
    }
  }

  /** A Node's age has whole seconds, so a new Node must not share its second with an old one. */
  private static void outdateWorkers(RotationScope scope) {
    Instant newest =
        scope.workerNodes().stream()
            .map(Meta::getCreatedAt)
            .max(Instant::compareTo)
            .orElse(Instant.ofEpochMilli(-1));
    if (newest.getEpochSecond() == scope.now().getEpochSecond()) {
      scope.wakeAt(newest.plusSeconds(1));
      return;
    }
    scope.remember(
        scope
            .memory()
            .withNewestOldNode(newest.toEpochMilli())
            .withWorkersSince(scope.now().toString()));
    scope.goOnTo(Step.Workers);
  }

  /** Kubelets and Pods read the cluster's authority once. Some Pods also read their token once. */
  private static boolean needsNewWorkers(RotationScope scope) {
    Phase phase = scope.memory().phase();
    return scope.rotates(CertificatePurpose.CLUSTER_CA)
        || (scope.rotates(CertificatePurpose.SERVICE_ACCOUNT)
            && (phase == Phase.Switch || phase == Phase.SwitchBack));
  }

  /** The Nodes are the judge, so a Node that no rollout replaces holds the phase too. */
  private static void awaitWorkers(RotationScope scope) {
    List<String> old =
        scope.workerNodes().stream()
            .filter(node -> node.getCreatedAt().toEpochMilli() <= scope.memory().newestOldNode())
            .map(Meta::getName)
            .sorted()
            .toList();
    Optional<String> wait =
        old.isEmpty()
            ? RotationChecks.findUnsettled(scope)
            : Optional.of(
                describe("new Nodes replace the Nodes", old, scope) + describeRemedy(old, scope));
    wait.ifPresentOrElse(scope::reportWaiting, () -> scope.goOnTo(Step.Cleanup));
  }

  /** A Node stays behind if its Machine is deleted before the plane has seen the Node. */
  private static String describeRemedy(List<String> old, RotationScope scope) {
    Set<String> ofMachines =
        scope.snapshot().views(MachineObserved.class).stream()
            .map(MachineObserved::getNodeName)
            .collect(Collectors.toSet());
    return old.stream().anyMatch(ofMachines::contains)
        ? ". This happens automatically, except for stand-alone Machines and worker groups with"
            + " the OnDelete strategy"
        : ". These Nodes do not belong to any Machine."
            + " Replace their instances, or delete each Node whose instance is gone";
  }

  private static void cleanUp(RotationScope scope) {
    boolean needed =
        scope.memory().phase().drops()
            && (scope.rotates(CertificatePurpose.CLUSTER_CA)
                || scope.rotates(CertificatePurpose.FRONT_PROXY_CA));
    if (!needed
        || scope
            .run(
                Rotations.RESET_CLIENTS,
                scope.request(),
                "Updating ConfigMap kube-system/extension-apiserver-authentication")
            .isPresent()) {
      scope.goOnTo(Step.Done);
    }
  }

  private static String describe(String event, List<String> names, RotationScope scope) {
    return "Waiting until "
        + event
        + " "
        + String.join(", ", ControlPlaneRemoval.shorten(names))
        + RolloutGate.findState(scope.snapshot())
            .flatMap(ClusterRollout::describeWait)
            .map(hold -> ". " + hold)
            .orElse("");
  }
}
