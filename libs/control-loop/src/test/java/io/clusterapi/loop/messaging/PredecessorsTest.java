package io.clusterapi.loop.messaging;

import static io.clusterapi.embedded.test.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.embedded.test.EmbeddedServers;
import io.clusterapi.schemas.Predecessors;
import io.clusterapi.schemas.TopicCreation;
import io.clusterapi.schemas.Topics;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ForwardingAdmin;
import org.apache.kafka.clients.admin.RemoveMembersFromConsumerGroupOptions;
import org.apache.kafka.clients.admin.RemoveMembersFromConsumerGroupResult;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(EmbeddedServers.class)
class PredecessorsTest {
  private static final String GROUP = "predecessors-test";

  /** Half an hour, so that Kafka cannot have done it by itself. */
  private static final String SESSION_MS = Long.toString(Duration.ofMinutes(30).toMillis());

  @Test
  void theConsumerOfAProcessThatWasKilledHoldsNoPartitionsAnyMore() throws Exception {
    String servers = EmbeddedServers.addresses().kafka();
    new TopicCreation(servers, 1, (short) -1).createMissing(PATIENCE);
    dieAsAMember(servers);
    assertThat(members(servers)).isEqualTo(1);

    // The group of commands does not exist yet.
    Predecessors.remove(servers, List.of(GROUP + "-commands", GROUP), PATIENCE);

    assertThat(members(servers)).isZero();
  }

  @Test
  void nobodyLooksForTheCoordinatorOfAGroupThatDoesNotExist() throws Exception {
    List<String> asked = new ArrayList<>();
    try (Admin admin =
        new ForwardingAdmin(Map.of("bootstrap.servers", EmbeddedServers.addresses().kafka())) {
          @Override
          public RemoveMembersFromConsumerGroupResult removeMembersFromConsumerGroup(
              String group, RemoveMembersFromConsumerGroupOptions options) {
            asked.add(group);
            return super.removeMembersFromConsumerGroup(group, options);
          }
        }) {
      Predecessors.remove(admin, List.of(GROUP + "-absent"), PATIENCE);
    }

    assertThat(asked).isEmpty();
  }

  private static void dieAsAMember(String servers) {
    KafkaConsumer<byte[], byte[]> consumer =
        new KafkaConsumer<>(
            Map.of(
                "bootstrap.servers", servers, "group.id", GROUP, "session.timeout.ms", SESSION_MS),
            new ByteArrayDeserializer(),
            new ByteArrayDeserializer());
    consumer.subscribe(List.of(Topics.MACHINE_DESIRED.name()));
    while (consumer.assignment().isEmpty()) {
      consumer.poll(Duration.ofMillis(100));
    }
    consumer.close(
        CloseOptions.groupMembershipOperation(
            CloseOptions.GroupMembershipOperation.REMAIN_IN_GROUP));
  }

  private static int members(String servers) throws Exception {
    try (Admin admin = Admin.create(Map.of("bootstrap.servers", servers))) {
      return admin
          .describeConsumerGroups(List.of(GROUP))
          .describedGroups()
          .get(GROUP)
          .get()
          .members()
          .size();
    }
  }
}
