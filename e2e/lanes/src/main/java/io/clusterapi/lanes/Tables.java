package io.clusterapi.lanes;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The committed tables in {@code .ci}.
 *
 * @param seconds how long each part of {@code long-tests.txt} takes at its small size
 * @param allowedSkips the reason of each test that may be skipped, by class or {@code Class#method}
 */
record Tables(Map<String, Integer> seconds, Map<String, String> allowedSkips) {
  static final String LONG_TESTS = ".ci/long-tests.txt";
  static final String ALLOWED_SKIPS = ".ci/allowed-skips.txt";

  /** Stands for "?": longer than any CI run. */
  private static final int UNMEASURED = 999_999;

  static Tables read(Path root) throws IOException {
    Map<String, Integer> seconds = new LinkedHashMap<>();
    for (List<String> cells : cells(root.resolve(LONG_TESTS))) {
      if (cells.size() != 2 || !cells.get(1).matches("\\d{1,6}|\\?")) {
        throw new IOException(
            "%s: wanted a name and seconds, found %s".formatted(LONG_TESTS, cells));
      }
      seconds.put(
          cells.get(0), cells.get(1).equals("?") ? UNMEASURED : Integer.parseInt(cells.get(1)));
    }
    Map<String, String> skips = new HashMap<>();
    for (List<String> cells : cells(root.resolve(ALLOWED_SKIPS))) {
      skips.put(cells.get(0), String.join(" ", cells.subList(1, cells.size())));
    }
    return new Tables(seconds, skips);
  }

  private static List<List<String>> cells(Path file) throws IOException {
    return Files.readAllLines(file).stream()
        .filter(line -> !line.isBlank() && !line.startsWith("#"))
        .map(line -> List.of(line.strip().split("\\s+")))
        .toList();
  }

  /** Writes measured seconds into the rows that have these names. */
  static void recordSeconds(Path root, Map<String, Long> measured) throws IOException {
    Path file = root.resolve(LONG_TESTS);
    List<String> lines = new ArrayList<>();
    for (String line : Files.readAllLines(file)) {
      String name = line.split("\\s+", 2)[0];
      Long seconds = measured.get(name);
      lines.add(seconds == null ? line : "%-44s %5d".formatted(name, seconds));
    }
    Files.write(file, lines);
  }
}
