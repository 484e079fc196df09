package io.clusterapi.simulator.azure.aks;

import static io.clusterapi.simulator.cloud.Documents.object;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.simulator.azure.ArmCall;
import io.clusterapi.simulator.azure.ArmId;
import io.clusterapi.simulator.azure.AzureType;
import io.clusterapi.simulator.azure.Operations;
import io.clusterapi.simulator.cloud.Documents;
import io.clusterapi.simulator.cloud.Resource;
import java.util.List;

/** Shows stored resources as AKS does. */
final class Answers {
  private Answers() {}

  static ObjectNode cluster(ArmCall call, Resource cluster) {
    ObjectNode shown =
        cluster
            .shown()
            .deepCopy()
            .put("id", Fields.spellId(cluster.text("id")))
            .put("type", "Microsoft.ContainerService/ManagedClusters");
    ObjectNode properties = shown.withObjectProperty("properties");
    ArrayNode profiles = properties.putArray("agentPoolProfiles");
    for (Resource pool : call.children(ArmId.parse(cluster.id()), AzureType.AKS_POOL)) {
      profiles
          .addObject()
          .put("name", pool.text("name"))
          .setAll(pool(pool).withObjectProperty("properties"));
    }
    if (Documents.anyWhere(profiles, "enableAutoScaling", "true")) {
      Fields.fill(properties.withObjectProperty("autoScalerProfile"), "autoscaler");
    }
    if (!Operations.atRest(cluster)) {
      hideUnfinished(properties, Hosting.isServed(cluster));
    }
    if (!Hosting.isServed(cluster)) {
      shown.at("/identity/userAssignedIdentities").forEach(one -> ((ObjectNode) one).removeAll());
    }
    return shown;
  }

  /** AKS names identities and addresses only when its operation has made them. */
  private static void hideUnfinished(ObjectNode properties, boolean created) {
    hide(properties.path("addonProfiles"), "identity");
    hide(properties.path("privateLinkResources"), "id");
    if (!created) {
      hide(properties.path("networkProfile"), "effectiveOutboundIPs");
      hide(properties.path("ingressProfile"), "identity");
      if (properties
          .at("/identityProfile/kubeletidentity/resourceId")
          .asText()
          .endsWith("-agentpool")) {
        properties.remove("identityProfile");
      }
    }
  }

  private static void hide(JsonNode profile, String field) {
    profile.findParents(field).forEach(parent -> ((ObjectNode) parent).remove(field));
  }

  static ObjectNode pool(Resource pool) {
    ObjectNode shown = pool.shown().deepCopy().remove(List.of("location", "tags"));
    if (Fields.isStopped(Fields.of(pool))) {
      shown.withObjectProperty("properties").put("count", 0);
    }
    return shown.put("id", Fields.spellId(pool.text("id")));
  }

  static ObjectNode machine(Resource machine) {
    return machine.shown().deepCopy().without("location");
  }

  static ObjectNode maintenance(Resource configuration) {
    return configuration.shown().deepCopy().without("type");
  }

  static ObjectNode clusterUpgrades(Resource cluster) {
    Release running = Release.ofCluster(Fields.of(cluster));
    return profile(
        cluster,
        "/upgradeprofiles",
        object("controlPlaneProfile", upgrades(running, "Linux", running.upgrades()))
            .putNull("agentPoolProfiles"));
  }

  static ObjectNode poolUpgrades(Resource cluster, Resource pool) {
    JsonNode properties = Fields.of(pool);
    Release running = Release.ofPool(properties);
    return profile(
        pool,
        "/upgradeProfiles",
        upgrades(
                running,
                properties.path("osType").asText(),
                running.upgradesUpTo(Release.ofCluster(Fields.of(cluster))))
            .set("latestNodeImageVersion", properties.get("nodeImageVersion")));
  }

  private static ObjectNode upgrades(Release running, String system, List<Release> offered) {
    ObjectNode shown = object("kubernetesVersion", running.toString(), "osType", system);
    offered.forEach(one ->
        Documents.list(shown, "upgrades").addObject().put("kubernetesVersion", one.toString()));
    return shown;
  }

  private static ObjectNode profile(Resource owner, String step, ObjectNode properties) {
    return object(
        "id",
        Fields.spellId(owner.text("id")) + step + "/default",
        "name",
        "default",
        "type",
        owner.text("type") + step,
        "properties",
        properties);
  }
}
