package io.clusterapi.machine.planning;

import io.clusterapi.events.ControlPlaneDesired;
import io.clusterapi.events.ControlPlaneMachinesObserved;
import io.clusterapi.events.Meta;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.model.LabelSelectors;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.core.Machine;
import io.clusterapi.planning.Note;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.LabelSelectorBuilder;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import java.util.ArrayList;
import java.util.List;

/**
 * MachineSets and MachineDeployments take over what matches their selector and has no controller,
 * as upstream does: after a restore from a backup, or after their predecessor was deleted with
 * {@code --cascade=orphan}.
 */
final class Adoption {
  private Adoption() {}

  /**
   * Whether an owner may take over an object. A selector that asks for no more than the Cluster
   * takes over nothing: it would also match what users declared to stand alone.
   */
  static boolean isFor(HasMetadata owner, LabelSelector selector, HasMetadata object) {
    return Objects.controller(object).isEmpty()
        && !Objects.isDeleting(object)
        && !Objects.isDeleting(owner)
        && LabelSelectors.matches(selector, Objects.labels(object))
        && !LabelSelectors.isEmpty(
            new LabelSelectorBuilder(selector).removeFromMatchLabels(Labels.CLUSTER).build());
  }

  /** A copy of the object that belongs to its new owner, no longer to the Cluster itself. */
  static <T extends HasMetadata> T adopted(T object, HasMetadata owner, Class<T> type) {
    T next = Mapper.copy(object, type);
    handOver(next, Objects.controllerReference(owner));
    return next;
  }

  /**
   * Hands a Machine without a controller to the control plane that reports on it. The hook comes in
   * the same change, so the host cannot go before its etcd member.
   */
  static void byControlPlane(MachineScope scope) {
    Machine machine = scope.object();
    if (!standsAlone(machine)) {
      return;
    }
    for (ControlPlaneMachinesObserved told :
        scope.snapshot().views(ControlPlaneMachinesObserved.class)) {
      Meta owner = told.getMeta();
      if (ControlPlaneReports.mentions(told, machine) && isActive(owner, scope.snapshot())) {
        handOver(
            machine,
            new OwnerReferenceBuilder()
                .withApiVersion(owner.getApiVersion())
                .withKind(owner.getKind())
                .withName(owner.getName())
                .withUid(owner.getUid())
                .withController(true)
                .withBlockOwnerDeletion(true)
                .build());
        Objects.label(
            machine, Labels.CONTROL_PLANE_NAME, LabelValues.ofControlPlane(owner.getName()));
        if (!Objects.isDeleting(machine)) {
          Objects.annotation(machine, Labels.KCP_HOOK, "");
        }
        scope.because(
            Note.of(
                MachineReason.Adopted, "%s %s takes it over", owner.getKind(), owner.getName()));
        return;
      }
    }
  }

  /** Whether it is a control-plane Machine without a controller. */
  static boolean standsAlone(Machine machine) {
    return MachineController.isControlPlane(machine) && Objects.controller(machine).isEmpty();
  }

  /** A report outlasts the pause and the deletion of its control plane. */
  private static boolean isActive(Meta controlPlane, ClusterSnapshot snapshot) {
    return snapshot.views(ControlPlaneDesired.class).stream()
        .map(ControlPlaneDesired::getMeta)
        .anyMatch(
            meta ->
                meta.getUid().equals(controlPlane.getUid())
                    && meta.getDeletedAt() == null
                    && !meta.getAnnotations().containsKey(Labels.PAUSED));
  }

  private static void handOver(HasMetadata next, OwnerReference owner) {
    List<OwnerReference> owners =
        next.getMetadata().getOwnerReferences() == null
            ? new ArrayList<>()
            : new ArrayList<>(next.getMetadata().getOwnerReferences());
    owners.removeIf(one -> one.getKind().equals("Cluster"));
    owners.add(owner);
    next.getMetadata().setOwnerReferences(owners);
  }
}
