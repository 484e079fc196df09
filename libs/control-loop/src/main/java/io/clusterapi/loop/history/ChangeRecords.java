package io.clusterapi.loop.history;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.events.Act;
import io.clusterapi.events.ChangeType;
import io.clusterapi.events.ObjectChanged;
import io.clusterapi.loop.persistence.JournalEntry;
import io.clusterapi.loop.persistence.MoveReason;
import io.clusterapi.loop.persistence.StoredResource;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.redaction.FieldRedaction;
import io.clusterapi.planning.Note;
import io.clusterapi.schemas.RecordKey;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Makes the history's records from journal entries. */
public final class ChangeRecords {
  /** Of a larger object, the history keeps only the metadata and, if it fits, the status. */
  static final int MAX_OBJECT_BYTES = 256 << 10;

  private static final int MAX_ACTS = 16;
  private static final int MAX_TEXT = 1_000;

  /** A record with its key. */
  public record Keyed(RecordKey key, ObjectChanged change) {}

  private final String service;

  public ChangeRecords(String service) {
    this.service = service;
  }

  /** Whether a request to the API made this change of a cluster's object. */
  public static boolean isRequest(JournalEntry entry) {
    return entry.isResource() && hasHistory(entry.resource()) && findRequest(entry).isPresent();
  }

  /** Secrets and ConfigMaps never have a history, even if a label names their cluster. */
  private static boolean hasHistory(StoredResource resource) {
    return !resource.kind().ofKubernetes();
  }

  /** The records of an entry; none unless it concerns the object of a cluster. */
  public List<Keyed> of(JournalEntry entry) {
    StoredResource resource = entry.resource();
    if (resource == null) {
      return List.of();
    }
    if (resource.kind().kind().equals("Namespace") && entry.isDeletion()) {
      ObjectChanged.Builder end =
          newRecord(resource, entry.at(), ChangeType.DELETED, "{}")
              .setNamespace(resource.name())
              .setResourceVersion(entry.revision());
      return List.of(withKey(resource, end.build()));
    }
    String former = entry.formerCluster() == null ? "" : entry.formerCluster();
    if (!hasHistory(resource) || (resource.cluster().isEmpty() && former.isEmpty())) {
      return List.of();
    }
    ObjectNode object = resource.object();
    ObjectNode redacted = FieldRedaction.redact(object);
    ObjectChanged.Builder change =
        newRecord(resource, entry.at(), typeOf(entry), toText(redacted))
            .setResourceVersion(entry.revision())
            .setActs(
                entry.acts().stream()
                    .limit(MAX_ACTS)
                    .map(act -> new Act(act.reason(), shorten(act.message()), act.condition()))
                    .toList());
    findRequest(entry)
        .ifPresent(by -> change.setUser(shorten(by.user())).setManager(shorten(by.manager())));
    if (entry.previous() != null && (entry.aspects() & JournalEntry.DESIRED) != 0) {
      change.setHiddenChanges(
          HiddenChanges.find(entry.previous().object(), object, redacted).stream()
              .map(ChangeRecords::shorten)
              .toList());
    }
    List<Keyed> records = new ArrayList<>();
    if (!resource.cluster().isEmpty()) {
      records.add(withKey(resource, change.build()));
    }
    if (!former.isEmpty()) {
      records.add(withKey(resource, change.setCluster(former).setType(ChangeType.LEFT).build()));
    }
    return Collections.unmodifiableList(records);
  }

  /** The record of an object that is older than the history. */
  public Optional<Keyed> ofExisting(StoredResource resource, Instant now) {
    if (!hasHistory(resource) || resource.cluster().isEmpty()) {
      return Optional.empty();
    }
    String object = toText(FieldRedaction.redact(resource.object()));
    return Optional.of(
        withKey(resource, newRecord(resource, now, ChangeType.FOUND, object).build()));
  }

  private ObjectChanged.Builder newRecord(
      StoredResource resource, Instant at, ChangeType type, String object) {
    return ObjectChanged.newBuilder()
        .setAt(at)
        .setType(type)
        .setNamespace(resource.namespace())
        .setCluster(resource.cluster())
        .setUid(resource.uid())
        .setResourceVersion(resource.revision())
        .setService(service)
        .setObject(object);
  }

  private static Keyed withKey(StoredResource resource, ObjectChanged change) {
    return new Keyed(
        new RecordKey(
            change.getNamespace(), change.getCluster(), resource.kind().kind(), resource.name()),
        change);
  }

  private static ChangeType typeOf(JournalEntry entry) {
    return switch (entry.change()) {
      case ADDED ->
          entry.acts().stream().anyMatch(act -> act.reason().equals(MoveReason.MovedIn.name()))
              ? ChangeType.FOUND
              : ChangeType.CREATED;
      case DELETED -> entry.isDeletion() ? ChangeType.DELETED : ChangeType.LEFT;
      default -> ChangeType.CHANGED;
    };
  }

  private static Optional<Note.Author> findRequest(JournalEntry entry) {
    return entry.acts().stream().map(JournalEntry.Act::author).filter(Objects::nonNull).findFirst();
  }

  /** Writes a redacted object, and removes parts from it until it fits. */
  private static String toText(ObjectNode redacted) {
    byte[] text = Mapper.toBytes(redacted);
    if (text.length > MAX_OBJECT_BYTES) {
      text = Mapper.toBytes(redacted.without("spec"));
    }
    if (text.length > MAX_OBJECT_BYTES) {
      ((ObjectNode) redacted.get("metadata")).retain("name", "namespace", "uid", "generation");
      text = Mapper.toBytes(redacted.without("status"));
    }
    return new String(text, StandardCharsets.UTF_8);
  }

  /** Cuts a text that is too long for the timeline. */
  public static String shorten(String text) {
    if (text.length() <= MAX_TEXT) {
      return text;
    }
    int end = Character.isHighSurrogate(text.charAt(MAX_TEXT - 1)) ? MAX_TEXT - 1 : MAX_TEXT;
    return text.substring(0, end) + "...";
  }
}
