package io.clusterapi.azure.planning;

import static io.clusterapi.azure.planning.PartKeys.KEY_ADDRESS;
import static io.clusterapi.azure.planning.PartKeys.KEY_AVAILABILITY_SET;
import static io.clusterapi.azure.planning.PartKeys.KEY_MACHINE;
import static io.clusterapi.azure.planning.PartKeys.KEY_SIZE;
import static io.clusterapi.azure.planning.PartKeys.KEY_SSH_RULE;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.infrastructure.azure.AzureCluster;
import io.clusterapi.model.infrastructure.azure.AzureMachine;
import io.clusterapi.model.infrastructure.azure.AzureMachineSpec;
import io.clusterapi.model.infrastructure.azure.AzureMachineSpec.NetworkInterface;
import io.clusterapi.provider.image.ImageChoice;
import io.clusterapi.provider.image.ImageQuery;
import io.clusterapi.provider.lifecycle.HostRequest;
import io.clusterapi.provider.lifecycle.InfraMachineController.HostContext;
import io.clusterapi.provider.lifecycle.Marks;
import io.clusterapi.provider.part.Account;
import io.clusterapi.provider.part.DesiredParts;
import io.clusterapi.provider.part.PartSpec;
import io.clusterapi.provider.part.PartState;
import io.clusterapi.provider.part.Parts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The parts of one machine: public address, SSH access, network interfaces, an availability set if
 * the region has no zones, and the virtual machine. Azure creates and deletes the disks with it.
 */
public final class MachineParts {
  private final String name;
  private final String namespace;
  private final AzureMachine machine;
  private final AzureMachineSpec spec;
  private final HostRequest request;
  private final Parts clusterParts;
  private final Parts known;
  private final Place place;
  private final AzureTags tags;
  private final String clusterName;
  private final ImageChoice pin;

  public MachineParts(AzureMachine machine, HostContext<AzureCluster> context, Parts known) {
    this.machine = machine;
    this.name = hostName(machine, known);
    this.namespace = machine.getMetadata().getNamespace();
    this.spec = machine.getSpec();
    this.request = context.request();
    this.clusterParts = context.clusterParts();
    this.clusterName = context.clusterName();
    this.known = known;
    this.pin = context.image();
    this.place = new Place(context.cluster());
    Map<String, String> additional = new TreeMap<>();
    if (context.cluster().getSpec().additionalTags != null) {
      additional.putAll(context.cluster().getSpec().additionalTags);
    }
    if (spec.additionalTags != null) {
      additional.putAll(spec.additionalTags);
    }
    this.tags = new AzureTags(clusterName, machine.getMetadata().getUid(), additional);
  }

  /** The name of the virtual machine, which is also that of its Node. */
  public static String hostName(AzureMachine machine, Parts known) {
    if (!WindowsHosts.isWindows(machine.getSpec())) {
      return machine.getMetadata().getName();
    }
    return machine(known)
        .map(PartState::id)
        .filter(id -> id.contains("/"))
        .map(id -> id.substring(id.lastIndexOf('/') + 1))
        .orElseGet(() -> WindowsHosts.name(machine));
  }

  public DesiredParts desired() {
    List<PartSpec> specs = new ArrayList<>();
    boolean made = known.part(KEY_MACHINE).map(part -> part.id() != null).orElse(false);
    // A machine with a zone gets no set, unless a released build has put it into one.
    Optional<String> set =
        availabilitySet()
            .filter(_ ->
                zone().isEmpty() || known.part(KEY_MACHINE).filter(PartState::exists).isPresent());
    String zone = set.isPresent() ? "" : zone();
    if (!made) {
      specs.add(size(zone));
    }
    if (Boolean.TRUE.equals(spec.allocatePublicIP)) {
      specs.add(publicAddress());
    }
    if (hasSshRule()) {
      specs.add(sshRule());
    }
    List<String> nics = new ArrayList<>();
    List<String> nicKeys = new ArrayList<>();
    List<NetworkInterface> wanted = interfaces();
    for (int i = 0; i < wanted.size(); i++) {
      PartSpec nic = networkInterface(i, wanted.get(i));
      specs.add(made ? nic : nic.after(KEY_SIZE));
      nicKeys.add(PartKeys.nic(i));
      nics.add(place.id(ArmType.INTERFACE, nicName(i)));
    }
    set.ifPresent(setName -> {
      specs.add(made ? availabilitySet(setName) : availabilitySet(setName).after(KEY_SIZE));
      nicKeys.add(KEY_AVAILABILITY_SET);
    });
    for (PartSpec disk : inheritedDisks()) {
      specs.add(disk);
      nicKeys.add(disk.key());
    }
    PartSpec vm = machine(nics, set, zone).dependsOn(nicKeys.toArray(String[]::new));
    specs.add((made ? vm : vm.after(KEY_SIZE)).watched().irreplaceable());
    RoleAssignment.part(spec, known.part(KEY_MACHINE), place).ifPresent(specs::add);
    return DesiredParts.all(specs);
  }

