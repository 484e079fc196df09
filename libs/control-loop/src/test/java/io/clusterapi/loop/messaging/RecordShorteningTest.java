package io.clusterapi.loop.messaging;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.events.Meta;
import io.clusterapi.events.Owner;
import io.clusterapi.schemas.EventCodec;
import io.clusterapi.schemas.ReleasedSchemas;
import io.clusterapi.schemas.Topics;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericData;
import org.apache.avro.generic.GenericRecord;
import org.apache.avro.message.BinaryMessageEncoder;
import org.junit.jupiter.api.Test;

/** Each text of each state is filled beyond Kafka's limit, wherever it is nested. */
class RecordShorteningTest {
  private static final String HUGE = "x".repeat(1_100_000);

  private final EventCodec codec = new EventCodec();

  @Test
  void aDeletionAlwaysFitsAndOtherwiseOnlyMessagesAreCut() throws IOException {
    int cases = 0;
    for (Schema schema : Topics.recordClasses().map(ReleasedSchemas::schemaOf).toList()) {
      if (schema.getField("meta") == null) {
        continue;
      }
      // All states have the same metadata and acts, and admission limits labels and annotations.
      String skipped = cases == 0 ? "/meta/(labels|annotations)" : "/(meta|acts)/.*";
      for (String path : listTexts(schema, "").filter(one -> !one.matches(skipped)).toList()) {
        cases++;
        GenericRecord state = (GenericRecord) sample(schema, "", path);
        byte[] live = encode(state);
        byte[] shortened = RecordShortening.fit(live, codec);
        if (path.matches("(?i).*message")) {
          assertThat(shortened.length).as(path).isLessThan(5_000);
        } else {
          assertThat(codec.decode(shortened).equals(codec.decode(live))).as(path).isTrue();
        }

        ((GenericRecord) state.get("meta")).put("deletedAt", 1L);
        byte[] deleted = RecordShortening.fit(encode(state), codec);
        assertThat(deleted.length).as(path).isLessThanOrEqualTo(RecordShortening.MAX_VALUE_BYTES);
        assertThat(metaOf(deleted).getDeletedAt()).isNotNull();
        assertThat(metaOf(deleted).getAnnotations()).containsOnlyKeys("key");
      }
    }
    assertThat(cases).isGreaterThan(100);
  }

  @Test
  void aDeletionKeepsTheOwnersThatServicesRead() throws IOException {
    Schema schema = ReleasedSchemas.schemaOf(Topics.MACHINE_DESIRED.records().getFirst());
    GenericRecord sample = (GenericRecord) sample(schema, "", "none");
    ((GenericRecord) sample.get("meta")).put("deletedAt", 1L);
    var state = codec.decode(encode(sample));
    Owner set = new Owner("cluster.x-k8s.io/v1beta2", "MachineSet", "s", "1", true);
    Owner cluster = new Owner("cluster.x-k8s.io/v1beta2", "Cluster", "c", "2", false);
    List<Owner> owners =
        new ArrayList<>(
            Collections.nCopies(20_000, new Owner("v1", "Team", "t".repeat(99), "3", false)));
    owners.addAll(List.of(cluster, set));
    ((Meta) state.get(0)).setOwners(owners);

    assertThat(metaOf(RecordShortening.fit(codec.encode(state), codec)).getOwners().subList(0, 2))
        .containsExactly(set, cluster);
  }

  private Meta metaOf(byte[] state) {
    return (Meta) codec.decode(state).get(0);
  }

  private static byte[] encode(GenericRecord record) throws IOException {
    return new BinaryMessageEncoder<>(new GenericData(), record.getSchema()).encode(record).array();
  }

  private static Stream<String> listTexts(Schema schema, String path) {
    return switch (schema.getType()) {
      case RECORD ->
          schema.getFields().stream()
              .flatMap(field -> listTexts(field.schema(), path + "/" + field.name()));
      case UNION -> listTexts(schema.getTypes().get(1), path);
      case ARRAY -> listTexts(schema.getElementType(), path);
      case STRING, MAP -> Stream.of(path);
      default -> Stream.empty();
    };
  }

  private static Object sample(Schema schema, String path, String filled) {
    return switch (schema.getType()) {
      case RECORD -> {
        GenericRecord record = new GenericData.Record(schema);
        for (Schema.Field field : schema.getFields()) {
          record.put(field.pos(), sample(field.schema(), path + "/" + field.name(), filled));
        }
        yield record;
      }
      case UNION -> filled.startsWith(path) ? sample(schema.getTypes().get(1), path, filled) : null;
      case ENUM -> new GenericData.EnumSymbol(schema, schema.getEnumSymbols().getFirst());
      case ARRAY -> List.of(sample(schema.getElementType(), path, filled));
      case MAP ->
          Map.of(path.equals(filled) ? HUGE : "key", sample(schema.getValueType(), "-", ""));
      case STRING -> path.equals(filled) ? HUGE : "text";
      case LONG -> 1L;
      case INT -> 1;
      default -> true;
    };
  }
}
