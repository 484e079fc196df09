package io.clusterapi.vsphere.lifecycle;

import io.clusterapi.loop.plan.ClusterPlanner;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.Effect;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.infrastructure.vsphere.VSphereCluster;
import io.clusterapi.model.infrastructure.vsphere.VSphereDeploymentZone;
import io.clusterapi.model.infrastructure.vsphere.VSphereDeploymentZoneStatus;
import io.clusterapi.model.infrastructure.vsphere.VSphereMachine;
import io.clusterapi.planning.Note;
import io.clusterapi.provider.lifecycle.HostRequest;
import io.clusterapi.provider.lifecycle.Marks;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Writes a cluster's information on deployment zones, which several clusters share: that it has
 * machines there, so the zone must not be deleted, and its findings, if it is the {@link Reporter}.
 */
public final class ZoneKeeping implements ClusterPlanner {
  public static final String FINALIZER = "vspheredeploymentzone.infrastructure.cluster.x-k8s.io";

  /**
   * Annotation with the clusters that have machines in the zone: {@code namespace/name}, separated
   * by spaces.
   */
  static final String USED_BY = "capi.clusterapi.io/used-by";

  private static final Set<String> OF_PLACEMENT = Set.of("ResourcePoolNotFound", "FolderNotFound");

  @Override
  public List<Effect> plan(ClusterSnapshot snapshot) {
    if (snapshot.key().isShared()) {
      return List.of();
    }
    List<Effect> effects = new ArrayList<>();
    for (VSphereDeploymentZone zone : snapshot.clusterScoped(VSphereDeploymentZone.class)) {
      boolean uses = uses(zone, snapshot);
      Optional<ChosenZones> chosen = chosen(zone, snapshot);
      if (!Reporter.paused(zone) && (uses || chosen.isPresent() || namesCluster(zone, snapshot))) {
        VSphereDeploymentZone next = Mapper.copy(zone, VSphereDeploymentZone.class);
        use(next, snapshot, uses);
        report(next, snapshot, chosen);
        if (!Mapper.toTree(next).equals(Mapper.toTree(zone))) {
          effects.add(
              new Effect.Update(
                  next,
                  Note.of(
                      SharedReason.ZoneChecked,
                      "Recorded the result of validating this VSphereDeploymentZone in vCenter for Cluster %s",
                      Reporter.name(snapshot))));
        }
      }
    }
    return Collections.unmodifiableList(effects);
  }

  private static boolean uses(VSphereDeploymentZone zone, ClusterSnapshot snapshot) {
    return snapshot.all(VSphereMachine.class).stream()
        .anyMatch(machine ->
            HostRequest.of(machine, snapshot)
                .map(request -> zone.getMetadata().getName().equals(request.failureDomain()))
                .orElse(false));
  }

  private static Optional<ChosenZones> chosen(
      VSphereDeploymentZone zone, ClusterSnapshot snapshot) {
    return snapshot.all(VSphereCluster.class).stream()
        .filter(one -> one.getMetadata().getDeletionTimestamp() == null)
        .map(one -> new ChosenZones(one, snapshot))
        .filter(zones -> zones.chosen(zone))
        .findFirst();
  }

  private static Set<String> users(VSphereDeploymentZone zone) {
    Set<String> users = new TreeSet<>();
    Marks.annotation(zone, USED_BY).ifPresent(text -> users.addAll(List.of(text.split(" "))));
    return users;
  }

  private static boolean namesCluster(VSphereDeploymentZone zone, ClusterSnapshot snapshot) {
    return users(zone).contains(Reporter.name(snapshot)) || Reporter.isOwn(zone, snapshot);
  }

  private static void use(VSphereDeploymentZone zone, ClusterSnapshot snapshot, boolean uses) {
    Set<String> users = users(zone);
    if (uses) {
      users.add(Reporter.name(snapshot));
    } else {
      users.remove(Reporter.name(snapshot));
    }
    Reporter.annotate(zone, USED_BY, String.join(" ", users));
    List<String> finalizers =
        new ArrayList<>(Optional.ofNullable(zone.getMetadata().getFinalizers()).orElse(List.of()));
    finalizers.remove(FINALIZER);
    if (!users.isEmpty()) {
      finalizers.add(FINALIZER);
    }
    zone.getMetadata().setFinalizers(finalizers);
  }

  private static void report(
      VSphereDeploymentZone zone, ClusterSnapshot snapshot, Optional<ChosenZones> chosen) {
    if (Reporter.reports(zone, snapshot, chosen.isPresent())) {
      show(zone, chosen.get().finding(zone), snapshot);
    }
  }

  private static void show(
      VSphereDeploymentZone zone, ChosenZones.Finding finding, ClusterSnapshot snapshot) {
    if (zone.getStatus() == null) {
      zone.setStatus(new VSphereDeploymentZoneStatus());
    }
    VSphereDeploymentZoneStatus status = zone.getStatus();
    VSphereConditions conditions =
        new VSphereConditions(
            status.conditions, zone.getMetadata().getGeneration(), snapshot.now());
    if (zone.getMetadata().getDeletionTimestamp() != null) {
      conditions.set(
          VSphereConditions.DOMAIN_VALIDATED,
          false,
          VSphereConditions.DELETING,
          "This VSphereDeploymentZone will be deleted once no machine runs in it."
              + " Clusters that still have machines in the zone: "
              + Marks.annotation(zone, USED_BY).orElse("no cluster"));
    } else if (finding.state() == ChosenZones.Finding.State.OPEN) {
      if (status.ready != null && status.ready) {
        return; // An earlier positive result stays valid until vCenter contradicts it.
      }
      conditions.set(
          VSphereConditions.VCENTER, false, VSphereConditions.UNREACHABLE, finding.message());
    } else {
      conditions.set(VSphereConditions.VCENTER, true, VSphereConditions.AVAILABLE, "");
      found(conditions, finding);
    }
    status.ready = finding.ready();
    status.conditions =
        conditions
            .summarize(
                VSphereConditions.VCENTER,
                VSphereConditions.PLACEMENT,
                VSphereConditions.DOMAIN_VALIDATED)
            .list();
  }

  private static void found(VSphereConditions conditions, ChosenZones.Finding finding) {
    boolean placement = OF_PLACEMENT.contains(finding.reason());
    if (finding.ready() || !placement) {
      conditions.set(VSphereConditions.PLACEMENT, true, "Ready", "");
    } else {
      conditions.set(VSphereConditions.PLACEMENT, false, finding.reason(), finding.message());
    }
    if (finding.ready()) {
      conditions.set(VSphereConditions.DOMAIN_VALIDATED, true, "Validated", "");
    } else if (placement) {
      conditions.remove(VSphereConditions.DOMAIN_VALIDATED);
    } else {
      conditions.set(
          VSphereConditions.DOMAIN_VALIDATED, false, finding.reason(), finding.message());
    }
  }
}
