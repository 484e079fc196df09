package io.clusterapi.machine.planning.machine;

import io.clusterapi.events.ControlPlaneDesired;
import io.clusterapi.events.ControlPlaneMachinesObserved;
import io.clusterapi.events.Meta;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.machine.planning.state.LabelValues;
import io.clusterapi.machine.planning.state.Labels;
import io.clusterapi.machine.planning.state.MachineReason;
import io.clusterapi.machine.planning.state.Objects;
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
import java.util.Map;

/**
 * MachineSets and MachineDeployments adopt objects that match their selector and have no
 * controller, as upstream does. Such objects come from a restored backup, or from a deletion with
 * {@code --cascade=orphan}.
 */
public final class Adoption {
  private Adoption() {}

  /**
   * Whether an owner may adopt an object. A selector that names only the Cluster adopts nothing,
   * because it would also match the objects that users declared to stand alone.
   */
  public static boolean canAdopt(HasMetadata owner, LabelSelector selector, HasMetadata object) {
    return Objects.controller(object).isEmpty()
        && !Objects.isDeleting(object)
        && selects(owner, selector, Objects.labels(object));
  }

  public static boolean canAdopt(HasMetadata owner, LabelSelector selector, MachineTraits machine) {
    return machine.controller() == null
        && !machine.deleting()
        && selects(owner, selector, machine.labels());
  }

  private static boolean selects(
      HasMetadata owner, LabelSelector selector, Map<String, String> labels) {
    return !Objects.isDeleting(owner)
        && LabelSelectors.matches(selector, labels)
        && !LabelSelectors.isEmpty(
            new LabelSelectorBuilder(selector).removeFromMatchLabels(Labels.CLUSTER).build());
  }

  /** A copy of the object with the new owner in place of the Cluster. */
  public static <T extends HasMetadata> T adoptedCopy(T object, HasMetadata owner, Class<T> type) {
    T next = Mapper.copy(object, type);
    setController(next, Objects.controllerReference(owner));
    return next;
  }

  /**
   * Gives a Machine without a controller to the control plane that reports on it. The same change
   * adds the hook, so the host cannot be deleted before its etcd member.
   */
  static void adoptByControlPlane(MachineScope scope) {
    Machine machine = scope.object();
    if (!isOrphanedControlPlane(machine)) {
      return;
    }
    for (ControlPlaneMachinesObserved report :
        scope.snapshot().views(ControlPlaneMachinesObserved.class)) {
      Meta owner = report.getMeta();
      if (ControlPlaneReports.mentions(report, machine) && isActive(owner, scope.snapshot())) {
        setController(
            machine,
            new OwnerReferenceBuilder()
                .withApiVersion(owner.getApiVersion())
                .withKind(owner.getKind())
                .withName(owner.getName())
                .withUid(owner.getUid())
                .withController(true)
                .withBlockOwnerDeletion(true)
                .build());
        Objects.setLabel(
            machine, Labels.CONTROL_PLANE_NAME, LabelValues.ofControlPlane(owner.getName()));
        if (!Objects.isDeleting(machine)) {
          Objects.setAnnotation(machine, Labels.KCP_HOOK, "");
        }
        scope.because(
            Note.of(
                MachineReason.Adopted,
                "%s %s adopts the Machine",
                owner.getKind(),
                owner.getName()));
        return;
      }
    }
  }

  /** Whether the Machine belongs to the control plane and has no controller. */
  static boolean isOrphanedControlPlane(Machine machine) {
    return MachineController.isControlPlane(machine) && Objects.controller(machine).isEmpty();
  }

  /** A report stays after its control plane is paused or deleted, so check the control plane. */
  private static boolean isActive(Meta controlPlane, ClusterSnapshot snapshot) {
    return snapshot.views(ControlPlaneDesired.class).stream()
        .map(ControlPlaneDesired::getMeta)
        .anyMatch(meta ->
            meta.getUid().equals(controlPlane.getUid())
                && meta.getDeletedAt() == null
                && !meta.getAnnotations().containsKey(Labels.PAUSED));
  }

  private static void setController(HasMetadata next, OwnerReference owner) {
    List<OwnerReference> owners =
        next.getMetadata().getOwnerReferences() == null
            ? new ArrayList<>()
            : new ArrayList<>(next.getMetadata().getOwnerReferences());
    owners.removeIf(reference -> reference.getKind().equals("Cluster"));
    owners.add(owner);
    next.getMetadata().setOwnerReferences(owners);
  }
}
