package io.clusterapi.clusterctl.move;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.model.Owner;
import io.clusterapi.model.move.BackupParticipant;
import io.clusterapi.model.move.DeletedObject;
import io.clusterapi.model.move.MoveEntry;
import io.clusterapi.model.move.MoveItem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes all that the services stored at one moment into an archive. They go on working meanwhile
 * (ADR 0061).
 */
public final class PlaneBackup implements Store {
  private static final int DELETIONS_AT_ONCE = 2_000;

  private final Plane plane;
  private final String moment;

  private PlaneBackup(Plane plane) {
    this.plane = plane;
    this.moment = plane.backups(Owner.CLUSTER).openMoment();
  }

  /** Writes a new file, and returns a line for the user. */
  public static String write(Plane plane, Path file, String passphrase, Instant now) {
    if (Files.exists(file)) {
      throw new Failure(file + " exists. A backup never replaces a file.", "Name a new one.");
    }
    PlaneBackup backup = new PlaneBackup(plane);
    try {
      MovePlan plan = backup.plan();
      Archive.OfPlane whole =
          new Archive.OfPlane(now.truncatedTo(ChronoUnit.SECONDS), backup.findUncollected());
      Archive.writeFile(
          file,
          passphrase,
          backup,
          new Archive.Index(
              UUID.randomUUID().toString(),
              plane.version(),
              plane.identityNamespaces(),
              plan,
              whole));
      return "Wrote %s to %s.".formatted(amount(plan), file);
    } catch (Refusal refusal) {
      throw refusal.reworded("The backup cannot be taken:", "No file was written.");
    } finally {
      plane.backups(Owner.CLUSTER).closeMoment(backup.moment);
    }
  }

  static String amount(MovePlan plan) {
    return new MovePlan(plan.namespaces(), plan.all(), List.of(), List.of()).amount();
  }

  static boolean isObject(MoveEntry entry, String kind) {
    return entry.type() == MoveEntry.Type.OBJECT && entry.kind().equals(kind);
  }

  private MovePlan plan() {
    Set<String> namespaces = new TreeSet<>();
    List<MoveEntry> entries = new ArrayList<>();
    for (Owner owner : plane.owners()) {
      entries.addAll(service(owner).listAt(moment, ""));
      service(owner)
          .namespacesAt(moment)
          .forEach(namespace -> entries.addAll(service(owner).listAt(moment, namespace)));
    }
    entries.forEach(entry -> namespaces.add(entry.namespace()));
    namespaces.remove("");
    Refusal.ifAny(
        readAll(entries, "Cluster")
            .flatMap(cluster -> Departure.missingProvider(plane, cluster).stream())
            .toList());

    Map<String, ObjectNode> declared = new TreeMap<>();
    namespaces.forEach(name -> declared.put(name, MovePlan.namespace(name, null)));
    readAll(entries, "Namespace")
        .forEach(
            item -> {
              declared.put(item.entry().name(), declare(item));
              if (item.content().path("metadata").has("deletionTimestamp")) {
                // Nothing could be restored into it.
                entries.remove(item.entry());
              }
            });
    // As copies, Secrets give way to the newer ones of a host cluster.
    Map<Boolean, List<MoveEntry>> copied =
        entries.stream()
            .collect(
                Collectors.partitioningBy(
                    entry -> entry.namespace().isEmpty() || isObject(entry, "Secret")));
    return new MovePlan(
        List.copyOf(namespaces),
        copied.get(false),
        copied.get(true),
        List.copyOf(declared.values()));
  }

  /** A Namespace as its user wrote it. An annotation may protect its clusters. */
  private static ObjectNode declare(MoveItem stored) {
    ObjectNode namespace = MovePlan.namespace(stored.entry().name(), stored.content());
    stored.content().at("/metadata/annotations").properties().stream()
        .filter(note -> !note.getKey().startsWith("used-by.capi.clusterapi.io/"))
        .forEach(
            note ->
                namespace.withObject("/metadata/annotations").set(note.getKey(), note.getValue()));
    return namespace;
  }

  /** The tombstones that were on their way are lost with Kafka, and nobody sends them again. */
  private Map<Owner, List<DeletedObject>> findUncollected() {
    List<DeletedObject> deleted =
        plane.owners().stream()
            .flatMap(owner -> service(owner).deletedAt(moment).stream())
            .toList();
    Map<Owner, List<DeletedObject>> uncollected = new TreeMap<>();
    for (Owner owner : plane.owners()) {
      Set<DeletedObject> found = new LinkedHashSet<>();
      for (int from = 0; from <= deleted.size(); from += DELETIONS_AT_ONCE) {
        found.addAll(
            service(owner)
                .uncollectedAt(
                    moment,
                    deleted.subList(from, Math.min(deleted.size(), from + DELETIONS_AT_ONCE))));
      }
      uncollected.put(owner, List.copyOf(found));
    }
    return uncollected;
  }

  private Stream<MoveItem> readAll(List<MoveEntry> entries, String kind) {
    return Pages.of(entries.stream().filter(entry -> isObject(entry, kind)).toList()).stream()
        .flatMap(page -> read(page).stream());
  }

  /** Each step keeps the moment alive. */
  private BackupParticipant service(Owner owner) {
    plane.backups(Owner.CLUSTER).keepMoment(moment);
    return plane.backups(owner);
  }

  @Override
  public List<MoveItem> read(List<MoveEntry> page) {
    return service(page.get(0).service()).readAt(moment, page);
  }

  @Override
  public String id() {
    return plane.id();
  }

  @Override
  public String name() {
    return plane.name();
  }

  @Override
  public String version() {
    return plane.version();
  }

  @Override
  public Map<Owner, String> identityNamespaces() {
    return plane.identityNamespaces();
  }
}
