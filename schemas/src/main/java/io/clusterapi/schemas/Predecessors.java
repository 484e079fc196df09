package io.clusterapi.schemas;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListGroupsOptions;
import org.apache.kafka.clients.admin.RemoveMembersFromConsumerGroupOptions;
import org.apache.kafka.common.KafkaFuture;

/**
 * Removes the consumers of a killed process from its consumer groups. Otherwise Kafka waits 6 s for
 * them before it assigns their partitions to the successor, which would receive nothing for most of
 * that time. Running consumers of other processes are removed too, and rejoin with their next
 * heartbeat, as any new member would make them do.
 */
public final class Predecessors {
  /** Every broker has to answer a listing, so a broker that hangs delays a takeover this long. */
  private static final Duration LONGEST_LISTING = Duration.ofSeconds(3);

  private Predecessors() {}

  /** Blocks. If it fails, Kafka waits for its usual time. */
  public static void remove(String servers, Collection<String> groups, Duration timeout)
      throws InterruptedException {
    try (Admin admin = Admin.create(TopicCreation.connection(servers, timeout))) {
      remove(admin, groups, timeout);
    }
  }

  /** The same with an open connection. */
  public static void remove(Admin admin, Collection<String> groups, Duration timeout)
      throws InterruptedException {
    List<KafkaFuture<Void>> removals =
        findExisting(admin, groups).stream()
            .map(group ->
                admin
                    .removeMembersFromConsumerGroup(
                        group, new RemoveMembersFromConsumerGroupOptions())
                    .all())
            .toList();
    for (KafkaFuture<Void> removal : removals) {
      try {
        removal.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
      } catch (ExecutionException | TimeoutException _) {
        // For example because the group has no members.
      }
    }
  }

  /**
   * A new broker has no groups and no coordinators. The client would ask for a coordinator without
   * a pause until the broker has made one, which takes seconds of CPU time on both sides.
   *
   * @return all groups if the brokers do not list theirs
   */
  private static Collection<String> findExisting(Admin admin, Collection<String> groups)
      throws InterruptedException {
    if (groups.isEmpty()) {
      return groups;
    }
    try {
      return admin
          .listGroups(new ListGroupsOptions().timeoutMs((int) LONGEST_LISTING.toMillis()))
          .all()
          .get()
          .stream()
          .map(GroupListing::groupId)
          .filter(groups::contains)
          .toList();
    } catch (ExecutionException _) {
      return groups;
    }
  }
}
