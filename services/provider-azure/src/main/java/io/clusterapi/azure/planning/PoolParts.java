package io.clusterapi.azure.planning;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.events.PoolInstancesDesired;
import io.clusterapi.events.PoolLaunch;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.check.Diagnosis;
import io.clusterapi.model.infrastructure.azure.AzureCluster;
import io.clusterapi.model.infrastructure.azure.AzureMachinePool;
import io.clusterapi.model.infrastructure.azure.AzureMachinePoolSpec;
import io.clusterapi.model.infrastructure.azure.AzureMachineSpec;
import io.clusterapi.model.infrastructure.azure.AzureMachineSpec.NetworkInterface;
import io.clusterapi.planning.ChildNames;
import io.clusterapi.provider.image.ImageChoice;
import io.clusterapi.provider.image.ImageQuery;
import io.clusterapi.provider.lifecycle.InfraPoolController.PoolContext;
import io.clusterapi.provider.part.Account;
import io.clusterapi.provider.part.DesiredParts;
import io.clusterapi.provider.part.PartSpec;
import io.clusterapi.provider.part.PartState;
import io.clusterapi.provider.part.Parts;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/** The parts of one pool: the check of its size, the scale set, and the role of its identity. */
public final class PoolParts {
  /** Azure appends six characters to it, and a host name has at most 63. */
  private static final int LONGEST_NAME = 57;

  private final AzureMachinePool pool;
  private final AzureMachinePoolSpec spec;
  private final AzureMachineSpec machine;
  private final PoolInstancesDesired request;
  private final Place place;
  private final AzureTags tags;
  private final String name;
  private final ImageChoice pin;

  public PoolParts(AzureMachinePool pool, PoolContext<AzureCluster> context) {
    this.pool = pool;
    this.spec = pool.getSpec();
    this.machine = asMachine(spec);
    this.request = context.request();
    this.pin = context.image();
    this.place = new Place(context.cluster());
    this.name =
        WindowsHosts.isWindows(machine)
            ? WindowsHosts.scaleSetName(pool.getMetadata().getName())
            : name(pool);
    Map<String, String> additional =
        new TreeMap<>(
            Objects.requireNonNullElse(context.cluster().getSpec().additionalTags, Map.of()));
    additional.putAll(Objects.requireNonNullElse(spec.additionalTags, Map.of()));
    this.tags = new AzureTags(context.clusterName(), pool.getMetadata().getUid(), additional);
  }

  /** The pool's own name, as upstream has it, if host names can begin with it. */
  private static String name(AzureMachinePool pool) {
    String own = pool.getMetadata().getName();
    if (own.length() <= LONGEST_NAME && !own.contains(".")) {
      return own;
    }
    return own.substring(0, Math.min(own.length(), LONGEST_NAME - 7)).replace('.', '-')
        + "-"
        + ChildNames.suffix(6, pool.getMetadata().getUid());
  }

  /** The settings that an instance shares with a single virtual machine. */
  public static AzureMachineSpec asMachine(AzureMachinePoolSpec pool) {
    AzureMachineSpec machine = new AzureMachineSpec();
    machine.identity = pool.identity;
    machine.userAssignedIdentities = pool.userAssignedIdentities;
    machine.systemAssignedIdentityRole = pool.systemAssignedIdentityRole;
    machine.roleAssignmentName = pool.roleAssignmentName;
    machine.vmSize = pool.template.vmSize;
    machine.image = pool.template.image;
    machine.osDisk = pool.template.osDisk;
    machine.dataDisks = pool.template.dataDisks;
    machine.additionalCapabilities = pool.template.additionalCapabilities;
    machine.diagnostics = pool.template.diagnostics;
    machine.securityProfile = pool.template.securityProfile;
    machine.spotVMOptions = pool.template.spotVMOptions;
    machine.networkInterfaces = pool.template.networkInterfaces;
    return machine;
  }

  /** The providerID of a scale set. The cloud controller writes the group in lower case. */
  public static String providerId(String scaleSet) {
    String[] segments = scaleSet.split("/", -1);
    if (segments.length > 4) {
      segments[4] = segments[4].toLowerCase(Locale.ROOT);
    }
    return "azure://" + String.join("/", segments);
  }

  /** The providerID of an instance. */
  public static String providerId(String scaleSet, String number) {
    return providerId(scaleSet) + "/virtualMachines/" + number;
  }

