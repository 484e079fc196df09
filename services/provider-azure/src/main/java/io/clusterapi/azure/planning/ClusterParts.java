package io.clusterapi.azure.planning;

import static io.clusterapi.azure.planning.PartKeys.KEY_GROUP;
import static io.clusterapi.azure.planning.PartKeys.KEY_NETWORK;
import static io.clusterapi.azure.planning.PartKeys.KEY_ZONES;
import static io.clusterapi.azure.planning.Place.named;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.infrastructure.azure.AzureCluster;
import io.clusterapi.model.infrastructure.azure.AzureClusterSpec;
import io.clusterapi.model.infrastructure.azure.AzureClusterSpec.AzureBastion;
import io.clusterapi.model.infrastructure.azure.NetworkSpec.SubnetSpec;
import io.clusterapi.model.infrastructure.azure.descriptor.AzureRanges;
import io.clusterapi.provider.part.DesiredParts;
import io.clusterapi.provider.part.PartSpec;
import io.clusterapi.provider.part.PartState;
import io.clusterapi.provider.part.Parts;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The parts of one cluster: resource group, network, the groups, tables and gateways of its
 * subnets, the subnets, load balancers, bastion, peerings, private DNS, and the Secrets with
 * azure.json.
 */
public final class ClusterParts {
  private final AzureCluster object;
  private final String cluster;
  private final int apiPort;
  private final Parts known;
  private final ClusterResources resources;
  private final Place place;

  public ClusterParts(AzureCluster object, String cluster, int apiPort, Parts known) {
    this.object = object;
    this.cluster = cluster;
    this.apiPort = apiPort;
    this.known = known;
    this.place = new Place(withRanges(object));
    this.resources =
        new ClusterResources(
            place,
            new AzureTags(cluster, object.getMetadata().getUid(), object.getSpec().additionalTags));
  }

  /** The default ranges reach Azure only if the network is new. */
  private static AzureCluster withRanges(AzureCluster object) {
    ObjectNode spec = Mapper.valueToTree(object.getSpec());
    AzureRanges.complete(spec);
    AzureCluster complete = new AzureCluster();
    complete.setMetadata(object.getMetadata());
    complete.setSpec(Mapper.value(spec, AzureClusterSpec.class));
    return complete;
  }

  /** Whether the network is the cluster's own; empty until it is known. */
  private Optional<Boolean> ownNetwork() {
    return known
        .part(KEY_NETWORK)
        .filter(PartState::exists)
        .filter(part -> !part.attribute("managed").isEmpty())
        .map(part -> part.attribute("managed").equals("true"));
  }

  /**
   * @param configs the azure.json for each template, by the template's name
   */
  public DesiredParts desired(Map<String, ObjectNode> configs) {
    List<PartSpec> specs = new ArrayList<>();
    specs.add(
        PartSpec.of(KEY_ZONES, PartKeys.ZONES, new Params.Zones(place.location())).lookedUp());
    specs.add(group(KEY_GROUP, place.group()));
    if (needsNetworkGroup()) {
      specs.add(group(PartKeys.KEY_NETWORK_GROUP, place.networkGroup()));
      specs.add(network().dependsOn(PartKeys.KEY_NETWORK_GROUP));
    } else {
      specs.add(network());
    }
    specs.addAll(configs(configs));
    Optional<Boolean> own = ownNetwork();
    if (own.isEmpty()) {
      return DesiredParts.soFar(specs);
    }
    if (own.get()) {
      specs.addAll(surroundings());
    }
    for (SubnetSpec subnet : place.subnets()) {
      specs.add(subnet(subnet, own.get()));
    }
    place.bastion().ifPresent(bastion -> specs.addAll(bastion(bastion, own.get())));
    specs.addAll(
        new Balancers(place, resources, apiPort, known).parts(object.getMetadata().getName()));
    specs.addAll(new Peerings(place, resources).parts(own.get()));
    specs.addAll(new PrivateDns(place, resources, cluster).parts(object.getMetadata().getUid()));
    return DesiredParts.all(specs);
  }

