package io.clusterapi.vsphere.lifecycle;

import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.model.infrastructure.vsphere.VSphereCluster;
import io.clusterapi.model.infrastructure.vsphere.VSphereMachineSpec;
import io.clusterapi.provider.lifecycle.HostPlacement;
import io.clusterapi.provider.lifecycle.InfraMachineController.HostContext;
import io.clusterapi.provider.part.PartState;
import io.clusterapi.provider.part.Sighting;
import io.clusterapi.vsphere.planning.DeploymentZones;
import java.util.List;
import java.util.Optional;

/** Compares a machine with its deployment zone, before the clone and afterwards. */
record ZoneFit(VSphereMachineSpec spec, HostContext<VSphereCluster> context) {
  /** Why the machine gets no clone. */
  Optional<String> conflict() {
    if (zone().isEmpty()) {
      return Unsupported.noAddress(spec);
    }
    if (namesAnotherServer()) {
      return Optional.of(
          "spec.server is %s, but failure domain %s is on %s: leave the field out in a new template"
              .formatted(spec.server, zone(), context.cluster().getSpec().server));
    }
    return Unsupported.noAddress(DeploymentZones.placed(spec, context.clusterParts(), zone()))
        .map(text -> "In failure domain " + zone() + ": " + text);
  }

  /** The warning for a virtual machine that runs elsewhere. DRS places it only when it starts. */
  Optional<String> warning(PartState machine, ClusterSnapshot snapshot) {
    String host = machine.attribute("host");
    if (zone().isEmpty() || !machine.ready() || host.isEmpty()) {
      return Optional.empty();
    }
    if (namesAnotherServer()) {
      return Optional.of(HostPlacement.describe(context.request(), "on vCenter " + spec.server));
    }
    String place =
        "outside it, on ESXi host " + machine.attributes().getOrDefault("hostName", host);
    return DeploymentZones.find(context.clusterParts(), zone())
        .map(part -> hostsOf(part, snapshot))
        .filter(hosts -> !hosts.isEmpty() && !List.of(hosts.split(",")).contains(host))
        .map(hosts -> HostPlacement.describe(context.request(), place));
  }

  /** The cluster's parts get a sighting only after the round in which the machine hears of it. */
  private String hostsOf(PartState zone, ClusterSnapshot snapshot) {
    String key = Sighting.observationKey(context.cluster().getMetadata().getUid(), zone.key());
    return snapshot
        .observation(Sighting.class, key)
        .filter(seen -> seen.knownAsOf() == zone.asOf())
        .map(seen -> seen.attributes().get(DeploymentZones.HOSTS))
        .orElse(zone.attribute(DeploymentZones.HOSTS));
  }

  private String zone() {
    return context.request().failureDomain();
  }

  /** A cluster has only the zones of its own server. */
  private boolean namesAnotherServer() {
    return spec.server != null
        && !spec.server.isEmpty()
        && !spec.server.equalsIgnoreCase(context.cluster().getSpec().server);
  }
}
