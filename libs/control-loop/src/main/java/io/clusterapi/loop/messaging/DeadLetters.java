package io.clusterapi.loop.messaging;

import io.clusterapi.model.redaction.TextRedaction;
import io.clusterapi.schemas.KafkaPrefix;
import io.clusterapi.schemas.Topic;
import io.clusterapi.schemas.Topics;
import io.clusterapi.schemas.kafka.DeadLetterHeaders;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.quarkus.runtime.Startup;
import io.smallrye.mutiny.Uni;
import io.smallrye.reactive.messaging.MutinyEmitter;
import io.smallrye.reactive.messaging.kafka.api.OutgoingKafkaRecordMetadata;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.interceptor.Interceptor;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.eclipse.microprofile.reactive.messaging.Channel;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eclipse.microprofile.reactive.messaging.OnOverflow;
import org.jboss.logging.Logger;

/**
 * Publishes records that could not be read or applied on {@code <topic>.dlq}, unchanged, with the
 * reason in headers. It tries until the broker has the record. If the record and its headers are
 * too large for the topic, the value is left out and the header {@code dead-letter-left-out} says
 * so; the original topic still has it.
 */
@ApplicationScoped
@Startup(Interceptor.Priority.PLATFORM_AFTER)
public class DeadLetters {
  private static final Logger LOG = Logger.getLogger(DeadLetters.class);

  private final MutinyEmitter<byte[]> emitter;
  private final Counter counter;
  private final KafkaPrefix prefix;

  public DeadLetters(
      @Channel("dead-letters") @OnOverflow(OnOverflow.Strategy.UNBOUNDED_BUFFER)
          MutinyEmitter<byte[]> emitter,
      MeterRegistry metrics,
      Channels channels) {
    this.prefix = channels.prefix();
    this.emitter = emitter;
    this.counter =
        Counter.builder("capi.dlq.records")
            .description(
                "Records copied to the dead-letter topic because they could not be read or applied")
            .register(metrics);
  }

  public Uni<Void> send(ConsumerRecord<String, byte[]> record, String reason) {
    Topic topic = Topics.named(record.topic());
    String target = topic == null ? record.topic() + ".dlq" : topic.deadLetters();
    LOG.errorf(
        "record %s-%d@%d copied to %s: %s",
        prefix.add(record.topic()),
        record.partition(),
        record.offset(),
        prefix.add(target),
        reason);
    counter.increment();
    RecordHeaders headers =
        DeadLetterHeaders.of(record, TextRedaction.redact(String.valueOf(reason)), prefix);
    return put(target, record, record.value(), headers)
        .onFailure(failure -> Relay.isRefused(failure) && record.value() != null)
        .recoverWithUni(failure -> {
          header(
              headers,
              "dead-letter-left-out",
              "%d bytes: %s".formatted(record.value().length, failure.getMessage()));
          return put(target, record, null, headers);
        });
  }

  private Uni<Void> put(
      String target, ConsumerRecord<String, byte[]> record, byte[] value, RecordHeaders headers) {
    return Uni.createFrom()
        .deferred(() ->
            emitter.sendMessage(
                Message.of(value)
                    .addMetadata(
                        OutgoingKafkaRecordMetadata.<String>builder()
                            .withTopic(target)
                            .withKey(record.key())
                            .withHeaders(headers)
                            .build())))
        .onFailure(failure -> !Relay.isRefused(failure))
        .retry()
        .withBackOff(Duration.ofMillis(100), Duration.ofSeconds(5))
        .indefinitely();
  }

  private static void header(RecordHeaders headers, String name, String value) {
    headers.add(new RecordHeader(name, value.getBytes(StandardCharsets.UTF_8)));
  }
}
