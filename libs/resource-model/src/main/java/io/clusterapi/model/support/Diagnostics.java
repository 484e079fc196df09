package io.clusterapi.model.support;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;

/** The names by which clusterctl, the gateway and the services exchange a plane's diagnostics. */
public final class Diagnostics {
  public static final String API_VERSION = "clusterctl.cluster.x-k8s.io/v1alpha3";
  public static final String RESOURCE = "diagnostics";

  /** The name of a service's internal call. */
  public static final String CALL = "diagnostics";

  /** The health of a service that has answered and passes its checks. */
  public static final String UP = "UP";

  /** The health of a service that has not answered. */
  public static final String NO_ANSWER = "NO ANSWER";

  private Diagnostics() {}

  /**
   * Takes the first item of each group, then the second, and so on. So a large group pushes no
   * other out.
   */
  public static <T> List<T> takeInTurns(Collection<? extends List<T>> groups, int most) {
    List<T> taken = new ArrayList<>();
    Deque<Iterator<T>> turns = new ArrayDeque<>();
    groups.forEach(group -> turns.add(group.iterator()));
    while (taken.size() < most && !turns.isEmpty()) {
      Iterator<T> group = turns.remove();
      if (group.hasNext()) {
        taken.add(group.next());
        turns.add(group);
      }
    }
    return taken;
  }
}
