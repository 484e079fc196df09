package io.clusterapi.model.infrastructure.azure.managed;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.NotCreated;
import io.clusterapi.model.admission.Trees;
import io.clusterapi.model.infrastructure.azure.embedded.EmbeddedResource;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Rules for AzureManagedMachinePool and its template. */
final class PoolRules extends DeprecatedRules {
  private static final String MODE_LABEL =
      "azuremanagedmachinepool.infrastructure.cluster.x-k8s.io/agentpoolmode";
  private static final String RESERVED_LABELS = "kubernetes.azure.com";
  private static final String NEW_POOL =
      "add a MachinePool with the new value, and then delete this pool";
  private static final Pattern PORTS = Pattern.compile("(\\d{1,5}) (\\d{1,5})");
  private static final Pattern UNSAFE_SYSCTL =
      Pattern.compile("kernel\\.(shm.+|msg.+|sem)|(fs\\.mqueue|net)\\..+");
  private static final List<String> IMMUTABLE =
      List.of(
          "name",
          "sku",
          "osType",
          "osDiskSizeGB",
          "osDiskType",
          "kubeletDiskType",
          "availabilityZones",
          "subnetName",
          "maxPods",
          "scaleSetPriority",
          "enableUltraSSD",
          "enableFIPS",
          "enableEncryptionAtHost",
          "enableNodePublicIP",
          "nodePublicIPPrefixID",
          "kubeletConfig",
          "linuxOSConfig");

  @Override
  public void applyDefaults(ObjectNode object, Optional<ObjectNode> existing) {
    if (Trees.at(object, specPath(object)) instanceof ObjectNode spec) {
      Trees.setDefault(spec, "name", Trees.text(object, "metadata.name"));
      ObjectNode labels = Trees.objectAt(object, "metadata.labels");
      if (labels != null) {
        labels.put(MODE_LABEL, spec.path("mode").asText());
      }
    }
  }

  @Override
  List<EmbeddedResource> map(ObjectNode object) {
    return List.of(PoolMapping.unplaced(object).build());
  }

  @Override
  void checkChange(SpecCheck spec, SpecCheck stored) {
    if (!NotCreated.mayHaveMain(stored.object())) {
      spec.keep(stored, List.of("name"), NEW_POOL);
      return;
    }
    spec.keep(stored, IMMUTABLE, NEW_POOL);
    if (PoolMapping.dollars(spec.at("spotMaxPrice"))
        != PoolMapping.dollars(stored.at("spotMaxPrice"))) {
      spec.keep(stored, List.of("spotMaxPrice"), NEW_POOL);
    }
  }

  @Override
  void check(SpecCheck spec) {
    spec.refuse("asoManagedClustersAgentPoolPatches", "use an AzureASOManagedMachinePool");
    for (var label : spec.at("nodeLabels").properties()) {
      if (label.getKey().startsWith(RESERVED_LABELS)) {
        spec.problems()
            .invalid(
                spec.pathOf("nodeLabels"),
                label.getKey(),
                "AKS reserves " + RESERVED_LABELS + ": choose another key");
      }
    }
    checkKubelet(spec);
    checkLinux(spec);
  }

  @Override
  void checkComplete(SpecCheck spec) {
    spec.match("sku", ".+", "must be a size, such as Standard_D2s_v3");
    if (spec.is("osType", "Windows")) {
      spec.match("name", ".{0,6}", "must have at most 6 characters on Windows");
    }
    String prefix = "nodePublicIPPrefixID";
    spec.match(
        prefix,
        "(?i).*/providers/Microsoft\\.Network/publicIPPrefixes/[^/]+",
        "must be the resource ID of a public IP prefix");
    spec.refuseIf(!spec.isOn("enableNodePublicIP"), prefix, "needs enableNodePublicIP: true");
    double price = PoolMapping.dollars(spec.at("spotMaxPrice"));
    spec.refuseIf(
        price != -1 && (price <= 0 || Double.isInfinite(price)),
        "spotMaxPrice",
        "must be a price above 0, or -1");
    if (spec.has("spotMaxPrice") && !spec.is("scaleSetPriority", "Spot")) {
      spec.problems().required(spec.pathOf("scaleSetPriority"), "set Spot, or remove spotMaxPrice");
    }
    if (spec.has("scaling")) {
      spec.require("scaling.minSize", "the autoscaler needs both minSize and maxSize");
      spec.require("scaling.maxSize", "the autoscaler needs both minSize and maxSize");
      spec.refuseIf(
          spec.has("scaling.maxSize")
              && spec.at("scaling.minSize").asInt() > spec.at("scaling.maxSize").asInt(),
          "scaling.minSize",
          "must be at most maxSize");
    }
  }

  private static void checkKubelet(SpecCheck spec) {

    String low = "kubeletConfig.imageGcLowThreshold";
    spec.refuseIf(
        spec.at(low).asInt() > spec.at("kubeletConfig.imageGcHighThreshold").asInt(100),
        low,
        "must be at most imageGcHighThreshold");
    String unsafe = "kubeletConfig.allowedUnsafeSysctls";
    spec.refuseIf(
        !spec.at(unsafe)
            .valueStream()
            .map(JsonNode::asText)
            .allMatch(UNSAFE_SYSCTL.asMatchPredicate()),
        unsafe,
        "AKS allows only kernel.shm*, kernel.msg*, kernel.sem, fs.mqueue.* and net.*");
  }

  private static void checkLinux(SpecCheck spec) {
    spec.refuseIf(
        !spec.is("kubeletConfig.failSwapOn", "false"),
        "linuxOSConfig.swapFileSizeMB",
        "needs kubeletConfig.failSwapOn: false");
    String ports = "linuxOSConfig.sysctls.netIpv4IPLocalPortRange";
    spec.refuseIf(
        !isPortRange(spec.text(ports)),
        ports,
        "must be the first and last port of a range, separated by a space: the first from 1024"
            + " to 60999, and the last from 32768 to 65000");
  }

  private static boolean isPortRange(String text) {
    Matcher ports = PORTS.matcher(text);
    if (!ports.matches()) {
      return false;
    }
    int first = Integer.parseInt(ports.group(1));
    int last = Integer.parseInt(ports.group(2));
    return first >= 1024 && first <= Math.min(last, 60_999) && last >= 32_768 && last <= 65_000;
  }
}
