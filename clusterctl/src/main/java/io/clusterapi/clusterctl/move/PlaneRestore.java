package io.clusterapi.clusterctl.move;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.archive.ArchiveIndex;
import io.clusterapi.archive.Pages;
import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.model.Owner;
import io.clusterapi.model.move.ClusterName;
import io.clusterapi.model.move.Difference;
import io.clusterapi.model.move.HeldCluster;
import io.clusterapi.model.move.Move;
import io.clusterapi.model.move.MoveEntry;
import io.clusterapi.model.move.MoveItem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Restores a backup as a move from its archive, and compares the clusters with the clouds before
 * the fence falls. The move has the backup's id, so each run finds how far the last one came.
 */
public final class PlaneRestore {
  private static final String START_EMPTY =
      "Restore onto a management plane with an empty database and an empty Kafka.";

  private final Archive archive;
  private final ArchiveIndex.OfPlane backup;
  private final Consumer<String> out;

  /** Opens a backup and checks every part of it. */
  public PlaneRestore(Path file, String passphrase, Consumer<String> out) {
    if (!Files.isRegularFile(file)) {
      throw new Failure(
          "There is no file " + file + ".", "Specify a file written by clusterctl backup.");
    }
    this.archive = Archive.openFile(file, passphrase);
    this.backup =
        archive
            .backup()
            .orElseThrow(() ->
                new Failure(
                    file + " was written by clusterctl move.",
                    "Use clusterctl move --from-directory."));
    this.out = out;
    out.accept(
        "The backup of %s is intact: %s"
            .formatted(backup.takenAt(), PlaneBackup.amount(archive.plan())));
  }

  /**
   * @param declare gives the target a Namespace with its labels and annotations
   */
  public void restore(Plane target, Consumer<ObjectNode> declare) {
    Move move = target.find(archive.id()).orElseGet(() -> begin(target, declare));
    if (move.ended() && !move.givesUp()) {
      out.accept("This backup has already been restored.");
    }
    try {
      if (!move.phase().decided()) {
        copy(target, move);
        compare(target, move);
        move = target.advance(move, Move.Phase.COMMITTED);
      }
      if (!move.givesUp()) {
        if (!move.ended()) {
          start(target, move);
        }
        nameHiddenSources(target);
        new YoungerHosts(target, archive.name(), out).adopt();
        return;
      }
    } catch (Failure failure) {
      String next = "The restore has not finished. Run the same command again to resume.";
      throw failure instanceof Refusal refusal
          ? refusal.reworded("The restore cannot continue:", next)
          : new Failure(failure.getMessage(), next);
    }
    throw new Failure("Somebody has aborted this restore.", START_EMPTY);
  }

  /**
   * Copies and compares, and leaves the move undecided. No service then plans or writes anything.
   *
   * @return whether any cluster differs from its cloud resources
   */
  public boolean drill(Plane target, Consumer<ObjectNode> declare) {
    Move move = target.find(archive.id()).orElseGet(() -> begin(target, declare));
    if (move.phase().decided()) {
      throw new Failure(
          ("This backup cannot be used for a recovery drill on %s, because a restore of the same"
                  + " backup was already completed or aborted there.")
              .formatted(target.name()),
          START_EMPTY);
    }
    copy(target, move);
    out.accept("Comparing the objects with the cloud resources");
    Map<ClusterName, Set<Difference>> found = PlaneComparison.run(target, _ -> true, out);
    found.forEach((cluster, differences) -> {
      out.accept("Differs: " + cluster);
      HeldClusters.describe(differences).forEach(reason -> out.accept("  " + reason));
    });
    if (found.isEmpty()) {
      out.accept("All clusters match their cloud resources.");
    }
    out.accept(
        "The drill changed no cluster or cloud resource, and this management plane reconciles nothing.");
    out.accept(
        "This management plane now contains the clusters' credentials, so remove the management"
            + " plane when you have finished the drill.");
    return !found.isEmpty();
  }

  private Move begin(Plane target, Consumer<ObjectNode> declare) {
    requireEmpty(target);
    try {
      Arrival.checked(archive, target, archive.plan()).notesWithoutNamespaces().forEach(out);
    } catch (Refusal refusal) {
      throw refusal.reworded("The backup cannot be restored:", "Nothing was changed.");
    }
    archive.plan().namespaceObjects().forEach(declare);
    // The empty namespace has the cluster-scoped objects. An identity must not miss its users.
    List<String> fenced =
        Stream.concat(Stream.of(""), archive.plan().namespaces().stream()).toList();
    return new Move(
        archive.id(),
        Move.Side.TARGET,
        Move.BACKUP,
        archive.name(),
        fenced,
        Move.Phase.HELD,
        false);
  }

