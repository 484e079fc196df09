package io.clusterapi.vsphere.planning;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.infrastructure.vsphere.VSphereCluster;
import io.clusterapi.model.infrastructure.vsphere.VSphereMachine;
import io.clusterapi.model.infrastructure.vsphere.VSphereMachineSpec;
import io.clusterapi.model.infrastructure.vsphere.VSphereNetworkSpec;
import io.clusterapi.provider.lifecycle.InfraMachineController.HostContext;
import io.clusterapi.provider.part.DesiredParts;
import io.clusterapi.provider.part.PartSpec;
import io.clusterapi.provider.part.PartState;
import io.clusterapi.provider.part.Parts;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** The parts of one machine: its virtual machine, and the removal of its bootstrap data. */
public final class MachineParts {
  /** The default wait before the power is cut. */
  static final int SOFT_TIMEOUT_SECONDS = 300;

  public static final String OWNER_UID = "capi.owner-uid";
  public static final String OWNER = "capi.owner";
  public static final String CLUSTER = "capi.cluster";

  private final VSphereMachine machine;
  private final VSphereMachineSpec spec;
  private final HostContext<VSphereCluster> context;

  private final Optional<Params.Zone> zone;

  /** A virtual machine that upstream has cloned has an instanceUuid of its own. */
  private final String instanceUuid;

  /** The parameters with which the virtual machine was cloned; empty before that. */
  private final Optional<Params.Machine> before;

  private final boolean booted;

  public MachineParts(
      VSphereMachine machine, HostContext<VSphereCluster> context, Parts machineParts) {
    this.machine = machine;
    this.context = context;
    this.instanceUuid =
        machineParts
            .id(PartKinds.KEY_MACHINE)
            .orElseGet(() -> VSphereNames.instanceUuid(machine.getMetadata().getUid()));
    this.zone =
        DeploymentZones.find(context.clusterParts(), context.request().failureDomain())
            .map(DeploymentZones::zone);
    this.spec =
        zone.map(one -> DeploymentZones.placed(machine.getSpec(), one)).orElse(machine.getSpec());
    this.before =
        machineParts
            .part(PartKinds.KEY_MACHINE)
            .filter(part -> part.exists() && !part.parameters().isEmpty())
            .map(part -> DeploymentZones.read(part.parameters(), Params.Machine.class));
    this.booted =
        machineParts
            .ready(PartKinds.KEY_MACHINE)
            .filter(part -> context.request().joined() || hasAddress(part))
            .isPresent();
  }

  /**
   * cloud-init and Ignition read their data before the guest's network starts. Running guest tools
   * prove nothing, because they start before cloud-init.
   */
  private static boolean hasAddress(PartState machine) {
    // Each line ends with the addresses of one device.
    return machine.attribute("networks").lines().anyMatch(device -> !device.endsWith("|"));
  }

  /**
   * Irreplaceable: if the virtual machine is gone, the Machine has failed and its owner replaces
   * it.
   */
  public DesiredParts desired(PoolAddresses addresses, Optional<Params.ZoneServer> zoneServer) {
    PartSpec host =
        PartSpec.of(PartKinds.KEY_MACHINE, PartKinds.MACHINE, parameters(addresses, zoneServer))
            .watched()
            .irreplaceable();
    PartSpec removal =
        PartSpec.of(
                PartKinds.KEY_DATA_REMOVAL,
                PartKinds.DATA_REMOVAL,
                new Params.DataRemoval(instanceUuid))
            .after(PartKinds.KEY_MACHINE);
    return DesiredParts.all(booted ? List.of(host, removal) : List.of(host));
  }

  /** The machine's spec in its failure domain. */
  public VSphereMachineSpec placed() {
    return spec;
  }

  public boolean isCloned() {
    return before.isPresent();
  }

  private Params.Machine parameters(
      PoolAddresses addresses, Optional<Params.ZoneServer> zoneServer) {
    String namespace = machine.getMetadata().getNamespace();
    return new Params.Machine(
        name(machine, context.request().machine()),
        instanceUuid,
        new Params.Source(
            spec.template, "fullClone".equals(spec.cloneMode), emptyToNull(spec.snapshot)),
        placement(),
        hardware(),
        devices(addresses),
        routes(spec.network.routes),
        new Params.Bootstrap(namespace, context.request().dataSecret()),
        powerOff(spec),
        spec.customVMXKeys == null ? Map.of() : new TreeMap<>(spec.customVMXKeys),
        marks(namespace),
        spec.tagIDs == null ? List.of() : spec.tagIDs,
        zoneServer.orElse(null));
  }

  private static Params.PowerOff powerOff(VSphereMachineSpec spec) {
    return new Params.PowerOff(
        spec.powerOffMode == null ? "hard" : spec.powerOffMode,
        spec.guestSoftPowerOffTimeoutSeconds == null
            ? SOFT_TIMEOUT_SECONDS
            : spec.guestSoftPowerOffTimeoutSeconds);
  }

