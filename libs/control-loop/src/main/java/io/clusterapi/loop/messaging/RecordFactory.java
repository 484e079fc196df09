package io.clusterapi.loop.messaging;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import io.clusterapi.events.Act;
import io.clusterapi.events.Meta;
import io.clusterapi.events.ResourceChanged;
import io.clusterapi.loop.persistence.JournalEntry;
import io.clusterapi.loop.persistence.StoredResource;
import io.clusterapi.loop.plan.Published;
import io.clusterapi.loop.plan.RecordMessages;
import io.clusterapi.loop.plan.ServiceDefinition;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.schemas.CloudEvents;
import io.clusterapi.schemas.EventCodec;
import io.clusterapi.schemas.RecordKey;
import io.clusterapi.schemas.Topic;
import io.clusterapi.schemas.Topics;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.avro.specific.SpecificRecord;

/**
 * Turns journal entries into the records they are published as. Pure: the same entry gives the same
 * records.
 */
final class RecordFactory {
  private static final ObjectWriter CONTENTS =
      Mapper.json().writer().with(JsonNodeFeature.WRITE_PROPERTIES_SORTED);
  private static final JsonPointer INFRASTRUCTURE_KIND =
      JsonPointer.compile("/spec/infrastructureRef/kind");
  private static final JsonPointer MACHINE_TEMPLATE_KIND =
      JsonPointer.compile("/spec/machineTemplate/spec/infrastructureRef/kind");

  private static final JsonPointer WORKER_TEMPLATE_KIND =
      JsonPointer.compile("/spec/template/spec/infrastructureRef/kind");

  private final String service;
  private final EventCodec codec;
  private final Map<Class<?>, Published<?>> published = new HashMap<>();

  private record State(Topic topic, SpecificRecord record, int part) {}

  RecordFactory(ServiceDefinition definition, EventCodec codec) {
    this.service = definition.name();
    this.codec = codec;
    definition.published().forEach(row -> published.put(row.type(), row));
  }

  List<Outgoing> records(JournalEntry entry) {
    return switch (entry.change()) {
      // Only a newer build can publish an object of a kind that this one does not know.
      case ADDED, MODIFIED -> entry.isResource() ? state(entry) : List.of();
      case DELETED -> entry.isResource() ? tombstones(entry) : List.of();
      case PUBLISHED -> List.of(observation(entry));
      case RETRACTED -> List.of(outgoing(entry, entry.topic(), entry.key(), null, "tombstone", 0));
      case RECEIVED, REMEMBERED -> List.of();
      case COMMAND ->
          List.of(
              new Outgoing(
                  entry.topic(),
                  entry.key().toString(),
                  entry.payload(),
                  entry.revision(),
                  new CloudEvents(
                      entry.id(),
                      codec.findWriter(entry.payload()).getFullName(),
                      "/capi/" + service,
                      subject(entry.key()),
                      entry.at(),
                      null),
                  Optional.empty(),
                  Optional.empty()));
    };
  }

  /** The bytes of each whole state of an object, by topic. */
  Map<String, Integer> measure(StoredResource resource) {
    Map<String, Integer> sizes = new LinkedHashMap<>();
    states(resource, List.of(), true)
        .forEach(state -> sizes.put(state.topic().name(), encode(state).length));
    return sizes;
  }

  /** The topics on which a service publishes its API objects. */
  static List<String> objectTopics(ServiceDefinition definition) {
    return Stream.concat(
            Stream.of(Topics.RESOURCE_CHANGED),
            definition.published().stream().flatMap(row -> topics(row).stream()))
        .map(Topic::name)
        .toList();
  }

