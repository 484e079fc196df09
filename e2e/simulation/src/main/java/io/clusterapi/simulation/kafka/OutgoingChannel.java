package io.clusterapi.simulation.kafka;

import io.clusterapi.simulation.fault.Faults;
import io.clusterapi.simulation.kernel.VirtualProcess;
import io.smallrye.mutiny.Uni;
import io.smallrye.mutiny.subscription.UniEmitter;
import io.smallrye.reactive.messaging.OutgoingMessageMetadata;
import io.smallrye.reactive.messaging.kafka.api.OutgoingKafkaRecordMetadata;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.eclipse.microprofile.reactive.messaging.Message;

/** A producer of one service. It sends in order, and waits while the broker is down. */
public final class OutgoingChannel {
  /** The default of Kafka's producer. Only the channel of the dead letters raises it. */
  private static final int MAX_REQUEST_BYTES = 1 << 20;

  private final Log log;
  private final Faults faults;
  private final String name;
  private final String topic;
  private final VirtualProcess process = VirtualProcess.current();
  private final List<Send> waiting = new ArrayList<>();
  private final Semaphore sends = new Semaphore(0);

  private record Send(Message<?> message, UniEmitter<? super Void> answer, Context caller) {}

  /**
   * @param topic for the records that name none
   */
  public OutgoingChannel(Log log, Faults faults, String name, String topic) {
    this.log = log;
    this.faults = faults;
    this.name = name;
    this.topic = topic;
    process.start("producer-" + name, this::run);
  }

  public Uni<Void> send(Message<?> message) {
    if (message.getPayload() instanceof byte[] value
        && value.length > MAX_REQUEST_BYTES
        && !name.equals("dead-letters")) {
      return Uni.createFrom().failure(new RecordTooLargeException(value.length + " bytes"));
    }
    return Uni.createFrom()
        .emitter(answer -> {
          waiting.add(new Send(message, answer, Vertx.currentContext()));
          sends.release();
        });
  }

  private void run() {
    while (process.isAlive()) {
      sends.acquireUninterruptibly();
      LockSupport.parkNanos(faults.recordDelay(process.name(), name).toNanos());
      log.await(() -> true);
      sends.drainPermits();
      List<Send> batch = List.copyOf(waiting);
      waiting.clear();
      for (Send send : batch) {
        if (faults.crashes(process.name(), "before a record of the channel " + name)) {
          return;
        }
        append(send.message());
      }
      if (!faults.crashes(process.name(), "after a batch of the channel " + name)) {
        batch.forEach(OutgoingChannel::acknowledge);
        faults.countBatch();
      }
    }
  }

  private void append(Message<?> message) {
    OutgoingKafkaRecordMetadata<?> record =
        message.getMetadata(OutgoingKafkaRecordMetadata.class).orElseThrow();
    ConsumerRecord<String, byte[]> stored =
        log.append(
            record.getTopic() == null ? topic : record.getTopic(),
            record.getKey() instanceof byte[] bytes
                ? new String(bytes, StandardCharsets.UTF_8)
                : (String) record.getKey(),
            (byte[]) message.getPayload(),
            new RecordHeaders(record.getHeaders()));
    OutgoingMessageMetadata.setResultOnMessage(
        message,
        new RecordMetadata(
            new TopicPartition(stored.topic(), stored.partition()),
            stored.offset(),
            0,
            stored.timestamp(),
            0,
            0));
  }

  private static void acknowledge(Send send) {
    if (send.caller() == null) {
      send.answer().complete(null);
    } else {
      send.caller().runOnContext(_ -> send.answer().complete(null));
    }
  }
}
