package io.clusterapi.loop.messaging;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor;
import org.apache.kafka.common.Cluster;
import org.apache.kafka.common.TopicPartition;

/**
 * Gives a replica the same partitions of all its topics, and rebalances cooperatively. Kafka's
 * range assignor does only the first, and its cooperative assignor only the second.
 */
public final class ClusterAssignor implements ConsumerPartitionAssignor {
  @Override
  public String name() {
    return "capi-clusters";
  }

  @Override
  public List<RebalanceProtocol> supportedProtocols() {
    return List.of(RebalanceProtocol.COOPERATIVE);
  }

  @Override
  public GroupAssignment assign(Cluster metadata, GroupSubscription group) {
    Map<String, Subscription> subscriptions = group.groupSubscription();
    int partitions =
        subscriptions.values().stream()
            .flatMap(subscription -> subscription.topics().stream())
            .map(metadata::partitionCountForTopic)
            .filter(Objects::nonNull)
            // A lost topic may be back with fewer partitions until it is repaired.
            .max(Integer::compare)
            .orElse(0);
    List<PartitionShares.Member> members = new ArrayList<>();
    subscriptions.forEach((id, subscription) ->
        members.add(
            new PartitionShares.Member(
                id,
                subscription.generationId().orElse(-1),
                subscription.ownedPartitions().stream()
                    .map(TopicPartition::partition)
                    .collect(Collectors.toSet()))));
    Map<String, Assignment> assignments = new HashMap<>();
    PartitionShares.divide(members, partitions)
        .forEach((id, share) -> assignments.put(id, assign(subscriptions.get(id).topics(), share)));
    return new GroupAssignment(assignments);
  }

  private static Assignment assign(List<String> topics, Set<Integer> share) {
    return new Assignment(
        topics.stream()
            .flatMap(topic -> share.stream().map(number -> new TopicPartition(topic, number)))
            .toList());
  }
}
