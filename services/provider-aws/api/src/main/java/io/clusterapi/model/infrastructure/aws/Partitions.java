package io.clusterapi.model.infrastructure.aws;

import java.util.Map;
import java.util.Set;

/** The partitions of AWS, and the limits of the isolated ones. */
public final class Partitions {
  private static final Map<String, String> BY_PREFIX =
      Map.of(
          "cn-", "aws-cn",
          "us-gov-", "aws-us-gov",
          "us-iso-", "aws-iso",
          "us-isob-", "aws-iso-b",
          "eu-isoe-", "aws-iso-e",
          "us-isof-", "aws-iso-f",
          "eusc-", "aws-eusc");

  /** The regions where network load balancers take no security groups, as upstream lists them. */
  private static final Set<String> WITHOUT_GROUPS =
      Set.of("us-iso-east-1", "us-iso-west-1", "us-isob-east-1");

  private Partitions() {}

  /** The partition of a region, as in the second field of its ARNs. */
  public static String of(String region) {
    return BY_PREFIX.entrySet().stream()
        .filter(entry -> region.startsWith(entry.getKey()))
        .map(Map.Entry::getValue)
        .findFirst()
        .orElse("aws");
  }

  public static boolean networkBalancersTakeGroups(String region) {
    return !WITHOUT_GROUPS.contains(region);
  }
}
