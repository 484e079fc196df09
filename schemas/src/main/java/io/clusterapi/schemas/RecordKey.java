package io.clusterapi.schemas;

import java.nio.charset.StandardCharsets;
import org.apache.kafka.common.utils.Utils;

/**
 * Kafka key of a record: {@code namespace/cluster/kind/name}.
 *
 * <p>The first two parts choose the partition, so all records of a cluster stay in order.
 * Compaction keeps the latest state of each object by the whole key. The second part is empty for
 * an object without a cluster.
 *
 * <p>A topic for each cluster would mean thousands of topics, which consumers would have to find.
 */
public record RecordKey(String namespace, String cluster, String kind, String name) {

  @Override
  public String toString() {
    return namespace + "/" + cluster + "/" + kind + "/" + name;
  }

  /**
   * Reads a key.
   *
   * @throws IllegalArgumentException if the text does not have four parts
   */
  public static RecordKey parse(String text) {
    String[] parts = text.split("/", -1);
    if (parts.length != 4) {
      throw new IllegalArgumentException(
          "a record key must have the form namespace/cluster/kind/name, found \"" + text + "\"");
    }
    return new RecordKey(parts[0], parts[1], parts[2], parts[3]);
  }

  /** The partition for the cluster of a key; a key of another form is hashed as a whole. */
  public static int partition(String key, int partitions) {
    int first = key.indexOf('/');
    int second = first < 0 ? -1 : key.indexOf('/', first + 1);
    String prefix = second < 0 ? key : key.substring(0, second);
    return Utils.toPositive(Utils.murmur2(prefix.getBytes(StandardCharsets.UTF_8))) % partitions;
  }
}
