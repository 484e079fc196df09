package io.clusterapi.e2e.scenario;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.e2e.stack.SimulatedClouds;
import io.clusterapi.e2e.stack.Stack;
import io.clusterapi.e2e.stack.TestCluster;
import io.clusterapi.local.cluster.Bundle;
import io.clusterapi.local.cluster.Recipe;
import io.clusterapi.rollout.ImageReport;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A company's numbered images on AWS and Azure, and clusters that look up the newest one. */
final class OwnImages {
  static final String NAMESPACE = "default";

  private static final String SYSTEM = "hardened";
  private static final String SUBSCRIPTION = "00000000-0000-0000-0000-000000000001";
  private static final String DEFINITION =
      "/subscriptions/%s/resourceGroups/images/providers/Microsoft.Compute/galleries/company/images/%s"
          .formatted(SUBSCRIPTION, SYSTEM);

  /**
   * An instance in the ledger.
   *
   * @param deleted null while it exists
   */
  record Boot(String id, int image, Instant created, Instant deleted) {}

  private final Stack stack;
  private final SimulatedClouds clouds;

  OwnImages(Stack stack) {
    this.stack = stack;
    this.clouds = new SimulatedClouds(stack);
  }

  /** The name in reports and in a RolloutPolicy. */
  static String name(String cloud, int number) {
    return cloud.equals("aws")
        ? "capa-ami-%s-%s-%d".formatted(SYSTEM, Recipe.KUBERNETES, number)
        : SYSTEM + "/1.0." + number;
  }

  private static String path(String cloud, int number) {
    return cloud.equals("aws") ? name(cloud, number) : DEFINITION + "/versions/1.0." + number;
  }

  /**
   * @param fields as the simulator's README lists them
   */
  void publish(int number, Map<String, Object> fields) throws IOException, InterruptedException {
    Map<String, Object> all = new HashMap<>(fields);
    all.put("kubernetes", Recipe.KUBERNETES);
    for (String cloud : List.of("aws", "azure")) {
      clouds.publishImage(cloud, path(cloud, number), all);
    }
  }

  void delete(int number) throws IOException, InterruptedException {
    for (String cloud : List.of("aws", "azure")) {
      clouds.deleteImage(cloud, path(cloud, number));
    }
  }

  /** The built-in template with one control-plane Machine. The name begins with its cloud. */
  static Bundle bundle(String name, boolean pool, int workers) {
    Bundle bundle =
        new Recipe(cloudOf(name), NAMESPACE, name, Recipe.KUBERNETES, 1, workers)
            .bundle(pool ? "machinepool" : "", List.of(Map.of("CLUSTER_IDENTITY_NAME", "company")));
    for (ObjectNode object : bundle.objects()) {
      switch (object.path("kind").asText()) {
        case "AWSCluster" -> object.withObject("/spec").put("imageLookupBaseOS", SYSTEM);
        case "AzureMachineTemplate" -> useGallery(object.withObject("/spec/template/spec"));
        case "AzureMachinePool" -> useGallery(object.withObject("/spec/template"));
        default -> {}
      }
    }
    return bundle;
  }

  private static void useGallery(ObjectNode spec) {
    spec.withObject("/image/computeGallery")
        .put("subscriptionID", SUBSCRIPTION)
        .put("resourceGroup", "images")
        .put("gallery", "company")
        .put("name", SYSTEM)
        .put("version", "latest");
  }

  static String cloudOf(String cluster) {
    return cluster.substring(0, cluster.indexOf('-'));
  }

  /** The cluster's only lookup, as its provider reports it. */
  Optional<ImageReport.Lookup> findLookup(String cluster) {
    boolean aws = cloudOf(cluster).equals("aws");
    return stack
        .api()
        .get(
            aws ? TestCluster.AWS : "infrastructure.cluster.x-k8s.io/v1beta1",
            aws ? "AWSCluster" : "AzureCluster",
            NAMESPACE,
            cluster)
        .flatMap(object -> ImageReport.of(annotations(object)))
        .filter(report -> report.lookups().size() == 1)
        .map(report -> report.lookups().getFirst());
  }

  static Map<String, String> annotations(JsonNode object) {
    Map<String, String> all = new HashMap<>();
    object.at("/metadata/annotations").forEachEntry((key, value) -> all.put(key, value.asText()));
    return all;
  }

  /** Every instance that the cluster has ever had, oldest first. */
  List<Boot> boots(String cluster) {
    List<Boot> boots = new ArrayList<>();
    for (JsonNode entry : stack.ledger().entries()) {
      String id = entry.path("id").asText();
      Instant time = Instant.parse(entry.path("time").asText());
      String image = entry.at("/detail/image").asText();
      if (entry.path("action").asText().equals("delete")) {
        boots.replaceAll(boot ->
            boot.id.equals(id) && boot.deleted == null
                ? new Boot(id, boot.image, boot.created, time)
                : boot);
      } else if (!image.isEmpty() && isOf(cluster, entry)) {
        boots.add(new Boot(id, Integer.parseInt(image.replaceFirst(".*\\D", "")), time, null));
      }
    }
    return boots;
  }

  private static boolean isOf(String cluster, JsonNode entry) {
    return entry
        .path("tags")
        .propertyStream()
        .anyMatch(tag -> tag.getKey().matches(".*[/_]cluster[/_]" + cluster));
  }

  /** The images of the cluster's instances, oldest instance first. */
  List<Integer> running(String cluster) {
    return boots(cluster).stream().filter(boot -> boot.deleted == null).map(Boot::image).toList();
  }
}
