package io.clusterapi.schemas;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Collection;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.avro.Schema;
import org.apache.avro.SchemaNormalization;
import org.apache.avro.message.SchemaStore;

/** The schemas of this build, and those that it has learned from newer builds. Thread-safe. */
public final class KnownSchemas implements SchemaStore {

  private static final ReleasedSchemas BUILT_IN = new ReleasedSchemas();

  /** The schemas of every {@code new EventCodec()} in this process. */
  public static final KnownSchemas OF_PROCESS = new KnownSchemas();

  private final Map<Long, Schema> learned = new ConcurrentHashMap<>();

  @Override
  public Schema findByFingerprint(long fingerprint) {
    Schema builtIn = BUILT_IN.findByFingerprint(fingerprint);
    return builtIn != null ? builtIn : learned.get(fingerprint);
  }

  /** The current and the released schemas of this build, by their fingerprints. */
  public static Map<Long, Schema> builtIn() {
    return BUILT_IN.all();
  }

  /** The fingerprints that these values name and that are unknown. Values may be null. */
  public Set<Long> findMissing(Collection<byte[]> values) {
    Set<Long> missing = new HashSet<>();
    for (byte[] value : values) {
      if (value != null
          && EventCodec.looksEncoded(value)
          && findByFingerprint(fingerprint(value)) == null) {
        missing.add(fingerprint(value));
      }
    }
    return missing;
  }

  /** Adds a schema, so that codecs read the records that were written with it. */
  public void learn(Schema schema) {
    learned.put(SchemaNormalization.parsingFingerprint64(schema), schema);
  }

  /**
   * The schema in a text; empty unless the text is the schema of a record with this fingerprint.
   */
  public static Optional<Schema> parse(long fingerprint, String text) {
    try {
      return Optional.of(new Schema.Parser().parse(text))
          .filter(schema -> schema.getType() == Schema.Type.RECORD)
          .filter(schema -> SchemaNormalization.parsingFingerprint64(schema) == fingerprint);
    } catch (RuntimeException _) {
      return Optional.empty();
    }
  }

  static boolean isBuiltIn(long fingerprint) {
    return BUILT_IN.findByFingerprint(fingerprint) != null;
  }

  static long fingerprint(byte[] encoded) {
    return ByteBuffer.wrap(encoded, 2, 8).order(ByteOrder.LITTLE_ENDIAN).getLong();
  }
}
