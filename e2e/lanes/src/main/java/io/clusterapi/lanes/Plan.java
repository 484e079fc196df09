package io.clusterapi.lanes;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** Chooses the parts of a run. The first part builds and installs the modules for the others. */
record Plan(List<TestClass> classes, String newestJava) {
  /** CI runs one of so many shares. Raise this when a run takes over 40 minutes. */
  static final int SHARES = 7;

  private static final int PAIR_SHARES = 8;
  private static final int MOST_CLASSES_OF_A_PART = 10;
  private static final String PAIRS = "e2e.pairs.PairsTest";
  private static final String RELEASED = "e2e.ReleasedStoreTest";
  private static final String REAL_CLUSTER = "e2e.real.RealClusterTest";
  private static final String LIFE = "e2e.scenario.LifeTest";
  private static final String TRACING = "e2e.TracingTest";
  private static final String SIMULATION =
      "e2e/own-core e2e/own-network mvn -B -o -pl e2e surefire:test@simulated";

  List<Part> ci(int turn) {
    List<TestClass> others =
        select(test -> test.has("ci") || (test.has("simulated") && !test.has("long")));
    List<TestClass> chosen = named(RELEASED, REAL_CLUSTER);
    others.removeAll(named(RELEASED, REAL_CLUSTER, PAIRS));
    // Each share gets equally many classes of each kind.
    others.sort(Comparator.comparing(Plan::program));
    for (int i = turn % SHARES; i < others.size(); i += SHARES) {
      chosen.add(others.get(i));
    }
    List<Part> parts = new ArrayList<>(List.of(daily(), pairs(turn % PAIR_SHARES, "-Pci")));
    parts.addAll(group(chosen, "-Pci -Dgroups=ci -Dtest.left-out=long", false));
    parts.add(newestJdk());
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
    List<Part> parts = new ArrayList<>(List.of(build(chosen)));
    if (patterns.isEmpty()) {
      chosen.addAll(select(test -> fullSize || !test.tags().isEmpty()));
      List<TestClass> service = named("machine.MachineServiceTest");
      Part containers =
          new Part(
              "containers",
              "e2e/containers-lane services/machine-svc MachineServiceTest",
              service,
              true);
      parts = new ArrayList<>(List.of(daily(), newestJdk(), containers));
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
  private Part daily() {
    String command =
        "mvn -B -ntp clean verify -Pdaily install:install -Dmaven.test.failure.ignore -De2e.archives.skip=false";
    return new Part("daily", command, select(test -> test.tags().isEmpty()), true);
  }

  /** Its one test makes Maven fetch the test runner, which parts without a network need. */
  static Part build(Collection<TestClass> chosen) {
    boolean quick =
        chosen.stream()
            .allMatch(test -> test.has("simulated") || test.module().matches("(libs|services)/.*"));
    String command =
        "mvn -B -ntp install -Pci -Dtest=LanesTest -Dsurefire.failIfNoSpecifiedTests=false";
    String skips = " -Dquarkus.build.skip -De2e.archives.skip";
    return new Part("build", quick ? command + skips : command, List.of(), true);
  }

  private Part pairs(int share, String options) {
    String command = "%s %s -Dtest=PairsTest -Dcapi.simulation.share=%d";
    return new Part(
        "pairs-" + share, command.formatted(SIMULATION, options, share), named(PAIRS), false);
  }

  private Part newestJdk() {
    String command = SIMULATION + " -Dtest=LifeTest -Djvm=" + newestJava;
    return new Part("newest-jdk", command, named(LIFE), false);
  }

  /** Classes with the same program share a JVM. A part has the name of its first class. */
  private static List<Part> group(List<TestClass> chosen, String options, boolean alone) {
    List<Part> parts = new ArrayList<>();
    for (String program : chosen.stream().map(Plan::program).distinct().toList()) {
      List<TestClass> all = chosen.stream().filter(test -> program(test).equals(program)).toList();
      for (int i = 0; i < all.size(); i += MOST_CLASSES_OF_A_PART) {
        List<TestClass> some = all.stream().skip(i).limit(MOST_CLASSES_OF_A_PART).toList();
        List<String> names = some.stream().map(test -> TestClass.PACKAGE + test.name()).toList();
        String command = program + " " + options + " -Dtest=" + String.join(",", names);
        parts.add(new Part(some.get(0).name(), command, some, alone));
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
