package io.clusterapi.azure.planning;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.EnumSet;
import java.util.Set;
import java.util.TreeSet;

/**
 * A virtual machine size in one region, as the subscription may use it.
 *
 * @param family the name of its quota
 * @param cpus 0 when Azure does not say
 * @param memoryGb 0 when Azure does not say
 * @param arm whether its processors are Arm64
 * @param generations of the images that it boots, such as {@code V1,V2}; empty if unknown
 * @param allowed whether the subscription may use the size in this region
 * @param zones zones in which the subscription may use it
 * @param capabilities what the size supports in the whole region
 * @param ultraZones zones in which it supports ultra disks
 */
public record OfferedSize(
    String name,
    String family,
    double cpus,
    double memoryGb,
    boolean arm,
    String generations,
    boolean allowed,
    Set<String> zones,
    Set<Capability> capabilities,
    Set<String> ultraZones) {
  /** What kubeadm requires. */
  public static final double LEAST_CPUS = 2;

  public static final double LEAST_MEMORY_GB = 2;

  /**
   * Whether the size has the capability in a zone; an empty zone stands for one that Azure chooses.
   */
  public boolean can(Capability capability, String zone) {
    return capabilities.contains(capability)
        || (capability == Capability.ULTRA_DISKS && ultraZones.contains(zone));
  }

  /** An unknown generation or architecture is empty, and fits. */
  public boolean boots(String generation, String architecture) {
    return (generations.isEmpty() || generations.contains(generation))
        && (architecture.isEmpty() || arm == architecture.equalsIgnoreCase("Arm64"));
  }

  /** Reads an element of Azure's list of sizes. */
  public static OfferedSize read(ObjectNode sku, String location) {
    JsonNode place = place(sku, location);
    Set<String> zones = texts(place.path("zones"));
    boolean allowed = true;
    for (JsonNode restriction : sku.path("restrictions")) {
      if (restriction.path("type").asText().equals("Location")) {
        allowed = false;
        zones.clear();
      }
      zones.removeAll(texts(restriction.at("/restrictionInfo/zones")));
    }
    Set<String> ultraZones = new TreeSet<>();
    for (JsonNode detail : place.path("zoneDetails")) {
      if (!value(detail, Capability.ULTRA_DISKS.azure()).isEmpty()) {
        // Azure answers with "Name", though its model says "name".
        ultraZones.addAll(texts(detail.path("Name")));
        ultraZones.addAll(texts(detail.path("name")));
      }
    }
    return new OfferedSize(
        sku.path("name").asText(),
        sku.path("family").asText(),
        number(sku, "vCPUs"),
        number(sku, "MemoryGB"),
        value(sku, "CpuArchitectureType").equalsIgnoreCase("Arm64"),
        value(sku, "HyperVGenerations"),
        allowed,
        zones,
        capabilities(sku),
        ultraZones);
  }

  private static JsonNode place(ObjectNode sku, String location) {
    for (JsonNode place : sku.path("locationInfo")) {
      if (place.path("location").asText().equalsIgnoreCase(location)) {
        return place;
      }
    }
    return com.fasterxml.jackson.databind.node.MissingNode.getInstance();
  }

  private static Set<Capability> capabilities(ObjectNode sku) {
    Set<Capability> all = EnumSet.noneOf(Capability.class);
    for (Capability one : Capability.values()) {
      boolean stated = value(sku, one.azure()).equalsIgnoreCase("True");
      if (stated != (one == Capability.TRUSTED_LAUNCH)) {
        all.add(one);
      }
    }
    return all;
  }

  private static double number(ObjectNode sku, String capability) {
    String value = value(sku, capability);
    return value.isEmpty() ? 0 : Double.parseDouble(value);
  }

  public static String value(JsonNode holder, String capability) {
    for (JsonNode one : holder.path("capabilities")) {
      if (one.path("name").asText().equals(capability)) {
        return one.path("value").asText();
      }
    }
    return "";
  }

  private static Set<String> texts(JsonNode list) {
    Set<String> texts = new TreeSet<>();
    list.forEach(one -> texts.add(one.asText()));
    return texts;
  }
}
