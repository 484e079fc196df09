package io.clusterapi.aws.planning.check;

import io.clusterapi.aws.planning.Balancer;
import io.clusterapi.aws.planning.MachineParts;
import io.clusterapi.aws.planning.Params;
import io.clusterapi.aws.planning.PartKinds;
import io.clusterapi.aws.planning.check.AwsCheck.ZonesOfSubnets;
import io.clusterapi.model.check.Finding;
import io.clusterapi.model.check.MachineGroup;
import io.clusterapi.model.check.Subjects;
import io.clusterapi.model.infrastructure.aws.AWSMachine;
import io.clusterapi.provider.check.planning.Probe;
import io.clusterapi.provider.check.planning.Question;
import io.clusterapi.provider.check.planning.Site;
import io.clusterapi.provider.check.planning.Sketch;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Asks whether the subnet that a machine names or filters fits its failure domains. */
final class SubnetProbes {
  private SubnetProbes() {}

  /** Filters must fit each failure domain that the next Machine may get. */
  static Optional<Probe<?>> placement(Site site, Sketch cluster) {
    if (!(site.object() instanceof AWSMachine machine) || machine.getSpec().subnet == null) {
      return Optional.empty();
    }
    var subnet = machine.getSpec().subnet;
    boolean named = AwsCheck.isGiven(subnet.id);
    MachineGroup group = site.group().orElseThrow();
    List<String> domains =
        new ArrayList<>(
            group.controlPlane() ? AwsCheck.controlPlaneZones(cluster) : group.failureDomains());
    // Filters may match a subnet that the provider has yet to make.
    cluster
        .parts()
        .ofKind(PartKinds.SUBNET)
        .filter(part -> !named && part.id().startsWith(Sketch.ASSUMED))
        .forEach(part -> domains.remove(part.attribute("zone")));
    if (domains.isEmpty() || !(named || MachineParts.filtered(subnet))) {
      return Optional.empty();
    }
    ZonesOfSubnets query =
        new ZonesOfSubnets(
            cluster
                .parts()
                .id(PartKinds.KEY_VPC)
                .filter(id -> !id.startsWith(Sketch.ASSUMED))
                .orElse(""),
            named
                ? List.of(new Params.Filter("subnet-id", List.of(subnet.id)))
                : MachineParts.filters(subnet),
            named);
    Question question =
        site.question(
            Subjects.PLACEMENT,
            named ? "spec.subnet.id" : "spec.subnet.filters",
            "Use a new template without spec.subnet, or with filters that match a subnet in each failure domain");
    return Optional.of(
        Probe.of(
            question,
            site.account(),
            query,
            zones ->
                named && group.controlPlane() && !zones.isEmpty()
                    ? fitOneZone(question, zones.iterator().next(), cluster)
                    : fit(question, domains, zones)));
  }

  private static Finding fitOneZone(Question question, String zone, Sketch cluster) {
    List<String> served = Balancer.PRIMARY.zones(cluster.parts());
    return served.isEmpty() || served.contains(zone)
        ? question.passed(
            "The whole control plane runs in zone %s, so an outage of that zone would stop it"
                .formatted(zone))
        : question.failed(
            "The control plane's subnet is in zone %s, but the load balancer forwards traffic only to %s"
                .formatted(zone, String.join(", ", served)));
  }

  private static Finding fit(Question question, List<String> domains, Set<String> zones) {
    List<String> lacking = domains.stream().filter(zone -> !zones.contains(zone)).toList();
    String found = zones.isEmpty() ? "no subnet" : "subnets only in " + String.join(", ", zones);
    return lacking.isEmpty()
        ? question.passed("Found a subnet in " + String.join(", ", domains))
        : question.failed(
            "Machines in the failure domains %s would have no subnet to launch in, because this field matches %s"
                .formatted(String.join(", ", lacking), found));
  }
}
