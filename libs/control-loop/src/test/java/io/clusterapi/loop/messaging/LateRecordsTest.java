package io.clusterapi.loop.messaging;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

class LateRecordsTest {
  private LateRecords search = new LateRecords("own", List.of());

  @Test
  void aRelayThatRepeatsItsRecordsInOrderNeedsNoCorrection() {
    read("own", "a5", "a6", "b7", "a5", "a6", "b7", "c8");

    assertThat(search.found()).isEmpty();
  }

  @Test
  void aLateRecordCountsUnlessItsKeyHasChangedSince() {
    read("own", "a5", "b6", "a7", "b8", "a5", "b6", "b9");

    assertThat(search.found()).extracting(LateRecords.Late::revision).containsExactly(5L);
  }

  @Test
  void theNextSearchKnowsTheHighestRevisionButNotThatOfAnEarlierInstallation() {
    read("own", "a900");
    search = new LateRecords("own", search.checkpoints(Map.of(new TopicPartition("t", 0), 1L), 7));
    read("own", "a5", "b8");

    assertThat(search.found()).extracting(LateRecords.Late::revision).containsExactly(5L);
  }

  @Test
  void theRecordsOfOthersAreLeftAlone() {
    read("other", "a900", "a800");
    read("own", "b5", "cNoNumber");
    search.take(new ConsumerRecord<>("t", 0, 0, null, null));

    assertThat(search.found()).isEmpty();
  }

  /** Each record is a name of one letter, and a revision. */
  private void read(String service, String... records) {
    for (String text : records) {
      ConsumerRecord<String, byte[]> record =
          new ConsumerRecord<>("t", 0, 0, "n/c/Machine/" + text.charAt(0), new byte[0]);
      record
          .headers()
          .add("ce_source", ("/capi/" + service).getBytes(StandardCharsets.UTF_8))
          .add(Relay.REVISION_HEADER, text.substring(1).getBytes(StandardCharsets.UTF_8));
      search.take(record);
    }
  }
}
