package io.clusterapi.azure.planning;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.infrastructure.azure.AzureCluster;
import io.clusterapi.model.infrastructure.azure.AzureClusterSpec;
import io.clusterapi.model.infrastructure.azure.AzureClusterSpec.AzureBastion;
import io.clusterapi.model.infrastructure.azure.NetworkSpec;
import io.clusterapi.model.infrastructure.azure.NetworkSpec.FrontendIP;
import io.clusterapi.model.infrastructure.azure.NetworkSpec.LoadBalancerSpec;
import io.clusterapi.model.infrastructure.azure.NetworkSpec.PublicIPSpec;
import io.clusterapi.model.infrastructure.azure.NetworkSpec.SubnetSpec;
import io.clusterapi.model.infrastructure.azure.NetworkSpec.VnetPeeringSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Names and identifiers of a cluster's resources, derived from the specification alone. */
public final class Place {
  /** Suffix of the names of the API server's second load balancer and of its pool. */
  static final String INTERNAL = "-internal";

  /** Name of the API server's record in the private DNS zone. */
  static final String API_RECORD = "apiserver";

  private final AzureClusterSpec spec;
  private final String cluster;

  public Place(AzureCluster object) {
    this.spec = object.getSpec();
    this.cluster = object.getMetadata().getName();
  }

  public String subscription() {
    return spec.subscriptionID;
  }

  public String group() {
    return spec.resourceGroup == null ? cluster : spec.resourceGroup;
  }

  /**
   * The region in Azure's own spelling: users may write {@code West Europe} for {@code westeurope}.
   */
  public String location() {
    return spec.location.replace(" ", "").toLowerCase(Locale.ROOT);
  }

  public String id(ArmType type, String name) {
    return type.id(subscription(), group(), name);
  }

  public String networkName() {
    return network().vnet == null || network().vnet.name == null
        ? cluster + "-vnet"
        : network().vnet.name;
  }

  public String networkGroup() {
    return network().vnet == null || network().vnet.resourceGroup == null
        ? group()
        : network().vnet.resourceGroup;
  }

  public String networkId() {
    return ArmType.NETWORK.id(subscription(), networkGroup(), networkName());
  }

  public String subnetId(String name) {
    return ArmType.SUBNET.id(subscription(), networkGroup(), networkName() + "/" + name);
  }

  public NetworkSpec network() {
    return spec.networkSpec == null ? new NetworkSpec() : spec.networkSpec;
  }

  public List<SubnetSpec> subnets() {
    return network().subnets == null ? List.of() : network().subnets;
  }

  /** The first subnet whose role is this one or both. */
  public Optional<SubnetSpec> subnet(boolean controlPlane) {
    String role = controlPlane ? "control-plane" : "node";
    return subnets().stream()
        .filter(subnet ->
            role.equals(subnet.role) || "cluster".equals(subnet.role) || "all".equals(subnet.role))
        .findFirst();
  }

  public String balancerId() {
    return id(ArmType.LOAD_BALANCER, network().apiServerLB.name);
  }

  /** Whether the API server has a private address only. */
  public boolean isPrivate() {
    return "Internal".equals(network().apiServerLB.type);
  }

  /** The frontend of {@code apiServerLB} itself: public, unless the cluster is private. */
  FrontendIP apiFrontend() {
    List<FrontendIP> all = network().apiServerLB.frontendIPs;
    return all.stream()
        .filter(one -> hasPrivateAddress(one) == isPrivate())
        .findFirst()
        .orElse(all.getFirst());
  }

  /** The private frontend beside a public one, which gets a load balancer of its own. */
  Optional<FrontendIP> secondApiFrontend() {
    return isPrivate()
        ? Optional.empty()
        : network().apiServerLB.frontendIPs.stream().filter(Place::hasPrivateAddress).findFirst();
  }

  private static boolean hasPrivateAddress(FrontendIP frontend) {
    return named(frontend.privateIP);
  }

  /** The API server's public address; a frontend without one gets the default name. */
  PublicIPSpec apiAddress() {
    PublicIPSpec declared = apiFrontend().publicIP;
    if (declared != null) {
      return declared;
    }
    PublicIPSpec usual = new PublicIPSpec();
    usual.name = "pip-" + cluster + "-apiserver";
    return usual;
  }

