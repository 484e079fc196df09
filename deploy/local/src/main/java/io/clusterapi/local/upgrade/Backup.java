package io.clusterapi.local.upgrade;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.clusterctl.install.DataFormat;
import io.clusterapi.clusterctl.install.Text;
import io.clusterapi.failure.PlainWords;
import io.clusterapi.local.Component;
import io.clusterapi.local.StateFolder;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The data of Kafka and PostgreSQL from before an upgrade. The simulator's is not part of it, since
 * clouds do not go back either. The stack must be stopped while it is made or restored.
 */
record Backup(StateFolder state) {
  static final String NAME = "before-upgrade";
  static final String REPLACED = "rolled-back";

  private static final String CONTENTS = "contents.json";
  private static final List<Component> SERVERS = List.of(Component.KAFKA, Component.POSTGRES);
  private static final ObjectMapper JSON = new ObjectMapper();

  /**
   * The target build of the upgrade, and a summary of the data before it.
   *
   * @param withoutData whether there is only this summary, because a server is external
   */
  record Contents(String version, DataFormat format, StoredData data, boolean withoutData) {}

  /** Empty unless there is a complete backup. */
  Optional<Contents> contents() {
    Path file = folder().resolve(CONTENTS);
    try {
      return Files.exists(file)
          ? Optional.of(JSON.readValue(file.toFile(), Contents.class))
          : Optional.empty();
    } catch (IOException e) {
      throw new Failure(
          "Cannot read %s: %s.".formatted(file, PlainWords.of(e)),
          "To continue without the pre-upgrade copy of the data, move the directory that contains"
              + " the unreadable file elsewhere.");
    }
  }

  /** Replaces the backup of an earlier upgrade once the new one is on disk. */
  void make(Contents contents) throws IOException {
    Path draft = state.root().resolve(NAME + ".new");
    delete(draft);
    StateFolder.writePrivately(draft.resolve(CONTENTS), JSON.writeValueAsString(contents));
    try {
      for (Component server : contents.withoutData() ? List.<Component>of() : SERVERS) {
        // Keeps owners, modes and the holes in Kafka's indexes, which Java's copy would fill.
        run("cp", "-a", state.data(server).toString(), draft.toString());
      }
    } catch (Failure incomplete) {
      // It may have filled the disk.
      delete(draft);
      throw incomplete;
    }
    flush(draft);
    discard();
    Files.move(draft, folder());
  }

  /** Whether a restore was interrupted. */
  boolean isHalfRestored() {
    return contents().filter(made -> !made.withoutData()).isPresent()
        && !SERVERS.stream()
            .allMatch(server ->
                Files.exists(state.data(server)) && Files.exists(folder().resolve(server.id())));
  }

  /**
   * Renames the backup into place and keeps the replaced data. A second call finishes an
   * interrupted call.
   */
  void restore() throws IOException {
    Path replaced = Files.createDirectories(state.root().resolve(REPLACED));
    for (Component server : SERVERS) {
      Path saved = folder().resolve(server.id());
      if (Files.exists(saved)) {
        if (Files.exists(state.data(server))) {
          delete(replaced.resolve(server.id()));
          Files.move(state.data(server), replaced.resolve(server.id()));
        }
        Files.move(saved, state.data(server));
      }
    }
    discard();
  }

  void discard() throws IOException {
    Files.deleteIfExists(folder().resolve(CONTENTS));
    delete(folder());
  }

  private Path folder() {
    return state.root().resolve(NAME);
  }

  private static void flush(Path folder) throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file :
          files.filter(each -> Files.isRegularFile(each) || Files.isDirectory(each)).toList()) {
        try (FileChannel channel = FileChannel.open(file)) {
          channel.force(true);
        }
      }
    }
  }

  private static void run(String... command) throws IOException {
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (process.onExit().join().exitValue() != 0) {
      throw Text.failure(
          "Cannot copy the data: " + said.lines().findFirst().orElse(""),
          "The data is unchanged. Fix the cause and run the command again.");
    }
  }

  private static void delete(Path folder) throws IOException {
    if (Files.exists(folder)) {
      try (Stream<Path> files = Files.walk(folder)) {
        for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
          Files.delete(file);
        }
      }
    }
  }
}
