package io.clusterapi.provider.observation;

import io.clusterapi.provider.driver.PartDriver;
import io.clusterapi.provider.limit.Urgency;
import io.clusterapi.provider.part.Account;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/**
 * The observed parts of one account and kind. There may be thousands, of which one call or change
 * concerns a few. The {@link Observer}'s lock guards it.
 */
final class Group {
  record Key(Account account, String kind) {}

  /**
   * The parts of one urgency. A lane makes one call at a time, so a new host never waits behind the
   * hosts at rest.
   */
  static final class Lane {
    final Group group;
    final Urgency urgency;
    final TreeSet<Watched> byDue = new TreeSet<>(Watched.BY_DUE);
    boolean calling;
    long timerAt = Long.MAX_VALUE;

    private Lane(Group group, Urgency urgency) {
      this.group = group;
      this.urgency = urgency;
    }
  }

  final Key key;
  final PartDriver driver;

  /** Whether the last call found the credentials refused. */
  boolean refused;

  private final Map<Urgency, Lane> lanes = new EnumMap<>(Urgency.class);

  Group(Key key, PartDriver driver) {
    this.key = key;
    this.driver = driver;
  }

  Lane lane(Urgency urgency) {
    return lanes.computeIfAbsent(urgency, _ -> new Lane(this, urgency));
  }

  List<Watched> parts() {
    return lanes.values().stream().flatMap(lane -> lane.byDue.stream()).toList();
  }

  boolean isIdle() {
    return lanes.values().stream().allMatch(lane -> lane.byDue.isEmpty() && !lane.calling);
  }
}
