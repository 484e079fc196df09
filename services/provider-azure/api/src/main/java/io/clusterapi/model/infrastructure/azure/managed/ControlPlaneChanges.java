package io.clusterapi.model.infrastructure.azure.managed;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.model.NotCreated;
import io.clusterapi.model.infrastructure.azure.aks.VersionRules;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The edits of an AzureManagedControlPlane that the API refuses. */
final class ControlPlaneChanges {
  private static final String NEW_CLUSTER = "create a new cluster";
  private static final List<String> OF_GROUP_AND_NETWORK =
      List.of(
          "subscriptionID",
          "azureEnvironment",
          "location",
          "resourceGroupName",
          "virtualNetwork.name",
          "virtualNetwork.resourceGroup",
          "virtualNetwork.cidrBlock",
          "virtualNetwork.subnet.name",
          "virtualNetwork.subnet.cidrBlock");
  private static final List<String> OF_CLUSTER =
      List.of(
          "nodeResourceGroupName",
          "dnsPrefix",
          "sshPublicKey",
          "dnsServiceIP",
          "networkPlugin",
          "networkPolicy",
          "networkDataplane",
          "outboundType",
          "loadBalancerSKU",
          "httpProxyConfig",
          "apiServerAccessProfile.enablePrivateCluster",
          "apiServerAccessProfile.enablePrivateClusterPublicFQDN",
          "apiServerAccessProfile.privateDNSZone");

  private ControlPlaneChanges() {}

  static void check(SpecCheck spec, SpecCheck stored) {
    spec.keep(stored, OF_GROUP_AND_NETWORK, NEW_CLUSTER);
    if (!NotCreated.mayHaveMain(stored.object())) {
      return;
    }
    spec.keep(stored, OF_CLUSTER, NEW_CLUSTER);
    spec.keep(
        stored,
        Stream.of("disableLocalAccounts", "networkPluginMode").filter(stored::has).toList(),
        NEW_CLUSTER);
    if (stored.isOn("oidcIssuerProfile.enabled")) {
      spec.keep(stored, List.of("oidcIssuerProfile.enabled"), "AKS cannot disable the OIDC issuer");
    }
    spec.refuseIf(
        !stored.has("networkPluginMode") && stored.has("networkPolicy"),
        "networkPluginMode",
        "cannot be added to a cluster with a networkPolicy: " + NEW_CLUSTER);
    checkRemovals(spec, stored);
    VersionRules.refuseDowngrade(spec.text("version"), stored.object(), spec.problems());
  }

  private static void checkRemovals(SpecCheck spec, SpecCheck stored) {
    refuseRemoval(spec, stored, "aadProfile", "AKS cannot disable Entra ID authentication");
    refuseRemoval(spec, stored, "autoUpgradeProfile.upgradeChannel", "set it to none");
    stored
        .at("securityProfile")
        .fieldNames()
        .forEachRemaining(feature ->
            refuseRemoval(spec, stored, "securityProfile." + feature, "set enabled: false"));
    String admins = "aadProfile.adminGroupObjectIDs";
    spec.refuseIf(
        spec.at(admins).isEmpty() && !stored.at(admins).isEmpty(),
        admins,
        "must keep at least one admin group");
    Set<JsonNode> kept =
        spec.at("addonProfiles")
            .valueStream()
            .map(addon -> addon.path("name"))
            .collect(Collectors.toSet());
    for (JsonNode addon : stored.at("addonProfiles")) {
      if (!kept.contains(addon.path("name"))) {
        spec.problems()
            .forbidden(
                spec.pathOf("addonProfiles"),
                addon.path("name") + " cannot be removed: set enabled: false");
      }
    }
  }

  private static void refuseRemoval(SpecCheck spec, SpecCheck stored, String field, String advice) {
    if (stored.has(field) && !spec.has(field)) {
      spec.problems().forbidden(spec.pathOf(field), "cannot be removed: " + advice);
    }
  }
}
