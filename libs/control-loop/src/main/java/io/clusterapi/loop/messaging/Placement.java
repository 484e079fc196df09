package io.clusterapi.loop.messaging;

import io.clusterapi.loop.leadership.Ownership;
import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.schemas.EventCodec;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** An active replica takes a record only from the partition of its cluster. */
final class Placement {
  private Placement() {}

  static void require(Ownership ownership, ClusterKey cluster, ConsumerRecord<?, ?> record) {
    if (ownership.isDivided() && ownership.partitionOf(cluster) != record.partition()) {
      throw new EventCodec.UnreadableEvent(
          ("the record is in partition %d, but cluster %s belongs to partition %d; send the record"
                  + " with ClusterPartitioner")
              .formatted(record.partition(), cluster, ownership.partitionOf(cluster)));
    }
  }
}
