package io.clusterapi.loop.messaging;

import io.clusterapi.events.Meta;
import io.clusterapi.events.Owner;
import io.clusterapi.loop.history.ChangeRecords;
import io.clusterapi.model.redaction.FieldRedaction;
import io.clusterapi.schemas.EventCodec;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.avro.Schema;
import org.apache.avro.specific.SpecificRecord;

/**
 * Makes the state of an object fit into a Kafka record, as far as that is safe. Only people read
 * messages, so they may always be cut. Other fields are cut only during a deletion, because a
 * service would build from a partial list (ADR 0091). Pure.
 */
final class RecordShortening {
  /** Kafka's default limit, less the key and the headers. */
  static final int MAX_VALUE_BYTES = (1 << 20) - 8192;

  /** A smaller value is never cut, so names and references stay whole. */
  private static final int MIN_WEIGHT = 4096;

  private static final int MAX_ACTS = 16;

  private record Field(SpecificRecord record, Schema.Field field) {
    Object value() {
      return record.get(field.pos());
    }

    void set(Object value) {
      record.put(field.pos(), value);
    }
  }

  private RecordShortening() {}

  /** The encoded state, shortened if it is too large. The result may still be too large. */
  static byte[] fit(byte[] encoded, EventCodec codec) {
    if (encoded.length <= MAX_VALUE_BYTES) {
      return encoded;
    }
    SpecificRecord state = codec.decode(encoded);
    cutMessages(state);
    byte[] shortened = codec.encode(state);
    Meta meta = (Meta) state.get(0);
    if (meta.getDeletedAt() != null) {
      meta.setOwners(meta.getOwners().stream().sorted(oursFirst()).toList());
      while (shortened.length > MAX_VALUE_BYTES && halveLargest(state)) {
        shortened = codec.encode(state);
      }
    }
    return shortened;
  }

  /** About the number of characters of a record, or of one of its values. */
  static long weigh(Object value) {
    long weight = 2;
    switch (value) {
      case SpecificRecord record -> {
        for (Schema.Field field : record.getSchema().getFields()) {
          weight += weigh(record.get(field.pos()));
        }
      }
      case List<?> list -> {
        for (Object item : list) {
          weight += weigh(item);
        }
      }
      case Map<?, ?> map -> {
        for (Map.Entry<?, ?> entry : map.entrySet()) {
          weight += weigh(entry.getKey()) + weigh(entry.getValue());
        }
      }
      case String text -> weight += text.length();
      case null, default -> {}
    }
    return weight;
  }

  private static Comparator<Owner> oursFirst() {
    return Comparator.comparing((Owner owner) -> !owner.getController())
        .thenComparing(owner -> !owner.getApiVersion().contains("cluster.x-k8s.io/"));
  }

  private static void cutMessages(SpecificRecord record) {
    for (Field field : listFields(record).toList()) {
      String name = field.field().name();
      if (field.value() instanceof String text && FieldRedaction.isMessage(name)) {
        field.set(ChangeRecords.shorten(text));
      } else if (field.value() instanceof List<?> list) {
        List<?> kept = name.equals("acts") ? list.stream().limit(MAX_ACTS).toList() : list;
        field.set(kept);
        for (Object item : kept) {
          if (item instanceof SpecificRecord nested) {
            cutMessages(nested);
          }
        }
      }
    }
  }

  /** Admission limits labels and annotations, and they hold pauses and hooks, so they stay. */
  private static boolean halveLargest(SpecificRecord state) {
    Field largest =
        listFields(state)
            .filter(one -> !(one.record() instanceof Meta && one.value() instanceof Map))
            .max(Comparator.comparingLong(one -> weigh(one.value())))
            .orElseThrow();
    Object value = largest.value();
    if (weigh(value) < MIN_WEIGHT) {
      return false;
    }
    if (value instanceof List<?> list) {
      largest.set(new ArrayList<>(list.subList(0, list.size() / 2)));
    } else if (value instanceof Map<?, ?> map) {
      Map<Object, Object> half = new HashMap<>();
      map.entrySet().stream()
          .limit(map.size() / 2)
          .forEach(entry -> half.put(entry.getKey(), entry.getValue()));
      largest.set(half);
    } else {
      String text = (String) value;
      largest.set(text.substring(0, text.length() / 2));
    }
    return true;
  }

  /** The fields of a record, with those of a nested record in its place. */
  private static Stream<Field> listFields(SpecificRecord record) {
    return record.getSchema().getFields().stream()
        .map(field -> new Field(record, field))
        .flatMap(field ->
            field.value() instanceof SpecificRecord nested ? listFields(nested) : Stream.of(field));
  }
}
