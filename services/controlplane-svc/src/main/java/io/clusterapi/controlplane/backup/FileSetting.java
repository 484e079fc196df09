package io.clusterapi.controlplane.backup;

import io.clusterapi.failure.PlainWords;
import io.clusterapi.text.TextFiles;
import java.io.CharConversionException;
import java.io.IOException;
import java.nio.file.Path;

/**
 * A setting that names a file. Each use reads it again, so it can be replaced without a restart.
 */
record FileSetting(String key, Path path) {
  /** Decodes the file as clusterctl does, which must derive the same key from a passphrase. */
  String text() {
    try {
      return TextFiles.read(path);
    } catch (CharConversionException e) {
      throw failure("cannot be read, because " + e.getMessage());
    } catch (IOException e) {
      throw failure(
          ("cannot be read (%s). Make sure that the file exists, and that controlplane-svc has"
                  + " permission to read it")
              .formatted(PlainWords.of(e)));
    }
  }

  String word() {
    String word = text().strip();
    if (!word.matches("[!-~]{1,256}")) {
      throw failure(
          "must contain exactly one value of at most 256 ASCII characters, without spaces");
    }
    return word;
  }

  BackupFailure failure(String problem) {
    return new BackupFailure("%s names %s, which %s".formatted(key, path, problem));
  }
}
