package io.clusterapi.lanes;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A test that may be skipped, because its input is not part of the project.
 *
 * @param test a class, or {@code CLASS#METHOD}
 */
record AllowedSkip(String test, String reason) {
  static List<AllowedSkip> readAll(Path root, boolean hasSharedDirectory) throws IOException {
    List<String> lines = new ArrayList<>(Files.readAllLines(root.resolve(".ci/allowed-skips.txt")));
    if (!hasSharedDirectory) {
      lines.addAll(Files.readAllLines(root.resolve(".ci/needs-shared.txt")));
    }
    return lines.stream()
        .filter(line -> line.matches("\\w.*"))
        .map(line -> line.split(" +", 2))
        .map(cells -> new AllowedSkip(cells[0], cells[1]))
        .toList();
  }
}
