package io.clusterapi.clusterctl.command.options;

import io.clusterapi.clusterctl.Failure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

/** Writes a manifest that may contain passwords, such as that of a vCenter. */
public final class OutputFile {
  private OutputFile() {}

  /** Only the user can read a new file. */
  public static void write(String option, Path folder, String file, String manifest) {
    Path target = folder.resolve(file);
    try {
      if (Files.notExists(target)) {
        Files.createFile(
            target,
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
      }
      Files.writeString(target, manifest);
    } catch (IOException _) {
      throw new Failure(
          "The file " + file + " cannot be written.",
          "Specify a file in an existing directory with " + option + ".");
    }
  }
}
