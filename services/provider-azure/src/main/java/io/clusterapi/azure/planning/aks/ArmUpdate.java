package io.clusterapi.azure.planning.aks;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Mapper;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Builds the PUT that changes an existing resource. */
public final class ArmUpdate {
  /** Azure sets these fields. A cluster's pools are resources of their own. */
  private static final Pattern NOT_WRITTEN =
      Pattern.compile(
          String.join(
              "|",
              "/(id|name|type|e[tT]ag|systemData)",
              "/identity/(.*/)?(principalId|tenantId|clientId)",
              "/properties/(.*/)?(provisioningState|provisioningInfo|etag|privateLinkServiceID|resourceGuid)",
              "/properties/(agentPoolProfiles|powerState|maxAgentPools|currentKubernetesVersion|resourceUID)",
              "/properties/(fqdn|privateFQDN|azurePortalFQDN|oidcIssuerProfile/issuerURL|flowLogs)",
              "/properties/(addonProfiles/[^/]+|ingressProfile/webAppRouting)/identity",
              "(/properties/subnets)?/properties/(privateEndpoints|ipConfigurations|ipConfigurationProfiles)",
              "(/properties/subnets)?/properties/(resourceNavigationLinks|serviceAssociationLinks|purpose)"));

  /**
   * AKS keeps most fields that a write omits. So the removal of these fields writes their defaults.
   */
  private static final Map<String, Object> DEFAULTS =
      Map.of(
          "/properties/(addonProfiles|securityProfile|workloadAutoScalerProfile)/.*/enabled",
          false,
          "/properties/(azureMonitorProfile|ingressProfile|metricsProfile)/.*/enabled",
          false,
          "/properties/(disableLocalAccounts|apiServerAccessProfile/disableRunCommand)",
          false,
          "/properties/storageProfile/blobCSIDriver/enabled",
          false,
          "/properties/storageProfile/(diskCSIDriver|fileCSIDriver|snapshotController)/enabled",
          true,
          "/properties/autoUpgradeProfile/upgradeChannel",
          "none",
          "/properties/autoUpgradeProfile/nodeOSUpgradeChannel",
          "NodeImage",
          "/properties/serviceMeshProfile/mode",
          "Disabled",
          "/sku/name",
          "Base",
          "/sku/tier",
          "Free");

  private static final String BALANCER = "/properties/networkProfile/loadBalancerProfile/";

  /** These fields exclude each other. */
  private static final List<String> OUTBOUND =
      List.of(
          BALANCER + "managedOutboundIPs",
          BALANCER + "outboundIPs",
          BALANCER + "outboundIPPrefixes");

  private ArmUpdate() {}

  /**
   * @param removed the paths that have left the declaration
   */
  public static ObjectNode of(ObjectNode found, ObjectNode wanted, List<String> removed) {
    ObjectNode body =
        ArmDifferences.apply(withDefaults(found, removed), wanted, notRepeated(found, wanted));
    // A cluster takes only one identity.
    if (wanted.has("identity")) {
      body.set("identity", wanted.get("identity").deepCopy());
    }
    // AKS omits this field of a gateway that is switched off, but a write needs it.
    body.at("/properties/serviceMeshProfile/istio/components")
        .valueStream()
        .flatMap(JsonNode::valueStream)
        .forEach(
            gateway -> ((ObjectNode) gateway).put("enabled", gateway.path("enabled").asBoolean()));
    strip(body, "");
    return body;
  }

  /** The found values that a write has only if they are declared. */
  private static List<String> notRepeated(ObjectNode found, ObjectNode wanted) {
    // These name AKS' own resources, and a write that names a resource needs a right to it.
    List<String> paths =
        new ArrayList<>(List.of("/properties/identityProfile", BALANCER + "effectiveOutboundIPs"));
    // AKS spells this default otherwise than its specification.
    if (found.at(BALANCER + "backendPoolType").asText().equals("nodeIPConfiguration")) {
      paths.add(BALANCER + "backendPoolType");
    }
    if (OUTBOUND.stream().anyMatch(path -> !wanted.at(path).isEmpty())) {
      OUTBOUND.stream().filter(path -> wanted.at(path).isEmpty()).forEach(paths::add);
    }
    return paths;
  }

  /** Whether the resource still has a value that has left the declaration. */
  public static boolean hasRemoved(ObjectNode found, List<String> removed) {
    return !withDefaults(found, removed).equals(found);
  }

  private static ObjectNode withDefaults(ObjectNode found, List<String> removed) {
    ObjectNode defaults = Mapper.json().createObjectNode();
    for (String path : removed) {
      JsonPointer pointer = JsonPointer.compile(path);
      DEFAULTS.forEach((pattern, value) -> {
        if (path.matches(pattern)) {
          defaults
              .withObject(pointer.head())
              .set(pointer.last().getMatchingProperty(), Mapper.json().valueToTree(value));
        }
      });
    }
    return ArmDifferences.apply(found, defaults, removed);
  }

  private static void strip(JsonNode node, String path) {
    if (node instanceof ObjectNode object) {
      object
          .properties()
          .removeIf(field ->
              field.getValue().isNull()
                  || NOT_WRITTEN.matcher(path + "/" + field.getKey()).matches());
      object.properties().forEach(field -> strip(field.getValue(), path + "/" + field.getKey()));
    } else {
      node.forEach(element -> strip(element, path));
    }
  }
}
