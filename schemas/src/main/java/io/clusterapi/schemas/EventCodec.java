package io.clusterapi.schemas;

import io.clusterapi.events.ClusterDesired;
import io.clusterapi.events.Meta;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.avro.Schema;
import org.apache.avro.data.TimeConversions;
import org.apache.avro.generic.GenericData;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.generic.GenericRecord;
import org.apache.avro.io.DatumReader;
import org.apache.avro.message.BinaryMessageEncoder;
import org.apache.avro.message.SchemaStore;
import org.apache.avro.specific.SpecificData;
import org.apache.avro.specific.SpecificDatumReader;
import org.apache.avro.specific.SpecificRecord;

/**
 * Avro single-object encoding: two marker bytes, the 8-byte CRC-64 fingerprint of the writer's
 * schema, the binary body.
 *
 * <p>Reading needs no registry: the codec finds the writer's schema among the {@link KnownSchemas},
 * and converts the body to the current class. Thread-safe.
 */
public final class EventCodec {
  private static final int HEADER = 10;
  private static final SpecificData MODEL = model();
  private static final Map<String, Schema> READERS =
      Topics.recordClasses()
          .map(ReleasedSchemas::schemaOf)
          .collect(Collectors.toMap(Schema::getFullName, Function.identity()));

  private final SchemaStore store;
  private final Map<Long, DatumReader<SpecificRecord>> readers = new ConcurrentHashMap<>();
  private final Map<Class<?>, BinaryMessageEncoder<SpecificRecord>> encoders =
      new ConcurrentHashMap<>();

  public EventCodec() {
    this(KnownSchemas.OF_PROCESS);
  }

  public EventCodec(SchemaStore store) {
    this.store = store;
  }

  /** Whether the bytes start like this encoding. */
  public static boolean looksEncoded(byte[] bytes) {
    return bytes.length >= HEADER && (bytes[0] & 0xff) == 0xC3 && bytes[1] == 0x01;
  }

  /** The record as bytes. */
  public byte[] encode(SpecificRecord event) {
    BinaryMessageEncoder<SpecificRecord> encoder =
        encoders.computeIfAbsent(
            event.getClass(), _ -> new BinaryMessageEncoder<>(MODEL, event.getSchema(), true));
    return encode(encoder, event);
  }

  private static <T> byte[] encode(BinaryMessageEncoder<T> encoder, T event) {
    try {
      ByteBuffer buffer = encoder.encode(event);
      byte[] bytes = new byte[buffer.remaining()];
      buffer.get(bytes);
      return bytes;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * The record in these bytes, as the current class.
   *
   * @throws UnreadableEvent if the encoding is another, the schema is unknown or the body is broken
   */
  public SpecificRecord decode(byte[] bytes) {
    Schema writer = findWriter(bytes);
    return read(
        readers.computeIfAbsent(KnownSchemas.fingerprint(bytes), _ -> reader(writer)),
        writer,
        bytes);
  }

  /**
   * The schema with which a record was written. This build may have no class for it.
   *
   * @throws UnreadableEvent if the encoding is another or the schema is unknown
   */
  public Schema findWriter(byte[] bytes) {
    if (bytes == null || !looksEncoded(bytes)) {
      throw new UnreadableEvent(
          "not Avro single-object encoding (expected the bytes C3 01 and a schema fingerprint)");
    }
    long fingerprint = KnownSchemas.fingerprint(bytes);
    Schema writer = store.findByFingerprint(fingerprint);
    if (writer == null) {
      throw new UnreadableEvent(
          ("unknown schema fingerprint %016x; the record's producer has not published that schema"
                  + " on the topic %s")
              .formatted(fingerprint, Topics.SCHEMAS));
    }
    return writer;
  }

  /** A state with another resource version. It keeps the fields that only a newer build knows. */
  public byte[] withResourceVersion(byte[] state, long version) {
    Schema writer = findWriter(state);
    if (KnownSchemas.isBuiltIn(KnownSchemas.fingerprint(state))) {
      SpecificRecord typed = decode(state);
      ((Meta) typed.get(0)).setResourceVersion(version);
      return encode(typed);
    }
    GenericData plain = new GenericData();
    GenericRecord record = read(new GenericDatumReader<>(writer, writer, plain), writer, state);
    ((GenericRecord) record.get(0)).put("resourceVersion", version);
    return encode(new BinaryMessageEncoder<>(plain, writer), record);
  }

  private static <T> T read(DatumReader<T> reader, Schema writer, byte[] bytes) {
    try {
      return reader.read(null, new BoundedDecoder(bytes, HEADER));
    } catch (IOException | RuntimeException e) {
      // Avro reports broken bodies by many exceptions: AvroTypeException, ArithmeticException,
      // UnsupportedOperationException, ....
      throw new UnreadableEvent(
          "cannot decode the body of " + writer.getName() + ": " + String.valueOf(e.getMessage()));
    }
  }

  private static DatumReader<SpecificRecord> reader(Schema writer) {
    Schema reader = READERS.get(writer.getFullName());
    if (reader == null) {
      throw new UnreadableEvent("no class for record " + writer.getFullName());
    }
    return new SpecificDatumReader<>(writer, reader, MODEL);
  }

  /**
   * Finds classes with the loader of the contracts' own records. The loader of the calling thread
   * may know others of the same name, since tests load the application twice.
   */
  private static SpecificData model() {
    SpecificData model = new SpecificData(ClusterDesired.class.getClassLoader());
    model.addLogicalTypeConversion(new TimeConversions.TimestampMillisConversion());
    return model;
  }

  /**
   * The bytes cannot be read as an event. The message says why and contains none of their content.
   */
  public static final class UnreadableEvent extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public UnreadableEvent(String message) {
      super(message);
    }
  }
}
