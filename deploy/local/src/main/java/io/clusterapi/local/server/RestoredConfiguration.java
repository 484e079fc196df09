package io.clusterapi.local.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterapi.archive.InstallationFiles;
import io.clusterapi.local.ServiceNetwork;
import io.clusterapi.local.install.EnvironmentFile;
import io.clusterapi.local.install.InstallLayout;
import io.clusterapi.local.install.SystemFiles;
import io.clusterapi.local.settings.SettingsFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Puts a backup's settings and files into {@code /etc/capi}. What the operator has already put
 * there takes precedence, such as a new database or new credentials. Nothing is written elsewhere,
 * because the service user could have chosen the backup's paths.
 */
record RestoredConfiguration(InstallLayout layout, InstallationFiles backup, Consumer<String> out) {
  /** The lost server's address does not apply to its successor. */
  SettingsFile settings() {
    return new SettingsFile(layout.settings(), text(layout.appliedSettings()))
        .without(ServiceNetwork.ADDRESS);
  }

  /** The texts of the {@link SharedKeys}, with the line ends that they are read with. */
  Map<String, String> keys() {
    Map<String, String> keys = new TreeMap<>();
    for (String name : SharedKeys.FILES) {
      Path file = layout.state().root().resolve(name);
      if (backup.contents().containsKey(file.toString())) {
        keys.put(name, new SettingsFile(file, text(file)).text());
      }
    }
    return keys;
  }

  void unpack(UnpackedFiles files) {
    backup
        .contents()
        .forEach((name, content) -> {
          Path file = Path.of(name).normalize();
          if (file.startsWith(layout.configuration()) && !file.startsWith(layout.applied())) {
            noteIfDifferent(file, content);
            files.create(file, content);
          }
        });
    unpackSettings(files);
    unpackEnvironment(files);
  }

  private void unpackSettings(UnpackedFiles files) {
    Map<String, String> own = SettingsFile.read(layout.settings()).values();
    SettingsFile merged = own.isEmpty() ? settings() : SettingsFile.read(layout.settings());
    for (Map.Entry<String, String> each : settings().values().entrySet()) {
      if (!own.containsKey(each.getKey())) {
        merged = merged.with(each.getKey(), relocate(each.getKey(), each.getValue(), files));
      } else if (!own.get(each.getKey()).equals(each.getValue())) {
        noteKept(each.getKey());
      }
    }
    if (!merged.values().equals(own)) {
      files.write(layout.settings(), merged.text());
    }
  }

  private void unpackEnvironment(UnpackedFiles files) {
    Map<String, String> own = EnvironmentFile.read(layout.environment()).variables();
    Map<String, String> added = new TreeMap<>();
    EnvironmentFile.parse(layout.environment(), text(layout.appliedEnvironment()))
        .variables()
        .forEach((name, value) -> {
          if (!own.containsKey(name)) {
            added.put(name, relocate(name, value, files));
          } else if (!own.get(name).equals(value)) {
            noteKept(name);
          }
        });
    if (!added.isEmpty()) {
      files.write(
          layout.environment(),
          SettingsFile.read(layout.environment()).text() + new EnvironmentFile(added).render());
    }
  }

  /** Returns the value, or the path of a copy if it names a missing file outside the directory. */
  private String relocate(String key, String value, UnpackedFiles files) {
    byte[] content = backup.contents().get(value.strip());
    if (content == null) {
      return value;
    }
    Path file = Path.of(value.strip()).toAbsolutePath().normalize();
    if (file.startsWith(layout.configuration())) {
      return value;
    }
    if (Files.exists(file)) {
      noteIfDifferent(file, content);
      return value;
    }
    Path copy = layout.configuration().resolve("restored").resolve(file.getRoot().relativize(file));
    files.create(copy, content);
    out.accept(
        "The file %s does not exist on this server, so %s now refers to a copy from the backup, %s."
            .formatted(file, key, copy));
    return copy.toString();
  }

  private void noteIfDifferent(Path file, byte[] content) {
    try {
      if (Files.exists(file)
          && (Files.size(file) != content.length
              || !Arrays.equals(Files.readAllBytes(file), content))) {
        noteKept(file.toString());
      }
    } catch (IOException e) {
      throw SystemFiles.failure("read", file, e);
    }
  }

  private void noteKept(String name) {
    out.accept("This server keeps its own %s, which differs from the backup's.".formatted(name));
  }

  private String text(Path file) {
    return new String(backup.contents().getOrDefault(file.toString(), new byte[0]), UTF_8);
  }
}
