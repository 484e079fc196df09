package io.clusterapi.lanes;

import io.clusterapi.lanes.Run.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** The table with the duration of each tagged class and fixed part, and each class's share. */
record Durations(Map<String, Row> rows) {
  static final String FILE = ".ci/durations.txt";

  /** Maven and the JVM take so many seconds before the first class of a part begins. */
  static final int START = 10;

  /** A smaller difference between two shares, in seconds, does not justify moving a class. */
  private static final int TOLERANCE = 30;

  private static final String HEADER =
      """
      # The seconds that each tagged class and each fixed part takes on two cores, and the share in which CI runs a class.
      # .ci/record writes this file. A class without a row gets an estimate, and a share from the hash of its name.
      """;

  record Row(int seconds, boolean measured, OptionalInt share) {}

  static Durations read(Path file) throws IOException {
    Map<String, Row> rows = new TreeMap<>();
    for (String line : Files.readAllLines(file)) {
      if (line.isBlank() || line.startsWith("#")) {
        continue;
      }
      String[] cells = line.split(" +", -1);
      if (!line.matches("\\S+ +\\d{1,6} +(measured|estimated)( +\\d{1,2})?")
          || (cells.length > 3 && Integer.parseInt(cells[3]) >= Plan.SHARES)) {
        throw new IllegalArgumentException(
            "%s has the row \"%s\". Write a name, seconds, \"measured\" or \"estimated\", and optionally a share below %d."
                .formatted(file, line, Plan.SHARES));
      }
      OptionalInt share =
          cells.length > 3 ? OptionalInt.of(Integer.parseInt(cells[3])) : OptionalInt.empty();
      rows.put(cells[0], new Row(Integer.parseInt(cells[1]), cells[2].equals("measured"), share));
    }
    return new Durations(rows);
  }

  String format() {
    return HEADER + formatRows();
  }

  String formatRows() {
    StringBuilder text = new StringBuilder();
    for (String name : rows.keySet().stream().sorted().toList()) {
      Row row = rows.get(name);
      String source = row.measured() ? "measured" : "estimated";
      String share = row.share().isPresent() ? String.valueOf(row.share().getAsInt()) : "";
      String line =
          String.format(Locale.ROOT, "%-56s %5d  %-9s  %s", name, row.seconds(), source, share);
      text.append(line.strip()).append('\n');
    }
    return text.toString();
  }

  int shareOf(TestClass test) {
    return rowOf(test).share().orElse(Math.floorMod(test.name().hashCode(), Plan.SHARES));
  }

  int secondsOf(TestClass test) {
    return rowOf(test).seconds();
  }

  /** The seconds that a run loses if each unmeasured class takes three times its estimate. */
  int reserveFor(List<TestClass> classes) {
    // The two workers share the excess.
    return classes.stream()
        .map(this::rowOf)
        .filter(row -> !row.measured())
        .mapToInt(Row::seconds)
        .sum();
  }

  private Row rowOf(TestClass test) {
    return rows.getOrDefault(test.name(), new Row(guess(test), false, OptionalInt.empty()));
  }

  private static int guess(TestClass test) {
    if (test.has("long") && !test.has("ci")) {
      return test.has("real") ? 600 : 240;
    }
    if (test.has("real")) {
      return 120;
    }
    if (test.has("simulated")) {
      return 30;
    }
    return test.module().equals("e2e") ? 55 : 8;
  }

  int secondsOf(Part part) {
    Row own = part.divisible() ? null : rows.get(rowName(part));
    return own != null
        ? own.seconds()
        : START + part.classes().stream().mapToInt(this::secondsOf).sum();
  }

  /** All shares of the pairs have one row. */
  private static String rowName(Part part) {
    return part.name().replaceAll("-\\d+$", "");
  }

  /** The seconds that {@link Run} needs for these parts, if it starts them in this order. */
  int estimate(List<Part> parts) {
    int alone = 0;
    int[] workers = new int[2];
    for (Part part : parts) {
      if (part.alone()) {
        alone += secondsOf(part);
      } else {
        workers[workers[0] <= workers[1] ? 0 : 1] += secondsOf(part);
      }
    }
    return alone + Math.max(workers[0], workers[1]);
  }

  /**
   * Splits a part's time among its classes in the proportions of their reports. The reports alone
   * would miss the preparation of a lane, and count parallel JVMs twice.
   */
  static Durations measure(Outcome outcome, Predicate<TestClass> ofUsualSize) {
    Map<String, Row> rows = new TreeMap<>();
    Part part = outcome.part();
    if (outcome.exitCode() != 0 || !outcome.hasPassedTest() || part.classes().isEmpty()) {
      return new Durations(rows);
    }
    if (!part.divisible()) {
      return new Durations(Map.of(rowName(part), measured(outcome.seconds())));
    }
    Map<String, Double> reported = outcome.reports().seconds();
    double total = reported.values().stream().mapToDouble(Double::doubleValue).sum();
    for (TestClass test : part.classes()) {
      if (ofUsualSize.test(test) && outcome.hasPassedTest(test)) {
        double fraction = total > 0 ? reported.getOrDefault(test.name(), 0.0) / total : 1;
        rows.put(test.name(), measured((outcome.seconds() - START) * fraction));
      }
    }
    return new Durations(rows);
  }

  private static Row measured(double seconds) {
    return new Row((int) Math.max(1, Math.round(seconds)), true, OptionalInt.empty());
  }

  /** Returns a row for each fixed part and each tagged class. No class changes its share. */
  Durations update(Durations measurements, List<TestClass> classes) {
    Map<String, Row> updated = new TreeMap<>(rows);
    updated.putAll(measurements.rows());
    updated.keySet().removeIf(name -> name.contains("."));
    for (TestClass test : classes) {
      if (!test.tags().isEmpty()) {
        Row row = measurements.rows().getOrDefault(test.name(), rowOf(test));
        OptionalInt share =
            Plan.rotates(test) ? OptionalInt.of(shareOf(test)) : OptionalInt.empty();
        updated.put(test.name(), new Row(row.seconds(), row.measured(), share));
      }
    }
    return new Durations(updated);
  }

  /** Moves single classes from the longest share to the shortest, as long as that helps. */
  Durations balance() {
    Map<String, Row> moved = new TreeMap<>(rows);
    while (true) {
      int[] loads = new int[Plan.SHARES];
      moved.values().forEach(row -> row.share().ifPresent(share -> loads[share] += row.seconds()));
      List<Integer> shares = new ArrayList<>(IntStream.range(0, Plan.SHARES).boxed().toList());
      shares.sort(Comparator.comparingInt(share -> loads[share]));
      int shortest = shares.getFirst();
      int longest = shares.get(Plan.SHARES - 1);
      int gap = loads[longest] - loads[shortest];
      Optional<String> best =
          moved.keySet().stream()
              .filter(name -> moved.get(name).share().equals(OptionalInt.of(longest)))
              .filter(name -> moved.get(name).seconds() > 0 && moved.get(name).seconds() < gap)
              .min(Comparator.comparingInt(name -> Math.abs(gap - 2 * moved.get(name).seconds())));
      if (gap <= TOLERANCE || best.isEmpty()) {
        return new Durations(moved);
      }
      Row row = moved.get(best.get());
      moved.put(best.get(), new Row(row.seconds(), row.measured(), OptionalInt.of(shortest)));
    }
  }
}
