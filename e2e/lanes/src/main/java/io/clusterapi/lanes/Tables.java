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
 * @param rows the rows of {@code long-tests.txt}, by name
 * @param allowedSkips the reason of each test that may be skipped, by class or {@code Class#method}
 */
record Tables(Map<String, Row> rows, Map<String, String> allowedSkips) {
  static final String LONG_TESTS = ".ci/long-tests.txt";
  static final String ALLOWED_SKIPS = ".ci/allowed-skips.txt";

  /** Stands for "?": longer than any CI run. */
  private static final int UNMEASURED = 999_999;

  /**
   * @param seconds how long the part takes at its small size
   * @param folders the code that the part tests, beside its own module
   */
  record Row(String name, int seconds, List<String> folders) {}

  static Tables read(Path root) throws IOException {
    Map<String, Row> rows = new LinkedHashMap<>();
    for (List<String> cells : cells(root.resolve(LONG_TESTS))) {
      if (cells.size() < 2 || !cells.get(1).matches("\\d{1,6}|\\?")) {
        throw new IOException(
            "%s: wanted a name, seconds and folders, found %s".formatted(LONG_TESTS, cells));
      }
      String name = cells.get(0);
      int seconds = cells.get(1).equals("?") ? UNMEASURED : Integer.parseInt(cells.get(1));
      rows.put(name, new Row(name, seconds, cells.subList(2, cells.size())));
    }
    Map<String, String> skips = new HashMap<>();
    for (List<String> cells : cells(root.resolve(ALLOWED_SKIPS))) {
      skips.put(cells.get(0), String.join(" ", cells.subList(1, cells.size())));
    }
    return new Tables(rows, skips);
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
      String[] cells = line.split("\\s+", 3);
      Long seconds = measured.get(cells[0]);
      lines.add(
          seconds == null
              ? line
              : "%-44s %5d  %s"
                  .formatted(cells[0], seconds, cells.length > 2 ? cells[2] : "")
                  .stripTrailing());
    }
    Files.write(file, lines);
  }
}
