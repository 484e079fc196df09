package io.clusterapi.aws.planning;

import io.clusterapi.model.infrastructure.aws.Cidr;
import java.util.Map;

/**
 * A subnet of a VPC that the provider makes.
 *
 * @param key of its part; null until the layout has chosen it
 * @param id of its entry in {@code spec.network.subnets}
 * @param name its tag {@code Name}
 * @param tags the user's tags of this subnet
 * @param ipv6 its IPv6 range; null for none
 */
public record PlannedSubnet(
    String key,
    String id,
    String name,
    Cidr range,
    String zone,
    Use use,
    Map<String, String> tags,
    String ipv6) {

  /** The purposes of subnets. Machines and pools find theirs by the beginning of the key. */
  public enum Use {
    PUBLIC("public"),
    PRIVATE("private"),
    PODS("secondary");

    private final String word;

    Use(String word) {
      this.word = word;
    }

    /** The key of the first such subnet of a zone. Further ones get a number. */
    String key(String zone) {
      return "subnet-" + word + "-" + zone;
    }
  }

  public boolean isPublic() {
    return use == Use.PUBLIC;
  }

  /** The key of its route table's part. */
  public String routeTable() {
    return key.replaceFirst("subnet-", "routes-");
  }

  boolean isPlacedAs(PlannedSubnet other) {
    return range.equals(other.range) && zone.equals(other.zone) && use == other.use;
  }

  /** This entry, with the values that cannot change taken from its part. */
  PlannedSubnet as(PlannedSubnet part) {
    return new PlannedSubnet(
        part.key,
        id,
        name,
        part.range,
        part.zone,
        part.use,
        tags,
        part.ipv6 == null ? ipv6 : part.ipv6);
  }

  PlannedSubnet with(String newKey, String newIpv6) {
    return new PlannedSubnet(newKey, id, name, range, zone, use, tags, newIpv6);
  }
}
