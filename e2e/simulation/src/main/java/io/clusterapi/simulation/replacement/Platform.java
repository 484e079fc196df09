package io.clusterapi.simulation.replacement;

import io.clusterapi.loop.messaging.Backlog;
import io.clusterapi.loop.messaging.TopicReader;
import io.clusterapi.loop.persistence.recovery.RecordSample;
import io.clusterapi.schemas.Topic;
import io.clusterapi.schemas.kafka.ConsumerLag;
import io.clusterapi.schemas.kafka.KafkaSetup;
import io.clusterapi.simulation.kafka.Log;
import io.clusterapi.simulation.kernel.Replaces;
import io.clusterapi.simulation.kernel.VirtualProcess;
import io.clusterapi.simulation.wiring.Service;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.eclipse.microprofile.config.Config;

/** The services' calls of Quarkus, and of the broker beside their channels. */
public final class Platform {
  private static final String SETUP = "io.clusterapi.schemas.kafka.KafkaSetup.";
  private static final String BACKLOG = "io.clusterapi.loop.messaging.Backlog.";

  private Platform() {}

  @Replaces("io.quarkus.runtime.Quarkus.asyncExit")
  public static void exit(int code) {
    VirtualProcess.current().kill();
  }

  @Replaces(
      value = "org.eclipse.microprofile.config.ConfigProvider.getConfig",
      callers = "io.clusterapi.")
  public static Config config() {
    return Service.current().config();
  }

  /** The log in memory has every topic, and one build knows all its schemas. */
  @Replaces(SETUP + "run")
  public static int prepareTopics(KafkaSetup setup, Duration timeout) {
    return 0;
  }

  @Replaces(SETUP + "run")
  public static int prepareTopics(KafkaSetup setup, Duration timeout, BooleanSupplier leads) {
    return 0;
  }

  @Replaces(SETUP + "run")
  public static int prepareTopics(
      KafkaSetup setup, Duration timeout, BooleanSupplier leads, Collection<Topic> needed) {
    return 0;
  }

  @Replaces(SETUP + "hasTopic")
  public static boolean hasTopic(KafkaSetup setup, String topic, Duration timeout) {
    return true;
  }

  @Replaces(SETUP + "findObstacle")
  public static Optional<String> findObstacle(KafkaSetup setup) {
    return Optional.empty();
  }

  @Replaces(SETUP + "prepareForClients")
  public static void prepareForClients(KafkaSetup setup, int manifestBytes, Duration timeout) {}

  @Replaces(SETUP + "takePlaces")
  public static void takePlaces(KafkaSetup setup, Duration timeout) {}

  @Replaces("io.clusterapi.schemas.kafka.ConsumerLag.read")
  public static Map<String, Map<String, Long>> readLag(
      ConsumerLag lag, Collection<String> groups, Duration timeout) throws TimeoutException {
    Log log = Service.current().channels().log();
    if (!log.isUp()) {
      throw new TimeoutException();
    }
    return log.lag(groups);
  }

  @Replaces("io.clusterapi.loop.messaging.TopicReader.read")
  public static Map<TopicPartition, Long> readTopics(
      TopicReader real,
      Set<String> topics,
      Map<TopicPartition, Long> from,
      Predicate<ConsumerRecord<String, byte[]>> reader) {
    Log log = Service.current().channels().log();
    return log.isUp() ? log.read(topics, from, reader) : from;
  }

  @Replaces(BACKLOG + "isEmpty")
  public static boolean isEmpty(Backlog backlog, Set<String> namespaces, Duration wait) {
    return !Service.current().channels().haveRecords(namespaces, false).orElse(true);
  }

  @Replaces(BACKLOG + "hasRecords")
  public static Optional<Boolean> hasRecords(
      Backlog backlog, Set<String> namespaces, Duration wait) {
    return Service.current().channels().haveRecords(namespaces, true);
  }

  @Replaces(BACKLOG + "hasReached")
  public static boolean hasReached(Backlog backlog, Map<TopicPartition, Long> ends, Duration wait) {
    return Service.current().channels().haveReached(ends);
  }

  @Replaces(SETUP + "repair")
  public static void repairTopics(
      KafkaSetup setup, Map<String, Integer> former, Duration timeout, Collection<Topic> needed) {}

  @Replaces("io.clusterapi.loop.messaging.TopicReader.inspect")
  public static TopicReader.Inspection inspectTopics(
      TopicReader real, Set<String> lastOf, List<RecordSample> samples) {
    Log log = Service.current().channels().log();
    if (!log.isUp()) {
      throw new KafkaException("the broker is down");
    }
    Map<TopicPartition, Long> ends = log.ends();
    return new TopicReader.Inspection(
        ends,
        Stream.concat(
                samples.stream().map(sample -> log.find(sample.partition(), sample.offset())),
                ends.keySet().stream()
                    .filter(one -> lastOf.contains(one.topic()))
                    .map(one -> log.find(one, ends.get(one) - 1)))
            .flatMap(Optional::stream)
            .map(RecordSample::of)
            .toList());
  }
}
