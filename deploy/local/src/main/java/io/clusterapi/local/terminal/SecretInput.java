package io.clusterapi.local.terminal;

import io.clusterapi.clusterctl.Failure;
import io.clusterapi.local.settings.SettingsFile;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads a secret from the file that an option names, or else from the terminal. */
public final class SecretInput {
  private SecretInput() {}

  /**
   * @param file null without the option
   * @param name such as "key of the join file"
   */
  public static String read(Path file, String option, String name) {
    if (file != null) {
      if (Files.notExists(file)) {
        throw new Failure(
            "The file given in %s does not exist.".formatted(option),
            "Specify a file that contains the %s.".formatted(name));
      }
      return SettingsFile.read(file).text();
    }
    char[] typed =
        System.console() == null ? null : System.console().readPassword("Enter the %s: ", name);
    if (typed == null) {
      throw new Failure(
          "The %s is missing.".formatted(name),
          "Add %s, or run the command in a terminal.".formatted(option));
    }
    return new String(typed);
  }

  /** The first line, as clusterctl reads it. */
  public static String readPassphrase(Path file) {
    return read(file, "--passphrase-file", "passphrase of the backup")
        .lines()
        .findFirst()
        .orElse("");
  }
}
