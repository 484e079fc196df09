package io.clusterapi.azure.planning;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.infrastructure.azure.NetworkSpec;
import io.clusterapi.model.infrastructure.azure.NetworkSpec.FrontendIP;
import io.clusterapi.model.infrastructure.azure.NetworkSpec.LoadBalancerSpec;
import io.clusterapi.model.infrastructure.azure.NetworkSpec.PublicIPSpec;
import io.clusterapi.provider.part.PartSpec;
import io.clusterapi.provider.part.Parts;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** The load balancers of a cluster, and their public addresses. */
final class Balancers {
  private static final String OUTBOUND_RULE = "OutboundNATAllProtocols";
  private static final String PROBE = "HTTPSProbe";

  private final Place place;
  private final ClusterResources resources;
  private final int apiPort;
  private final int frontendPort;

  Balancers(Place place, ClusterResources resources, int apiPort, Parts known) {
    this.place = place;
    this.resources = resources;
    this.apiPort = apiPort;
    this.frontendPort =
        place.endpointPort().filter(port -> mayListenAt(port, place, known)).orElse(apiPort);
  }

  /**
   * Released builds listened at the API server's own port. A proxy may rely on that, so it stays.
   */
  private static boolean mayListenAt(int port, Place place, Parts known) {
    var further = place.network().additionalAPIServerLBPorts;
    return (further == null || further.stream().noneMatch(more -> more.port == port))
        && known
            .part(PartKeys.KEY_API_BALANCER)
            .filter(part -> part.id() != null)
            .map(part -> !part.attribute(PartKeys.listensAt(port)).isEmpty())
            .orElse(true);
  }

  /** The names in one load balancer. */
  private record Names(String id, String name, String pool, int idleMinutes) {
    ObjectNode refer(String list, String element) {
      return Json.reference(id + "/" + list + "/" + element);
    }
  }

  private Names names(LoadBalancerSpec spec, String suffix) {
    return new Names(
        place.id(ArmType.LOAD_BALANCER, spec.name + suffix),
        spec.name + suffix,
        spec.backendPool.name + suffix,
        spec.idleTimeoutInMinutes == null ? 4 : spec.idleTimeoutInMinutes);
  }

  /**
   * @param cluster name of the AzureCluster
   */
  List<PartSpec> parts(String cluster) {
    NetworkSpec network = place.network();
    List<PartSpec> specs = new ArrayList<>();
    if (place.isPrivate()) {
      specs.add(internalApi(PartKeys.KEY_API_BALANCER, "", place.apiFrontend(), "apiserver"));
    } else {
      specs.addAll(publicApi(cluster));
    }
    place
        .secondApiFrontend()
        .ifPresent(frontend ->
            specs.add(
                internalApi(
                    PartKeys.KEY_INTERNAL_BALANCER,
                    Place.INTERNAL,
                    frontend,
                    "apiserver-internal")));
    if (network.nodeOutboundLB != null) {
      specs.addAll(outbound(PartKeys.KEY_NODE_BALANCER, network.nodeOutboundLB, "nodeOutbound"));
    }
    if (network.controlPlaneOutboundLB != null) {
      specs.addAll(
          outbound(
              PartKeys.KEY_CONTROL_PLANE_BALANCER,
              network.controlPlaneOutboundLB,
              "controlPlaneOutbound"));
    }
    return specs;
  }

  /**
   * The public load balancer of the API server also carries the control plane's outbound traffic.
   */
  private List<PartSpec> publicApi(String cluster) {
    Names names = names(place.network().apiServerLB, "");
    PublicIPSpec address = place.apiAddress();
    String label =
        Objects.requireNonNullElse(
            ClusterResources.label(address),
            AzureNames.dnsLabel(cluster, place.subscription(), place.group(), address.name));
    String frontend = place.apiFrontend().name;
    ObjectNode properties = api(names, publicFrontend(frontend, address));
    properties.set("outboundRules", outboundRules(names, List.of(frontend)));
    return List.of(
        resources.addressInZones(
            PartKeys.KEY_API_ADDRESS,
            address.name,
            place.inEdgeZone(resources.address(address, label)),
            "apiserver",
            place.network().apiServerLB.availabilityZones),
        balancer(PartKeys.KEY_API_BALANCER, names, properties, "apiserver")
            .dependsOn(PartKeys.KEY_API_ADDRESS));
  }

  private PartSpec internalApi(String key, String suffix, FrontendIP declared, String role) {
    LoadBalancerSpec spec = place.network().apiServerLB;
    String subnet = place.subnet(true).map(one -> one.name).orElse("");
    ObjectNode frontend =
        Json.named(
            declared.name,
            Json.object(
                "privateIPAllocationMethod",
                "Static",
                "privateIPAddress",
                declared.privateIP,
                "subnet",
                Json.reference(place.subnetId(subnet))));
    Names names = names(spec, suffix);
    return balancer(key, names, api(names, inZones(frontend, spec)), role)
        .dependsOn(PartKeys.subnet(subnet));
  }

