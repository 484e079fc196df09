package io.clusterapi.lanes;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** Chooses the parts of a run. */
record Plan(List<TestClass> classes, Durations durations) {
  /** CI runs one of so many shares. Raise this when balanced shares take over 45 minutes. */
  static final int SHARES = 14;

  /** Changed classes fill a run up to this estimate. The rest of 45 minutes is a reserve. */
  static final int CI_SECONDS = 39 * 60;

  private static final int PAIR_SHARES = 8;
  private static final int MOST_CLASSES_OF_A_PART = 10;
  private static final String PAIRS = "e2e.pairs.PairsTest";
  private static final String RELEASED = "e2e.ReleasedStoreTest";
  private static final String REAL_CLUSTER = "e2e.real.RealClusterTest";
  private static final String TRACING = "e2e.TracingTest";
  private static final String SIMULATION =
      "e2e/own-core e2e/own-network mvn -B -o -pl e2e surefire:test@simulated";

  /**
   * @param added the changed classes that run in addition to the share
   * @param postponed the changed classes for which there is no time
   */
  record CiRun(List<Part> parts, List<TestClass> added, List<TestClass> postponed) {}

  /** Whether the class belongs to a share. The others run in every turn, or in none. */
  static boolean rotates(TestClass test) {
    return (test.has("ci") || (test.has("simulated") && !test.has("long")))
        && !List.of(RELEASED, REAL_CLUSTER, PAIRS).contains(test.name());
  }

  /** How many turns ago the share of the class ran. Zero means that it runs in this turn. */
  int turnsSinceShare(TestClass test, int turn) {
    return Math.floorMod(turn - durations.shareOf(test), SHARES);
  }

  /**
   * @param changes the files that changed since the last turn, since the one before, and so on
   */
  CiRun ci(int turn, List<Set<String>> changes) {
    List<TestClass> added = new ArrayList<>();
    List<TestClass> postponed = new ArrayList<>();
    for (TestClass test : findChanged(turn, changes)) {
      added.add(test);
      int seconds = durations.estimate(listCiParts(turn, added)) + durations.reserveFor(added);
      if (seconds > CI_SECONDS) {
        added.remove(test);
        postponed.add(test);
      }
    }
    return new CiRun(listCiParts(turn, added), added, postponed);
  }

  /**
   * The classes that changed since their share ran. The changes since the last turn come first,
   * beginning with the shortest class. No record says which of the older ones an earlier turn had
   * time for, so each turn tries them in another order.
   */
  private List<TestClass> findChanged(int turn, List<Set<String>> changes) {
    if (changes.isEmpty()) {
      return List.of();
    }
    List<TestClass> older = select(test -> rotates(test) && turnsSinceShare(test, turn) > 0);
    older.removeIf(
        test -> !test.isIn(changes.get(Math.min(turnsSinceShare(test, turn), changes.size()) - 1)));
    List<TestClass> changed = select(test -> older.contains(test) && test.isIn(changes.getFirst()));
    changed.sort(Comparator.comparingInt(durations::secondsOf));
    older.removeAll(changed);
    Collections.shuffle(older, new Random(turn));
    changed.addAll(older);
    return changed;
  }

  private List<Part> listCiParts(int turn, List<TestClass> added) {
    List<TestClass> chosen = named(RELEASED, REAL_CLUSTER);
    chosen.addAll(select(test -> rotates(test) && turnsSinceShare(test, turn) == 0));
    chosen.addAll(added);
    List<Part> parts = new ArrayList<>(List.of(pairs(turn % PAIR_SHARES, "-Pci")));
    parts.addAll(group(chosen, "-Pci -Dgroups=ci -Dtest.left-out=long", false));
    // With the longest parts first, both workers finish at about the same time.
    parts.sort(Comparator.comparingInt((Part part) -> durations.secondsOf(part)).reversed());
    parts.addFirst(daily());
    return parts;
  }

