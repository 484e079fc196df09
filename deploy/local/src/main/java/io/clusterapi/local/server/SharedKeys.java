package io.clusterapi.local.server;

import io.clusterapi.clusterctl.Failure;
import io.clusterapi.local.StateFolder;
import io.clusterapi.local.install.InstallLayout;
import io.clusterapi.local.install.SystemFiles;
import io.clusterapi.local.settings.SettingsFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The files of the state directory that all servers have in common.
 *
 * @param directory the state directory, or the copy that a join has staged
 */
record SharedKeys(Path directory) {
  /** Identifies the installation. */
  static final String IDENTITY = "pki/internal/ca.key";

  static final List<String> FILES =
      List.of(
          IDENTITY,
          "pki/internal/ca.crt",
          "pki/ca.key",
          "pki/ca.crt",
          "secrets/secrets.key",
          "secrets/internal-token",
          "secrets/api-tokens.csv",
          "secrets/monitoring-token",
          "secrets/postgres-password");

  static Path staging(InstallLayout layout) {
    return layout.staging();
  }

  /** The texts of the existing files, by their relative paths. */
  Map<String, String> read() {
    Map<String, String> texts = new TreeMap<>();
    for (String name : FILES) {
      Path file = directory.resolve(name);
      if (Files.exists(file)) {
        if (!SystemFiles.resolve(file).startsWith(SystemFiles.resolve(directory))) {
          throw new Failure(
              file + " is a link to another directory.", "Replace it with its content.");
        }
        texts.put(name, SettingsFile.read(file).text());
      }
    }
    return texts;
  }

  /** Never replaces a key, which may be the only one that opens the stored Secrets. */
  void copyMissingTo(StateFolder state) {
    read()
        .forEach((name, text) -> {
          if (Files.notExists(state.root().resolve(name))) {
            StateFolder.writePrivately(state.root().resolve(name), text);
          }
        });
  }

  /** The first of these keys that exists here with another text. */
  Optional<Path> findDifferent(Map<String, String> keys) {
    return read().entrySet().stream()
        .filter(own -> mustBeEqual(own.getKey()))
        .filter(own -> !own.getValue().equals(keys.getOrDefault(own.getKey(), own.getValue())))
        .map(own -> directory.resolve(own.getKey()))
        .findFirst();
  }

  /** Each server renews the CAs' certificates itself, so they may differ. */
  static boolean mustBeEqual(String name) {
    return !name.endsWith(".crt");
  }
}
