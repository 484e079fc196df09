package io.clusterapi.model.infrastructure.azure.managed;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.DoubleNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.clusterapi.model.admission.Trees;
import io.clusterapi.model.infrastructure.azure.embedded.EmbeddedKind;
import io.clusterapi.model.infrastructure.azure.embedded.EmbeddedResource;
import io.clusterapi.model.schema.GoType;
import io.fabric8.kubernetes.api.model.Quantity;

/** Expresses an AzureManagedMachinePool as the agent pool that its successor would embed. */
public final class PoolMapping {
  private PoolMapping() {}

  /** Both objects have their defaults. The controller adds the MachinePool's size and version. */
  public static EmbeddedResource of(JsonNode pool, JsonNode plane) {
    MappedEntry entry = unplaced(pool);
    new ControlPlaneMapping(plane).place(entry, Trees.text(pool, "spec.subnetName"));
    return entry.build();
  }

  /** The pool without its cluster and subnet, which admission cannot see. */
  static MappedEntry unplaced(JsonNode pool) {
    String linux = "linuxOSConfig.";
    return new MappedEntry(
            EmbeddedKind.AGENT_POOL, Trees.text(pool, "metadata.name"), pool, "spec.name")
        .put("type", "VirtualMachineScaleSets")
        .keep("mode", "osType", "osDiskType", "osDiskSizeGB", "kubeletDiskType", "kubeletConfig")
        .keep("availabilityZones", "maxPods", "nodeLabels", "scaleDownMode", "scaleSetPriority")
        .keep("enableUltraSSD", "enableFIPS", "enableEncryptionAtHost", "enableNodePublicIP")
        .copy("sku", "vmSize")
        .copy("additionalTags", "tags")
        .put("enableAutoScaling", false)
        .convert("scaling", "enableAutoScaling", _ -> BooleanNode.TRUE)
        .copy("scaling.minSize", "minCount")
        .copy("scaling.maxSize", "maxCount")
        .convert("taints", "nodeTaints", MappedEntry.each(PoolMapping::taint))
        .convert("spotMaxPrice", "spotMaxPrice", price -> DoubleNode.valueOf(dollars(price)))
        .convert("nodePublicIPPrefixID", "nodePublicIPPrefixReference", MappedEntry::reference)
        .keep(
            linux + "swapFileSizeMB",
            linux + "transparentHugePageEnabled",
            linux + "transparentHugePageDefrag")
        .rename(
            linux + "sysctls",
            linux + "sysctls",
            name -> name.replace("TCP", "Tcp").replace("IP", "Ip"));
  }

  /** 0 if the price is no quantity. */
  static double dollars(JsonNode price) {
    try {
      return GoType.QUANTITY.problem(price).isPresent()
          ? 0
          : new Quantity(price.asText()).getNumericalAmount().doubleValue();
    } catch (IllegalArgumentException _) {
      return 0;
    }
  }

  private static JsonNode taint(JsonNode taint) {
    return TextNode.valueOf(
        "%s=%s:%s"
            .formatted(
                Trees.text(taint, "key"), Trees.text(taint, "value"), Trees.text(taint, "effect")));
  }
}
