package io.clusterapi.azure.cloud.group;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.azure.planning.ArmType;
import io.clusterapi.provider.driver.Blocker;
import io.clusterapi.provider.driver.CloudFailure;
import io.clusterapi.provider.driver.CloudResource;
import java.util.List;
import java.util.regex.Pattern;

/** Describes the resources in a resource group, whoever has created them. */
public final class GroupContents {
  /** A resource directly in a group. Azure's refusals name one of its children. */
  private static final Pattern RESOURCE =
      Pattern.compile(
          "(?i)/subscriptions/[^/\\s]+/resourceGroups/[^/\\s]+/providers/([^/\\s]+/[^/\\s]+)/([\\w.-]*[\\w-])");

  private static final String CLAIM = "kubernetes.io-created-for-pvc-";
  private static final String SERVICE = "k8s-azure-service";
  private static final String BALANCERS = "Microsoft.Network/loadBalancers";

  private GroupContents() {}

  public static CloudResource describe(ObjectNode resource) {
    JsonNode tags = resource.path("tags");
    String detail = "";
    if (tags.has(CLAIM + "name")) {
      detail =
          "of PersistentVolumeClaim %s/%s"
              .formatted(
                  tags.path(CLAIM + "namespace").asText(), tags.path(CLAIM + "name").asText());
    } else if (tags.has(SERVICE)) {
      detail = "of Service " + tags.path(SERVICE).asText();
    }
    return new CloudResource(resource.path("type").asText(), resource.path("id").asText(), detail);
  }

  /** Whether a cloud controller manager or a CSI driver has created it, maybe for this cluster. */
  public static boolean isOfWorkload(ObjectNode resource, String cluster) {
    JsonNode tags = resource.path("tags");
    return tags.has(CLAIM + "name")
        || tags.has("kubernetes.io-created-for-pv-name")
        || (tags.has(SERVICE)
            && List.of(cluster, "kubernetes")
                .contains(tags.path("k8s-azure-cluster-name").asText(cluster)))
        || (resource.path("type").asText().equalsIgnoreCase(BALANCERS)
            && resource
                .path("name")
                .asText()
                .matches("(?i)(kubernetes|%s)(-internal)?".formatted(Pattern.quote(cluster))));
  }

  /** The other resources that Azure's refusal names. */
  public static List<Blocker> findBlockers(String refused, CloudFailure refusal) {
    return RESOURCE
        .matcher(refusal.message())
        .results()
        .filter(found -> !ArmType.key(refused + "/").startsWith(ArmType.key(found.group() + "/")))
        .map(found ->
            new Blocker(
                found.group(),
                creator(found.group(1), found.group(2)),
                "to remove this resource, run az resource delete --ids " + found.group()))
        .distinct()
        .toList();
  }

  private static String creator(String type, String name) {
    return type.equalsIgnoreCase(BALANCERS) && name.matches("kubernetes|.*-internal")
        ? "the cloud controller manager for Services of type LoadBalancer"
        : "a user, another cluster or another tool";
  }
}
