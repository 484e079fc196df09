package io.clusterapi.azure.planning;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.provider.part.PartOwner;
import java.util.Map;
import java.util.TreeMap;

/**
 * Tags by which the provider recognises its resources; a user's tags cannot replace them. Azure
 * allows no slash in a tag's name.
 */
public final class AzureTags {
  /** UID of the object that owns the resource. */
  public static final String OWNER_UID = "capi.clusterapi.io_owner-uid";

  /** The same for a DNS record, which has metadata in place of tags. */
  public static final String RECORD_OWNER_UID = "capi_owner_uid";

  /** Value in place of the UID for a resource that all machines of a cluster share. */
  public static final String SHARED = "shared";

  /**
   * Follows the UID on the network's group. Release 0.5 does not want that part, and would delete a
   * group with the plain UID together with the network.
   */
  private static final String OF_NETWORK_GROUP = "-network";

  /** Key of the part that the resource is. */
  public static final String PART = "capi.clusterapi.io_part";

  /** The name of the resource; on a virtual machine, the whole name of its AzureMachine. */
  public static final String NAME = "Name";

  private static final String CLUSTER = "sigs.k8s.io_cluster-api-provider-azure_cluster_";
  private static final String ROLE = "sigs.k8s.io_cluster-api-provider-azure_role";

  private final String cluster;
  private final String ownerUid;
  private final Map<String, String> additional;

  /**
   * @param cluster name of the Cluster
   * @param ownerUid UID of the AzureCluster or AzureMachine
   * @param additional the user's own tags; null for none
   */
  public AzureTags(String cluster, String ownerUid, Map<String, String> additional) {
    this.cluster = cluster;
    this.ownerUid = ownerUid;
    this.additional = additional == null ? Map.of() : additional;
  }

  /**
   * Whether we or upstream have made a resource for this cluster. Azure ignores the case of names.
   */
  public static boolean isOwned(JsonNode resource, String cluster) {
    return resource.path("tags").properties().stream()
        .anyMatch(tag ->
            tag.getKey().equalsIgnoreCase(CLUSTER + cluster)
                && tag.getValue().asText().equals("owned"));
  }

  /** Whether another object has created a resource under the name that this part had. */
  public static boolean hasAnotherOwner(JsonNode resource, String mark, String part) {
    String owner =
        resource
            .path("tags")
            .path(OWNER_UID)
            .asText(resource.at("/properties/metadata").path(RECORD_OWNER_UID).asText());
    return !owner.isEmpty() && !owner.equals(SHARED) && !owner.equals(ownerValue(mark, part));
  }

  /** The name of the cluster for which a resource was made; empty if it names none. */
  public static String clusterOf(JsonNode resource) {
    return resource.path("tags").properties().stream()
        .filter(tag -> tag.getKey().startsWith(CLUSTER) && tag.getValue().asText().equals("owned"))
        .map(tag -> tag.getKey().substring(CLUSTER.length()))
        .findFirst()
        .orElse("");
  }

  /** The value of {@link #OWNER_UID} for a part. */
  public static String ownerValue(String uid, String part) {
    return part.equals(PartKeys.KEY_NETWORK_GROUP) ? uid + OF_NETWORK_GROUP : uid;
  }

  /** Adds the marks of the cluster and of the owner to the declared tags. */
  public static void mark(ObjectNode tags, String cluster, String ownerUid) {
    tags.properties().removeIf(tag -> tag.getKey().equalsIgnoreCase(OWNER_UID));
    tags.put(CLUSTER + cluster, "owned").put(OWNER_UID, ownerUid);
  }

  /** Tags of one part; the role may be empty. */
  public Map<String, String> of(String part, String role, String name) {
    Map<String, String> tags = new TreeMap<>(additional);
    tags.put(CLUSTER + cluster, "owned");
    if (!role.isEmpty()) {
      tags.put(ROLE, role);
    }
    tags.put(NAME, name);
    tags.put(OWNER_UID, ownerValue(ownerUid, part));
    tags.put(PART, part);
    return tags;
  }

  /** The tag by which the cloud provider inside the cluster finds its machines. */
  public Map<String, String> ofMachine(String part, String role, String name) {
    Map<String, String> tags = of(part, role, name);
    tags.put("kubernetes.io_cluster_" + cluster, "owned");
    return tags;
  }

  /**
   * Whether a resource belongs to another cluster than this AzureCluster's, of this provider or of
   * upstream's. Clusters of two namespaces may have one name; the owners of their load balancers
   * tell them apart.
   */
  public static boolean isOfAnotherCluster(JsonNode resource, PartOwner cluster) {
    JsonNode tags = resource.path("tags");
    boolean otherName =
        tags.properties().stream()
            .filter(
                tag -> tag.getKey().startsWith(CLUSTER) && tag.getValue().asText().equals("owned"))
            .anyMatch(tag -> !tag.getKey().equalsIgnoreCase(CLUSTER + cluster.cluster()));
    boolean otherBalancer =
        resource.path("type").asText().equalsIgnoreCase("Microsoft.Network/loadBalancers")
            && !tags.path(OWNER_UID).asText(cluster.mark()).equals(cluster.mark());
    return otherName || otherBalancer;
  }
}
