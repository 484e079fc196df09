package io.clusterapi.model.check;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.util.List;

/**
 * Asks a provider whether one cluster will work. The provider trusts the sender to have checked its
 * user's rights. All objects are admitted, and in their storage versions.
 *
 * @param cluster the Cluster, with its references
 * @param objects the provider's objects, Secrets and the Namespace. For this check they take the
 *     place of stored objects of the same names.
 * @param search whether to list the cluster's cloud resources instead
 */
public record CheckRequest(
    ObjectNode cluster,
    List<MachineGroup> groups,
    List<ObjectNode> objects,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean search) {
  /** The name of the providers' internal call, which answers a {@link CheckReport}. */
  public static final String CALL = "checks";

  /** A host cluster passes this group on to the gateway. */
  public static final String API_VERSION = "clusterctl.cluster.x-k8s.io/v1alpha3";

  /** After this time a provider reports its open questions as unknown. */
  public static final Duration TIME_LIMIT = Duration.ofSeconds(25);

  public CheckRequest(ObjectNode cluster, List<MachineGroup> groups, List<ObjectNode> objects) {
    this(cluster, groups, objects, false);
  }

  /**
   * Ownership tags may lack the namespace, and tenants may share a cloud account. A search is
   * therefore limited to the random names of {@code clusterctl qualify}.
   */
  public static boolean isSearchable(String cluster) {
    return cluster.matches("qualify-[0-9a-f]{8}");
  }

  /** Leaves out the objects, which may be Secrets. */
  @Override
  public String toString() {
    return "check of Cluster " + cluster.at("/metadata/name").asText();
  }
}
