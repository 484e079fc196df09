package io.clusterapi.clusterctl.move;

import static io.clusterapi.model.move.MovingObjects.key;
import static io.clusterapi.model.move.MovingObjects.kind;
import static io.clusterapi.model.move.MovingObjects.name;
import static io.clusterapi.model.move.MovingObjects.namespace;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.manifest.Limits;
import io.clusterapi.model.manifest.ManifestInvalid;
import io.clusterapi.model.manifest.ManifestObject;
import io.clusterapi.model.manifest.Manifests;
import io.clusterapi.model.move.Move;
import io.clusterapi.model.move.MovingObjects;
import io.clusterapi.text.TextFiles;
import java.io.CharConversionException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** A folder in the format of upstream's {@code move --to-directory}: one file for each object. */
final class UpstreamFolder extends Upstream {
  private static final int MOST_FILES = 100_000;
  private static final long MOST_BYTES = 256L << 20;

  private final Path folder;
  private List<ObjectNode> objects;

  UpstreamFolder(Path folder) {
    this.folder = folder;
  }

  @Override
  String id() {
    return folder.toString();
  }

  @Override
  public List<ObjectNode> read(List<String> namespaces) {
    if (objects == null) {
      Map<String, ObjectNode> found = new LinkedHashMap<>();
      for (Path file : files()) {
        for (ObjectNode object : readFile(file)) {
          if (found.put(object.path("apiVersion").asText() + " " + key(object), object) != null) {
            throw new Failure(
                "%s has a second %s.".formatted(file, key(object)),
                "Specify a directory that contains only one backup.");
          }
        }
      }
      objects = List.copyOf(found.values());
    }
    return objects;
  }

  private List<Path> files() {
    try (Stream<Path> listed = Files.list(folder)) {
      List<Path> files =
          listed.filter(Files::isRegularFile).limit(MOST_FILES + 1).sorted().toList();
      if (files.size() > MOST_FILES
          || files.stream().mapToLong(file -> file.toFile().length()).sum() > MOST_BYTES) {
        throw new Failure(
            "%s has more than %d files or %d MiB.".formatted(folder, MOST_FILES, MOST_BYTES >> 20),
            "Export each namespace to a separate directory.");
      }
      return files;
    } catch (IOException _) {
      throw new Failure(folder + " cannot be read.", "Check its permissions.");
    }
  }

  /** The message leaves out the parser's words, which may quote a secret. */
  private static List<ObjectNode> readFile(Path file) {
    try {
      return Manifests.read(TextFiles.read(file), Limits.DEFAULT).stream()
          .map(ManifestObject::tree)
          .map(Imported::toStorage)
          .toList();
    } catch (CharConversionException e) {
      throw new Failure("Cannot read %s: %s.".formatted(file, e.getMessage()), "");
    } catch (IOException | ManifestInvalid _) {
      throw new Failure(
          file + " cannot be read as a Kubernetes object.",
          "Specify a directory written by upstream's clusterctl move --to-directory. For one"
              + " written by this clusterctl, use --from-directory.");
    }
  }

  /** {@link #read} has all namespaces. */
  @Override
  public Optional<ObjectNode> findSecret(String namespace, String name) {
    return Optional.empty();
  }

  /** Nothing acts on a folder, so it is never paused, resumed or emptied by a take-over. */
  @Override
  Map<String, Mark> marks() {
    return Map.of();
  }

  @Override
  Selection pause(List<String> clusters, Move move, Plane plane) {
    return Selection.read(this, clusters);
  }

  @Override
  void requireUnchanged(List<String> clusters, Selection paused) {}

  @Override
  void resume(Collection<String> clusters) {}

  @Override
  void remove(Collection<String> clusters) {}

  /** Upstream pauses every Cluster and every class before it writes the folder. */
  @Override
  void resumeCopies(MovingObjects copies) {
    copies.ofKind("Cluster").forEach(cluster -> cluster.withObject("/spec").remove("paused"));
    copies
        .ofKind("ClusterClass")
        .forEach(
            type -> type.withObject("/metadata/annotations").remove("cluster.x-k8s.io/paused"));
  }

  @Override
  void requireRoom(MovingObjects exported) {
    if (!files().isEmpty()) {
      throw new Failure(
          folder + " is not empty. Its files may be the only copy of other clusters.",
          "Specify an empty directory.");
    }
  }

  /** The Clusters come last: without them, upstream restores nothing that acts. */
  @Override
  void create(MovingObjects exported, MovePlan plan, Move move, Plane plane) {
    try {
      for (ObjectNode object :
          exported.all().stream().sorted(Comparator.comparing(Selection::isCluster)).toList()) {
        if (Selection.isCluster(object)) {
          object.withObject("/spec").put("paused", true);
        }
        write(
            folder.resolve(
                String.join("_", kind(object), namespace(object), name(object)) + ".yaml"),
            object);
      }
      try (FileChannel entries = FileChannel.open(folder)) {
        entries.force(true);
      }
    } catch (IOException e) {
      Refusal.ifAny(
          List.of(
              "%s cannot be written: %s.\nSpecify a writable directory with enough free space."
                  .formatted(folder, e.getMessage())));
    }
  }

  private static void write(Path file, ObjectNode object) throws IOException {
    Files.createFile(
        file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    Files.write(file, Mapper.toBytes(object), StandardOpenOption.WRITE, StandardOpenOption.SYNC);
  }

  /** The folder was empty when the move began. */
  @Override
  void clear() {
    try {
      for (Path file : files()) {
        if (file.getFileName().toString().matches("[A-Za-z]+_[^_]*_.+\\.yaml")) {
          Files.delete(file);
        }
      }
    } catch (IOException e) {
      throw new Failure(
          folder + " cannot be emptied: " + e.getMessage() + ".", "Check its permissions.");
    }
  }

  @Override
  List<String> advise(boolean left) {
    return left
        ? List.of(
            "Upstream's clusterctl move --to-directory leaves the original clusters unpaused."
                + " If the upstream management cluster is still running, pause the clusters there now, and"
                + " never delete them there.")
        : List.of(
            "These clusters are unmanaged until upstream's clusterctl runs move --from-directory "
                + folder
                + ".",
            "The directory contains the clusters' credentials in unencrypted form.");
  }
}
