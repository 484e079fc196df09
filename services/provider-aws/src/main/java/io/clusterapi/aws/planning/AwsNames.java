package io.clusterapi.aws.planning;

import io.clusterapi.planning.ChildNames;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/** Names of resources on AWS. */
public final class AwsNames {
  private static final int LONGEST_LOAD_BALANCER = 32;

  private AwsNames() {}

  /**
   * Name of the API server's network load balancer, as upstream: {@code
   * <namespace>-<cluster>-apiserver} with hyphens for dots. If that exceeds 32 characters, a hash
   * of 28 characters with {@code -k8s}.
   */
  public static String loadBalancer(String namespace, String cluster) {
    return fitting((namespace + "-" + cluster + "-apiserver").replace('.', '-'));
  }

  /** Name of a classic load balancer, made by the same rule from {@code <cluster>-apiserver}. */
  public static String classicLoadBalancer(String cluster) {
    return fitting((cluster + "-apiserver").replace('.', '-'));
  }

  private static String fitting(String name) {
    if (name.length() <= LONGEST_LOAD_BALANCER) {
      return name;
    }
    try {
      byte[] hash =
          MessageDigest.getInstance("SHA-256").digest(name.getBytes(StandardCharsets.UTF_8));
      String text = "0".repeat(28) + new BigInteger(1, hash).toString(36);
      return text.substring(text.length() - 28) + "-k8s";
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("SHA-256 is not available in this JDK", e);
    }
  }

  /**
   * Name of the target group. Its suffix is not random as upstream's is, since a plan repeated
   * after a crash must give the same name. Only the suffix tells the groups of an account apart, so
   * it fills the 32 characters that AWS allows.
   */
  public static String targetGroup(String clusterUid, String key) {
    return "apiserver-target-" + ChildNames.suffix(15, clusterUid, key);
  }

  static String additionalTargetGroup(String clusterUid, String key) {
    return "additional-listener-" + ChildNames.suffix(10, clusterUid, key);
  }

  /** Name of a security group. AWS refuses names that look like identifiers. */
  public static String securityGroup(String cluster, String role) {
    String name = cluster + "-" + role;
    return name.startsWith("sg-") ? "@" + name : name;
  }

  public static String providerId(String zone, String instanceId) {
    return "aws:///" + zone + "/" + instanceId;
  }
}
