package io.clusterapi.vsphere.lifecycle;

import io.clusterapi.loop.plan.ClusterPlanner;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.Effect;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.infrastructure.vsphere.VSphereDeploymentZone;
import io.clusterapi.model.infrastructure.vsphere.VSphereFailureDomain;
import io.clusterapi.planning.Note;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Maintains the owners of VSphereFailureDomains. As upstream, the VSphereDeploymentZones that refer
 * to a failure domain own it, and it is deleted with the last of them. One without any zone stays,
 * since its zone may still be created.
 */
public final class DomainOwnership implements ClusterPlanner {
  private static final String ZONE = "VSphereDeploymentZone";

  /** Plans with all objects, since both kinds are cluster-scoped. */
  @Override
  public List<Effect> plan(ClusterSnapshot snapshot) {
    return snapshot.key().isShared() && snapshot.namespace().isEmpty()
        ? plan(
            snapshot.clusterScoped(VSphereDeploymentZone.class),
            snapshot.clusterScoped(VSphereFailureDomain.class))
        : List.of();
  }

  static List<Effect> plan(List<VSphereDeploymentZone> zones, List<VSphereFailureDomain> domains) {
    List<Effect> effects = new ArrayList<>();
    for (VSphereFailureDomain domain : domains) {
      boolean going = domain.getMetadata().getDeletionTimestamp() != null;
      if (!going && !Reporter.paused(domain)) {
        own(domain, zones).ifPresent(effects::add);
      }
    }
    return effects;
  }

  private static Optional<Effect> own(
      VSphereFailureDomain domain, List<VSphereDeploymentZone> zones) {
    List<OwnerReference> before =
        Optional.ofNullable(domain.getMetadata().getOwnerReferences()).orElse(List.of());
    List<OwnerReference> after = new ArrayList<>(before);
    after.removeIf(owner -> owner.getKind().equals(ZONE) && !wants(owner, domain, zones));
    for (VSphereDeploymentZone zone : zones) {
      OwnerReference owner = owner(zone);
      if (wants(owner, domain, zones)
          && after.stream().noneMatch(one -> one.getUid().equals(owner.getUid()))) {
        after.add(owner);
      }
    }
    if (after.equals(before)) {
      return Optional.empty();
    }
    // A failure domain stays if its last zone still exists but refers to another one.
    boolean lastGone = after.isEmpty() && before.stream().noneMatch(owner -> exists(owner, zones));
    if (lastGone) {
      return Optional.of(
          new Effect.Delete(
              domain,
              Note.of(
                  SharedReason.LastZoneGone,
                  "VSphereDeploymentZone %s was the last zone that used this failure domain, so the"
                      + " failure domain is no longer needed",
                  before.getLast().getName())));
    }
    VSphereFailureDomain next = Mapper.copy(domain, VSphereFailureDomain.class);
    next.getMetadata().setOwnerReferences(after);
    return Optional.of(
        new Effect.Update(
            next,
            Note.of(
                SharedReason.DomainOwned,
                "The failure domain is owned by the VSphereDeploymentZones that use it")));
  }

  private static boolean wants(
      OwnerReference owner, VSphereFailureDomain domain, List<VSphereDeploymentZone> zones) {
    return zones.stream()
        .anyMatch(zone ->
            zone.getMetadata().getUid().equals(owner.getUid())
                && zone.getSpec() != null
                && domain.getMetadata().getName().equals(zone.getSpec().failureDomain));
  }

  private static boolean exists(OwnerReference owner, List<VSphereDeploymentZone> zones) {
    return zones.stream().anyMatch(zone -> zone.getMetadata().getUid().equals(owner.getUid()));
  }

  private static OwnerReference owner(VSphereDeploymentZone zone) {
    return new OwnerReferenceBuilder()
        .withApiVersion(zone.getApiVersion())
        .withKind(ZONE)
        .withName(zone.getMetadata().getName())
        .withUid(zone.getMetadata().getUid())
        .build();
  }
}