  private PartSpec group(String key, String name) {
    String id = ArmType.GROUP.id(place.subscription(), name, "");
    return resources
        .document(key, ArmType.GROUP, id, Json.object("location", place.location()), "", name)
        .watched();
  }

  /**
   * The network's group becomes a part only once Azure has missed it. An identity may use an
   * existing network without the right to read its group.
   */
  private boolean needsNetworkGroup() {
    boolean missed =
        known
            .part(KEY_NETWORK)
            .filter(network -> network.failedWith("ResourceGroupNotFound"))
            .isPresent();
    return known.part(PartKeys.KEY_NETWORK_GROUP).isPresent()
        || (missed && !place.networkGroup().equalsIgnoreCase(place.group()));
  }

  private PartSpec network() {
    List<String> ranges =
        place.network().vnet == null || place.network().vnet.cidrBlocks == null
            ? List.of("10.0.0.0/8")
            : place.network().vnet.cidrBlocks;
    ObjectNode body =
        Json.object(
            "location",
            place.location(),
            "properties",
            Json.object("addressSpace", Json.object("addressPrefixes", ranges)));
    return resources
        .document(
            KEY_NETWORK,
            ArmType.NETWORK,
            place.networkId(),
            place.inEdgeZone(body),
            "",
            place.networkName())
        .dependsOn(KEY_GROUP)
        .watched();
  }

  /**
   * Security groups, route tables, and NAT gateways with their addresses. Subnets that name the
   * same one share it.
   */
  private List<PartSpec> surroundings() {
    Map<String, PartSpec> specs = new LinkedHashMap<>();
    for (SubnetSpec subnet : place.subnets()) {
      if (subnet.securityGroup != null && named(subnet.securityGroup.name)) {
        String name = subnet.securityGroup.name;
        specs.putIfAbsent(
            PartKeys.securityGroup(name),
            standard(
                PartKeys.securityGroup(name),
                ArmType.SECURITY_GROUP,
                name,
                Json.object("securityRules", SecurityRules.of(subnet, apiPort))));
      }
      if (subnet.routeTable != null && named(subnet.routeTable.name)) {
        String name = subnet.routeTable.name;
        specs.putIfAbsent(
            PartKeys.routeTable(name),
            standard(PartKeys.routeTable(name), ArmType.ROUTE_TABLE, name, Json.object()));
      }
      if (Place.hasGateway(subnet)) {
        String name = subnet.natGateway.name;
        String address = subnet.natGateway.ip.name;
        specs.putIfAbsent(
            PartKeys.address(address),
            resources.addressInZones(
                PartKeys.address(address),
                address,
                resources.address(
                    subnet.natGateway.ip, ClusterResources.label(subnet.natGateway.ip)),
                "node_outbound",
                subnet.natGateway.zones));
        ObjectNode properties =
            Json.object(
                "publicIpAddresses",
                Json.array(Json.reference(place.id(ArmType.PUBLIC_ADDRESS, address))));
        ObjectNode body = resources.standardTier(properties);
        if (subnet.natGateway.zones != null && !subnet.natGateway.zones.isEmpty()) {
          body.set("zones", Json.array(subnet.natGateway.zones.toArray()));
        }
        specs.putIfAbsent(
            PartKeys.nat(name),
            resources
                .document(
                    PartKeys.nat(name),
                    ArmType.NAT_GATEWAY,
                    place.id(ArmType.NAT_GATEWAY, name),
                    body,
                    "node_outbound",
                    name)
                .dependsOn(KEY_GROUP, PartKeys.address(address))
                .watched());
      }
    }
    return List.copyOf(specs.values());
  }

  private PartSpec standard(String key, ArmType type, String name, ObjectNode properties) {
    ObjectNode body = Json.object("location", place.location(), "properties", properties);
    return resources.inGroup(key, type, name, body, "");
  }