  private void requireEmpty(Plane target) {
    target
        .open()
        .ifPresent(open -> {
          throw new Failure(
              "%s has not finished %s.".formatted(target.name(), open.title()),
              "Run that command again.");
        });
    target.entries().stream()
        .filter(entry -> !entry.isObject("Namespace"))
        .min(Comparator.comparing(entry -> !MovePlan.isCluster(entry)))
        .ifPresent(entry -> {
          throw new Failure(
              "%s is not empty: it has %s.".formatted(target.name(), entry.key()), START_EMPTY);
        });
    for (Owner owner : target.owners()) {
      if (target.await(
          owner, "read Kafka", service -> service.hasRecords(archive.plan().namespaces()))) {
        throw new Failure(
            "The Kafka topics of %s are not empty: they contain records for namespaces that are in the backup."
                .formatted(target.name()),
            START_EMPTY);
      }
    }
  }

  private void copy(Plane target, Move move) {
    out.accept("Copying the objects");
    target.hold(move);
    Arrival.checked(archive, target, archive.plan()).copy(move);
  }

  private void compare(Plane target, Move move) {
    out.accept("Comparing the objects with the cloud resources");
    List<HeldCluster> held = new ArrayList<>();
    PlaneComparison.run(target, _ -> true, out)
        .forEach((cluster, differences) ->
            held.add(new HeldCluster(cluster, HeldClusters.describe(differences))));
    target.owners().forEach(owner -> target.backups(owner).keepHeld(move.id(), held));
  }

  private void start(Plane target, Move move) {
    out.accept("Starting reconciliation of the clusters");
    for (Owner owner : target.owners()) {
      target.backups(owner).collect(move.id(), backup.uncollected().getOrDefault(owner, List.of()));
    }
    target.finish(move, List::of);
    out.accept(
        "Restored. "
            + target.name()
            + " manages the clusters, except for any that are held (not reconciled).");
  }

  /** In a host cluster, the services store the restored Secrets, and kubectl does not show them. */
  private void nameHiddenSources(Plane target) {
    Set<String> stored = target.entries().stream().map(MoveEntry::key).collect(Collectors.toSet());
    List<MoveEntry> sources =
        Stream.concat(archive.plan().moved().stream(), archive.plan().copied().stream())
            .filter(entry -> Arrival.mayBeInHost(entry) && stored.contains(entry.key()))
            .toList();
    List<MoveEntry> ofUsers =
        Pages.of(sources).stream()
            .flatMap(page -> archive.read(page).stream())
            .filter(item ->
                item.content().at("/metadata/annotations").has(Arrival.COPY_OF)
                    || item.content().at("/metadata/ownerReferences").isEmpty())
            .map(MoveItem::entry)
            .toList();
    Set<MoveEntry> shown = target.hostObjectsNamedLike(ofUsers).keySet();
    if (shown.size() < ofUsers.size()) {
      out.accept(
          "These objects were restored to the management plane's database, but are missing from"
              + " the Kubernetes cluster that runs the management plane.");
      out.accept(
          "Create the following objects again in the Kubernetes cluster, so that you can read and change them:");
      ofUsers.stream()
          .filter(entry -> !shown.contains(entry))
          .forEach(entry -> out.accept("  " + entry.key()));
    }
  }

  /** Creates a Namespace, or adds the labels and annotations that the existing one lacks. */
  public static void declare(ApiClient api, ObjectNode namespace) {
    String name = namespace.at("/metadata/name").asText();
    Optional<ObjectNode> existing = api.get("v1", "Namespace", "", name);
    if (existing.isEmpty()) {
      api.create(namespace);
      return;
    }
    ObjectNode patch = namespace.objectNode();
    for (String path : List.of("/metadata/labels", "/metadata/annotations")) {
      namespace.at(path).properties().stream()
          .filter(one -> !existing.get().at(path).has(one.getKey()))
          .forEach(one -> patch.withObject(path).set(one.getKey(), one.getValue()));
    }
    if (!patch.isEmpty()) {
      api.patch("v1", "Namespace", "", name, patch);
    }
  }
}
