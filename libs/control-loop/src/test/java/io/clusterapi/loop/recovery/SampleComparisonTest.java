package io.clusterapi.loop.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.loop.messaging.RecordSampler;
import io.clusterapi.loop.messaging.TopicReader.Inspection;
import io.clusterapi.loop.persistence.recovery.RecordSample;
import io.clusterapi.schemas.Topics;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

class SampleComparisonTest {
  private static final TopicPartition PARTITION = new TopicPartition("topic", 0);
  private static final List<RecordSample> STORED = List.of(sample(3, "a"), sample(7, "b"));

  @Test
  void anIntactPartitionKeepsOnlyItsNewestSample() {
    assertThat(compare(9, sample(3, "a"), sample(7, "b"), sample(8, "c")))
        .isEqualTo(new SampleComparison(Set.of(), Set.of(sample(8, "c"))));
  }

  @Test
  void compactedAndExpiredRecordsAreNoLoss() {
    assertThat(compare(8)).isEqualTo(new SampleComparison(Set.of(), Set.of(sample(7, "b"))));
  }

  @Test
  void aShorterLogAndAMissingTopicAreLosses() {
    assertThat(compare(7, sample(3, "a")))
        .isEqualTo(new SampleComparison(Set.of(PARTITION), Set.of(sample(3, "a"))));
    assertThat(SampleComparison.of(STORED, new Inspection(Map.of(), List.of())))
        .isEqualTo(new SampleComparison(Set.of(PARTITION), Set.of()));
  }

  @Test
  void aRecordWrittenAfterALossDoesNotHideIt() {
    assertThat(compare(8, sample(3, "other"), sample(7, "b")).damaged()).containsExactly(PARTITION);
  }

  @Test
  void withheldCommandsAreDueOnlyOnceTheirTopicExists() {
    TopicPartition commands = new TopicPartition(Topics.PROVISIONING_AZURE.name(), 0);
    List<RecordSample> stored = List.of(new RecordSample(commands, RecordSampler.WITHHELD, 0));
    Inspection created = new Inspection(Map.of(commands, 5L), List.of());

    assertThat(SampleComparison.selectComparable(stored, new Inspection(Map.of(), List.of())))
        .isEmpty();
    assertThat(SampleComparison.of(SampleComparison.selectComparable(stored, created), created))
        .isEqualTo(new SampleComparison(Set.of(commands), Set.of()));
  }

  private static SampleComparison compare(long end, RecordSample... found) {
    return SampleComparison.of(STORED, new Inspection(Map.of(PARTITION, end), List.of(found)));
  }

  private static RecordSample sample(long offset, String key) {
    return RecordSample.of(PARTITION, offset, 1000, key);
  }
}
