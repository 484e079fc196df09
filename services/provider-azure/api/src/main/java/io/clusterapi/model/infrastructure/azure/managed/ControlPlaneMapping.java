package io.clusterapi.model.infrastructure.azure.managed;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.clusterapi.model.admission.Trees;
import io.clusterapi.model.infrastructure.azure.embedded.EmbeddedKind;
import io.clusterapi.model.infrastructure.azure.embedded.EmbeddedResource;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;

/** Expresses an AzureManagedControlPlane as the resources that its successor would embed. */
public final class ControlPlaneMapping {
  private static final String NAME = "metadata.name";
  private static final String GROUP = "spec.resourceGroupName";
  private static final String NETWORK_GROUP = "spec.virtualNetwork.resourceGroup";
  private static final String NETWORK = "spec.virtualNetwork.name";
  private static final String SUBNET = "spec.virtualNetwork.subnet.name";

  private final JsonNode plane;

  /**
   * @param plane with its defaults
   */
  public ControlPlaneMapping(JsonNode plane) {
    this.plane = plane;
  }

  /**
   * The groups, the network, the subnet and the cluster. The controller adds the version and the
   * Cluster's ranges.
   */
  public List<EmbeddedResource> resources(String clusterName) {
    List<MappedEntry> entries = new ArrayList<>();
    entries.add(located(EmbeddedKind.RESOURCE_GROUP, nameOf(GROUP), GROUP).useExisting());
    String networkGroup = nameOf(NETWORK_GROUP);
    if (!Trees.text(plane, NETWORK_GROUP).equalsIgnoreCase(Trees.text(plane, GROUP))) {
      networkGroup += networkGroup.equals(nameOf(GROUP)) ? "-network" : "";
      entries.add(located(EmbeddedKind.RESOURCE_GROUP, networkGroup, NETWORK_GROUP).useExisting());
    }
    entries.add(
        located(EmbeddedKind.VIRTUAL_NETWORK, nameOf(NETWORK), NETWORK)
            .put("owner.name", networkGroup)
            .convert(
                "virtualNetwork.cidrBlock", "addressSpace.addressPrefixes", MappedEntry::listOf)
            .useExisting());
    entries.add(
        new MappedEntry(EmbeddedKind.SUBNET, nameOf(SUBNET), plane, SUBNET)
            .put("owner.name", nameOf(NETWORK))
            .copy("virtualNetwork.subnet.cidrBlock", "addressPrefix")
            .copy("virtualNetwork.subnet.serviceEndpoints", "serviceEndpoints")
            .useExisting());
    entries.add(cluster(clusterName));
    return entries.stream().map(MappedEntry::build).toList();
  }

  /**
   * Puts an agent pool into this cluster, and into the subnet of that name or else the cluster's.
   */
  void place(MappedEntry pool, String subnet) {
    pool.put("owner.name", nameOf(NAME));
    if (subnet.isEmpty() || subnet.equalsIgnoreCase(Trees.text(plane, SUBNET))) {
      pool.put("vnetSubnetReference.group", EmbeddedKind.SUBNET.group())
          .put("vnetSubnetReference.kind", EmbeddedKind.SUBNET.kind())
          .put("vnetSubnetReference.name", nameOf(SUBNET));
      return;
    }
    String subscription = "/subscriptions/" + Trees.text(plane, "spec.subscriptionID");
    String group = EmbeddedKind.RESOURCE_GROUP.id(subscription, Trees.text(plane, NETWORK_GROUP));
    String network = EmbeddedKind.VIRTUAL_NETWORK.id(group, Trees.text(plane, NETWORK));
    pool.convert(
        "subnetName",
        "vnetSubnetReference",
        _ -> MappedEntry.object().put("armId", EmbeddedKind.SUBNET.id(network, subnet)));
  }

  private MappedEntry cluster(String clusterName) {
    MappedEntry cluster =
        located(EmbeddedKind.MANAGED_CLUSTER, nameOf(NAME), NAME)
            .put("owner.name", nameOf(GROUP))
            .put("sku.name", "Base")
            .keep("sku.tier", "dnsPrefix", "autoUpgradeProfile")
            .copy("nodeResourceGroupName", "nodeResourceGroup")
            .rename(
                "autoscalerProfile",
                "autoScalerProfile",
                name -> name.replaceAll("[A-Z]", "-$0").toLowerCase(Locale.ROOT))
            .convert("addonProfiles", "addonProfiles", ControlPlaneMapping::byName);
    addNetwork(cluster);
    addLogins(cluster, clusterName);
    addSecurity(cluster);
    return cluster;
  }

