package io.clusterapi.vsphere.lifecycle;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.model.LabelSelectors;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.core.FailureDomain;
import io.clusterapi.model.infrastructure.vsphere.VSphereCluster;
import io.clusterapi.model.infrastructure.vsphere.VSphereDeploymentZone;
import io.clusterapi.model.infrastructure.vsphere.VSphereFailureDomain;
import io.clusterapi.provider.part.PartPhase;
import io.clusterapi.provider.part.PartSpec;
import io.clusterapi.provider.part.PartState;
import io.clusterapi.provider.part.Parts;
import io.clusterapi.vsphere.planning.DeploymentZones;
import io.fabric8.kubernetes.api.model.LabelSelector;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The deployment zones that a cluster uses: those of its server that match its selector. Each is
 * checked with the credentials that also create the cluster's machines.
 */
final class ChosenZones {
  static final String UNKNOWN_DOMAIN = "FailureDomainNotFound";

  private final VSphereCluster cluster;
  private final ClusterSnapshot snapshot;
  private final List<VSphereDeploymentZone> zones;

  ChosenZones(VSphereCluster cluster, ClusterSnapshot snapshot) {
    this.cluster = cluster;
    this.snapshot = snapshot;
    this.zones =
        cluster.getSpec().failureDomainSelector == null
            ? List.of()
            : snapshot.clusterScoped(VSphereDeploymentZone.class).stream()
                .filter(this::chosen)
                .toList();
  }

  boolean chosen(VSphereDeploymentZone zone) {
    return cluster.getSpec().failureDomainSelector != null
        && zone.getSpec() != null
        && cluster.getSpec().server.equals(zone.getSpec().server)
        && LabelSelectors.matches(
            cluster.getSpec().failureDomainSelector, zone.getMetadata().getLabels());
  }

  private Optional<VSphereFailureDomain> domain(VSphereDeploymentZone zone) {
    return snapshot.clusterScoped(VSphereFailureDomain.class, zone.getSpec().failureDomain);
  }

  /** One part for each zone that can be checked in vCenter. */
  List<PartSpec> parts() {
    List<PartSpec> parts = new ArrayList<>();
    for (VSphereDeploymentZone zone : zones) {
      if (declared(zone).isEmpty()) {
        parts.add(DeploymentZones.part(DeploymentZones.of(zone, domain(zone).orElseThrow())));
      }
    }
    return parts;
  }

  /** The result of checking one zone. */
  record Finding(State state, String reason, String message) {
    enum State {
      READY,
      NOT_READY,
      /** vCenter has not answered yet. */
      OPEN
    }

    static final Finding GOOD = new Finding(State.READY, "", "");

    boolean ready() {
      return state == State.READY;
    }
  }

  /** The finding from the cluster's stored parts. */
  Finding finding(VSphereDeploymentZone zone) {
    return finding(zone, snapshot.memory(cluster, Parts.class).orElse(Parts.NONE));
  }

  private Finding finding(VSphereDeploymentZone zone, Parts parts) {
    Optional<Finding> declared = declared(zone);
    if (declared.isPresent()) {
      return declared.get();
    }
    Optional<PartState> part = DeploymentZones.find(parts, zone.getMetadata().getName());
    if (part.map(PartState::ready).orElse(false)) {
      return Finding.GOOD;
    }
    if (part.isPresent() && part.get().phase() == PartPhase.PENDING) {
      return new Finding(
          Finding.State.NOT_READY,
          part.get().attribute(DeploymentZones.PROBLEM),
          part.get().attribute(DeploymentZones.PROBLEM_TEXT));
    }
    String message = part.map(PartState::message).orElse(null);
    return new Finding(
        Finding.State.OPEN, "", message == null ? "vCenter has not answered yet" : message);
  }

  /** A problem in the declaration itself. */
  private Optional<Finding> declared(VSphereDeploymentZone zone) {
    Optional<VSphereFailureDomain> domain = domain(zone);
    if (domain.isEmpty()) {
      return Optional.of(
          new Finding(
              Finding.State.NOT_READY,
              UNKNOWN_DOMAIN,
              "spec.failureDomain: VSphereFailureDomain %s does not exist: create it"
                  .formatted(zone.getSpec().failureDomain)));
    }
    return Optional.empty();
  }

  /** Whether vCenter has answered for each of them. */
  boolean answered(Parts parts) {
    return zones.stream().noneMatch(zone -> finding(zone, parts).state() == Finding.State.OPEN);
  }

  /** The zones for new machines, without those that are being deleted. */
  List<FailureDomain> failureDomains(Parts parts) {
    List<FailureDomain> domains = new ArrayList<>();
    for (VSphereDeploymentZone zone : zones) {
      if (finding(zone, parts).ready() && zone.getMetadata().getDeletionTimestamp() == null) {
        FailureDomain domain = new FailureDomain();
        domain.name = zone.getMetadata().getName();
        domain.controlPlane = !Boolean.FALSE.equals(zone.getSpec().controlPlane);
        domains.add(domain);
      }
    }
    return domains.isEmpty() ? null : domains;
  }

  /** Reports the state of the zones in the cluster's conditions; nothing when it selects none. */
  void report(VSphereConditions conditions, Parts parts) {
    String type = VSphereConditions.FAILURE_DOMAINS;
    if (cluster.getSpec().failureDomainSelector == null) {
      conditions.remove(type);
      return;
    }
    LabelSelector selector = cluster.getSpec().failureDomainSelector;
    if (zones.isEmpty() && Mapper.valueToTree(selector).valueStream().allMatch(JsonNode::isEmpty)) {
      conditions.set(
          type,
          true,
          "Ready",
          "Server %s has no VSphereDeploymentZone".formatted(cluster.getSpec().server));
      return;
    }
    if (zones.isEmpty()) {
      conditions.set(
          type,
          false,
          "NotReady",
          ("spec.failureDomainSelector: no VSphereDeploymentZone of server %s matches the selector:"
                      + " create")
                  .formatted(cluster.getSpec().server)
              + " one, or leave the selector out");
      return;
    }
    List<String> problems = new ArrayList<>();
    for (VSphereDeploymentZone zone : zones) {
      Finding finding = finding(zone, parts);
      if (!finding.ready()) {
        problems.add(
            "VSphereDeploymentZone %s: %s"
                .formatted(zone.getMetadata().getName(), finding.message()));
      }
    }
    String reason = answered(parts) ? "FailureDomainsSkipped" : "WaitingForFailureDomainStatus";
    conditions.set(
        type,
        problems.isEmpty(),
        problems.isEmpty() ? "Ready" : reason,
        String.join("; ", problems));
  }
}
