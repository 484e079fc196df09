package io.clusterapi.maas.planning;

import io.clusterapi.model.infrastructure.maas.MaasCluster;
import io.clusterapi.model.infrastructure.maas.MaasMachine;
import io.clusterapi.provider.lifecycle.Marks;
import io.clusterapi.provider.part.DesiredParts;
import io.clusterapi.provider.part.PartSpec;
import io.clusterapi.provider.part.Parts;
import java.util.List;
import java.util.Objects;

/** The only part of a cluster: the DNS name of its API servers. */
public final class ClusterParts {
  private final MaasCluster object;
  private final String cluster;
  private final List<MaasMachine> machines;
  private final Parts known;

  /**
   * @param machines those of the control plane; others do not count
   */
  public ClusterParts(MaasCluster object, String cluster, List<MaasMachine> machines, Parts known) {
    this.object = object;
    this.cluster = cluster;
    this.machines = machines;
    this.known = known;
  }

  public DesiredParts desired() {
    if (ownEndpoint(object, cluster, known)) {
      return DesiredParts.all(List.of());
    }
    return DesiredParts.all(
        List.of(
            PartSpec.of(
                    PartKinds.KEY_DNS_NAME,
                    PartKinds.DNS_NAME,
                    dnsName(name(object, cluster, known)))
                .watched()));
  }

  /** Whether the user provides the endpoint and its name. */
  public static boolean ownEndpoint(MaasCluster object, String cluster, Parts known) {
    var endpoint = object.getSpec().controlPlaneEndpoint;
    return endpoint != null
        && endpoint.host != null
        && !endpoint.host.isEmpty()
        && !endpoint.host.equals(name(object, cluster, known));
  }

  /**
   * The API server's name. One that upstream has made has a random part, which only the memory
   * knows.
   */
  public static String name(MaasCluster object, String cluster, Parts known) {
    return known
        .part(PartKinds.KEY_DNS_NAME)
        .filter(part -> part.id() != null || part.incarnation() > 0)
        .filter(part -> !part.parameters().isEmpty())
        .map(part -> Params.DnsName.of(part).fqdn())
        .orElseGet(() -> MaasNames.apiServer(cluster, known.asMarked(object)));
  }

  // If all control-plane machines are off for a moment, the name keeps its addresses. Upstream
  // removes them and never restores them (spectrocloud-public/cluster-api-provider-maas, pull
  // request 339). Released machines are left out, since they do not come back and MAAS takes their
  // addresses: pointing the name there again would reserve the address in the subnet for ever.
  private Params.DnsName dnsName(String fqdn) {
    List<MaasMachine> controlPlane =
        machines.stream()
            .filter(machine -> Marks.label(machine, Marks.CONTROL_PLANE).isPresent())
            .filter(machine -> !Marks.deleting(machine) && !released(machine))
            .toList();
    List<MaasMachine> serving = controlPlane.stream().filter(ClusterParts::serves).toList();
    if (!serving.isEmpty() || controlPlane.isEmpty()) {
      return pointingTo(fqdn, serving);
    }
    Params.DnsName before =
        known
            .part(PartKinds.KEY_DNS_NAME)
            .map(Params.DnsName::of)
            .orElse(pointingTo(fqdn, List.of()));
    // Inherited machines show their addresses later than the name does.
    return controlPlane.stream().allMatch(machine -> address(machine).isEmpty())
            && before.hosts().isEmpty()
        ? new Params.DnsName(fqdn, before.addresses(), List.of())
        : pointingTo(
            fqdn,
            controlPlane.stream()
                .filter(machine -> before.addresses().contains(address(machine)))
                .toList());
  }

  private static Params.DnsName pointingTo(String fqdn, List<MaasMachine> machines) {
    return new Params.DnsName(
        fqdn,
        machines.stream().map(ClusterParts::address).sorted().distinct().toList(),
        machines.stream()
            .map(machine -> machine.getSpec().systemID)
            .filter(Objects::nonNull)
            .sorted()
            .toList());
  }

  private static boolean released(MaasMachine machine) {
    var status = machine.getStatus();
    return status != null && "Released".equals(status.machineState);
  }

  private static boolean serves(MaasMachine machine) {
    var status = machine.getStatus();
    return status != null
        && status.failureReason == null
        && "Deployed".equals(status.machineState)
        && !Boolean.FALSE.equals(status.machinePowered)
        && !address(machine).isEmpty();
  }

  /** The machine's first address, that of its boot interface; empty while it has none. */
  public static String address(MaasMachine machine) {
    var status = machine.getStatus();
    return status == null || status.addresses == null
        ? ""
        : status.addresses.stream()
            .filter(address -> address.type.equals("InternalIP"))
            .map(address -> address.address)
            .findFirst()
            .orElse("");
  }
}
