package io.clusterapi.e2e.compatibility;

import io.clusterapi.schemas.ReleasedSchemas;
import io.clusterapi.schemas.Topics;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.apache.avro.Schema;

/**
 * Avro's encoding has neither names nor record lengths. A reader with only the released schema
 * decodes correctly if all new bytes follow those that it knows. So only the top level may grow:
 * nested records, enums and unions are frozen.
 */
final class AvroLayout {
  private AvroLayout() {}

  /** The top-level records of this build, by their full names. */
  static Map<String, Schema> current() {
    Map<String, Schema> schemas = new TreeMap<>();
    Topics.recordClasses()
        .map(ReleasedSchemas::schemaOf)
        .forEach(schema -> schemas.put(schema.getFullName(), schema));
    return schemas;
  }

  /** Names the first difference only, since it shifts all later fields. */
  static Optional<String> findBreak(Schema released, Schema current) {
    if (current == null) {
      return Optional.of("Avro " + released.getName() + ": removed");
    }
    List<String> before = layout(released);
    List<String> after = layout(current);
    for (int i = 0; i < before.size(); i++) {
      String found = i < after.size() ? after.get(i) : "nothing";
      if (!found.equals(before.get(i))) {
        return Optional.of(
            "Avro: found %s in place of %s. Append fields only at the end of a top-level record"
                .formatted(found, before.get(i)));
      }
    }
    return Optional.empty();
  }

  /** All values in the order of their encoding. Only the top level has no end. */
  private static List<String> layout(Schema record) {
    List<String> values = new ArrayList<>();
    addFields(record.getName(), record, values, new HashSet<>());
    return values;
  }

  private static void addFields(String path, Schema record, List<String> values, Set<String> seen) {
    record
        .getFields()
        .forEach(field -> add(path + "." + field.name(), field.schema(), values, seen));
  }

  private static void add(String path, Schema schema, List<String> values, Set<String> seen) {
    String detail =
        switch (schema.getType()) {
          case ENUM -> " " + schema.getEnumSymbols();
          case UNION -> " " + schema.getTypes().stream().map(Schema::getName).toList();
          case FIXED -> " " + schema.getFixedSize();
          default -> schema.getLogicalType() == null ? "" : " " + schema.getLogicalType().getName();
        };
    values.add("%s (%s%s)".formatted(path, schema.getType().getName(), detail));
    switch (schema.getType()) {
      case ARRAY -> add(path + "[]", schema.getElementType(), values, seen);
      case MAP -> add(path + ".*", schema.getValueType(), values, seen);
      case UNION -> schema.getTypes().forEach(branch -> add(path, branch, values, seen));
      case RECORD -> {
        if (seen.add(schema.getFullName())) {
          addFields(path, schema, values, seen);
        }
        values.add("the end of " + schema.getName());
      }
      default -> {}
    }
  }
}