  /** The scale set does not depend on the size's check, or a wrong size would stop releases. */
  public DesiredParts desired(Parts known) {
    PartSpec size = size(zones().stream().findFirst().orElse(""));
    Optional<String> image = pin.waits() ? findPresentImage(known) : pin.findId();
    boolean lacksImage = pin.waits() && image.isEmpty();
    ScaleSet.Model model =
        known
            .ready(size.key())
            .filter(_ -> !lacksImage)
            .map(found -> model(found, image))
            .orElse(null);
    // A zone that loses the size later must not stop the other zones.
    if (known.part(ScaleSet.KEY).filter(PartState::exists).isEmpty()) {
      List<PartSpec> checks =
          zones().isEmpty() ? List.of(size) : zones().stream().map(this::size).toList();
      if (lacksImage || checks.stream().anyMatch(check -> known.ready(check.key()).isEmpty())) {
        return DesiredParts.all(checks);
      }
    }
    String id = place.id(ArmType.SCALE_SET, name);
    // Only members of this scale set: a user can write any providerID into a Machine.
    String prefix = providerId(id, "");
    List<String> released =
        request.getReleased().stream()
            .filter(providerId -> providerId.startsWith(prefix))
            .map(providerId -> providerId.substring(prefix.length()))
            .toList();
    ScaleSet set =
        new ScaleSet(id, request.getCapacity(), request.getAutoscaled(), released, model);
    DesiredParts parts =
        DesiredParts.all(
            List.of(size, PartSpec.of(ScaleSet.KEY, ArmType.SCALE_SET.part(), set).watched()));
    return RoleAssignment.part(machine, known.part(ScaleSet.KEY), place)
        .map(parts::with)
        .orElse(parts);
  }

  /** Why the scale set cannot be where the user wants it; empty if it can. */
  public Optional<Diagnosis> misplacement(Parts known) {
    if (!spec.location.replace(" ", "").equalsIgnoreCase(place.location())) {
      return Optional.of(
          Diagnosis.at(
              "spec.location",
              "must be %s, the region of the AzureCluster, but is %s"
                  .formatted(place.location(), spec.location)));
    }
    for (NetworkInterface wanted : interfaces()) {
      String subnet = subnet(wanted);
      if (place.subnets().stream().noneMatch(declared -> subnet.equals(declared.name))) {
        return Optional.of(
            Diagnosis.at(
                    "spec.template.networkInterfaces",
                    "the AzureCluster has no subnet \"%s\"".formatted(subnet))
                .fix("add the subnet to the AzureCluster"));
      }
    }
    return ScaleSet.State.of(known)
        .map(ScaleSet.State::zones)
        .filter(zones -> !zones.equals(zones()))
        .map(zones ->
            Diagnosis.of(
                    ("spec.failureDomains of the MachinePool: the scale set was created in the zones %s,"
                            + " which cannot be changed to %s")
                        .formatted(zones, zones()))
                .fix("restore the previous zones, or create another pool"));
  }

  private List<String> zones() {
    return request.getFailureDomains().stream().distinct().sorted().toList();
  }

  private PartSpec size(String zone) {
    Map<Capability, String> needs = Capability.neededBy(machine);
    needs.replaceAll((_, field) -> field.replace("spec.", "spec.template."));
    Params.Size wanted =
        new Params.Size(place.location(), machine.vmSize, zone, needs, "spec.template.vmSize");
    String key = PartKeys.KEY_SIZE + "-" + ChildNames.suffix(6, text(wanted));
    return PartSpec.of(key, PartKeys.SIZE, wanted).lookedUp();
  }

  /** While the pin names no image, the scale set keeps its version of the declared one. */
  private Optional<String> findPresentImage(Parts known) {
    return ScaleSet.State.of(known)
        .map(ScaleSet.State::image)
        .filter(id -> declaredImage().filter(image -> image.isDefinitionOf(id)).isPresent());
  }

  private Optional<ImageName> declaredImage() {
    return ImageName.of(
        new MachineDocument(pool, machine, name).image(request.getLaunch().getVersion()));
  }

  public Optional<ImageQuery> imageQuery(Account account) {
    return declaredImage().map(image -> image.toQuery(place, account));
  }