  public String frontendId() {
    return balancerId() + "/frontendIPConfigurations/" + apiFrontend().name;
  }

  /** The pools that the main interface of a control-plane machine joins. */
  List<String> controlPlanePools() {
    LoadBalancerSpec api = network().apiServerLB;
    List<String> pools = new ArrayList<>(List.of(poolId(api, "")));
    if (secondApiFrontend().isPresent()) {
      pools.add(poolId(api, INTERNAL));
    }
    if (network().controlPlaneOutboundLB != null) {
      pools.add(poolId(network().controlPlaneOutboundLB, ""));
    }
    return pools;
  }

  /** The pool through which nodes of a subnet reach the outside; empty if it has a NAT gateway. */
  public Optional<String> nodeOutboundPool(String subnet) {
    return subnetNamed(subnet).filter(Place::hasGateway).isPresent()
        ? Optional.empty()
        : Optional.ofNullable(network().nodeOutboundLB).map(balancer -> poolId(balancer, ""));
  }

  private String poolId(LoadBalancerSpec balancer, String suffix) {
    return id(ArmType.LOAD_BALANCER, balancer.name + suffix)
        + "/backendAddressPools/"
        + balancer.backendPool.name
        + suffix;
  }

  /** Whether interfaces in the subnet get an IPv6 address too. */
  public boolean hasIpv6(String subnet) {
    return subnetNamed(subnet)
        .map(found -> found.cidrBlocks)
        .filter(ranges -> ranges.stream().anyMatch(range -> range.contains(":")))
        .isPresent();
  }

  Optional<SubnetSpec> subnetNamed(String name) {
    return subnets().stream().filter(subnet -> name.equals(subnet.name)).findFirst();
  }

  static boolean hasGateway(SubnetSpec subnet) {
    return subnet.natGateway != null
        && named(subnet.natGateway.name)
        && subnet.natGateway.ip != null;
  }

  static boolean named(String name) {
    return name != null && !name.isEmpty();
  }

  Optional<AzureBastion> bastion() {
    return Optional.ofNullable(spec.bastionSpec).map(bastion -> bastion.azureBastion);
  }

  List<VnetPeeringSpec> peerings() {
    return network().vnet == null || network().vnet.peerings == null
        ? List.of()
        : network().vnet.peerings;
  }

  /** The identifier of a peered network, or of a resource in it: {@code name} is then nested. */
  String remoteId(VnetPeeringSpec peering, ArmType type, String name) {
    return type.id(
        subscription(), named(peering.resourceGroup) ? peering.resourceGroup : group(), name);
  }

  /** The private DNS zone. Its default derives from the Cluster's name, not the AzureCluster's. */
  String privateZone(String clusterName) {
    return named(network().privateDNSZoneName)
        ? network().privateDNSZoneName
        : clusterName + ".capz.io";
  }

  /** The host name of a private API server. */
  public String privateHost(String clusterName) {
    return API_RECORD + "." + privateZone(clusterName);
  }

  Optional<Integer> endpointPort() {
    return Optional.ofNullable(spec.controlPlaneEndpoint)
        .map(endpoint -> endpoint.port)
        .filter(port -> port > 0);
  }

  /** The control plane takes the zones that the user chooses, or else all but the excluded ones. */
  public boolean takesControlPlane(String zone) {
    var declared = spec.failureDomains;
    if (declared == null) {
      return true;
    }
    return declared.containsKey(zone)
        ? !Boolean.FALSE.equals(declared.get(zone).controlPlane)
        : declared.values().stream().allMatch(domain -> Boolean.FALSE.equals(domain.controlPlane));
  }

  public boolean isInEdgeZone() {
    return spec.extendedLocation != null;
  }

  /** Puts the document's resource into the cluster's edge zone, if the cluster has one. */
  public ObjectNode inEdgeZone(ObjectNode body) {
    if (isInEdgeZone()) {
      body.set(
          "extendedLocation",
          Json.object("name", spec.extendedLocation.name, "type", spec.extendedLocation.type));
    }
    return body;
  }
}
