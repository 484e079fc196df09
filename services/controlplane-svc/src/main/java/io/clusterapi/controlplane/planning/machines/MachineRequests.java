package io.clusterapi.controlplane.planning.machines;

import io.clusterapi.controlplane.planning.cluster.ControlPlaneReason;
import io.clusterapi.controlplane.planning.cluster.KnownCluster;
import io.clusterapi.controlplane.planning.cluster.Labels;
import io.clusterapi.controlplane.planning.cluster.MachineConfigs;
import io.clusterapi.controlplane.planning.cluster.Metadata;
import io.clusterapi.controlplane.planning.state.ControlPlaneMachine;
import io.clusterapi.controlplane.planning.state.ControlPlaneMemory;
import io.clusterapi.events.Act;
import io.clusterapi.events.AnnotateMachine;
import io.clusterapi.events.CreateMachine;
import io.clusterapi.events.DeleteMachine;
import io.clusterapi.events.Owner;
import io.clusterapi.events.Reference;
import io.clusterapi.loop.plan.Effect;
import io.clusterapi.loop.plan.MachineNames;
import io.clusterapi.loop.plan.RefreshGate;
import io.clusterapi.model.bootstrap.KubeadmConfig;
import io.clusterapi.model.controlplane.KubeadmControlPlane;
import io.clusterapi.model.controlplane.KubeadmControlPlaneSpec;
import io.clusterapi.model.core.ContractVersionedObjectReference;
import io.clusterapi.planning.ChildNames;
import io.clusterapi.planning.Note;
import io.clusterapi.planning.Unanswered;
import io.clusterapi.schemas.Topics;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The commands of a control plane to machine-svc. Each is sent once, and again if it has no effect.
 */
public final class MachineRequests {
  private MachineRequests() {}

  /** Requests one more Machine. Its KubeadmConfig is created in the same transaction. */
  public static void create(
      boolean init, String failureDomain, Note because, ControlPlaneScope scope) {
    KubeadmControlPlane controlPlane = scope.permitted();
    KnownCluster cluster = scope.cluster();
    ControlPlaneMemory memory = scope.memory();
    String name = name(controlPlane, cluster.name(), Long.toString(memory.nextOrdinal()));
    KubeadmConfig config = MachineConfigs.config(controlPlane, cluster.name(), name, init);
    // The new Machine takes over the annotation about the Machine that it replaces.
    Metadata.setAnnotation(scope.object(), Labels.REMEDIATION_IN_PROGRESS, null);
    scope.effect(new Effect.Create(config, because));
    scope.effect(createCommand(scope, config, failureDomain, because));
    scope.because(because);
    scope.remember(memory.withMachine(init, name));
  }

  /**
   * @param config the Machine's KubeadmConfig; its version counts, because the control plane's may
   *     have changed since
   */
  private static Effect createCommand(
      ControlPlaneScope scope, KubeadmConfig config, String failureDomain, Note because) {
    KubeadmControlPlane controlPlane = scope.permitted();
    KnownCluster cluster = scope.cluster();
    String name = Metadata.name(config);
    Map<String, String> annotations = MachineConfigs.annotations(controlPlane);
    annotations.put(Labels.KCP_HOOK, "");
    annotations.putAll(RefreshGate.copyImagePin(scope.snapshot()));
    String replaced = Metadata.annotations(config).get(Labels.REMEDIATION_FOR);
    if (replaced != null) {
      annotations.put(Labels.REMEDIATION_FOR, replaced);
    }
    KubeadmControlPlaneSpec.MachineTemplateSpec template =
        controlPlane.getSpec().machineTemplate.spec;
    return new Effect.Send(
        Topics.MACHINE_COMMANDS.name(),
        CreateMachine.newBuilder()
            .setId(ChildNames.token(Metadata.uid(controlPlane), "create", name))
            .setAct(act(because))
            .setNamespace(cluster.namespace())
            .setCluster(cluster.name())
            .setName(name)
            .setOwner(
                Owner.newBuilder()
                    .setApiVersion(controlPlane.getApiVersion())
                    .setKind(controlPlane.getKind())
                    .setName(Metadata.name(controlPlane))
                    .setUid(Metadata.uid(controlPlane))
                    .setController(true)
                    .build())
            .setVersion(Metadata.annotations(config).get(Labels.KUBERNETES_VERSION))
            .setFailureDomain(failureDomain)
            .setBootstrapRef(
                Reference.newBuilder()
                    .setApiGroup("bootstrap.cluster.x-k8s.io")
                    .setKind("KubeadmConfig")
                    .setName(name)
                    .build())
            .setInfrastructureTemplate(reference(template.infrastructureRef))
            .setLabels(MachineConfigs.labels(controlPlane, cluster.name()))
            .setAnnotations(annotations)
            .setDeletionTimeouts(MachineTemplates.timeouts(template.deletion))
            .setReadinessGates(MachineTemplates.readinessGates(controlPlane))
            .setNegativeReadinessGates(MachineTemplates.negativeReadinessGates(controlPlane))
            .setTaints(MachineTemplates.taints(template.taints))
            .build());
  }

