package io.clusterapi.gateway.intake;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterapi.events.ManifestAction;
import io.clusterapi.events.ManifestResult;
import io.clusterapi.events.ManifestSubmitted;
import io.clusterapi.http.protocol.ApiFailure;
import io.clusterapi.planning.ChildNames;
import io.clusterapi.schemas.CloudEvents;
import io.clusterapi.schemas.EventCodec;
import io.clusterapi.schemas.KnownSchemas;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.apache.avro.Schema;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/**
 * A record of {@code capi.manifests.v1}.
 *
 * @param id names the results: the sender's id, else the key, else topic-partition-offset
 * @param namespace the namespace of objects that name none
 * @param identity is the same in each repeat that the sender makes
 * @param position is the same only when Kafka delivers this record again
 * @param senderId is the same for each content that a sender gives this id; empty without an id
 * @param warnings for each of its results
 */
record Submission(
    String id,
    ManifestAction action,
    byte[] manifest,
    String namespace,
    boolean dryRun,
    String identity,
    String position,
    String senderId,
    List<String> warnings) {
  /** Each result repeats the key and the id. */
  private static final int LONGEST_ID = 4096;

  /** A schema that this build lacks may have fields that the gateway would not obey. */
  private static final Set<Schema> OBEYED = Set.copyOf(KnownSchemas.builtIn().values());

  /** The record is not a submission; the message gives the reason. */
  static final class Unreadable extends RuntimeException {
    private static final long serialVersionUID = 1L;

    Unreadable(String message) {
      super(message, null, false, false);
    }
  }

  /**
   * Reads a record: Avro, or plain YAML or JSON with headers.
   *
   * @throws Unreadable when the gateway cannot obey all of it
   */
  static Submission read(ConsumerRecord<byte[], byte[]> record, EventCodec codec) {
    if (record.value() == null || record.value().length == 0) {
      throw new Unreadable("the record has no value; expected a manifest in YAML or JSON");
    }
    SubmissionHeaders headers = new SubmissionHeaders(record.headers());
    if (!EventCodec.looksEncoded(record.value())) {
      return of(
          record,
          new ManifestSubmitted(
              headers.text(SubmissionHeaders.ID),
              headers.action(),
              "",
              headers.text(SubmissionHeaders.NAMESPACE),
              headers.dryRun()),
          record.value(),
          headers.warnings());
    }
    ManifestSubmitted fields = decode(record.value(), codec);
    headers.requireAgreement(fields);
    return of(record, fields, fields.getManifest().getBytes(UTF_8), headers.warnings());
  }

  private static Submission of(
      ConsumerRecord<byte[], byte[]> record,
      ManifestSubmitted fields,
      byte[] manifest,
      List<String> warnings) {
    String key = record.key() == null ? "" : new String(record.key(), UTF_8);
    if (Math.max(key.length(), fields.getId().length()) > LONGEST_ID) {
      throw new Unreadable(
          "the record's key has %d characters and its id has %d; the limit for each is %d"
              .formatted(key.length(), fields.getId().length(), LONGEST_ID));
    }
    String namespace = orDefault(fields.getNamespace());
    String content =
        ChildNames.token(
            key,
            header(record, "ce_source"),
            fields.getAction().name(),
            namespace,
            new String(manifest, UTF_8));
    // A topic that was made again has the same offsets, but later times.
    String position = ChildNames.token(content, place(record), Long.toString(record.timestamp()));
    String chosen = fields.getId().isEmpty() ? header(record, "ce_id") : fields.getId();
    return new Submission(
        id(record, fields.getId()),
        fields.getAction(),
        manifest,
        namespace,
        fields.getDryRun(),
        chosen.isEmpty() ? position : ChildNames.token(content, chosen),
        position,
        chosen.isEmpty()
            ? ""
            : ChildNames.token(key, header(record, "ce_source"), namespace, chosen),
        warnings);
  }

  /** Refuses a record under the id that its sender waits for, as far as that can be read. */
  static ManifestResult refuse(
      ConsumerRecord<byte[], byte[]> record, EventCodec codec, ApiFailure failure) {
    String id = header(record, SubmissionHeaders.ID);
    try {
      ManifestSubmitted fields = decode(record.value(), codec);
      return Results.refuseWhole(
          id(record, fields.getId().isEmpty() ? id : fields.getId()), fields.getAction(), failure);
    } catch (Unreadable _) {
      return refuseUnread(record, failure);
    }
  }

  /** As {@link #refuse}, by the key and the headers alone. */
  static ManifestResult refuseUnread(ConsumerRecord<byte[], byte[]> record, ApiFailure failure) {
    boolean deletes = header(record, SubmissionHeaders.ACTION).equalsIgnoreCase("delete");
    return Results.refuseWhole(
        id(record, header(record, SubmissionHeaders.ID)),
        deletes ? ManifestAction.DELETE : ManifestAction.APPLY,
        failure);
  }

  private static ManifestSubmitted decode(byte[] value, EventCodec codec) {
    try {
      Schema writer = codec.findWriter(value);
      if (OBEYED.contains(writer) && codec.decode(value) instanceof ManifestSubmitted fields) {
        return fields;
      }
      throw new Unreadable(
          ("expected a ManifestSubmitted as defined in schemas/asyncapi.yaml, found a record of the"
                  + " Avro schema %s, which has different fields")
              .formatted(writer.getName()));
    } catch (EventCodec.UnreadableEvent e) {
      throw new Unreadable(e.getMessage());
    }
  }

  /** The key of a record's results. */
  static byte[] resultKey(ConsumerRecord<byte[], byte[]> record) {
    return record.key() == null || new String(record.key(), UTF_8).length() > LONGEST_ID
        ? place(record).getBytes(UTF_8)
        : record.key();
  }

  static String place(ConsumerRecord<?, ?> record) {
    return record.topic() + "-" + record.partition() + "-" + record.offset();
  }

  static String orDefault(String namespace) {
    return namespace.isBlank() ? "default" : namespace;
  }

  private static String id(ConsumerRecord<byte[], byte[]> record, String chosen) {
    String id =
        chosen.isEmpty() || chosen.length() > LONGEST_ID
            ? new String(resultKey(record), UTF_8)
            : chosen;
    return id.isEmpty() ? place(record) : id;
  }

  private static String header(ConsumerRecord<?, ?> record, String name) {
    return Objects.requireNonNullElse(CloudEvents.text(record.headers(), name), "");
  }
}