  private List<PartSpec> outbound(String key, LoadBalancerSpec spec, String role) {
    Names names = names(spec, "");
    List<PartSpec> specs = new ArrayList<>();
    ArrayNode frontends = Json.array();
    List<String> frontendNames = new ArrayList<>();
    for (FrontendIP frontend : spec.frontendIPs) {
      PublicIPSpec address = frontend.publicIP;
      if (address != null) {
        ObjectNode body =
            inZones(resources.address(address, ClusterResources.label(address)), spec);
        specs.add(address(PartKeys.address(address.name), address, body, role));
        frontends.add(publicFrontend(frontend.name, address));
        frontendNames.add(frontend.name);
      }
    }
    ObjectNode properties =
        Json.object(
            "frontendIPConfigurations", frontends,
            "backendAddressPools", Json.array(Json.object("name", names.pool())),
            "outboundRules", outboundRules(names, frontendNames));
    String[] addresses = specs.stream().map(PartSpec::key).distinct().toArray(String[]::new);
    specs.add(balancer(key, names, properties, role).dependsOn(addresses));
    return specs;
  }

  private static ObjectNode inZones(ObjectNode document, LoadBalancerSpec spec) {
    if (spec.availabilityZones != null && !spec.availabilityZones.isEmpty()) {
      document.set("zones", Json.array(spec.availabilityZones.toArray()));
    }
    return document;
  }

  private PartSpec address(String key, PublicIPSpec address, ObjectNode body, String role) {
    return resources.inGroup(
        key, ArmType.PUBLIC_ADDRESS, address.name, place.inEdgeZone(body), role);
  }

  private PartSpec balancer(String key, Names names, ObjectNode properties, String role) {
    ObjectNode body = place.inEdgeZone(resources.standardTier(properties));
    return resources.inGroup(key, ArmType.LOAD_BALANCER, names.name(), body, role);
  }

  private ObjectNode publicFrontend(String name, PublicIPSpec address) {
    return Json.named(
        name,
        Json.object(
            "publicIPAddress", Json.reference(place.id(ArmType.PUBLIC_ADDRESS, address.name))));
  }

  /** One frontend, a rule for each port, and the probe of the API server. */
  private ObjectNode api(Names names, ObjectNode frontend) {
    String frontendName = frontend.path("name").asText();
    ArrayNode rules =
        Json.array(rule(names, frontendName, PartKeys.API_RULE, frontendPort, apiPort));
    if (place.network().additionalAPIServerLBPorts != null) {
      place
          .network()
          .additionalAPIServerLBPorts
          .forEach(more -> rules.add(rule(names, frontendName, more.name, more.port, more.port)));
    }
    ObjectNode probe =
        Json.object(
            "protocol",
            "Https",
            "port",
            apiPort,
            "requestPath",
            "/readyz",
            "intervalInSeconds",
            15,
            "numberOfProbes",
            4,
            "probeThreshold",
            1);
    return Json.object(
        "frontendIPConfigurations", Json.array(frontend),
        "backendAddressPools", Json.array(Json.object("name", names.pool())),
        "probes", Json.array(Json.named(PROBE, probe)),
        "loadBalancingRules", rules);
  }

  private static ObjectNode rule(
      Names names, String frontend, String name, int port, int backendPort) {
    return Json.named(
        name,
        Json.object(
            "protocol",
            "Tcp",
            "frontendPort",
            port,
            "backendPort",
            backendPort,
            "idleTimeoutInMinutes",
            names.idleMinutes(),
            "enableFloatingIP",
            false,
            "loadDistribution",
            "Default",
            "disableOutboundSnat",
            true,
            "frontendIPConfiguration",
            names.refer("frontendIPConfigurations", frontend),
            "backendAddressPool",
            names.refer("backendAddressPools", names.pool()),
            "probe",
            names.refer("probes", PROBE)));
  }

  private static ArrayNode outboundRules(Names names, List<String> frontends) {
    List<ObjectNode> references =
        frontends.stream().map(name -> names.refer("frontendIPConfigurations", name)).toList();
    return Json.array(
        Json.named(
            OUTBOUND_RULE,
            Json.object(
                "protocol",
                "All",
                "idleTimeoutInMinutes",
                names.idleMinutes(),
                "frontendIPConfigurations",
                references,
                "backendAddressPool",
                names.refer("backendAddressPools", names.pool()))));
  }
}
