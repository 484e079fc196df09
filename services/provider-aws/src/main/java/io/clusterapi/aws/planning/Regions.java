package io.clusterapi.aws.planning;

import io.clusterapi.model.infrastructure.aws.Partitions;
import java.util.Map;
import java.util.regex.Pattern;

/** Facts that follow from a region's name. */
public final class Regions {
  private static final Pattern EDGE_ZONE = Pattern.compile("-\\d+-[a-z]");

  /** Canonical's accounts in partitions that cannot see its usual account. */
  private static final Map<String, String> UBUNTU_OWNERS =
      Map.of("aws-cn", "837727238323", "aws-us-gov", "513442679011");

  private Regions() {}

  /** The account that publishes Ubuntu images. */
  static String ubuntuOwner(String region) {
    return UBUNTU_OWNERS.getOrDefault(partition(region), "099720109477");
  }

  /** The partition of a region, as in the second field of its ARNs. */
  public static String partition(String region) {
    return Partitions.of(region);
  }

  /** Whether this is a local or Wavelength zone, such as eu-central-1-ham-1a. */
  public static boolean isEdgeZone(String zone) {
    return EDGE_ZONE.matcher(zone).find();
  }
}
