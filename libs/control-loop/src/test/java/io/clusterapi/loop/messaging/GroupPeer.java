package io.clusterapi.loop.messaging;

import io.clusterapi.loop.leadership.Ownership;
import io.clusterapi.loop.plan.ServiceDefinition;
import io.clusterapi.schemas.Topic;
import io.smallrye.mutiny.Uni;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.StringDeserializer;

/** Another member of a service's group. It reads its records, and never finishes a command. */
public final class GroupPeer implements AutoCloseable {
  /** The keys of the records that it has read. */
  public final Queue<String> keys = new ConcurrentLinkedQueue<>();

  private final Thread thread;
  private volatile boolean stopped;

  public GroupPeer(String servers, ServiceDefinition service, Ownership ownership) {
    thread = new Thread(() -> run(servers, service, ownership), "peer");
    thread.start();
  }

  private void run(String servers, ServiceDefinition service, Ownership ownership) {
    try (var keeper = connect(servers, service.name() + "-commands");
        var consumer = connect(servers, service.name())) {
      GroupMember member =
          new GroupMember(
              consumer,
              ownership,
              () -> false,
              new GroupMember.Feed(
                  namesOf(service.subscriptions()), consumer, this::note, new HandledOffsets()),
              new GroupMember.Feed(
                  namesOf(service.commandTopics()),
                  keeper,
                  records -> note(records).chain(() -> Uni.createFrom().nothing()),
                  new HandledOffsets()),
              () -> Uni.createFrom().voidItem());
      while (!stopped) {
        try {
          member.step();
        } catch (KafkaException e) {
          System.out.println("the peer tries again: " + e);
        }
      }
    }
  }

  private Uni<Void> note(ConsumerRecords<String, byte[]> records) {
    records.forEach(record -> keys.add(record.key()));
    return Uni.createFrom().voidItem();
  }

  private static KafkaConsumer<String, byte[]> connect(String servers, String group) {
    return new KafkaConsumer<>(
        Map.of(
            "bootstrap.servers",
            servers,
            "group.id",
            group,
            "enable.auto.commit",
            false,
            "auto.offset.reset",
            "earliest",
            "heartbeat.interval.ms",
            200,
            "partition.assignment.strategy",
            ClusterAssignor.class.getName()),
        new StringDeserializer(),
        new ByteArrayDeserializer());
  }

  private static Set<String> namesOf(Set<Topic> topics) {
    return topics.stream().map(Topic::name).collect(Collectors.toSet());
  }

  @Override
  public void close() throws InterruptedException {
    stopped = true;
    thread.join();
  }
}
