package io.clusterapi.azure;

import io.clusterapi.model.Kind;
import io.clusterapi.provider.contract.ChangesContract;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;

/** Each accepted edit of an Azure kind has its effect, in a public and in a private cluster. */
@Tag("ci")
class AzureChangesTest extends ChangesContract {
  AzureChangesTest() {
    super(new AzureOptionalFieldsTest(), new AzurePrivateOptionalFieldsTest());
  }

  /** The drivers send whole documents, so this names the values that Azure can change. */
  @Override
  protected List<String> applied() {
    return List.of(
        "azure/bastion body.properties.enableTunneling",
        "azure/bastion body.sku",
        "azure/bastion body.tags",
        "azure/cloud-config config",
        "azure/load-balancer body.properties.loadBalancingRules",
        "azure/load-balancer body.properties.frontendIPConfigurations",
        "azure/load-balancer body.properties.outboundRules",
        "azure/load-balancer body.tags",
        "azure/load-balancer inputs",
        "azure/nat-gateway body.properties.publicIpAddresses",
        "azure/nat-gateway body.tags",
        "azure/nat-gateway inputs",
        "azure/network-interface body.tags",
        "azure/peering body.properties.allowForwardedTraffic",
        "azure/peering body.properties.allowGatewayTransit",
        "azure/peering body.properties.allowVirtualNetworkAccess",
        "azure/peering body.properties.useRemoteGateways",
        "azure/private-dns-link body.tags",
        "azure/private-dns-zone body.tags",
        "azure/public-address body.tags",
        "azure/resource-group body.tags",
        "azure/route-table body.tags",
        "azure/scale-set model.body.identity",
        "azure/scale-set model.body.plan",
        "azure/scale-set model.body.properties.additionalCapabilities",
        "azure/scale-set model.body.properties.virtualMachineProfile.diagnosticsProfile",
        "azure/scale-set model.body.properties.virtualMachineProfile.scheduledEventsProfile",
        "azure/scale-set model.body.properties.virtualMachineProfile.securityProfile",
        "azure/scale-set model.body.properties.virtualMachineProfile.storageProfile",
        "azure/scale-set model.body.sku",
        "azure/scale-set model.body.tags",
        "azure/scale-set model.revision",
        "azure/scale-set model.sshKey",
        "azure/security-group body.properties.securityRules",
        "azure/security-group body.tags",
        "azure/subnet body.properties.natGateway",
        "azure/subnet body.properties.networkSecurityGroup",
        "azure/subnet body.properties.routeTable",
        "azure/subnet body.properties.serviceEndpoints",
        "azure/subnet inputs",
        "azure/virtual-machine body.tags",
        "azure/virtual-network body.tags");
  }

  @Override
  protected Map<String, String> unseen() {
    return Map.ofEntries(
        Map.entry(
            "AzureCluster spec.identityRef.namespace",
            "names another object, so a condition judges it"),
        Map.entry(
            "AzureCluster spec.identityRef.name", "names another object, so a condition judges it"),
        Map.entry(
            "AzureCluster spec.bastionSpec.azureBastion.subnet.natGateway",
            "admission refuses a name, and warns of the other fields"),
        Map.entry(
            "AzureCluster spec.bastionSpec.azureBastion.subnet.routeTable",
            "admission refuses a name, and warns of the other fields"),
        Map.entry(
            "AzureCluster spec.bastionSpec.azureBastion.subnet.securityGroup",
            "admission refuses a name, and warns of the other fields"),
        Map.entry(
            "AzureCluster spec.networkSpec.controlPlaneOutboundLB.id", "it follows from the name"),
        Map.entry("AzureCluster spec.networkSpec.nodeOutboundLB.id", "it follows from the name"),
        Map.entry(
            "AzureCluster spec.bastionSpec.azureBastion.subnet.id", "it follows from the name"),
        Map.entry("AzureCluster spec.networkSpec.apiServerLB.id", "it follows from the name"),
        Map.entry("AzureCluster spec.networkSpec.subnets.id", "it follows from the name"),
        Map.entry(
            "AzureCluster spec.networkSpec.subnets.natGateway.id", "it follows from the name"),
        Map.entry(
            "AzureCluster spec.networkSpec.subnets.routeTable.id", "it follows from the name"),
        Map.entry(
            "AzureCluster spec.networkSpec.subnets.securityGroup.id", "it follows from the name"),
        Map.entry("AzureCluster spec.networkSpec.vnet.id", "it follows from the name"),
        Map.entry("AzureMachinePool spec.orchestrationMode", "only Uniform is accepted"),
        Map.entry(
            "AzureMachinePool spec.strategy.rollingUpdate.deletePolicy", "only Oldest is accepted"),
        Map.entry(
            "AzureMachinePool spec.template.dataDisks.nameSuffix",
            "only identifies the entry; Azure names the disks of an instance"));
  }

  @Override
  protected List<String> variants(Kind kind) {
    return switch (kind.kind()) {
      case "AzureCluster" -> List.of("failureDomains: {'1': {controlPlane: true}}");
      case "AzureMachinePool" ->
          List.of(
              "{identity: UserAssigned, userAssignedIdentities: [{providerID: 'azure:///one'}]}",
              "{identity: SystemAssigned, roleAssignmentName: 00000000-0000-0000-0000-000000000001}",
              "{identity: SystemAssigned, systemAssignedIdentityRole: {name: 00000000-0000-0000-0000-000000000001, scope: /subscriptions/a, definitionID: /providers/Microsoft.Authorization/roleDefinitions/00000000-0000-0000-0000-000000000002}}",
              "template: {image: {id: image}, diagnostics: {boot: {storageAccountType: UserManaged, userManaged: {storageAccountURI: 'https://a.example'}}}}",
              "template: {image: {marketplace: {publisher: a, offer: a, sku: a, version: '1', thirdPartyImage: true}}}",
              "template: {image: {computeGallery: {subscriptionID: a, resourceGroup: a, gallery: a, name: a, version: '1'}}}",
              "template: {image: {sharedGallery: {subscriptionID: a, resourceGroup: a, gallery: a, name: a, version: '1', publisher: a, offer: a, sku: a}}}");
      default -> List.of();
    };
  }
}
