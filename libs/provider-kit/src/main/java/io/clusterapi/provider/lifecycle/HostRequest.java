package io.clusterapi.provider.lifecycle;

import io.clusterapi.events.ClusterDesired;
import io.clusterapi.events.MachineDesired;
import io.clusterapi.events.MachineObserved;
import io.clusterapi.events.Meta;
import io.clusterapi.events.Reference;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.planning.Note;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import java.util.Optional;

/**
 * The host that a Machine requests.
 *
 * @param machine name of the Machine
 * @param reported whether machine-svc reports that Machine, which it does until the Machine is
 *     deleted
 * @param controlPlane whether it runs an API server
 * @param version Kubernetes version, with v; empty if none was named
 * @param failureDomain requested failure domain; empty for any
 * @param dataSecret Secret with the bootstrap data; empty until known
 * @param joined whether its Node exists
 */
public record HostRequest(
    String machine,
    boolean reported,
    boolean controlPlane,
    String version,
    String failureDomain,
    String dataSecret,
    boolean joined) {

  /**
   * Reads the values of the command from the object's annotations, or else those of the Machine: an
   * object made by hand or restored from a backup has no command. Empty while no Machine owns the
   * object.
   */
  public static Optional<HostRequest> of(HasMetadata object, ClusterSnapshot snapshot) {
    Optional<OwnerReference> owner = Marks.owner(object, "Machine");
    if (owner.isEmpty()) {
      return Optional.empty();
    }
    String name = owner.get().getName();
    Optional<MachineDesired> desired = snapshot.view(MachineDesired.class, "Machine", name);
    Optional<MachineObserved> observed = snapshot.view(MachineObserved.class, "Machine", name);
    return Optional.of(
        new HostRequest(
            name,
            desired.isPresent(),
            Marks.label(object, Marks.CONTROL_PLANE).isPresent()
                || desired.map(MachineDesired::getControlPlane).orElse(false),
            Marks.annotation(object, Marks.VERSION)
                .or(() -> desired.map(MachineDesired::getVersion))
                .orElse(""),
            Marks.annotation(object, Marks.FAILURE_DOMAIN)
                .or(() -> desired.map(MachineDesired::getFailureDomain))
                .orElse(""),
            Marks.annotation(object, Marks.DATA_SECRET)
                .or(() -> desired.map(MachineDesired::getDataSecretName))
                .orElse(""),
            observed.map(o -> !o.getNodeName().isEmpty()).orElse(false)));
  }

  /** Restores the owner reference from an infrastructure machine to the Machine that names it. */
  static Optional<Note> restoreOwner(HasMetadata object, ClusterSnapshot snapshot) {
    if (Marks.owner(object, "Machine").isPresent()
        || Marks.annotation(object, Marks.DATA_SECRET).isEmpty()
        || snapshot.view(ClusterDesired.class).isEmpty()) {
      return Optional.empty();
    }
    for (MachineDesired machine : snapshot.views(MachineDesired.class)) {
      Reference host = machine.getInfrastructureRef();
      Meta meta = machine.getMeta();
      if (host != null
          && host.getKind().equals(object.getKind())
          && host.getName().equals(object.getMetadata().getName())) {
        Marks.addOwner(
            object,
            new OwnerReferenceBuilder()
                .withApiVersion(meta.getApiVersion())
                .withKind(meta.getKind())
                .withName(meta.getName())
                .withUid(meta.getUid())
                .withController(true)
                .withBlockOwnerDeletion(true)
                .build());
        return Optional.of(
            Note.of(
                LifecycleReason.MachineRequested,
                "Machine %s refers to this object",
                meta.getName()));
      }
    }
    return Optional.empty();
  }
}
