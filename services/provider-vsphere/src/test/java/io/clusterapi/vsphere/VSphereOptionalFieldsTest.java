package io.clusterapi.vsphere;

import io.clusterapi.model.Mapper;
import io.clusterapi.model.infrastructure.vsphere.VSphereClusterIdentity;
import io.clusterapi.model.infrastructure.vsphere.VSphereClusterIdentitySpec;
import io.clusterapi.model.infrastructure.vsphere.VSphereClusterTemplate;
import io.clusterapi.model.infrastructure.vsphere.VSphereClusterTemplateSpec;
import io.clusterapi.model.infrastructure.vsphere.VSphereFailureDomain;
import io.clusterapi.model.infrastructure.vsphere.VSphereMachineTemplate;
import io.clusterapi.model.infrastructure.vsphere.VSphereVM;
import io.clusterapi.model.infrastructure.vsphere.VSphereVMSpec;
import io.clusterapi.model.ipam.GlobalInClusterIPPool;
import io.clusterapi.model.ipam.IPAddress;
import io.clusterapi.model.ipam.IPAddressSpec;
import io.clusterapi.model.ipam.IPPoolSpec;
import io.clusterapi.model.ipam.IPPoolStatus;
import io.clusterapi.model.ipam.InClusterIPPool;
import io.clusterapi.model.ipam.NameReference;
import io.clusterapi.provider.contract.OptionalFieldsContract;
import io.clusterapi.provider.part.PartRequest;
import io.clusterapi.vsphere.planning.PartKinds;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.CustomResource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Every optional field of the vSphere kinds may be left out. */
class VSphereOptionalFieldsTest extends OptionalFieldsContract {
  private static final String THUMBPRINT = "\"" + "AB:".repeat(19) + "AB\"";
  private static final String POOLS = "[" + Mapper.valueToTree(IpamObjects.reference()) + "]";
  private static final String EXPRESSIONS =
      "[{\"key\":\"use\",\"operator\":\"In\",\"values\":[\"clusters\"]}]";

  VSphereOptionalFieldsTest() {
    super(
        new VSphereService(),
        List.of(
            VSphereFixture.cluster(),
            template(),
            domain(),
            ZoneObjects.zone("zone-a", "zone-a"),
            identity(),
            clusterTemplate(),
            virtualMachine(),
            withoutGateway(new InClusterIPPool()),
            withoutGateway(new GlobalInClusterIPPool()),
            IpamObjects.claim("default", "any", "InClusterIPPool"),
            address()));
  }

  private static ObjectMeta named(String name) {
    return new ObjectMetaBuilder().withName(name).build();
  }

  private static HasMetadata withoutGateway(CustomResource<IPPoolSpec, IPPoolStatus> pool) {
    IpamObjects.pool(pool, "10.9.0.0/24").getSpec().gateway = null;
    return pool;
  }

  private static HasMetadata address() {
    IPAddress address = new IPAddress();
    address.setMetadata(named("reserved"));
    address.setSpec(new IPAddressSpec());
    address.getSpec().claimRef = NameReference.to("reserved");
    address.getSpec().poolRef =
        IpamObjects.claim("default", "reserved", "InClusterIPPool").getSpec().poolRef;
    address.getSpec().address = "10.9.0.200";
    address.getSpec().prefix = 24;
    return address;
  }

  private static HasMetadata identity() {
    VSphereClusterIdentity identity = new VSphereClusterIdentity();
    identity.setMetadata(named("everybody"));
    identity.setSpec(new VSphereClusterIdentitySpec());
    identity.getSpec().secretName = "everybody";
    return identity;
  }

  private static HasMetadata clusterTemplate() {
    VSphereClusterTemplate template = new VSphereClusterTemplate();
    template.setMetadata(named("any"));
    template.setSpec(new VSphereClusterTemplateSpec());
    template.getSpec().template = new VSphereClusterTemplateSpec.Template();
    template.getSpec().template.spec = VSphereFixture.cluster().getSpec();
    return template;
  }

  private static HasMetadata virtualMachine() {
    VSphereVM machine = new VSphereVM();
    machine.setMetadata(named("any"));
    machine.setSpec(new VSphereVMSpec());
    machine.getSpec().template = "ubuntu-2404-kube-v1.35.3";
    machine.getSpec().powerOffMode = "trySoft";
    machine.getSpec().network = VSphereFixture.template().getSpec().template.spec.network;
    return machine;
  }

  /** The failure domain of a zone, with the longer of the two forms for its networks. */
  private static VSphereFailureDomain domain() {
    VSphereFailureDomain domain = ZoneObjects.domain("zone-a", "cluster-1", "zone-a");
    domain.getSpec().topology.networks = null;
    return domain;
  }

  private static VSphereMachineTemplate template() {
    VSphereMachineTemplate template = VSphereFixture.template();
    template.getSpec().template.spec.powerOffMode = "trySoft";
    return template;
  }

  @Override
  protected boolean isSampled() {
    return true;
  }

  @Override
  protected Map<String, String> values() {
    Map<String, String> values = new HashMap<>();
    for (String spec :
        List.of("VSphereCluster spec.", "VSphereClusterTemplate spec.template.spec.")) {
      values.put(spec + "thumbprint", THUMBPRINT);
      values.put(spec + "failureDomainSelector.matchExpressions", EXPRESSIONS);
    }
    for (String spec :
        List.of(
            "VSphereMachine spec.",
            "VSphereMachineTemplate spec.template.spec.",
            "VSphereVM spec.")) {
      values.put(spec + "thumbprint", THUMBPRINT);
      values.put(spec + "pciDevices", "[{\"vendorId\":4318,\"deviceId\":7864}]");
      values.put(spec + "hardwareVersion", "\"vmx-19\"");
      values.put(spec + "network.devices.addressesFromPools", POOLS);
    }
    values.put(
        "VSphereFailureDomain spec.topology.networkConfigurations.addressesFromPools", POOLS);
    for (String pool : List.of("InClusterIPPool", "GlobalInClusterIPPool")) {
      values.put(pool + " spec.gateway", "\"10.9.0.1\"");
      values.put(pool + " spec.excludedAddresses", "[\"10.9.0.2\"]");
    }
    values.put("IPAddress spec.gateway", "\"10.9.0.1\"");
    values.put(
        "VSphereClusterIdentity spec.allowedNamespaces.selector.matchExpressions", EXPRESSIONS);
    return values;
  }

  /** Fields that templates must not have, and one of each two equivalent fields. */
  @Override
  protected Set<String> never() {
    return Set.of(
        "VSphereMachineTemplate spec.template.spec.providerID",
        "VSphereMachineTemplate spec.template.spec.network.devices.ipAddrs",
        "VSphereMachine spec.pciDevices.vGPUProfile",
        "VSphereMachineTemplate spec.template.spec.pciDevices.vGPUProfile",
        "VSphereVM spec.pciDevices.vGPUProfile");
  }

  @Override
  protected Map<String, String> attributes(PartRequest request) {
    return request.kind().equals(PartKinds.MACHINE)
        ? Map.of(
            "name", "w-0",
            "object", "vm-1000",
            "biosUuid", "4237b1a5-0000-4000-8000-000000000001",
            "powerState", "poweredOn",
            "host", "host-12",
            "hostName", "esxi-11.example.internal",
            "waiting", "",
            "networks", "00:50:56:80:00:01|VM Network|true|10.0.0.7")
        : Map.of("version", "8.0.3.0");
  }
}
