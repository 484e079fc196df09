package io.clusterapi.vsphere.lifecycle;

import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.model.check.Diagnosis;
import io.clusterapi.model.infrastructure.vsphere.VSphereCluster;
import io.clusterapi.model.infrastructure.vsphere.VSphereMachineSpec;
import io.clusterapi.provider.lifecycle.HostPlacement;
import io.clusterapi.provider.lifecycle.InfraMachineController.HostContext;
import io.clusterapi.provider.part.PartState;
import io.clusterapi.provider.part.Sighting;
import io.clusterapi.vsphere.planning.DeploymentZones;
import io.clusterapi.vsphere.planning.Params;
import io.clusterapi.vsphere.planning.PartKinds;
import java.util.List;
import java.util.Optional;

/** Compares a machine with its deployment zone, before the clone and afterwards. */
record ZoneFit(VSphereMachineSpec spec, HostContext<VSphereCluster> context) {
  /** Why the machine gets no clone. */
  Optional<Diagnosis> conflict() {
    if (zone().isEmpty()) {
      return Unsupported.noAddress(spec);
    }
    return Unsupported.noAddress(DeploymentZones.placed(spec, context.clusterParts(), zone()))
        .map(found -> found.within("In failure domain " + zone()));
  }

  /** The zone's vCenter, if the machine's server has another name. That name may be an alias. */
  Optional<Params.ZoneServer> serverToCompare(ClusterSnapshot snapshot) {
    if (zone().isEmpty() || !namesAnotherServer()) {
      return Optional.empty();
    }
    return context
        .clusterParts()
        .part(PartKinds.KEY_VCENTER)
        .map(part -> latest(part, PartKinds.VCENTER_UUID, snapshot))
        .filter(uuid -> !uuid.isEmpty())
        .map(uuid -> new Params.ZoneServer(zone(), context.cluster().getSpec().server, uuid));
  }

  /** The warning for a virtual machine that runs elsewhere. DRS places it only when it starts. */
  Optional<String> warning(PartState machine, ClusterSnapshot snapshot) {
    String host = machine.attribute("host");
    if (zone().isEmpty() || !machine.ready() || host.isEmpty()) {
      return Optional.empty();
    }
    if (namesAnotherServer() && machine.attribute(PartKinds.ON_ANOTHER_VCENTER).equals("true")) {
      return Optional.of(HostPlacement.describe(context.request(), "on vCenter " + spec.server));
    }
    String place =
        "outside that failure domain, on ESXi host "
            + machine.attributes().getOrDefault("hostName", host);
    return DeploymentZones.find(context.clusterParts(), zone())
        .map(part -> latest(part, DeploymentZones.HOSTS, snapshot))
        .filter(hosts -> !hosts.isEmpty() && !List.of(hosts.split(",")).contains(host))
        .map(_ -> HostPlacement.describe(context.request(), place));
  }

  /** The cluster's parts get a sighting only after the round in which the machine hears of it. */
  private String latest(PartState part, String attribute, ClusterSnapshot snapshot) {
    String key = Sighting.observationKey(context.cluster().getMetadata().getUid(), part.key());
    return snapshot
        .observation(Sighting.class, key)
        .filter(seen -> seen.knownAsOf() == part.asOf())
        .map(seen -> seen.attributes().get(attribute))
        .orElse(part.attribute(attribute));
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
