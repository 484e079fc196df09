package io.clusterapi.loop.plan;

import io.clusterapi.model.redaction.FieldRedaction;
import io.clusterapi.model.redaction.TextRedaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.apache.avro.Schema;
import org.apache.avro.specific.SpecificData;
import org.apache.avro.specific.SpecificRecord;

/** Passes the messages of a state or a command, at any depth, through {@link TextRedaction}. */
public final class RecordMessages {
  private RecordMessages() {}

  /** The same record if it has nothing to hide, or else a copy. */
  public static SpecificRecord redact(SpecificRecord record) {
    SpecificRecord result = record;
    for (Schema.Field field : record.getSchema().getFields()) {
      Object value = record.get(field.pos());
      Object shown = redact(field.name(), value);
      if (!Objects.equals(shown, value)) {
        if (result == record) {
          result = SpecificData.getForClass(record.getClass()).deepCopy(record.getSchema(), record);
        }
        result.put(field.pos(), shown);
      }
    }
    return result;
  }

  private static Object redact(String field, Object value) {
    if (value instanceof SpecificRecord record) {
      return redact(record);
    }
    if (value instanceof List<?> list
        && !list.isEmpty()
        && list.getFirst() instanceof SpecificRecord) {
      List<Object> items = new ArrayList<>(list.size());
      list.forEach(item -> items.add(redact(field, item)));
      return items;
    }
    return value instanceof String text && FieldRedaction.isMessage(field)
        ? TextRedaction.redact(text)
        : value;
  }
}
