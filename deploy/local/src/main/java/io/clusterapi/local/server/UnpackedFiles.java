package io.clusterapi.local.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterapi.certificates.PrivateFiles;
import io.clusterapi.local.install.InstallLayout;
import io.clusterapi.local.install.Installation;
import io.clusterapi.local.install.SystemFiles;
import io.clusterapi.local.settings.SettingsFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;

/** The files that a join or a restore writes for the preflight checks. They can be taken back. */
final class UnpackedFiles {
  private final SystemFiles files;
  private final InstallLayout layout;
  private final Deque<Runnable> undoing = new ArrayDeque<>();

  UnpackedFiles(Installation installation) {
    this.files = installation.files();
    this.layout = installation.layout();
  }

  /** Replaces the staged keys with these {@link SharedKeys}. */
  void stage(Map<String, String> keys) {
    files.delete(layout.staging());
    keys.forEach((name, text) -> create(layout.staging().resolve(name), text));
  }

  void create(Path file, String text) {
    create(file, text.getBytes(UTF_8));
  }

  /** Does nothing if the file exists. */
  void create(Path file, byte[] content) {
    if (Files.notExists(file)) {
      Path top = topmostMissing(file);
      undoing.push(() -> files.delete(top));
      try {
        PrivateFiles.write(file, content);
      } catch (IOException e) {
        throw SystemFiles.failure("write", file, e);
      }
    }
  }

  /** Creates or replaces one of the operator's files. */
  void write(Path file, String text) {
    if (Files.exists(file)) {
      String before = SettingsFile.read(file).text();
      undoing.push(() -> files.write(file, before, "rw-r-----"));
      files.write(file, text, "rw-r-----");
    } else {
      create(file, text);
    }
  }

  void undo() {
    while (!undoing.isEmpty()) {
      undoing.pop().run();
    }
  }

  private static Path topmostMissing(Path path) {
    return Files.notExists(path.getParent()) ? topmostMissing(path.getParent()) : path;
  }
}
