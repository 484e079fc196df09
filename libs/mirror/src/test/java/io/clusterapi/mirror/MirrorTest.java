package io.clusterapi.mirror;

import static io.clusterapi.embedded.test.Patience.PATIENCE;
import static io.clusterapi.embedded.test.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.embedded.test.SharedServers;
import io.clusterapi.events.Audited;
import io.clusterapi.events.ResourceChanged;
import io.clusterapi.schemas.CloudEvents;
import io.clusterapi.schemas.Topic;
import io.clusterapi.schemas.TopicCreation;
import io.clusterapi.schemas.Topics;
import io.clusterapi.schemas.kafka.CrashGuard;
import io.clusterapi.schemas.kafka.SchemaTopic;
import io.clusterapi.simulator.Simulator;
import io.clusterapi.simulator.SimulatorSettings;
import io.clusterapi.simulator.cloud.Fault;
import io.clusterapi.simulator.registry.RegistryApi;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericData;
import org.apache.avro.generic.GenericRecord;
import org.apache.avro.message.BinaryMessageEncoder;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Apicurio's deserializer reads the copies from a real broker, with the simulator's registry. */
@Tag("ci")
class MirrorTest {
  private static final Topic STATES = Topics.RESOURCE_CHANGED;
  private static final Topic AUDIT = Topics.AUDIT;

  private final Map<String, Object> client = Map.of("bootstrap.servers", SharedServers.kafka());
  private final List<ConsumerRecord<String, GenericRecord>> seen = new ArrayList<>();
  private Simulator simulator;

  @Test
  void aStockConsumerReadsEachRecordOnceThroughRefusalsAndARestart(@TempDir Path folder)
      throws Exception {
    new TopicCreation(SharedServers.kafka(), 3, (short) 1).createMissing(PATIENCE);
    // The test starts no machine, so the simulator needs no kubeadm.
    try (Simulator started =
            Simulator.start(SimulatorSettings.in(folder), (_, _, _, _, _, _) -> null);
        var producer =
            new KafkaProducer<>(client, new StringSerializer(), new ByteArraySerializer())) {
      simulator = started;
      send(producer, STATES, "a", encode(ResourceChanged.getClassSchema()));
      send(producer, STATES, "garbage", new byte[] {1, 2, 3});
      send(producer, STATES, "misplaced", encode(Audited.getClassSchema()));
      send(producer, STATES, "a", null);
      send(producer, AUDIT, "b", encode(Audited.getClassSchema()));
      simulator
          .faults()
          .replace(
              List.of(
                  new Fault(
                      "registry:POST capi.mirror.audit.v1-value",
                      Fault.Kind.ERROR,
                      null,
                      0,
                      null,
                      0,
                      null,
                      null,
                      null,
                      null)));

      try (var consumer = openStockConsumer()) {
        try (Mirror mirror = startMirror()) {
          await().until(() -> mirror.copied() == 2 && mirror.failures() > 0);
          assertThat(mirror.skipped()).isEqualTo(2);
          consumer.assign(List.of(copyOf(STATES), copyOf(AUDIT)));
          assertThat(awaitKeys(consumer, 2)).containsExactly("a", "a");
          assertThat(seen.get(0).value().getSchema().getName()).isEqualTo("ResourceChanged");
          assertThat(seen.get(0).value().get("digest")).hasToString("sample");
          assertThat(CloudEvents.text(seen.get(0).headers(), "ce_id")).isEqualTo("id-a");
          assertThat(seen.get(1).value()).isNull();

          simulator.faults().replace(List.of());
          assertThat(awaitKeys(consumer, 3)).containsExactly("a", "a", "b");
        }

        Schema newer = addField(ResourceChanged.getClassSchema());
        new SchemaTopic(client).publish(List.of(newer), PATIENCE);
        blameTwice(producer, "fatal", encode(newer));
        send(producer, STATES, "c", encode(newer));
        try (Mirror mirror = startMirror()) {
          assertThat(awaitKeys(consumer, 4)).containsExactly("a", "a", "b", "c");
          assertThat(seen.get(3).value().get("later")).hasToString("sample");
          await().until(() -> mirror.skipped() == 1);
          assertThat(readDeadLetter().key()).isEqualTo("fatal");
        }
      }
    }
  }

