package io.clusterapi.controlplane.planning.members;

import io.clusterapi.controlplane.planning.addons.KubeadmConfigSync;
import io.clusterapi.controlplane.planning.cluster.ControlPlaneReason;
import io.clusterapi.controlplane.planning.cluster.ControlPlaneSpecs;
import io.clusterapi.controlplane.planning.cluster.Labels;
import io.clusterapi.controlplane.planning.cluster.MachineConfigs;
import io.clusterapi.controlplane.planning.cluster.Metadata;
import io.clusterapi.controlplane.planning.cluster.Requests;
import io.clusterapi.controlplane.planning.machines.ControlPlaneScope;
import io.clusterapi.controlplane.planning.machines.ScalingChecks;
import io.clusterapi.controlplane.planning.machines.UpToDate;
import io.clusterapi.controlplane.planning.state.ControlPlaneMachine;
import io.clusterapi.controlplane.planning.state.EtcdObservation;
import io.clusterapi.controlplane.planning.state.EtcdQuorum;
import io.clusterapi.loop.plan.Effect;
import io.clusterapi.loop.plan.InPlaceOrder;
import io.clusterapi.loop.plan.InPlaceUpdater;
import io.clusterapi.loop.plan.InPlaceUpdater.Verdict;
import io.clusterapi.loop.plan.Operation;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.bootstrap.KubeadmConfig;
import io.clusterapi.model.controlplane.KubeadmControlPlane;
import io.clusterapi.model.move.YoungerHost;
import io.clusterapi.planning.Note;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Updates an outdated Machine in place where a rollout would delete it. So the control plane can
 * afford to lose that Machine if its update fails. An update that does not affect availability
 * needs no such spare Machine.
 */
public final class InPlaceUpdates {
  public static final String ASK = "can-update-machine";

  /** The request of {@link #ASK}. */
  public record Question(String controlPlane, long generation, String machine) {}

  private InPlaceUpdates() {}

  static boolean isUnderWay(ControlPlaneScope scope) {
    return scope.machines().stream().anyMatch(UpToDate::isUpdating);
  }

  /** Changes when an update ends, since etcd must then be observed again. Empty without updates. */
  static String describeEnded(ControlPlaneScope scope) {
    return scope.machines().stream()
        .filter(machine -> !UpToDate.isUpdating(machine))
        .flatMap(machine -> InPlaceOrder.find(ControlPlaneMachine.annotations(machine)).stream())
        .map(order -> " " + order.id())
        .collect(Collectors.joining());
  }

  /**
   * Forgets the answers about an earlier spec, and about Machines that are updated or gone. Shows
   * the others.
   */
  public static void reviewAnswers(ControlPlaneScope scope) {
    List<Operation> wanted = findQuestions(scope);
    InPlaceUpdater.forgetOthers(scope, ASK, wanted);
    wanted.stream()
        .filter(question -> question.state().isPresent())
        .flatMap(question -> InPlaceUpdater.describe(question).stream())
        .distinct()
        .forEach(scope.upgradeHolds()::add);
  }

  /** The questions about the outdated Machines, whether or not they have begun. */
  public static List<Operation> findQuestions(ControlPlaneScope scope) {
    return scope.machines().stream()
        .filter(machine -> isAskedAbout(machine, scope))
        .map(machine -> question(machine, scope))
        .toList();
  }

  /** Returns false if the rollout is to add its surge Machine. All Machines are healthy. */
  static boolean planBeforeSurge(ControlPlaneMachine machine, ControlPlaneScope scope) {
    return isNext(machine, scope)
        && follow(machine, verdict -> verdict.allows() && verdict.keepsAvailability(), scope);
  }

  /** Returns false if the Machine is to be deleted. All other Machines are healthy. */
  static boolean plan(
      ControlPlaneMachine machine, Optional<EtcdObservation> etcd, ControlPlaneScope scope) {
    if (!isNext(machine, scope)
        || etcd.flatMap(known ->
                EtcdQuorum.blocksRemoving(known, scope.healthyEtcdNodes(), machine.nodeName()))
            .isPresent()
        || !ScalingChecks.blockers(Optional.empty(), etcd, scope).isEmpty()) {
      return false;
    }
    return follow(machine, Verdict::allows, scope);
  }