  private PartSpec size(String zone) {
    Params.Size wanted =
        new Params.Size(place.location(), spec.vmSize, zone, Capability.neededBy(spec));
    return PartSpec.of(KEY_SIZE, PartKeys.SIZE, wanted).lookedUp();
  }

  /** Azure does not delete the disks of a virtual machine that upstream has made with it. */
  private List<PartSpec> inheritedDisks() {
    ObjectNode mark =
        Json.object("tags", Map.of(AzureTags.OWNER_UID, machine.getMetadata().getUid()));
    return known
        .ofKind(ArmType.DISK.part())
        .filter(disk -> disk.id() != null)
        .map(disk -> PartSpec.of(disk.key(), disk.kind(), new Params.Document(disk.id(), mark)))
        .toList();
  }

  /** The machine's zone; empty to let Azure choose. */
  private String zone() {
    if (!request.failureDomain().isEmpty()) {
      return request.failureDomain();
    }
    return spec.failureDomain == null ? "" : spec.failureDomain;
  }

  private String role() {
    return request.controlPlane() ? "control-plane" : "node";
  }

  private PartSpec document(String key, ArmType type, String resource, ObjectNode body) {
    place.inEdgeZone(body);
    body.set("tags", Json.object("tags", tags.of(key, role(), resource)).get("tags"));
    return PartSpec.of(key, type.part(), new Params.Document(place.id(type, resource), body));
  }

  private PartSpec publicAddress() {
    return document(
        KEY_ADDRESS,
        ArmType.PUBLIC_ADDRESS,
        "pip-" + name,
        Json.object(
            "location",
            place.location(),
            "sku",
            Json.object("name", "Standard"),
            "properties",
            Json.object("publicIPAllocationMethod", "Static")));
  }

  /** Inside the network of a private cluster, SSH reaches each machine at its own address. */
  private boolean hasSshRule() {
    return request.controlPlane() && !place.isPrivate();
  }

  private String sshRuleId() {
    return place.id(ArmType.NAT_RULE, place.network().apiServerLB.name + "/" + name);
  }

  private PartSpec sshRule() {
    return PartSpec.of(
        KEY_SSH_RULE,
        ArmType.NAT_RULE.part(),
        new Params.SshRule(sshRuleId(), place.balancerId(), place.frontendId()));
  }

  private List<NetworkInterface> interfaces() {
    return spec.networkInterfaces == null || spec.networkInterfaces.isEmpty()
        ? List.of(new NetworkInterface())
        : spec.networkInterfaces;
  }

  /** Names as upstream does. Released builds gave the first of several interfaces no number. */
  private String nicName(int index) {
    boolean unnumbered =
        known
            .part(PartKeys.nic(index))
            .map(PartState::id)
            .map(id -> id.endsWith("-nic"))
            .orElse(interfaces().size() == 1);
    return name + "-nic" + (unnumbered ? "" : "-" + index);
  }

  private PartSpec networkInterface(int index, NetworkInterface wanted) {
    String subnet =
        wanted.subnetName != null && !wanted.subnetName.isEmpty()
            ? wanted.subnetName
            : defaultSubnet(index);
    List<String> needs = new ArrayList<>();
    ArrayNode configurations = Json.array();
    int addresses = wanted.privateIPConfigs == null ? 1 : wanted.privateIPConfigs;
    for (int i = 0; i < addresses; i++) {
      ObjectNode properties =
          Json.object(
              "primary",
              i == 0,
              "privateIPAllocationMethod",
              "Dynamic",
              "subnet",
              Json.reference(place.subnetId(subnet)));
      if (i == 0 && index == 0) {
        main(properties, subnet, needs);
      }
      configurations.add(Json.named(i == 0 ? "pipConfig" : nicName(index) + "-" + i, properties));
    }
    if (place.hasIpv6(subnet)) {
      configurations.add(
          Json.named(
              "ipConfigv6",
              Json.object(
                  "primary",
                  false,
                  "privateIPAddressVersion",
                  "IPv6",
                  "subnet",
                  Json.reference(place.subnetId(subnet)))));
    }
    ObjectNode properties =
        Json.object(
            "ipConfigurations",
            configurations,
            "enableAcceleratedNetworking",
            wanted.acceleratedNetworking,
            "enableIPForwarding",
            Boolean.TRUE.equals(spec.enableIPForwarding));
    if (spec.dnsServers != null && !spec.dnsServers.isEmpty()) {
      properties.set("dnsSettings", Json.object("dnsServers", spec.dnsServers));
    }
    return document(
            PartKeys.nic(index),
            ArmType.INTERFACE,
            nicName(index),
            Json.object("location", place.location(), "properties", properties))
        .dependsOn(needs.toArray(String[]::new));
  }

