package io.clusterapi.aws.planning;

import io.clusterapi.model.infrastructure.aws.AWSCluster;
import io.clusterapi.model.infrastructure.aws.AWSClusterSpec;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;

/** The IPv6 side of a cluster's network. A network with IPv6 has IPv4 too. */
public final class Ipv6 {
  /** Attribute of a VPC or subnet: its IPv6 range. */
  public static final String RANGE = "ipv6Cidr";

  public static final String ANYWHERE = "::/0";

  /** DNS64 maps IPv4 addresses into this range, and NAT gateways translate them back. */
  public static final String NAT64 = "64:ff9b::/96";

  private static final int PREFIX_GROUPS = 4;
  private static final int SUBNETS = 256;

  private Ipv6() {}

  public static boolean isEnabled(AWSClusterSpec cluster) {
    return cluster.network != null
        && cluster.network.vpc != null
        && cluster.network.vpc.ipv6 != null;
  }

  /** Whether a target group of this declared type uses IPv6. As upstream, it does if it can. */
  static boolean targetsUseIt(AWSCluster cluster, String type) {
    return isEnabled(cluster.getSpec()) && !"ipv4".equals(type);
  }

  /** Whether there are ranges, and none of them is IPv4. */
  static boolean isOnlyFamily(List<String> ranges) {
    return !ranges.isEmpty() && ranges.stream().allMatch(range -> range.contains(":"));
  }

  /**
   * One of the 256 /64 ranges in a VPC's /56, written as AWS writes it.
   *
   * @param number from 0
   */
  static String subnet(String vpc, int number) {
    List<String> groups = new ArrayList<>(List.of(vpc.split("::|/")[0].split(":")));
    groups.addAll(Collections.nCopies(PREFIX_GROUPS, "0"));
    List<String> prefix = new ArrayList<>(groups.subList(0, PREFIX_GROUPS - 1));
    prefix.add(Integer.toHexString(Integer.parseInt(groups.get(PREFIX_GROUPS - 1), 16) + number));
    return String.join(":", prefix).replaceFirst("(:0)+$", "") + "::/64";
  }

  static boolean hasSubnet(String vpc, String range) {
    return IntStream.range(0, SUBNETS).anyMatch(number -> subnet(vpc, number).equals(range));
  }
}