  /** Publishes a valid record as if it had crashed two processes. */
  private static void blameTwice(KafkaProducer<String, byte[]> producer, String key, byte[] value)
      throws Exception {
    RecordMetadata stored = producer.send(new ProducerRecord<>(STATES.name(), 1, key, value)).get();
    ConsumerRecord<String, byte[]> record =
        new ConsumerRecord<>(
            STATES.name(),
            1,
            stored.offset(),
            stored.timestamp(),
            TimestampType.CREATE_TIME,
            0,
            0,
            key,
            value,
            new RecordHeaders(),
            Optional.empty());
    for (int crash = 0; crash < 2; crash++) {
      CrashGuard.ofProcess().begin(record);
      CrashGuard.ofProcess().blameReadings();
    }
  }

  private ConsumerRecord<String, String> readDeadLetter() {
    try (var consumer =
        new KafkaConsumer<>(client, new StringDeserializer(), new StringDeserializer())) {
      consumer.assign(
          consumer.partitionsFor(STATES.deadLetters()).stream()
              .map(one -> new TopicPartition(one.topic(), one.partition()))
              .toList());
      consumer.seekToBeginning(consumer.assignment());
      return await()
          .pollInSameThread()
          .until(() -> consumer.poll(Duration.ofMillis(200)), records -> !records.isEmpty())
          .iterator()
          .next();
    }
  }

  private Mirror startMirror() {
    Map<String, String> settings =
        Map.of(
            MirrorSettings.REGISTRY,
            simulator.uri() + RegistryApi.CONFLUENT,
            "capi.mirror.topics",
            STATES.name() + "," + AUDIT.name());
    Mirror mirror =
        new Mirror(client, MirrorSettings.read(key -> Optional.ofNullable(settings.get(key))));
    mirror.start();
    return mirror;
  }

  private KafkaConsumer<String, GenericRecord> openStockConsumer() {
    Map<String, Object> properties = new HashMap<>(client);
    properties.put("key.deserializer", StringDeserializer.class.getName());
    properties.put("value.deserializer", "io.apicurio.registry.serde.avro.AvroKafkaDeserializer");
    properties.put("apicurio.registry.url", simulator.uri() + RegistryApi.APICURIO);
    properties.put("isolation.level", "read_committed");
    properties.put("auto.offset.reset", "earliest");
    return new KafkaConsumer<>(properties);
  }

  private List<String> awaitKeys(KafkaConsumer<String, GenericRecord> consumer, int count) {
    await()
        .pollInSameThread()
        .until(() -> {
          consumer.poll(Duration.ofMillis(200)).forEach(seen::add);
          return seen.size() >= count;
        });
    return seen.stream().map(ConsumerRecord::key).toList();
  }

  private static TopicPartition copyOf(Topic topic) {
    return new TopicPartition(MirrorSettings.copyOf(topic.name()), 1);
  }

  private static void send(
      KafkaProducer<String, byte[]> producer, Topic topic, String key, byte[] value)
      throws Exception {
    ProducerRecord<String, byte[]> record = new ProducerRecord<>(topic.name(), 1, key, value);
    record.headers().add("ce_id", ("id-" + key).getBytes(StandardCharsets.UTF_8));
    producer.send(record).get();
  }

  private static Schema addField(Schema schema) {
    List<Schema.Field> fields = new ArrayList<>();
    schema.getFields().forEach(field -> fields.add(new Schema.Field(field, field.schema())));
    fields.add(new Schema.Field("later", Schema.create(Schema.Type.STRING), "", ""));
    return Schema.createRecord(schema.getName(), "", schema.getNamespace(), false, fields);
  }

  private static byte[] encode(Schema schema) throws IOException {
    return new BinaryMessageEncoder<>(new GenericData(), schema).encode(sample(schema)).array();
  }

  private static Object sample(Schema schema) {
    return switch (schema.getType()) {
      case RECORD -> {
        GenericRecord record = new GenericData.Record(schema);
        schema.getFields().forEach(field -> record.put(field.pos(), sample(field.schema())));
        yield record;
      }
      case UNION -> sample(schema.getTypes().getFirst());
      case ENUM -> new GenericData.EnumSymbol(schema, schema.getEnumSymbols().getFirst());
      case ARRAY -> List.of();
      case MAP -> Map.of();
      case STRING -> "sample";
      case LONG -> 1L;
      case INT -> 1;
      case BOOLEAN -> true;
      default -> null;
    };
  }
}