  private List<PartSpec> bastion(AzureBastion bastion, boolean ownNetwork) {
    List<PartSpec> specs = new ArrayList<>();
    if (place.subnetNamed(bastion.subnet.name).isEmpty()) {
      specs.add(subnet(bastion.subnet, ownNetwork));
    }
    String address = bastion.publicIP.name;
    specs.add(
        resources.inGroup(
            PartKeys.address(address),
            ArmType.PUBLIC_ADDRESS,
            address,
            resources.address(bastion.publicIP, ClusterResources.label(bastion.publicIP)),
            "Bastion"));
    ObjectNode configuration =
        Json.object(
            "privateIPAllocationMethod", "Dynamic",
            "subnet", Json.reference(place.subnetId(bastion.subnet.name)),
            "publicIPAddress", Json.reference(place.id(ArmType.PUBLIC_ADDRESS, address)));
    ObjectNode properties =
        Json.object(
            "ipConfigurations", Json.array(Json.named(bastion.name + "-bastionIP", configuration)));
    if ("Standard".equals(bastion.sku)) {
      properties.put("enableTunneling", Boolean.TRUE.equals(bastion.enableTunneling));
    }
    ObjectNode body =
        Json.object(
            "location",
            place.location(),
            "sku",
            Json.object("name", bastion.sku),
            "properties",
            properties);
    specs.add(
        resources
            .inGroup(PartKeys.KEY_BASTION, ArmType.BASTION, bastion.name, body, "Bastion")
            .dependsOn(PartKeys.subnet(bastion.subnet.name), PartKeys.address(address)));
    return specs;
  }

  private PartSpec subnet(SubnetSpec subnet, boolean own) {
    ObjectNode properties =
        subnet.cidrBlocks.size() == 1
            ? Json.object("addressPrefix", subnet.cidrBlocks.getFirst())
            : Json.object("addressPrefixes", subnet.cidrBlocks);
    List<String> needs = new ArrayList<>(List.of(KEY_NETWORK));
    if (own && subnet.securityGroup != null && named(subnet.securityGroup.name)) {
      String name = subnet.securityGroup.name;
      properties.set(
          "networkSecurityGroup", Json.reference(place.id(ArmType.SECURITY_GROUP, name)));
      needs.add(PartKeys.securityGroup(name));
    }
    if (own && subnet.routeTable != null && named(subnet.routeTable.name)) {
      String name = subnet.routeTable.name;
      properties.set("routeTable", Json.reference(place.id(ArmType.ROUTE_TABLE, name)));
      needs.add(PartKeys.routeTable(name));
    }
    if (own && Place.hasGateway(subnet)) {
      String name = subnet.natGateway.name;
      properties.set("natGateway", Json.reference(place.id(ArmType.NAT_GATEWAY, name)));
      needs.add(PartKeys.nat(name));
    }
    if (subnet.serviceEndpoints != null && !subnet.serviceEndpoints.isEmpty()) {
      ArrayNode endpoints = properties.putArray("serviceEndpoints");
      subnet.serviceEndpoints.forEach(
          one -> endpoints.add(Json.object("service", one.service, "locations", one.locations)));
    }
    PartSpec spec =
        resources
            .document(
                PartKeys.subnet(subnet.name),
                ArmType.SUBNET,
                place.subnetId(subnet.name),
                Json.object("properties", properties),
                "",
                subnet.name)
            .dependsOn(needs.toArray(String[]::new));
    // A subnet has no tags, so in a user's network nobody could tell that the provider made it.
    return own ? spec : spec.lookedUp();
  }

  private List<PartSpec> configs(Map<String, ObjectNode> configs) {
    return configs.entrySet().stream()
        .map(entry ->
            PartSpec.of(
                    PartKeys.config(entry.getKey()),
                    PartKeys.CONFIG,
                    new Params.CloudConfig(
                        object.getMetadata().getNamespace(),
                        entry.getKey() + "-azure-json",
                        cluster,
                        entry.getValue()))
                .watched())
        .toList();
  }
}
