package io.clusterapi.local.bootstrap;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.embedded.StartException;
import io.clusterapi.local.StackRecords;
import io.clusterapi.local.StateFolder;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The files of one cluster's bootstrap: its progress, the temporary plane and the kubeconfig. */
public record BootstrapFolder(Path root) {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String PARENT = "bootstrap";

  public static BootstrapFolder of(StateFolder state, String namespace, String name) {
    return new BootstrapFolder(state.root().resolve(PARENT).resolve(namespace + "." + name));
  }

  /** The folders of all bootstraps, finished or not. */
  public static List<BootstrapFolder> all(StateFolder state) {
    File[] folders = state.root().resolve(PARENT).toFile().listFiles(File::isDirectory);
    return folders == null
        ? List.of()
        : Stream.of(folders).map(folder -> new BootstrapFolder(folder.toPath())).toList();
  }

  /** The state of the temporary plane. */
  public StateFolder plane() {
    return new StateFolder(root.resolve("plane"));
  }

  /** The administrator's kubeconfig of the new cluster. */
  public Path kubeconfig() {
    return root.resolve("kubeconfig");
  }

  /** The images that nodes in containers import when they boot. Later workers need them too. */
  public Path images() {
    return root.resolve("images");
  }

  /**
   * Runs the build to write {@link #images()}, unless that folder exists. The folder appears
   * atomically.
   */
  void writeImages(Consumer<Path> build) {
    if (Files.exists(images())) {
      return;
    }
    Path draft = root.resolve("images.draft");
    delete(draft);
    try {
      Files.createDirectories(draft);
      build.accept(draft);
      delete(draft.resolve("cache"));
      Files.move(draft, images());
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot write " + images(), e);
    }
  }

  StackRecords.Lock lock() {
    try {
      return new StackRecords(new StateFolder(root)).lock();
    } catch (StartException _) {
      throw new Failure(
          "Another bootstrap of this cluster is running.",
          "Wait for the other bootstrap command to finish, or stop it.");
    }
  }

  Optional<Progress> read() {
    try {
      return Files.exists(progress())
          ? Optional.of(JSON.readValue(progress().toFile(), Progress.class))
          : Optional.empty();
    } catch (IOException _) {
      throw new Failure(
          "Cannot read " + progress() + ".",
          "Restore the bootstrap's progress file, because it records which management plane owns the cluster.");
    }
  }

  void write(Progress progress) {
    writeDurably(progress(), JSON.valueToTree(progress).toPrettyString());
  }

  void writeKubeconfig(String text) {
    writeDurably(kubeconfig(), text);
  }

  /** After a power cut, an older step would create a moved cluster a second time. */
  private void writeDurably(Path file, String text) {
    StateFolder.writePrivately(file, text);
    for (Path written : List.of(file, root)) {
      try (FileChannel channel = FileChannel.open(written)) {
        channel.force(true);
      } catch (IOException e) {
        throw new UncheckedIOException("Cannot write " + file, e);
      }
    }
  }

  /** Renames it first, so that an interruption leaves no half plane to start from. */
  void deletePlane() {
    Path removed = root.resolve("removed");
    delete(removed);
    try {
      if (Files.exists(plane().root())) {
        Files.move(plane().root(), removed);
      }
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot remove " + plane().root(), e);
    }
    delete(removed);
  }

  void deleteAll() {
    deletePlane();
    delete(root);
  }

  private static void delete(Path folder) {
    if (Files.notExists(folder)) {
      return;
    }
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot remove " + folder, e);
    }
  }

  private Path progress() {
    return root.resolve("progress.json");
  }
}
