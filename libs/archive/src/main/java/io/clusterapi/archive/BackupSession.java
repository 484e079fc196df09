package io.clusterapi.archive;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Owner;
import io.clusterapi.model.move.BackupParticipant;
import io.clusterapi.model.move.DeletedObject;
import io.clusterapi.model.move.MoveEntry;
import io.clusterapi.model.move.MoveItem;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Reads all that the services stored at one moment, one request at a time. They keep working
 * meanwhile (ADR 0061). Call {@link #list}, and then {@link #write}.
 */
public final class BackupSession implements AutoCloseable {
  private static final int AT_ONCE = 2_000;
  private static final Duration KEEP_ALIVE = Duration.ofSeconds(5);

  private final BackupSource plane;
  private final String moment;
  private final CompressedEntries moved = new CompressedEntries();
  private final CompressedEntries copied = new CompressedEntries();
  private final Set<String> namespaces = new TreeSet<>();
  private final Map<String, ObjectNode> declared = new TreeMap<>();
  private final List<String> problems = new ArrayList<>();
  private long keptAt = System.nanoTime();
  private long entries;
  private long objects;
  private long clusters;
  private boolean empty = true;

  /**
   * @param entries the objects, records and operations
   * @param empty whether the plane has only Namespaces, like the target of a restore
   * @param problems the reasons why the backup would be incomplete
   */
  public record Contents(
      long clusters, long objects, long entries, boolean empty, List<String> problems) {}

  /** Has the JSON of a move's plan, which a restore reads. */
  private record Plan(
      Set<String> namespaces,
      Iterable<MoveEntry> moved,
      Iterable<MoveEntry> copied,
      Collection<ObjectNode> namespaceObjects) {}

  public BackupSession(BackupSource plane) {
    this.plane = plane;
    this.moment = plane.services().get(Owner.CLUSTER).openMoment();
  }

  /**
   * @param limit the listing stops early once it has more entries; do not write it then
   */
  public Contents list(long limit) {
    for (Owner owner : plane.services().keySet()) {
      add(service(owner).listAt(moment, "", List.of()));
      for (String namespace : service(owner).namespacesAt(moment)) {
        for (List<String> batch : batches(service(owner).clustersAt(moment, namespace))) {
          if (entries > limit) {
            return contents();
          }
          add(service(owner).listAt(moment, namespace, batch));
        }
      }
    }
    return contents();
  }

  private Contents contents() {
    return new Contents(clusters, objects, entries, empty, List.copyOf(problems));
  }

  public void write(ArchiveWriter writer, OutputStream out, Instant takenAt) throws IOException {
    namespaces.forEach(name -> declared.putIfAbsent(name, ArchiveIndex.namespace(name, null)));
    writer.write(
        out,
        new ArchiveIndex<>(
            UUID.randomUUID().toString(),
            plane.version(),
            plane.identityNamespaces(),
            new Plan(namespaces, moved.entries(), copied.entries(), declared.values()),
            new ArchiveIndex.OfPlane(takenAt.truncatedTo(ChronoUnit.SECONDS), findUncollected())),
        plane.installation().get(),
        () -> Stream.concat(copied.batches().stream(), moved.batches().stream()).iterator(),
        this::read);
  }

  /** Without any cluster, the only batch is empty, which lists the whole namespace. */
  private static List<List<String>> batches(List<BackupParticipant.ClusterSize> sizes) {
    List<List<String>> batches = new ArrayList<>();
    List<String> batch = new ArrayList<>();
    int size = 0;
    for (BackupParticipant.ClusterSize next : sizes) {
      if (!batch.isEmpty() && size + next.entries() > AT_ONCE) {
        batches.add(batch);
        batch = new ArrayList<>();
        size = 0;
      }
      batch.add(next.cluster());
      size += next.entries();
    }
    batches.add(batch);
    return batches;
  }

  private void add(List<MoveEntry> listed) {
    readAll(listed, "Cluster")
        .forEach(cluster ->
            BackupSource.missingProvider(plane.isMissing(), cluster).ifPresent(problems::add));
    readAll(listed, "Namespace")
        .forEach(item -> {
          declared.put(item.entry().name(), declare(item));
          // Nothing could be restored into a namespace that is being deleted.
          if (!item.content().path("metadata").has("deletionTimestamp")) {
            add(item.entry());
          }
        });
    listed.stream().filter(entry -> !entry.isObject("Namespace")).forEach(this::add);
  }

  private void add(MoveEntry entry) {
    // As copies, Secrets give way to the newer ones of a host cluster.
    (entry.namespace().isEmpty() || entry.isObject("Secret") ? copied : moved).add(entry);
    if (!entry.namespace().isEmpty()) {
      namespaces.add(entry.namespace());
    }
    entries++;
    objects += entry.type() == MoveEntry.Type.OBJECT ? 1 : 0;
    clusters += entry.isObject("Cluster") ? 1 : 0;
    empty &= entry.isObject("Namespace");
  }

  /** A Namespace as its user wrote it. An annotation may protect its clusters. */
  private static ObjectNode declare(MoveItem stored) {
    ObjectNode namespace = ArchiveIndex.namespace(stored.entry().name(), stored.content());
    stored.content().at("/metadata/annotations").properties().stream()
        .filter(note -> !note.getKey().startsWith("used-by.capi.clusterapi.io/"))
        .forEach(note ->
            namespace.withObject("/metadata/annotations").set(note.getKey(), note.getValue()));
    return namespace;
  }

  /** The tombstones that were on their way are lost with Kafka, and nobody sends them again. */
  private Map<Owner, List<DeletedObject>> findUncollected() {
    List<DeletedObject> deleted =
        plane.services().keySet().stream()
            .flatMap(owner -> service(owner).deletedAt(moment).stream())
            .toList();
    Map<Owner, List<DeletedObject>> uncollected = new TreeMap<>();
    for (Owner owner : plane.services().keySet()) {
      Set<DeletedObject> found = new LinkedHashSet<>();
      for (int from = 0; from <= deleted.size(); from += AT_ONCE) {
        found.addAll(
            service(owner)
                .uncollectedAt(
                    moment, deleted.subList(from, Math.min(deleted.size(), from + AT_ONCE))));
      }
      uncollected.put(owner, List.copyOf(found));
    }
    return uncollected;
  }

  private Stream<MoveItem> readAll(List<MoveEntry> listed, String kind) {
    return Pages.of(listed.stream().filter(entry -> entry.isObject(kind)).toList()).stream()
        .flatMap(page -> read(page).stream());
  }

  private List<MoveItem> read(List<MoveEntry> page) {
    return service(page.getFirst().service()).readAt(moment, page);
  }

  /** The steps keep the moment alive. */
  private BackupParticipant service(Owner owner) {
    if (System.nanoTime() - keptAt > KEEP_ALIVE.toNanos()) {
      plane.services().get(Owner.CLUSTER).keepMoment(moment);
      keptAt = System.nanoTime();
    }
    return plane.services().get(owner);
  }

  @Override
  public void close() {
    plane.services().get(Owner.CLUSTER).closeMoment(moment);
  }
}