  /** All tests of the classes that match a pattern. Without a pattern, everything. */
  List<Part> all(List<String> patterns, boolean fullSize) {
    String options = (fullSize ? "-Plong" : "-Pci -Dtest.lane=ci") + " -Dtest.left-out=none";
    Set<TestClass> chosen = new LinkedHashSet<>();
    for (String pattern : patterns) {
      List<TestClass> found = select(test -> test.name().matches(".*(" + pattern + ").*"));
      if (found.isEmpty()) {
        throw new IllegalArgumentException("No test class matches " + pattern + ". See --help.");
      }
      chosen.addAll(found);
    }
    List<Part> parts = new ArrayList<>();
    if (patterns.isEmpty()) {
      chosen.addAll(select(test -> fullSize || !test.tags().isEmpty()));
      parts.addAll(List.of(daily(), containers()));
    }
    boolean withPairs = chosen.removeAll(named(PAIRS));
    // The short classes go first, since they find the most in a minute.
    parts.addAll(
        group(select(test -> chosen.contains(test) && !test.has("long")), options, fullSize));
    if (withPairs) {
      parts.addAll(IntStream.range(0, PAIR_SHARES).mapToObj(n -> pairs(n, options)).toList());
    }
    for (TestClass test : select(test -> chosen.contains(test) && test.has("long"))) {
      boolean alone = fullSize || test.has("real") || test.name().equals(TRACING);
      parts.addAll(group(List.of(test), options, alone));
    }
    return parts;
  }

  /** The README's command. Class-data archives halve each start of a service in later tests. */
  Part daily() {
    String command =
        "mvn -B -ntp clean verify -Pdaily install:install -Dmaven.test.failure.ignore -De2e.archives.skip=false";
    return Part.fixed("daily", command, select(test -> test.tags().isEmpty()), true);
  }

  /** The script selects the same classes. */
  private Part containers() {
    List<TestClass> services =
        select(
            test -> test.module().startsWith("services/") && test.name().endsWith("ServiceTest"));
    return Part.fixed("containers", "e2e/containers-lane", services, true);
  }

  /** Its one test makes Maven fetch the test runner, which parts without a network need. */
  static Part build(Collection<TestClass> chosen) {
    boolean quick =
        chosen.stream()
            .allMatch(test -> test.has("simulated") || test.module().matches("(libs|services)/.*"));
    String command =
        "mvn -B -ntp install -Pci -Dtest=LanesTest -Dsurefire.failIfNoSpecifiedTests=false";
    String skips = " -Dquarkus.build.skip -De2e.archives.skip";
    return Part.fixed("build", quick ? command + skips : command, List.of(), true);
  }

  private Part pairs(int share, String options) {
    String command = "%s %s -Dtest=PairsTest -Dcapi.simulation.share=%d";
    return Part.fixed(
        "pairs-" + share, command.formatted(SIMULATION, options, share), named(PAIRS), false);
  }

  /** Classes with the same program share a JVM. */
  private static List<Part> group(List<TestClass> chosen, String options, boolean alone) {
    List<Part> parts = new ArrayList<>();
    for (String program : chosen.stream().map(Plan::program).distinct().toList()) {
      List<TestClass> all = chosen.stream().filter(test -> program(test).equals(program)).toList();
      for (int i = 0; i < all.size(); i += MOST_CLASSES_OF_A_PART) {
        List<TestClass> some = all.stream().skip(i).limit(MOST_CLASSES_OF_A_PART).toList();
        parts.add(Part.of(program + " " + options, some, alone));
      }
    }
    return parts;
  }

  private static String program(TestClass test) {
    if (test.has("real")) {
      return "e2e/real-lane " + (test.has("long") ? "long" : "ci");
    }
    return switch (test.name()) {
      case TRACING -> "e2e/tracing-lane";
      // The stored clusters have fixed addresses, which another stack could take.
      case RELEASED, "e2e.compatibility.ReleasedChartsTest" ->
          "e2e/own-network mvn -B -o surefire:test -pl e2e";
      default -> test.has("simulated") ? SIMULATION : "mvn -B surefire:test -pl " + test.module();
    };
  }

  private List<TestClass> named(String... names) {
    return select(test -> List.of(names).contains(test.name()));
  }

  private List<TestClass> select(Predicate<TestClass> which) {
    return new ArrayList<>(classes.stream().filter(which).toList());
  }
}