  /** An interface stays in its subnet when the cluster lists another subnet first. */
  private String defaultSubnet(int index) {
    String applied =
        known
            .part(PartKeys.nic(index))
            .filter(part -> part.id() != null)
            .map(PartState::parameters)
            .orElse("");
    return place.subnets().stream()
        .filter(subnet -> applied.contains('"' + place.subnetId(subnet.name) + '"'))
        .findFirst()
        .or(() -> place.subnet(request.controlPlane()))
        .map(subnet -> subnet.name)
        .orElse("");
  }

  private List<String> pools(String subnet) {
    if (request.controlPlane()) {
      return place.controlPlanePools();
    }
    // A machine with a public address reaches the outside through that address.
    return Boolean.TRUE.equals(spec.allocatePublicIP)
        ? List.of()
        : place.nodeOutboundPool(subnet).stream().toList();
  }

  private void main(ObjectNode properties, String subnet, List<String> needs) {
    List<String> pools = pools(subnet);
    if (!pools.isEmpty()) {
      properties.set(
          "loadBalancerBackendAddressPools",
          Json.array(pools.stream().map(Json::reference).toArray()));
    }
    if (hasSshRule()) {
      properties.set("loadBalancerInboundNatRules", Json.array(Json.reference(sshRuleId())));
      needs.add(KEY_SSH_RULE);
    }
    if (Boolean.TRUE.equals(spec.allocatePublicIP)) {
      properties.set(
          "publicIPAddress", Json.reference(place.id(ArmType.PUBLIC_ADDRESS, "pip-" + name)));
      needs.add(KEY_ADDRESS);
    }
  }

  /**
   * Name of the availability set; empty if machines are spread over zones, in an edge zone, and for
   * spot instances.
   */
  private Optional<String> availabilitySet() {
    boolean zones =
        clusterParts
            .part(PartKeys.KEY_ZONES)
            .map(part -> !part.attribute("zones").isEmpty())
            .orElse(true);
    if (zones || place.isInEdgeZone() || spec.spotVMOptions != null) {
      return Optional.empty();
    }
    if (request.controlPlane()) {
      return Optional.of(clusterName + "_control-plane-as");
    }
    return Marks.label(machine, "cluster.x-k8s.io/deployment-name")
        .or(() -> Marks.label(machine, "cluster.x-k8s.io/set-name"))
        .map(group -> clusterName + "_" + group + "-as");
  }

  /** The set is marked as shared by the cluster's machines, and deleted with the last one. */
  private PartSpec availabilitySet(String set) {
    ObjectNode body =
        Json.object(
            "location",
            place.location(),
            "sku",
            Json.object("name", "Aligned"),
            "properties",
            Json.object("platformFaultDomainCount", 2));
    Map<String, String> marks = tags.of(KEY_AVAILABILITY_SET, role(), set);
    marks.put(AzureTags.OWNER_UID, AzureTags.SHARED);
    body.set("tags", Json.object("tags", marks).get("tags"));
    return PartSpec.of(
        KEY_AVAILABILITY_SET,
        ArmType.AVAILABILITY_SET.part(),
        new Params.Document(place.id(ArmType.AVAILABILITY_SET, set), body));
  }

  private PartSpec machine(List<String> nics, Optional<String> set, String zone) {
    ObjectNode body =
        new MachineDocument(machine, spec, name)
            .document(
                place.location(),
                request.version(),
                zone,
                set.map(one -> place.id(ArmType.AVAILABILITY_SET, one)).orElse(null),
                nics);
    chooseImage().ifPresent(id -> MachineDocument.pin(body.withObjectProperty("properties"), id));
    place.inEdgeZone(body);
    body.setAll(
        Json.object("tags", tags.ofMachine(KEY_MACHINE, role(), machine.getMetadata().getName())));
    return PartSpec.of(
        KEY_MACHINE,
        ArmType.MACHINE.part(),
        new Params.Machine(
            place.id(ArmType.MACHINE, name),
            body,
            namespace,
            request.dataSecret(),
            spec.sshPublicKey == null ? "" : spec.sshPublicKey));
  }

  /** An existing machine keeps its reference, and so does a creation while the pin names none. */
  private Optional<String> chooseImage() {
    if (!pin.waits() && known.id(KEY_MACHINE).isEmpty()) {
      return pin.findId();
    }
    // Only a declared image can be "latest", so most machines need not read their parameters.
    return machine(known)
        .filter(_ -> spec.image != null)
        .flatMap(part -> ScaleSet.read(part.parameters(), Params.Machine.class))
        .map(Params.Machine::body)
        .flatMap(ImageName::findBooted);
  }

  public Optional<ImageQuery> imageQuery(Account account) {
    return ImageName.of(new MachineDocument(machine, spec, name).image(request.version()))
        .map(image -> image.toQuery(place, account));
  }

  /** State of the part that is the virtual machine. */
  public static Optional<PartState> machine(Parts parts) {
    return parts.part(KEY_MACHINE);
  }
}
