package io.clusterapi.azure.planning;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.infrastructure.azure.NetworkSpec.PublicIPSpec;
import io.clusterapi.provider.part.PartSpec;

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
    if (type.tagged()) {
      body.set("tags", Json.object("tags", tags.of(key, role, name)).get("tags"));
    }
    return PartSpec.of(key, type.part(), new Params.Document(id, body));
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
