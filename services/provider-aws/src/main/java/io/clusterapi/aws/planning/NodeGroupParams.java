package io.clusterapi.aws.planning;

import java.util.List;
import java.util.Map;

/**
 * Parameters of a node group. They are stored as JSON.
 *
 * @param cluster its name in EKS
 * @param role key of the role's part
 * @param released providerIDs of the instances to terminate
 */
public record NodeGroupParams(
    String cluster,
    String name,
    String role,
    Fixed fixed,
    Config config,
    Release release,
    List<String> released,
    Map<String, String> tags) {
  public static final String KIND = "aws/eks-node-group";
  public static final String KEY = "node-group";

  /** Attribute: a {@link State} as JSON. */
  public static final String STATE = "state";

  /** Attribute: the identifier of the last update that the provider began. */
  public static final String UPDATE = "update";

  /** The settings that EKS takes only at the creation. Null stands for its default. */
  public record Fixed(
      List<String> subnets,
      String amiType,
      String instanceType,
      Integer diskSize,
      boolean spot,
      Ssh ssh) {}

  /**
   * @param sources security groups; empty for everybody
   */
  public record Ssh(String key, List<String> sources) {}

  /**
   * The settings whose change replaces no instance.
   *
   * @param autoscaled whether the capacity applies only to a new group
   * @param maxUnavailable null if it is set in percent
   */
  public record Config(
      int minSize,
      int maxSize,
      int capacity,
      boolean autoscaled,
      Map<String, String> labels,
      List<Taint> taints,
      Integer maxUnavailable,
      Integer maxUnavailablePercent,
      boolean repair) {}

  /**
   * @param effect in EKS' words
   */
  public record Taint(String key, String value, String effect) {}

  /**
   * The settings whose change replaces the instances. Each is null if the pool leaves it to EKS.
   *
   * @param version without a patch number
   * @param image release of the image
   */
  public record Release(String version, String image, String template, String templateVersion) {}

  /**
   * @param status EKS' word for it
   * @param problem of the group's health or last update; null for none
   * @param failedUpdate identifier of the last update, if it has failed
   */
  public record State(
      String status, int capacity, List<Node> nodes, String problem, String failedUpdate) {}

  /**
   * @param version the minor version that it runs
   */
  public record Node(PoolParams.Member member, String version, boolean outdated) {}
}
