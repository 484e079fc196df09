package io.clusterapi.schemas.kafka;

import io.clusterapi.schemas.KafkaPrefix;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeConsumerGroupsOptions;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.AuthorizationException;

/**
 * Asks Kafka whether it permits a process to consume. A consumer that lacks an ACL only retries, so
 * nothing else tells that from an outage.
 */
public final class ChannelPermissions {
  private final Map<String, ?> client;

  /**
   * @param client properties of Kafka clients, see {@link KafkaConnection}
   */
  public ChannelPermissions(Map<String, ?> client) {
    this.client = client;
  }

  /** Whether the client has an identity, to which ACLs can apply. */
  public boolean canBeDenied() {
    return !Objects.toString(client.get("security.protocol"), "PLAINTEXT").equals("PLAINTEXT");
  }

  /**
   * The ACLs that Kafka is known to deny, such as "Read on the topic capi.history.v1". Blocks.
   *
   * @param topics without the prefix, like the groups
   */
  public List<String> findDenied(
      Collection<String> topics, Collection<String> groups, Duration timeout)
      throws InterruptedException {
    KafkaPrefix prefix = KafkaPrefix.of(client);
    List<String> denied = new ArrayList<>();
    try (Admin admin = Admin.create(KafkaSetup.adminProperties(client, timeout))) {
      var ofTopics =
          admin
              .describeTopics(
                  topics.stream().map(prefix::add).toList(),
                  new DescribeTopicsOptions().includeAuthorizedOperations(true))
              .topicNameValues();
      var ofGroups =
          admin
              .describeConsumerGroups(
                  groups.stream().map(prefix::add).toList(),
                  new DescribeConsumerGroupsOptions().includeAuthorizedOperations(true))
              .describedGroups();
      for (var topic : new TreeMap<>(ofTopics).entrySet()) {
        if (deniesRead(topic.getValue().thenApply(found -> found.authorizedOperations()))) {
          denied.add("Read on the topic " + topic.getKey());
        }
      }
      for (var group : new TreeMap<>(ofGroups).entrySet()) {
        if (deniesRead(group.getValue().thenApply(found -> found.authorizedOperations()))) {
          denied.add("Read on the consumer group " + group.getKey());
        }
      }
    } catch (KafkaException _) {
      return List.of();
    }
    return Collections.unmodifiableList(denied);
  }

  /** Some brokers report no operations at all. */
  private static boolean deniesRead(KafkaFuture<? extends Collection<AclOperation>> permitted)
      throws InterruptedException {
    try {
      Collection<AclOperation> operations = permitted.get();
      return operations != null && !operations.isEmpty() && !operations.contains(AclOperation.READ);
    } catch (ExecutionException e) {
      return e.getCause() instanceof AuthorizationException;
    }
  }
}
