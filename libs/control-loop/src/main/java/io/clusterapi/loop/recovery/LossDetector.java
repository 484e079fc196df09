package io.clusterapi.loop.recovery;

import io.clusterapi.loop.messaging.Channels;
import io.clusterapi.loop.messaging.RecordSampler;
import io.clusterapi.loop.messaging.TopicReader;
import io.clusterapi.loop.messaging.TopicReader.Inspection;
import io.clusterapi.loop.messaging.TopicSetup;
import io.clusterapi.loop.persistence.recovery.RecordSample;
import io.clusterapi.loop.persistence.recovery.RecoveryRows;
import io.clusterapi.loop.persistence.recovery.SampleRows;
import io.clusterapi.loop.plan.ServiceDefinition;
import io.clusterapi.schemas.Topic;
import io.clusterapi.schemas.Topics;
import io.smallrye.mutiny.Uni;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.jboss.logging.Logger;

/** Checks that Kafka still has the sampled records and all topics. For the leader's one thread. */
@Singleton
class LossDetector {
  private static final Logger LOG = Logger.getLogger(LossDetector.class);
  private static final Duration PATIENCE = Duration.ofSeconds(30);
  private static final int SAMPLES_AT_ONCE = 50_000;

  private final RecordSampler sampler;
  private final SampleRows samples;
  private final RecoveryRows recovery;
  private final TopicReader reader;
  private final TopicSetup setup;
  private final Channels channels;

  /** Their last records are sampled too, since a quiet service may never write or read one. */
  private final Set<String> watched = new HashSet<>(Set.of(Topics.SCHEMAS));

  /** The topics that had records at the last check; null before the first. */
  private Set<String> used;

  private boolean repairDue;

  /** Whether the last check could not compare the samples of a provider's absent topic. */
  private boolean samplesWait;

  LossDetector(
      ServiceDefinition definition,
      RecordSampler sampler,
      SampleRows samples,
      RecoveryRows recovery,
      TopicReader reader,
      TopicSetup setup,
      Channels channels) {
    this.sampler = sampler;
    this.samples = samples;
    this.recovery = recovery;
    this.reader = reader;
    this.setup = setup;
    this.channels = channels;
    Topics.ALL.stream().map(Topic::name).filter(channels::consumes).forEach(watched::add);
    definition.published().stream()
        .flatMap(row -> Stream.of(row.desiredTopic(), row.observedTopic()))
        .filter(Objects::nonNull)
        .forEach(topic -> watched.add(topic.name()));
  }

  /**
   * Begins a recovery if records are lost, and repairs the topics. Blocks.
   *
   * @return whether Kafka has all records
   */
  boolean check() throws TimeoutException, InterruptedException {
    await(sampler.save());
    boolean intact = true;
    List<RecordSample> stored;
    do {
      stored = await(samples.list(SAMPLES_AT_ONCE));
      intact &= compare(stored);
    } while (stored.size() == SAMPLES_AT_ONCE);
    if (repairDue) {
      repair();
      if (samplesWait) {
        sampler.suspectLoss();
      }
    }
    return intact;
  }

  /** Blocks. */
  void repair() throws TimeoutException, InterruptedException {
    setup.repair(PATIENCE);
    repairDue = false;
  }

  /** The end offsets of the partitions that this service consumes. Blocks. */
  Map<TopicPartition, Long> readConsumedEnds() throws TimeoutException {
    Map<TopicPartition, Long> ends = new HashMap<>(reader.inspect(Set.of(), List.of()).ends());
    if (!setup.notePartitions(ends.keySet())) {
      throw new TimeoutException("the brokers have not reported all partitions yet");
    }
    ends.keySet().removeIf(partition -> !channels.consumes(partition.topic()));
    return ends;
  }

  private boolean compare(List<RecordSample> all) {
    Inspection kafka = reader.inspect(watched, all);
    List<RecordSample> stored = SampleComparison.selectComparable(all, kafka);
    samplesWait = stored.size() < all.size();
    SampleComparison result = SampleComparison.of(stored, kafka);
    Set<TopicPartition> damaged = result.damaged();
    if (!damaged.isEmpty()) {
      boolean withheld =
          stored.stream()
              .filter(sample -> sample.offset() == RecordSampler.WITHHELD)
              .map(RecordSample::partition)
              .toList()
              .containsAll(damaged);
      LOG.warnf(
          withheld
              ? "topics %s are now available, so the commands that were waiting for them can be published"
              : "Kafka has lost records from topics %s",
          new TreeSet<>(damaged.stream().map(TopicPartition::topic).toList()));
      await(
          recovery.reportLoss(
              damaged.stream().filter(one -> channels.consumes(one.topic())).toList()));
    }
    Set<String> usedNow =
        result.kept().stream()
            .map(sample -> sample.partition().topic())
            .collect(Collectors.toSet());
    boolean complete = setup.notePartitions(kafka.ends().keySet());
    // An empty topic may have been lost, and then created by its first record.
    repairDue |= !complete || !damaged.isEmpty() || (used != null && !used.containsAll(usedNow));
    used = usedNow;
    Set<RecordSample> known = new HashSet<>(stored);
    await(samples.add(result.kept().stream().filter(sample -> !known.contains(sample)).toList()));
    await(
        samples.remove(stored.stream().filter(sample -> !result.kept().contains(sample)).toList()));
    return damaged.isEmpty();
  }

  static <T> T await(Uni<T> answer) {
    return answer.await().atMost(PATIENCE);
  }
}