  /** The stored parameters of a virtual machine, with the declared way to switch it off. */
  public static String withPowerOff(String parameters, VSphereMachineSpec spec) {
    if (parameters.isEmpty()
        || powerOff(spec)
            .equals(DeploymentZones.read(parameters, Params.Machine.class).powerOff())) {
      return parameters;
    }
    return DeploymentZones.read(parameters, ObjectNode.class)
        .set("powerOff", Mapper.valueToTree(powerOff(spec)))
        .toString();
  }

  /** Whether the cluster no longer knows the machine's zone. The machine then stays where it is. */
  private boolean zoneForgotten() {
    return zone.isEmpty() && !context.request().failureDomain().isEmpty() && before.isPresent();
  }

  private Params.Placement placement() {
    return zoneForgotten()
        ? before.get().placement()
        : new Params.Placement(
            spec.datacenter,
            spec.folder,
            spec.datastore,
            spec.resourcePool,
            zone.map(Params.Zone::computeCluster).orElse(null),
            zone.map(Params.Zone::hosts).map(Params.Hosts::vmGroup).orElse(null),
            emptyToNull(spec.storagePolicyName));
  }

  /**
   * A virtual machine keeps the addresses that it got from pools, whatever happens to its claims.
   */
  private List<Params.Device> devices(PoolAddresses addresses) {
    List<VSphereNetworkSpec.NetworkDevice> declared = spec.network.devices;
    if (zoneForgotten() || (isCloned() && declared.stream().anyMatch(PoolAddresses::areUsedBy))) {
      return before.get().devices();
    }
    return IntStream.range(0, declared.size())
        .mapToObj(i -> device(addresses.addTo(declared.get(i), i)))
        .toList();
  }

  /** Name of the virtual machine of a VSphereMachine. */
  public static String name(VSphereMachine object, String machine) {
    return VSphereNames.machine(
        object.getSpec().naming == null ? null : object.getSpec().naming.template, machine);
  }

  private Map<String, String> marks(String namespace) {
    Map<String, String> marks = new TreeMap<>();
    marks.put(OWNER_UID, machine.getMetadata().getUid());
    marks.put(OWNER, namespace + "/" + machine.getMetadata().getName());
    marks.put(CLUSTER, namespace + "/" + context.clusterName());
    return marks;
  }

  private Params.Hardware hardware() {
    return new Params.Hardware(
        spec.numCPUs,
        spec.numCoresPerSocket,
        spec.memoryMiB,
        spec.diskGiB,
        spec.additionalDisksGiB == null ? List.of() : spec.additionalDisksGiB,
        spec.dataDisks == null
            ? List.of()
            : spec.dataDisks.stream()
                .map(disk -> new Params.Disk(disk.sizeGiB, disk.provisioningMode))
                .toList(),
        emptyToNull(spec.hardwareVersion),
        spec.nestedHV,
        spec.ftEncryptionMode,
        spec.migrateEncryption,
        Allocations.cpu(spec.resources),
        Allocations.memory(spec.resources),
        spec.pciDevices == null || spec.pciDevices.isEmpty()
            ? null
            : spec.pciDevices.stream()
                .map(device ->
                    new Params.PciDevice(
                        device.vGPUProfile, device.vendorId, device.deviceId, device.customLabel))
                .toList());
  }

  private static Params.Device device(VSphereNetworkSpec.NetworkDevice device) {
    return new Params.Device(
        device.networkName,
        emptyToNull(device.deviceName),
        Boolean.TRUE.equals(device.dhcp4),
        Boolean.TRUE.equals(device.dhcp6),
        emptyToNull(device.gateway4),
        emptyToNull(device.gateway6),
        list(device.ipAddrs),
        device.mtu,
        emptyToNull(device.macAddr),
        list(device.nameservers),
        list(device.searchDomains),
        routes(device.routes),
        overrides(device.dhcp4Overrides),
        overrides(device.dhcp6Overrides),
        Boolean.TRUE.equals(device.skipIPAllocation));
  }

  private static Map<String, Object> overrides(VSphereNetworkSpec.DHCPOverrides overrides) {
    if (overrides == null) {
      return Map.of();
    }
    Map<String, Object> given =
        Mapper.json().convertValue(overrides, new TypeReference<Map<String, Object>>() {});
    Map<String, Object> named = new TreeMap<>();
    given.forEach((name, value) -> {
      if (value != null) {
        named.put(netplan(name), value);
      }
    });
    return Collections.unmodifiableMap(named);
  }

  /**
   * Converts a field's name to netplan's: {@code routeMetric} to {@code route-metric}, {@code
   * useDNS} to {@code use-dns}.
   */
  private static String netplan(String name) {
    return name.replaceAll("([a-z])([A-Z])", "$1-$2").toLowerCase(java.util.Locale.ROOT);
  }

  private static List<Params.Route> routes(List<VSphereNetworkSpec.Route> routes) {
    return routes == null
        ? List.of()
        : routes.stream()
            .map(route -> new Params.Route(route.to, route.via, route.metric))
            .toList();
  }

  private static List<String> list(List<String> values) {
    return values == null ? List.of() : values;
  }

  private static String emptyToNull(String text) {
    return text == null || text.isEmpty() ? null : text;
  }
}
