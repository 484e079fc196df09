package io.clusterapi.azure.planning.aks;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.azure.planning.ArmType;
import io.clusterapi.events.ClusterDesired;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.infrastructure.azure.embedded.EmbeddedResource;
import io.clusterapi.model.infrastructure.azure.embedded.EmbeddedResource.Policy;
import io.clusterapi.provider.part.PartSpec;
import io.clusterapi.provider.part.PartState;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Completes an embedded ManagedCluster with the version, the Cluster's address ranges and the first
 * pools.
 *
 * @param version the permitted version; null if the control plane declares none
 * @param pools the first pools; they count only until the cluster exists
 * @param waitsFor why the first pools are not known; null if they are
 * @param lagging why the pools forbid a minor version
 * @param hasServed whether the control plane has been ready. A lost cluster is then not replaced by
 *     an empty one
 */
public record ManagedClusterPart(
    AksCluster aks,
    ClusterDesired cluster,
    String version,
    List<ObjectNode> pools,
    String waitsFor,
    Function<String, Optional<String>> lagging,
    boolean hasServed) {
  PartSpec spec(EmbeddedResource resource, AksParams.Resource plain) {
    Optional<String> id = aks.part().map(PartState::id);
    if (id.isPresent() && !id.get().equalsIgnoreCase(plain.id())) {
      throw new References.Unresolved(
          ("%s would place the AKS cluster at %s, but it already exists as %s and cannot be moved:"
                  + " restore the previous resource group")
              .formatted(resource.field("spec.owner"), plain.id(), id.get()),
          true);
    }
    ObjectNode body = plain.body().deepCopy();
    body.withObjectProperty("properties").remove("kubernetesVersion");
    String target = aks.version().map(this::highestForPools).orElse(version);
    ObjectNode creation =
        id.isPresent() || hasServed ? aks.findCreation().orElse(null) : creation(resource, body);
    PartSpec spec =
        PartSpec.of(
                AksParams.KEY_CLUSTER,
                AksParams.partKind(ArmType.MANAGED_CLUSTER),
                new AksParams.Resource(
                    plain.id(),
                    body,
                    Policy.MANAGE,
                    false,
                    false,
                    plain.tolerated(),
                    plain.login(),
                    target == null ? null : target.replaceFirst("^v", ""),
                    creation))
            .watched();
    return hasServed ? spec.irreplaceable() : spec;
  }

  /**
   * A repeated try of the driver may take a further step, so the target itself must suit the pools.
   */
  private String highestForPools(String running) {
    String reached = running;
    while (UpgradePath.isBehind(reached, version)) {
      String next = UpgradePath.nextMinor(reached, version);
      if (lagging.apply(next).isPresent()) {
        return reached;
      }
      reached = next.equals(reached) ? version : next;
    }
    return version;
  }

  Optional<Hindrance> findLagging() {
    return aks.version()
        .filter(running -> UpgradePath.isBehind(running, version))
        .flatMap(running -> lagging.apply(UpgradePath.nextMinor(running, version)))
        .map(Hindrance::waiting);
  }

  private ObjectNode creation(EmbeddedResource resource, ObjectNode body) {
    ObjectNode creation = Mapper.json().createObjectNode();
    JsonNode declared = body.at("/properties/networkProfile");
    ObjectNode network = Mapper.json().createObjectNode();
    addRanges(resource, declared, "service", cluster.getServiceCidrs(), network);
    // Without an overlay, Azure's plug-in gives Pods the addresses of a subnet.
    if (!declared.path("networkPlugin").asText().equals("azure")
        || declared.has("networkPluginMode")) {
      addRanges(resource, declared, "pod", cluster.getPodCidrs(), network);
    }
    // AKS' default address lies only in its default range.
    Matcher range =
        Pattern.compile("(.*\\.)(\\d{1,3})/\\d+").matcher(network.path("serviceCidr").asText());
    if (range.matches() && !declared.has("dnsServiceIP")) {
      network.put("dnsServiceIP", range.group(1) + (Integer.parseInt(range.group(2)) + 10));
    }
    if (!network.isEmpty()) {
      creation.withObjectProperty("properties").set("networkProfile", network);
    }
    if (waitsFor != null) {
      throw new References.Unresolved(waitsFor, false);
    }
    creation.withObjectProperty("properties").putArray("agentPoolProfiles").addAll(pools);
    return creation;
  }

  private static void addRanges(
      EmbeddedResource resource,
      JsonNode declared,
      String use,
      List<String> ranges,
      ObjectNode network) {
    if (ranges.isEmpty()) {
      return;
    }
    String single = use + "Cidr";
    String first =
        declared.path(single).asText(declared.path(single + "s").path(0).asText(ranges.getFirst()));
    if (!first.equals(ranges.getFirst())) {
      throw new References.Unresolved(
          "%s is %s, but the Cluster declares %s for its %ss: remove one of the two ranges, or make them equal"
              .formatted(
                  resource.field("spec.networkProfile." + single), first, ranges.getFirst(), use),
          true);
    }
    network.put(single, first);
    if (ranges.size() > 1 && !declared.has(single + "s")) {
      ranges.forEach(network.putArray(single + "s")::add);
    }
  }
}
