package io.clusterapi.provider.lifecycle;

import io.clusterapi.events.ClusterDesired;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.Controller;
import io.clusterapi.loop.plan.ServiceDefinition;
import io.clusterapi.model.check.Diagnosis;
import io.clusterapi.provider.lifecycle.InfraMachineController.HostContext;
import io.clusterapi.provider.part.PartOwner;
import io.clusterapi.provider.part.Parts;
import io.clusterapi.provider.part.UpstreamObject;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Optional;

/** Puts the rules of a provider's controllers into the form that a survey needs. */
public final class UpstreamObjects {
  private UpstreamObjects() {}

  /** An object cannot be taken over for this reason. */
  public static final class Unfit extends RuntimeException {
    private static final long serialVersionUID = 1L;

    Unfit(String why) {
      super(why);
    }
  }

  /**
   * Empty for an object without parts.
   *
   * @throws Unfit when the object lacks its Cluster, its Machine or its providerID
   */
  public static Optional<UpstreamObject> of(
      HasMetadata object, ServiceDefinition service, ClusterSnapshot snapshot) {
    for (Controller<?> controller : service.controllers()) {
      if (!controller.type().isInstance(object)) {
        continue;
      }
      if (controller instanceof InfraClusterController<?> clusters
          && !Marks.managedElsewhere(object)) {
        return Optional.of(ofCluster(clusters, object, snapshot));
      }
      if (controller instanceof InfraMachineController<?, ?, ?> machines) {
        return Optional.of(ofMachine(machines, object, snapshot));
      }
    }
    return Optional.empty();
  }

  /** A survey calls the cloud before it asks for other refusals. */
  private static void refuse(String denial) {
    throw new Unfit("is rejected: " + denial);
  }

  private static <C extends HasMetadata> UpstreamObject ofCluster(
      InfraClusterController<C> controller, HasMetadata given, ClusterSnapshot snapshot) {
    C object = controller.type().cast(given);
    ClusterDesired cluster =
        snapshot
            .view(ClusterDesired.class)
            .filter(found -> Marks.ownedBy(object, found.getMeta().getUid()))
            .orElseThrow(() ->
                new Unfit(
                    "is not owned by its Cluster.\nWait until upstream Cluster API has set metadata.ownerReferences."));
    controller.denial(object, Parts.NONE, snapshot).ifPresent(UpstreamObjects::refuse);
    return new UpstreamObject(
        object,
        PartOwner.of(object, snapshot.cluster()),
        controller.account(object, snapshot),
        "",
        parts -> controller.desired(object, cluster, parts, snapshot),
        parts ->
            controller
                .refusal(object, parts, snapshot)
                .map(InfraClusterController.Refusal::message));
  }

  private static <M extends HasMetadata, C extends HasMetadata> UpstreamObject ofMachine(
      InfraMachineController<M, ?, C> controller, HasMetadata given, ClusterSnapshot snapshot) {
    M object = controller.type().cast(given);
    String providerId = InfraContract.providerId(object);
    HostRequest request =
        HostRequest.of(object, snapshot)
            .filter(found -> found.reported() && !providerId.isEmpty())
            .orElseThrow(() ->
                new Unfit(
                    "has no Machine or no spec.providerID.\nWait until upstream Cluster API has provisioned or deleted it."));
    // Upstream cuts the names of Windows hosts, so two of its machines can share a host.
    for (M other : controller.findByProviderId(providerId, snapshot)) {
      if (!other.getMetadata().getUid().equals(object.getMetadata().getUid())) {
        throw new Unfit(
            "has the same spec.providerID as %s %s.\nHave upstream Cluster API replace both Machines."
                .formatted(other.getKind(), other.getMetadata().getName()));
      }
    }
    C cluster =
        snapshot.all(controller.clusterType()).stream()
            .findFirst()
            .orElseThrow(() ->
                new Unfit(
                    "has no infrastructure cluster object, so its cloud account is unknown."));
    Optional<Parts> clusterParts = snapshot.memory(cluster, Parts.class);
    if (clusterParts.isEmpty() && !Marks.managedElsewhere(cluster)) {
      throw new Unfit(
          "needs the cloud resources of %s %s."
              .formatted(cluster.getKind(), cluster.getMetadata().getName()));
    }
    controller.denial(cluster, Parts.NONE, snapshot).ifPresent(UpstreamObjects::refuse);
    HostContext<C> context =
        new HostContext<>(cluster, clusterParts.orElse(Parts.NONE), request, snapshot.cluster());
    return new UpstreamObject(
        object,
        PartOwner.of(object, snapshot.cluster()),
        controller.account(object, cluster, snapshot),
        providerId,
        parts -> controller.desired(object, context, parts, snapshot),
        _ -> controller.refusal(object).map(Diagnosis::message));
  }
}
