package io.clusterapi.e2e.fault;

import io.clusterapi.e2e.stack.Stack;
import io.clusterapi.schemas.Topic;
import io.clusterapi.schemas.Topics;
import io.clusterapi.simulation.kafka.Log;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** Lets services hear again what they have heard, as it was and in any order. */
final class Replay {
  private final Log log;

  Replay(Stack stack) {
    this.log = stack.plane().log();
  }

  /** Sets the offsets of a service's consumers to 0; it must not run meanwhile. */
  void fromTheBeginning(String service) {
    List.of(service, service + "-commands", service + "-history").forEach(log::rewind);
  }

  /**
   * Publishes every record of the state and command topics again, so many times, keys in a random
   * order among each other; the order within a key stays, as a relay's does.
   */
  int publishAgain(List<ConsumerRecord<String, byte[]>> records, int times, Random random) {
    Map<String, List<ConsumerRecord<String, byte[]>>> byKey = new HashMap<>();
    for (ConsumerRecord<String, byte[]> record : records) {
      boolean heard =
          Topics.ALL.stream()
              .filter(topic -> topic.kind() != Topic.Kind.LOG || topic == Topics.RESOURCE_CHANGED)
              .anyMatch(topic -> topic.name().equals(record.topic()));
      if (heard) {
        byKey
            .computeIfAbsent(record.topic() + " " + record.key(), _ -> new ArrayList<>())
            .add(record);
      }
    }
    int sent = 0;
    for (int time = 0; time < times; time++) {
      List<List<ConsumerRecord<String, byte[]>>> keys = new ArrayList<>(byKey.values());
      Collections.shuffle(keys, random);
      for (List<ConsumerRecord<String, byte[]>> key : keys) {
        key.forEach(
            record -> log.append(record.topic(), record.key(), record.value(), record.headers()));
        sent += key.size();
      }
    }
    return sent;
  }
}