  /**
   * The record that must follow a late one; empty if the late one is right.
   *
   * @param current the stored states, of other keys too
   * @param position of the relay. It lies between the key's past and future revisions
   */
  Optional<Outgoing> correction(
      LateRecords.Late late, List<JournalEntry> current, long position, Instant now) {
    String topic = late.place().topic();
    RecordKey key = late.place().key();
    List<JournalEntry> stored = current.stream().filter(entry -> entry.key().equals(key)).toList();
    Optional<Outgoing> state =
        stored.stream()
            .flatMap(entry -> records(entry).stream())
            .filter(record -> record.topic().equals(topic))
            .findFirst();
    boolean ofNewerBuild =
        stored.stream().anyMatch(entry -> !entry.isResource() && entry.payload() == null);
    if (state.isPresent() || late.tombstone() || ofNewerBuild) {
      return state.filter(record -> record.revision() != late.revision());
    }
    String id = "%s-%d-%s-%s".formatted(service, position, topic, key);
    CloudEvents event =
        new CloudEvents(id, "tombstone", "/capi/" + service, subject(key), now, null);
    // It names no UID, since the object may have moved. Its dependants must then stay.
    return Optional.of(
        new Outgoing(
            topic, key.toString(), null, position, event, Optional.empty(), Optional.empty()));
  }

  /**
   * The tombstones of an earlier removal. If its key is in use again, only the deletion of another
   * UID is repeated, for the sake of its dependants, and the present state follows at once.
   *
   * @param removal as {@code RepublishRows} reads it
   * @param current the stored states, of other keys too
   */
  List<Outgoing> repeatRemoval(JournalEntry removal, List<JournalEntry> current) {
    Optional<String> uid = Optional.of(removal.id()).filter(id -> !id.isEmpty());
    Optional<JournalEntry> successor =
        current.stream()
            .filter(one -> one.key().equals(removal.key()) && one.topic().equals(removal.topic()))
            .findFirst();
    if (successor
        .filter(
            one -> uid.isEmpty() || !one.isResource() || one.resource().uid().equals(removal.id()))
        .isPresent()) {
      return List.of();
    }
    List<Outgoing> records = new ArrayList<>();
    for (String topic :
        removal.topic().isEmpty() ? topicsOfKind(removal.key().kind()) : List.of(removal.topic())) {
      // A change of the key shares its revision with a state, whose id has a low number.
      int part = uid.isEmpty() && removal.topic().isEmpty() ? 9 : records.size();
      CloudEvents event = outgoing(removal, topic, removal.key(), null, "tombstone", part).event();
      records.add(
          new Outgoing(
              topic,
              removal.key().toString(),
              null,
              removal.revision(),
              event,
              Optional.empty(),
              uid));
    }
    successor.ifPresent(entry -> records.addAll(records(entry)));
    return Collections.unmodifiableList(records);
  }

  private List<String> topicsOfKind(String kind) {
    Published<?> row =
        published.values().stream()
            .filter(one -> Kinds.of(one.type()).kind().equals(kind))
            .findFirst()
            .orElse(null);
    return topics(row).stream().map(Topic::name).toList();
  }

  private List<Outgoing> state(JournalEntry entry) {
    StoredResource resource = entry.resource();
    Published<?> row = published.get(resource.kind().type());
    List<Outgoing> records = new ArrayList<>();
    if (entry.formerCluster() != null) {
      // It joined a cluster, and its key changed: a tombstone ends the state under the old key.
      RecordKey old =
          new RecordKey(
              resource.namespace(), entry.formerCluster(), resource.kind().kind(), resource.name());
      topics(row)
          .forEach(topic -> records.add(outgoing(entry, topic.name(), old, null, "tombstone", 9)));
    }
    // An earlier release may have left out the record that announced the deletion.
    boolean declared =
        (entry.aspects() & JournalEntry.DESIRED) != 0 || isLargeAndDeleting(resource);
    states(resource, Metas.acts(entry.acts()), declared)
        .forEach(state -> records.add(send(entry, state)));
    return records;
  }

  private static boolean isLargeAndDeleting(StoredResource resource) {
    JsonNode object = resource.object();
    return object.path("metadata").hasNonNull("deletionTimestamp") && RecordSizes.isLarge(object);
  }

  private List<State> states(StoredResource resource, List<Act> acts, boolean declared) {
    Published<?> row = published.get(resource.kind().type());
    Meta meta = Metas.of(resource);
    if (row == null) {
      ResourceChanged changed =
          ResourceChanged.newBuilder()
              .setMeta(meta)
              .setActs(acts)
              .setDigest(digest(resource))
              .setType(resource.object().path("type").asText(""))
              .build();
      return List.of(new State(Topics.RESOURCE_CHANGED, changed, 0));
    }
    List<State> states = new ArrayList<>();
    if (declared) {
      states.add(new State(row.desiredTopic(), map(row, row.desired(), resource, meta, acts), 0));
    }
    // The observed state has labels and deletion too, so it follows every change.
    if (row.observedTopic() != null && resource.object().has("status")) {
      states.add(new State(row.observedTopic(), map(row, row.observed(), resource, meta, acts), 1));
    }
    return Collections.unmodifiableList(states);
  }

