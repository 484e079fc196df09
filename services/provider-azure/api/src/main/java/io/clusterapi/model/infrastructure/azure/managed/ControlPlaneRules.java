package io.clusterapi.model.infrastructure.azure.managed;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.admission.Cidrs;
import io.clusterapi.model.admission.Names;
import io.clusterapi.model.admission.Trees;
import io.clusterapi.model.infrastructure.azure.embedded.EmbeddedResource;
import io.clusterapi.model.schema.FieldError;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Rules for AzureManagedControlPlane and its template. */
final class ControlPlaneRules extends DeprecatedRules {
  private static final int LONGEST_NODE_GROUP = 80;

  @Override
  public void applyDefaults(ObjectNode object, Optional<ObjectNode> existing) {
    ControlPlaneDefaults.apply(object, existing);
  }

  @Override
  List<EmbeddedResource> map(ObjectNode object) {
    return new ControlPlaneMapping(object).resources("any");
  }

  @Override
  void checkChange(SpecCheck spec, SpecCheck stored) {
    ControlPlaneChanges.check(spec, stored);
  }

  @Override
  void check(SpecCheck spec) {
    spec.refuse(
        "fleetsMember", "leave this field out, and add the cluster to the fleet directly in Azure");
    spec.refuse("extensions", "use addonProfiles or a HelmChartProxy");
    spec.refuse("asoManagedClusterPatches", "use an AzureASOManagedControlPlane");
    spec.refuse("virtualNetwork.subnet.privateEndpoints", "leave it out");
    spec.refuse("machineTemplate", "leave it empty");
    if (spec.isOn("enablePreviewFeatures")) {
      spec.refuse("enablePreviewFeatures", "leave it out");
    }
    spec.match(
        "version",
        "v(0|[1-9]\\d{0,3})(\\.(0|[1-9]\\d{0,3})){2}",
        "must be a version such as v1.33.1");
    String channel = "autoUpgradeProfile.upgradeChannel";
    if (spec.has(channel) && !spec.is(channel, "none")) {
      spec.problems()
          .warn(
              spec.pathOf(channel)
                  + ": AKS upgrades the cluster automatically, ignoring any MaintenanceWindow or"
                  + " RolloutPolicy");
    }
    checkPlugins(spec);
    spec.match(
        "autoscalerProfile.scaleDownUtilizationThreshold",
        "0|0?\\.\\d+|1(\\.0+)?",
        "must be a number from 0 to 1");
    Set<JsonNode> names = new HashSet<>();
    JsonNode addons = spec.at("addonProfiles");
    for (int i = 0; i < addons.size(); i++) {
      JsonNode name = addons.get(i).path("name");
      if (!names.add(name)) {
        spec.problems()
            .add(FieldError.duplicate(spec.pathOf("addonProfiles[" + i + "].name"), name));
      }
    }
  }

  @Override
  void checkComplete(SpecCheck spec) {
    String name = Trees.text(spec.object(), "metadata.name");
    if (name.contains("microsoft") || name.contains("windows")) {
      spec.problems()
          .invalid(
              "metadata.name",
              name,
              "Azure reserves the words microsoft and windows: choose another name");
    }
    spec.require("resourceGroupName", "must specify the resource group of the cluster");
    spec.match("location", ".*\\S.*", "must be a region, such as westeurope");
    spec.require("subscriptionID", "must specify the ID of an Azure subscription");
    spec.match("subscriptionID", "[-\\w]{1,64}", "must be the ID of an Azure subscription");
    spec.require("identityRef.name", "must specify the name of an AzureClusterIdentity");
    Names.dnsLabel(spec.text("identityRef.namespace"))
        .ifPresent(rule -> spec.refuseIf(true, "identityRef.namespace", rule));
    spec.match("identityRef.kind", "AzureClusterIdentity", "must be AzureClusterIdentity");
    spec.refuseIf(
        spec.text("nodeResourceGroupName").length() > LONGEST_NODE_GROUP,
        "nodeResourceGroupName",
        "AKS allows at most " + LONGEST_NODE_GROUP + " characters: declare a shorter name");
    checkAddresses(spec);
    checkLogins(spec);
    checkVault(spec);
  }

