package io.clusterapi.e2e.access;

import io.clusterapi.e2e.stack.Commands;
import io.clusterapi.e2e.stack.Settings;
import io.clusterapi.local.settings.SettingsFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** A directory with a {@code capi.properties}, in which the launcher's commands run. */
record LauncherDirectory(Path path) {
  static LauncherDirectory create(Path path, Map<String, String> settings) throws IOException {
    SettingsFile file = SettingsFile.in(Files.createDirectories(path));
    for (Map.Entry<String, String> setting : settings.entrySet()) {
      file = file.with(setting.getKey(), setting.getValue());
    }
    Files.writeString(file.path(), file.text());
    return new LauncherDirectory(path);
  }

  /** The output of a command that must succeed. */
  String capi(String... arguments) {
    ProcessBuilder command =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1",
            "-Dcapi.root=" + path,
            "-jar",
            Settings.root().resolve("deploy/local/target/capi-local.jar").toString());
    command.command().addAll(List.of(arguments));
    return Commands.run(command);
  }
}