  private List<Outgoing> tombstones(JournalEntry entry) {
    Published<?> row = published.get(entry.resource().kind().type());
    RecordKey key = key(entry.resource());
    List<Outgoing> records = new ArrayList<>();
    int n = 0;
    for (Topic topic : topics(row)) {
      records.add(outgoing(entry, topic.name(), key, null, "tombstone", n++));
    }
    return records;
  }

  private Outgoing observation(JournalEntry entry) {
    byte[] state = codec.withResourceVersion(entry.payload(), entry.revision());
    return outgoing(
        entry, entry.topic(), entry.key(), state, codec.findWriter(state).getFullName(), 0);
  }

  private static List<Topic> topics(Published<?> row) {
    if (row == null) {
      return List.of(Topics.RESOURCE_CHANGED);
    }
    return row.observedTopic() == null
        ? List.of(row.desiredTopic())
        : List.of(row.desiredTopic(), row.observedTopic());
  }

  private static <T extends HasMetadata> SpecificRecord map(
      Published<T> row,
      Published.Mapping<?> mapping,
      StoredResource resource,
      Meta meta,
      List<Act> acts) {
    @SuppressWarnings("unchecked")
    Published.Mapping<T> typed = (Published.Mapping<T>) mapping;
    return typed.map(Mapper.fromTree(resource.object(), row.type()), meta, acts);
  }

  private Outgoing send(JournalEntry entry, State state) {
    return outgoing(
        entry,
        state.topic().name(),
        key(entry.resource()),
        RecordShortening.fit(encode(state), codec),
        state.record().getSchema().getFullName(),
        state.part());
  }

  private byte[] encode(State state) {
    return codec.encode(RecordMessages.redact(state.record()));
  }

  private Outgoing outgoing(
      JournalEntry entry, String topic, RecordKey key, byte[] value, String type, int part) {
    return new Outgoing(
        topic,
        key.toString(),
        value,
        entry.revision(),
        new CloudEvents(
            service + "-" + entry.revision() + "-" + part,
            type,
            "/capi/" + service,
            subject(key),
            entry.at(),
            null),
        infrastructure(entry),
        entry.isDeletion() ? Optional.of(entry.resource().uid()) : Optional.empty());
  }

  // Clusters and Machines name a kind. Control planes and MachineDeployments name its template.
  private static Optional<String> infrastructure(JournalEntry entry) {
    if (!entry.isResource()) {
      return Optional.empty();
    }
    var object = entry.resource().object();
    String template =
        object
            .at(
                entry.resource().kind().kind().equals("MachineDeployment")
                    ? WORKER_TEMPLATE_KIND
                    : MACHINE_TEMPLATE_KIND)
            .asText();
    return Optional.of(
            template.isEmpty()
                ? object.at(INFRASTRUCTURE_KIND).asText()
                : template.replaceFirst("Template$", ""))
        .filter(kind -> !kind.isEmpty());
  }

  private static RecordKey key(StoredResource resource) {
    return new RecordKey(
        resource.namespace(), resource.cluster(), resource.kind().kind(), resource.name());
  }

  private static String subject(RecordKey key) {
    return key.kind() + "/" + key.namespace() + "/" + key.name();
  }

  /**
   * Tells whether contents changed without revealing them. The UID is part of the digest, so that
   * nobody finds a short secret by trying. Fields are sorted: a decrypted Secret has its {@code
   * data} last, wherever it was before.
   */
  private static String digest(StoredResource resource) {
    try {
      MessageDigest sha = MessageDigest.getInstance("SHA-256");
      sha.update(resource.uid().getBytes(StandardCharsets.UTF_8));
      sha.update(CONTENTS.writeValueAsBytes(resource.object().deepCopy().without("metadata")));
      return HexFormat.of().formatHex(sha.digest());
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JDK has SHA-256", e);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("cannot serialize a JSON tree", e);
    }
  }
}