  private static boolean isNext(ControlPlaneMachine machine, ControlPlaneScope scope) {
    long upToDate = scope.machines().stream().filter(scope.upToDate()::test).count();
    return isAskedAbout(machine, scope)
        && scope.replacementGate().admitsEdit()
        && !machine.deleting()
        && upToDate < ControlPlaneSpecs.replicas(scope.object());
  }

  /** Waits for a verdict, and orders the update if that suffices. Returns false if it does not. */
  private static boolean follow(
      ControlPlaneMachine machine, Predicate<Verdict> suffices, ControlPlaneScope scope) {
    Operation question = question(machine, scope);
    if (Verdict.of(question).isEmpty()) {
      ask(question, machine, scope);
      return true;
    }
    Optional<Verdict> verdict = InPlaceUpdater.takeVerdict(question, scope);
    if (verdict.isEmpty()) {
      return true;
    }
    if (!suffices.test(verdict.get()) || !isEligible(machine, scope)) {
      return false;
    }
    // An updater that runs kubeadm reads the new settings from the cluster.
    KubeadmConfigSync.plan(scope)
        .ifPresentOrElse(scope.upgradeHolds()::add, () -> order(machine, question.key(), scope));
    return true;
  }

  /** Whether an extension could update the Machine. */
  public static boolean isEligible(ControlPlaneMachine machine, ControlPlaneScope scope) {
    return isAskedAbout(machine, scope) && !machine.hasAnnotation(YoungerHost.ADOPTED);
  }

  /** The extension may also forbid the replacement of a Machine that it cannot update. */
  private static boolean isAskedAbout(ControlPlaneMachine machine, ControlPlaneScope scope) {
    return !scope.declared().test(machine)
        && InPlaceUpdater.exists(scope.snapshot())
        && machine.config().isPresent()
        && !scope.declared().needsNewHost(machine)
        && !machine.hasAnnotation(Labels.DELETE_MACHINE)
        && !machine.hasAnnotation(Labels.REMEDIATE_MACHINE);
  }

  private static Operation question(ControlPlaneMachine machine, ControlPlaneScope scope) {
    KubeadmConfig config = machine.config().orElseThrow();
    return InPlaceUpdater.call(
        scope,
        ASK,
        machine.uid(),
        String.valueOf(scope.object().getMetadata().getGeneration()),
        String.valueOf(config.getMetadata().getGeneration()),
        Metadata.annotations(config).getOrDefault(InPlaceOrder.ANNOTATION, ""));
  }

  private static void ask(
      Operation question, ControlPlaneMachine machine, ControlPlaneScope scope) {
    if (question.take(Requests.AFTER_FAILURE) == Operation.Progress.NOT_BEGUN) {
      Question request =
          new Question(
              Metadata.name(scope.object()),
              scope.object().getMetadata().getGeneration(),
              machine.name());
      question.begin(
          Mapper.valueToTree(request).toString(),
          Note.of(
              ControlPlaneReason.RollingOut,
              "asking whether Machine %s can be updated in place",
              machine.name()));
    }
  }

  /** The status stays, so the bootstrap data is not rendered again. */
  private static void order(ControlPlaneMachine machine, String id, ControlPlaneScope scope) {
    KubeadmControlPlane controlPlane = scope.object();
    KubeadmConfig config = Mapper.copy(machine.config().orElseThrow(), KubeadmConfig.class);
    config.setSpec(MachineConfigs.joinSpec(controlPlane));
    Metadata.setAnnotation(
        config,
        InPlaceOrder.ANNOTATION,
        new InPlaceOrder(id, controlPlane.getSpec().version, UpToDate.wantedTemplate(controlPlane))
            .text());
    Note because =
        Note.of(
            ControlPlaneReason.InPlaceUpdating,
            "updating Machine %s in place: %s",
            machine.name(),
            String.join("; ", scope.upToDate().differences().get(machine.name())));
    scope.effect(new Effect.Update(config, because));
    scope.because(because);
  }
}
