package io.clusterapi.azure.planning;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.infrastructure.azure.NetworkSpec.PublicIPSpec;
import io.clusterapi.provider.part.PartSpec;
import java.util.List;

/** Makes parts of the documents of a cluster's resources, and gives them the cluster's tags. */
final class ClusterResources {
  private final Place place;
  private final AzureTags tags;

  ClusterResources(Place place, AzureTags tags) {
    this.place = place;
    this.tags = tags;
  }

  PartSpec document(
      String key, ArmType type, String id, ObjectNode body, String role, String name) {
    return part(key, type, new Params.Document(id, body), role, name);
  }

  private PartSpec part(
      String key, ArmType type, Params.Document document, String role, String name) {
    if (type.tagged()) {
      document.body().set("tags", Json.object("tags", tags.of(key, role, name)).get("tags"));
    }
    return PartSpec.of(key, type.part(), document);
  }

  /** A public address that gets the declared zones if it is new. */
  PartSpec addressInZones(
      String key, String name, ObjectNode body, String role, List<String> zones) {
    ArmType type = ArmType.PUBLIC_ADDRESS;
    return part(key, type, new Params.Document(place.id(type, name), body, zones), role, name)
        .dependsOn(PartKeys.KEY_GROUP)
        .watched();
  }

  /** A watched resource in the cluster's resource group. */
  PartSpec inGroup(String key, ArmType type, String name, ObjectNode body, String role) {
    return document(key, type, place.id(type, name), body, role, name)
        .dependsOn(PartKeys.KEY_GROUP)
        .watched();
  }

  /** The document of a resource of the tier Standard in the cluster's region. */
  ObjectNode standardTier(ObjectNode properties) {
    return Json.object(
        "location",
        place.location(),
        "sku",
        Json.object("name", "Standard"),
        "properties",
        properties);
  }

  /**
   * The document of a public address.
   *
   * @param label first label of its DNS name; null for none
   */
  ObjectNode address(PublicIPSpec address, String label) {
    ObjectNode properties =
        Json.object("publicIPAllocationMethod", "Static", "publicIPAddressVersion", "IPv4");
    if (label != null) {
      properties.set("dnsSettings", Json.object("domainNameLabel", label));
    }
    if (address.ipTags != null && !address.ipTags.isEmpty()) {
      ArrayNode ipTags = properties.putArray("ipTags");
      address.ipTags.forEach(tag -> ipTags.add(Json.object("ipTagType", tag.type, "tag", tag.tag)));
    }
    return standardTier(properties);
  }

  /** The first label of the address's declared DNS name; null if it has none. */
  static String label(PublicIPSpec address) {
    return Place.named(address.dnsName) ? address.dnsName.replaceFirst("\\..*", "") : null;
  }
}
