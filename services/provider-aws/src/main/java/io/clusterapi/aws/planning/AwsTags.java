package io.clusterapi.aws.planning;

import io.clusterapi.model.infrastructure.aws.AWSCluster;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Tags by which the provider finds its resources. A user's tag cannot replace one of them: a tag
 * {@code Name} set by a user once made upstream start 124 machines instead of 2
 * (kubernetes-sigs/cluster-api-provider-aws#4629).
 */
public final class AwsTags {
  /** UID of the object that owns the resource. */
  public static final String OWNER_UID = "capi.clusterapi.io/owner-uid";

  /** Key of the part that the resource is. */
  public static final String PART = "capi.clusterapi.io/part";

  /** On an instance of a pool: a hash of everything whose change replaces it. */
  public static final String REVISION = "capi.clusterapi.io/pool-revision";

  /** On an instance of a pool: the Kubernetes version that it was started for. */
  public static final String VERSION = "capi.clusterapi.io/kubernetes-version";

  private static final String CLUSTER = "sigs.k8s.io/cluster-api-provider-aws/cluster/";
  public static final String ROLE = "sigs.k8s.io/cluster-api-provider-aws/role";

  private final String cluster;
  private final String kubernetesName;
  private final String ownerUid;
  private final Map<String, String> additional;

  /**
   * @param cluster name of the Cluster
   * @param ownerUid UID of the AWSCluster or AWSMachine
   * @param additional the user's own tags; null for none
   */
  public AwsTags(String cluster, String ownerUid, Map<String, String> additional) {
    this(cluster, cluster, ownerUid, additional);
  }

  private AwsTags(
      String cluster, String kubernetesName, String ownerUid, Map<String, String> additional) {
    this.cluster = cluster;
    this.kubernetesName = kubernetesName;
    this.ownerUid = ownerUid;
    this.additional = additional == null ? Map.of() : additional;
  }

  /**
   * The same for the resources of this cluster. Kubernetes knows an EKS cluster by its name in EKS.
   */
  public AwsTags in(AWSCluster network) {
    return network instanceof EksNetwork eks
        ? new AwsTags(cluster, eks.eksName(), ownerUid, additional)
        : this;
  }

  /** The tag whose value is "owned" on all that we or upstream have made for a cluster. */
  public static String ofCluster(String cluster) {
    return CLUSTER + cluster;
  }

  /** Tags of one part. */
  public Map<String, String> of(String part, String role, String name) {
    return of(part, role, name, Map.of());
  }

  /** Tags of one part, with others that Kubernetes components look for. */
  public Map<String, String> of(
      String part, String role, String name, Map<String, String> forKubernetes) {
    Map<String, String> tags = new TreeMap<>(additional);
    tags.putAll(forKubernetes);
    tags.put(CLUSTER + cluster, "owned");
    tags.put(ROLE, role);
    tags.put("Name", name);
    tags.put(OWNER_UID, ownerUid);
    tags.put(PART, part);
    return tags;
  }

  /** Whether the provider chooses the value of this key on a pool's parts. */
  public static boolean isOfProvider(String key) {
    return Set.of("Name", ROLE, OWNER_UID, PART).contains(key)
        || key.startsWith(CLUSTER)
        || key.startsWith("kubernetes.io/cluster/");
  }

  /** The tag by which the cloud controller manager finds the cluster's resources. */
  public Map<String, String> kubernetesCluster() {
    return Map.of("kubernetes.io/cluster/" + kubernetesName, "owned");
  }
}
