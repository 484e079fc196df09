package io.clusterapi.schemas.kafka;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** The consumer groups of a management plane, without the prefix. */
public final class ConsumerGroups {
  /** Also begins the mirror's transactional IDs. */
  public static final String MIRROR = "gateway-mirror";

  /** Its offsets mark the dead letters that an administrator has handled. */
  public static final String DEAD_LETTERS = "capi-dead-letters";

  private ConsumerGroups() {}

  /**
   * The groups of the channels.
   *
   * @param services all but the gateway, such as {@code machine-svc}
   */
  public static List<String> ofChannels(Collection<String> services) {
    List<String> groups = new ArrayList<>(List.of("gateway", "cluster-svc-history"));
    for (String service : services) {
      groups.add(service);
      groups.add(service + "-commands");
    }
    return groups;
  }
}