  private static void addNetwork(MappedEntry cluster) {
    for (String field :
        List.of(
            "networkPlugin",
            "networkPluginMode",
            "networkPolicy",
            "networkDataplane",
            "outboundType",
            "dnsServiceIP",
            "loadBalancerProfile.allocatedOutboundPorts",
            "loadBalancerProfile.idleTimeoutInMinutes")) {
      cluster.copy(field, "networkProfile." + field);
    }
    String from = "loadBalancerProfile.";
    String to = "networkProfile." + from;
    UnaryOperator<JsonNode> links = MappedEntry.each(ControlPlaneMapping::link);
    cluster
        .keep("apiServerAccessProfile", "httpProxyConfig")
        .convert("loadBalancerSKU", "networkProfile.loadBalancerSku", ControlPlaneMapping::compact)
        .copy(from + "managedOutboundIPs", to + "managedOutboundIPs.count")
        .convert(from + "outboundIPs", to + "outboundIPs.publicIPs", links)
        .convert(from + "outboundIPPrefixes", to + "outboundIPPrefixes.publicIPPrefixes", links);
  }

  private static void addLogins(MappedEntry cluster, String clusterName) {
    cluster
        .put("enableRBAC", true)
        .put("servicePrincipalProfile.clientId", "msi")
        .put("identity.type", "SystemAssigned")
        .keep(
            "identity.type",
            "oidcIssuerProfile",
            "disableLocalAccounts",
            "aadProfile.managed",
            "aadProfile.adminGroupObjectIDs")
        .copy("aadProfile.managed", "aadProfile.enableAzureRBAC")
        .convert(
            "identity.userAssignedIdentityResourceID",
            "identity.userAssignedIdentities",
            id -> MappedEntry.listOf(link(id)))
        .convert(
            "kubeletUserAssignedIdentity", "identityProfile", ControlPlaneMapping::kubeletProfile)
        .convert("sshPublicKey", "linuxProfile", ControlPlaneMapping::linuxProfile)
        .convert(
            "aadProfile",
            "operatorSpec.secrets.userCredentials",
            _ ->
                MappedEntry.object()
                    .put("name", clusterName + "-kubeconfig-user")
                    .put("key", "value"));
  }

  private static void addSecurity(MappedEntry cluster) {
    String vault = "securityProfile.azureKeyVaultKms.";
    String defender = "securityProfile.defender.";
    cluster
        .keep("securityProfile.imageCleaner", "securityProfile.workloadIdentity")
        .keep(vault + "enabled", vault + "keyVaultNetworkAccess", defender + "securityMonitoring")
        .copy(vault + "keyID", vault + "keyId");
    for (String resource : List.of(vault + "keyVault", defender + "logAnalyticsWorkspace")) {
      cluster.convert(
          resource + "ResourceID", resource + "ResourceReference", MappedEntry::reference);
    }
  }

  private MappedEntry located(EmbeddedKind kind, String name, String nameField) {
    return new MappedEntry(kind, name, plane, nameField)
        .convert("location", "location", ControlPlaneMapping::compact)
        .copy("additionalTags", "tags");
  }

  /** Azure's names may have characters that the name of an entry may not. */
  private String nameOf(String field) {
    String name =
        Trees.text(plane, field).toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", " ").strip();
    return name.isEmpty() ? "unnamed" : name.replace(' ', '-');
  }

  /** The form in which Azure answers: westeurope for West Europe. */
  private static JsonNode compact(JsonNode text) {
    return TextNode.valueOf(text.asText().replace(" ", "").toLowerCase(Locale.ROOT));
  }

  private static JsonNode link(JsonNode id) {
    return MappedEntry.object().set("reference", MappedEntry.reference(id));
  }

  private static JsonNode byName(JsonNode addons) {
    ObjectNode profiles = MappedEntry.object();
    addons.forEach(addon ->
        profiles.set(addon.path("name").asText(), addon.<ObjectNode>deepCopy().without("name")));
    return profiles;
  }

  private static JsonNode kubeletProfile(JsonNode id) {
    ObjectNode profile = MappedEntry.object();
    profile.putObject("kubeletidentity").set("resourceReference", MappedEntry.reference(id));
    return profile;
  }

  private static JsonNode linuxProfile(JsonNode key) {
    ObjectNode profile = MappedEntry.object().put("adminUsername", "azureuser");
    profile.putObject("ssh").putArray("publicKeys").addObject().put("keyData", decode(key));
    return profile;
  }

  /** Empty if the key is not in base64. As in Go, line breaks do not count. */
  static String decode(JsonNode key) {
    try {
      return new String(
              Base64.getDecoder().decode(key.asText().replaceAll("[\r\n]", "")),
              StandardCharsets.UTF_8)
          .strip();
    } catch (IllegalArgumentException _) {
      return "";
    }
  }
}
