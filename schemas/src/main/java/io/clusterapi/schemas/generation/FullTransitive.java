package io.clusterapi.schemas.generation;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.avro.Schema;
import org.apache.avro.SchemaCompatibility;
import org.apache.avro.SchemaCompatibility.SchemaCompatibilityType;
import org.apache.avro.SchemaNormalization;

/**
 * Checks FULL_TRANSITIVE compatibility: the current schema of a record can read everything ever
 * written, and every released schema can read current records. Both happen: on a compacted topic a
 * new reader may meet a state written a year ago, and an outside consumer with an old schema meets
 * new records.
 */
public final class FullTransitive {
  private FullTransitive() {}

  /**
   * The problems, one sentence each, with their place in the schema and the solution; empty if
   * there are none.
   */
  public static List<String> problems(Collection<Schema> today, Collection<Schema> released) {
    Map<String, Schema> byName =
        today.stream().collect(Collectors.toMap(Schema::getFullName, Function.identity()));
    List<String> problems = new ArrayList<>();
    for (Schema old : released) {
      Schema now = byName.get(old.getFullName());
      if (now == null) {
        problems.add(
            ("%s was released, but no topic uses it now."
                    + " Its records may still be stored, so keep the schema in the topic catalog")
                .formatted(name(old)));
        continue;
      }
      check("today's schema cannot read records of", now, old, old, problems);
      check("today's records cannot be read with", old, now, old, problems);
    }
    return problems;
  }

  /** Record name and fingerprint, which also name the released files. */
  static String name(Schema schema) {
    return "%s-%016x".formatted(schema.getName(), SchemaNormalization.parsingFingerprint64(schema));
  }

  private static void check(
      String verdict, Schema reader, Schema writer, Schema released, List<String> problems) {
    SchemaCompatibility.SchemaCompatibilityResult result =
        SchemaCompatibility.checkReaderWriterCompatibility(reader, writer).getResult();
    if (result.getCompatibility() == SchemaCompatibilityType.COMPATIBLE) {
      return;
    }
    result
        .getIncompatibilities()
        .forEach(found ->
            problems.add(
                ("%s: %s the released %s: %s at %s (%s)."
                        + " Give each new field a default, do not change existing names or types, and add a new"
                        + " field instead of changing a field's meaning")
                    .formatted(
                        released.getName(),
                        verdict,
                        name(released),
                        found.getType(),
                        found.getLocation(),
                        found.getMessage())));
  }
}
