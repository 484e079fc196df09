package io.clusterapi.archive;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * The settings and keys of a server installation, as a part of its backup. The writer of the backup
 * reads them from its own disk, so they pass through no API.
 *
 * @param contents by absolute path
 */
public record InstallationFiles(Map<String, byte[]> contents) {
  private static final int LARGEST_FILE = 2 << 20;

  /**
   * Reads those of the files that exist. One that cannot be read does not prevent the backup, which
   * also protects the clusters.
   *
   * @param warnings receives a sentence for each file that is left out
   */
  public static InstallationFiles read(List<Path> files, Consumer<String> warnings) {
    Map<String, byte[]> contents = new TreeMap<>();
    for (Path file : files) {
      try (InputStream in = Files.newInputStream(file)) {
        byte[] content = in.readNBytes(LARGEST_FILE + 1);
        if (content.length > LARGEST_FILE) {
          warnings.accept(
              "The backup omits %s, which is larger than 2 MB. Back up that file separately."
                  .formatted(file));
        } else {
          contents.put(file.toString(), content);
        }
      } catch (NoSuchFileException _) {
        // An installation creates some keys only when it needs them.
      } catch (IOException _) {
        warnings.accept(
            "The backup omits %s, which cannot be read. Check its permissions.".formatted(file));
      }
    }
    return new InstallationFiles(contents);
  }
}