  private static void checkPlugins(SpecCheck spec) {
    spec.refuseIf(
        spec.is("networkPlugin", "kubenet"),
        "networkPluginMode",
        "cannot be set when networkPlugin is kubenet: set networkPlugin to azure");
    boolean cilium = spec.is("networkPolicy", "cilium");
    spec.refuseIf(
        cilium && spec.is("networkDataplane", "azure"),
        "networkPolicy",
        "needs networkDataplane: cilium");
    spec.refuseIf(
        spec.is("networkDataplane", "cilium") && !(cilium && spec.has("networkPluginMode")),
        "networkDataplane",
        "the cilium data plane requires networkPluginMode to be overlay and networkPolicy to be cilium");
    List<String> sources = List.of("managedOutboundIPs", "outboundIPs", "outboundIPPrefixes");
    spec.refuseIf(
        sources.stream().filter(spec.at("loadBalancerProfile")::has).count() > 1,
        "loadBalancerProfile",
        "may have only one of " + String.join(", ", sources));
  }

  private static void checkAddresses(SpecCheck spec) {
    String network = spec.text("virtualNetwork.cidrBlock");
    String subnet = spec.text("virtualNetwork.subnet.cidrBlock");
    spec.refuseIf(
        Cidrs.valid(network) && Cidrs.valid(subnet) && !Cidrs.contains(network, subnet),
        "virtualNetwork.subnet.cidrBlock",
        "must be within the virtual network's range "
            + network
            + ": set a matching cidrBlock for the network and the subnet");
    spec.match("dnsServiceIP", ".*\\.10", "must be an address that ends in .10");
    String ranges = "apiServerAccessProfile.authorizedIPRanges";
    Cidrs.checkAll(spec.at(ranges), spec.pathOf(ranges), spec.problems());
    String zone = "apiServerAccessProfile.privateDNSZone";
    if (!spec.text(zone).matches("(?i)system|none")) {
      spec.match(
          zone,
          "(?i).*/privateDnsZones/([-a-z0-9]{1,32}\\.)?private(link)?\\.[a-z0-9]+\\.azmk8s\\.io",
          "must be System, None or the resource ID of a zone named privatelink.REGION.azmk8s.io");
      spec.refuseIf(
          !spec.isOn("apiServerAccessProfile.enablePrivateCluster"),
          zone,
          "needs enablePrivateCluster: true");
    }
  }

  private static void checkLogins(SpecCheck spec) {
    String key = ControlPlaneMapping.decode(spec.at("sshPublicKey"));
    spec.refuseIf(
        !key.matches("(?s)(ssh|ecdsa)-\\S+ .+"),
        "sshPublicKey",
        "must be an SSH public key (ssh-rsa ...) in base64");
    spec.match(
        "aadProfile.managed",
        "true",
        "must be true: AKS has retired the legacy Entra ID integration");
    spec.refuseIf(!spec.has("aadProfile"), "disableLocalAccounts", "needs aadProfile");
    String identity = "identity.userAssignedIdentityResourceID";
    if (spec.is("identity.type", "UserAssigned")) {
      spec.require(identity, "specify the identity's resource ID, or use the type SystemAssigned");
    } else {
      for (String field :
          List.of(identity, "kubeletUserAssignedIdentity", "securityProfile.azureKeyVaultKms")) {
        spec.refuseIf(true, field, "needs identity.type: UserAssigned");
      }
    }
    String workloads = "securityProfile.workloadIdentity.enabled";
    spec.refuseIf(
        spec.isOn(workloads) && !spec.isOn("oidcIssuerProfile.enabled"),
        workloads,
        "needs oidcIssuerProfile.enabled: true");
  }

  private static void checkVault(SpecCheck spec) {
    String vault = "securityProfile.azureKeyVaultKms.keyVault";
    if (spec.is(vault + "NetworkAccess", "Private")) {
      spec.require(vault + "ResourceID", "must be set when keyVaultNetworkAccess is Private");
    } else {
      spec.refuseIf(true, vault + "ResourceID", "needs keyVaultNetworkAccess: Private");
    }
  }
}