  private ScaleSet.Model model(PartState size, Optional<String> image) {
    PoolLaunch launch = request.getLaunch();
    ObjectNode body =
        new MachineDocument(pool, machine, name)
            .document(place.location(), launch.getVersion(), "", null, List.of());
    ObjectNode profile = (ObjectNode) body.remove("properties");
    ObjectNode properties =
        Json.object(
            "orchestrationMode",
            Objects.requireNonNullElse(spec.orchestrationMode, "Uniform"),
            "overprovision",
            false,
            "singlePlacementGroup",
            false,
            "upgradePolicy",
            Json.object("mode", "Manual"),
            "platformFaultDomainCount",
            spec.platformFaultDomainCount,
            "zoneBalance",
            spec.zoneBalance,
            "additionalCapabilities",
            profile.remove("additionalCapabilities"),
            "virtualMachineProfile",
            asProfile(profile));
    body.set("properties", properties);
    body.set("sku", Json.object("name", machine.vmSize, "tier", "Standard"));
    String key = Objects.requireNonNullElse(spec.template.sshPublicKey, "");
    // The hash comes first: the fields below follow from the cluster, and replace no instance.
    String revision =
        ChildNames.suffix(10, text(body), key, launch.getVersion(), launch.getBootstrapRevision());
    image.ifPresent(id -> MachineDocument.pin(profile, id));
    profile.set("networkProfile", network(size));
    if (!zones().isEmpty()) {
      body.set("zones", Json.array(zones().toArray()));
    }
    place.inEdgeZone(body);
    body.setAll(Json.object("tags", tags.ofMachine(ScaleSet.KEY, "node", name)));
    return new ScaleSet.Model(body, revision, launch.getVersion(), launch.getDataSecretName(), key);
  }

  /** Turns the properties of a virtual machine into those that a scale set takes. */
  private ObjectNode asProfile(ObjectNode profile) {
    profile.remove(List.of("hardwareProfile", "networkProfile"));
    ObjectNode os = (ObjectNode) profile.get("osProfile");
    os.set("computerNamePrefix", os.remove("computerName"));
    // Azure names the disks of an instance, and always deletes them with it.
    List<String> ofOneDisk = List.of("name", "deleteOption");
    ((ObjectNode) profile.at("/storageProfile/osDisk")).remove(ofOneDisk);
    for (JsonNode disk : profile.at("/storageProfile/dataDisks")) {
      ((ObjectNode) disk).remove(ofOneDisk);
    }
    Integer minutes = spec.template.terminateNotificationTimeout;
    if (minutes != null) {
      profile.set(
          "scheduledEventsProfile",
          Json.object(
              "terminateNotificationProfile",
              Json.object("enable", true, "notBeforeTimeout", "PT" + minutes + "M")));
    }
    return profile;
  }

  private List<NetworkInterface> interfaces() {
    return machine.networkInterfaces == null || machine.networkInterfaces.isEmpty()
        ? List.of(new NetworkInterface())
        : machine.networkInterfaces;
  }

  private String subnet(NetworkInterface wanted) {
    return wanted.subnetName != null && !wanted.subnetName.isEmpty()
        ? wanted.subnetName
        : place.subnet(false).map(subnet -> subnet.name).orElse("");
  }

  private ObjectNode network(PartState size) {
    boolean able = Boolean.parseBoolean(size.attribute(PartKeys.ACCELERATED));
    ArrayNode all = Json.array();
    for (NetworkInterface wanted : interfaces()) {
      boolean main = all.isEmpty();
      all.add(
          Json.named(
              name + "-nic-" + all.size(),
              Json.object(
                  "primary",
                  main,
                  "enableIPForwarding",
                  true,
                  "enableAcceleratedNetworking",
                  Objects.requireNonNullElse(wanted.acceleratedNetworking, able),
                  "ipConfigurations",
                  addresses(wanted, main))));
    }
    return Json.object("networkInterfaceConfigurations", all);
  }

  private ArrayNode addresses(NetworkInterface wanted, boolean main) {
    String subnet = subnet(wanted);
    ArrayNode all = Json.array();
    for (int i = 0; i < Objects.requireNonNullElse(wanted.privateIPConfigs, 1); i++) {
      ObjectNode address = address(subnet, "IPv4", i == 0);
      if (main && i == 0) {
        place
            .nodeOutboundPool(subnet)
            .map(pool -> Json.array(Json.reference(pool)))
            .ifPresent(pools -> address.set("loadBalancerBackendAddressPools", pools));
      }
      all.add(Json.named("ipConfig" + i, address));
    }
    if (place.hasIpv6(subnet)) {
      all.add(Json.named("ipConfigv6", address(subnet, "IPv6", false)));
    }
    return all;
  }

  private ObjectNode address(String subnet, String version, boolean primary) {
    return Json.object(
        "primary", primary,
        "privateIPAddressVersion", version,
        "subnet", Json.reference(place.subnetId(subnet)));
  }

  private static String text(Object value) {
    return Mapper.valueToTree(value).toString();
  }
}