  public static void delete(ControlPlaneMachine machine, Note because, ControlPlaneScope scope) {
    if (machine.pending() || machine.deleting()) {
      return;
    }
    scope.effect(deleteCommand(machine, scope.cluster(), because));
    scope.because(because);
    scope.remember(scope.memory().askingToDelete(machine.uid()));
  }

  private static Effect deleteCommand(
      ControlPlaneMachine machine, KnownCluster cluster, Note because) {
    return deleteCommand(machine.name(), machine.uid(), cluster, because);
  }

  public static Effect deleteCommand(String name, String uid, KnownCluster cluster, Note because) {
    return new Effect.Send(
        Topics.MACHINE_COMMANDS.name(),
        DeleteMachine.newBuilder()
            .setId(ChildNames.token(uid, "delete"))
            .setAct(act(because))
            .setNamespace(cluster.namespace())
            .setCluster(cluster.name())
            .setName(name)
            .setUid(uid)
            .build());
  }

  /** Removes our hook, so that the Machine's deletion continues. */
  public static void removeHook(
      ControlPlaneMachine machine, Note because, ControlPlaneScope scope) {
    if (scope.memory().hookRemoved().contains(machine.uid())
        || !machine.hasAnnotation(Labels.KCP_HOOK)) {
      return;
    }
    scope.effect(removeHookCommand(machine, scope.cluster(), because));
    scope.because(because);
    scope.remember(scope.memory().askingToRemoveHook(machine.uid()));
  }

  private static Effect removeHookCommand(
      ControlPlaneMachine machine, KnownCluster cluster, Note because) {
    return new Effect.Send(
        Topics.MACHINE_COMMANDS.name(),
        AnnotateMachine.newBuilder()
            .setId(ChildNames.token(machine.uid(), "remove-hook"))
            .setAct(act(because))
            .setNamespace(cluster.namespace())
            .setCluster(cluster.name())
            .setName(machine.name())
            .setUid(machine.uid())
            .setRemove(List.of(Labels.KCP_HOOK))
            .build());
  }

  /**
   * Resends the commands that had no effect. They keep their ids, so only one copy takes effect
   * even if a dead letter is republished much later.
   */
  public static void resendUnanswered(ControlPlaneScope scope) {
    KnownCluster cluster = scope.cluster();
    ControlPlaneMemory memory = scope.memory();
    Note because =
        new Note(
            ControlPlaneReason.Requested,
            "resending a request to machine-svc, because the first request had no effect");
    List<Effect> unanswered = new ArrayList<>();
    for (ControlPlaneMachine machine : scope.machines()) {
      if (machine.pending()) {
        if (!cluster.deleting()) {
          String domain =
              FailureDomains.forNext(
                  cluster.failureDomains(), scope.machines(), scope.upToDate()::test);
          unanswered.add(createCommand(scope, machine.config().orElseThrow(), domain, because));
        }
        continue;
      }
      if (memory.deletionAsked().contains(machine.uid()) && machine.deletedAt() == Instant.MAX) {
        unanswered.add(deleteCommand(machine, cluster, because));
      }
      if (memory.hookRemoved().contains(machine.uid()) && machine.hasAnnotation(Labels.KCP_HOOK)) {
        unanswered.add(removeHookCommand(machine, cluster, because));
      }
    }
    if (unanswered.isEmpty()) {
      return;
    }
    Instant now = scope.now();
    Unanswered asked = memory.asked() == null ? Unanswered.since(now) : memory.asked();
    if (!now.isBefore(asked.due(now))) {
      unanswered.forEach(scope::effect);
      asked = asked.again(now);
    }
    scope.wakeAt(asked.due(now));
    scope.remember(memory.withAsked(asked));
  }

  static String name(KubeadmControlPlane controlPlane, String cluster, String ordinal) {
    KubeadmControlPlaneSpec.MachineNaming naming = controlPlane.getSpec().machineNaming;
    return MachineNames.name(
        naming == null ? null : naming.template,
        "kubeadmControlPlane",
        controlPlane,
        cluster,
        ordinal);
  }

  static Act act(Note note) {
    return Act.newBuilder().setReason(note.reason().name()).setMessage(note.message()).build();
  }

  private static Reference reference(ContractVersionedObjectReference reference) {
    return Reference.newBuilder()
        .setApiGroup(reference.apiGroup)
        .setKind(reference.kind)
        .setName(reference.name)
        .build();
  }
}
