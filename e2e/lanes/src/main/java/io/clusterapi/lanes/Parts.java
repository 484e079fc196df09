package io.clusterapi.lanes;

import static io.clusterapi.lanes.TestClass.CI;
import static io.clusterapi.lanes.TestClass.LONG;
import static io.clusterapi.lanes.TestClass.REAL;
import static io.clusterapi.lanes.TestClass.SIMULATED;

import io.clusterapi.lanes.Part.Needs;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Divides all test classes into parts. */
final class Parts {
  static final String DAILY = "daily";

  /** Runs one service's tests on Testcontainers. */
  static final String CONTAINERS = "containers";

  static final String REAL_NODES = "ci." + REAL;

  private static final String E2E = "e2e";

  /** The packages below e2e take about half of the simulation's time. */
  private static final String STORIES = "e2e\\..+\\..+";

  private static final String PAIRS = "e2e.pairs.PairsTest";
  private static final String TRACING = "e2e.TracingTest";
  private static final String LEAVE_DAILY = "-Dtest.left-out=ci | long | real | simulated";
  private static final List<String> MAVEN = List.of("mvn", "-B", "-ntp");

  private final List<TestClass> classes;
  private final boolean fullSize;
  private final List<String> options;

  /**
   * @param options further options for Maven
   */
  Parts(List<TestClass> classes, boolean fullSize, List<String> options) {
    this.classes = classes;
    this.fullSize = fullSize;
    this.options = options;
  }

  /**
   * The README's test command without the tests of e2e, which come last and would leave a core
   * idle. It also installs the modules, since later parts run just one.
   */
  Part daily() {
    List<String> command =
        command(
            MAVEN,
            "verify",
            "install:install",
            "-Dmaven.test.failure.ignore",
            "-De2e.skipTests",
            LEAVE_DAILY,
            dailySize());
    return new Part(
        DAILY,
        command,
        names(test -> test.daily() && !test.module().equals(E2E)),
        Needs.ALL_WORKERS);
  }

  Part dailyEndToEnd() {
    return new Part(
        DAILY + "." + E2E,
        command(surefire(E2E), LEAVE_DAILY, dailySize()),
        names(test -> test.daily() && test.module().equals(E2E)),
        Needs.aloneIf(fullSize));
  }

  private String dailySize() {
    return fullSize ? "-Plong" : "-Dtest.lane=daily";
  }

  /** Takes the place of {@link #daily} in a run that resumes after it. */
  Part build() {
    return new Part(
        "build", command(MAVEN, "install", "-DskipTests"), List.of(), Needs.ALL_WORKERS);
  }

  /** Fault tests start services all the time, and class-data archives halve each start. */
  Part archives() {
    List<String> command = command(MAVEN, "-Pci", "-pl", E2E, "exec:exec@class-data-archives");
    return new Part("archives", command, List.of(), Needs.ALL_WORKERS);
  }

  /** The simulated classes of the README's test command, with all their tests. */
  Part dailySimulation() {
    return simulated(DAILY, names(TestClass::dailyInSimulation));
  }

  /** The other tests in the simulation, except the pairs. They give way to all other parts. */
  List<Part> simulation() {
    Map<Boolean, List<String>> byStories =
        names(test -> test.has(SIMULATED) && !test.dailyInSimulation()).stream()
            .filter(name -> !name.equals(PAIRS))
            .collect(Collectors.partitioningBy(name -> name.matches(STORIES)));
    return List.of(
        simulated("features", byStories.get(false)), simulated("stories", byStories.get(true)));
  }

  /** The pairs of operations in quarters, so that the cores share them and end together. */
  List<Part> pairs() {
    return IntStream.rangeClosed(1, 4)
        .mapToObj(
            quarter ->
                simulated(
                    "pairs-" + quarter, List.of(PAIRS), "-Dcapi.simulation.quarter=" + quarter))
        .toList();
  }

  private Part simulated(String name, List<String> names, String... more) {
    List<String> command =
        command(
            List.of("nice", "-n", "5", "e2e/own-core", "e2e/own-network", "mvn", "-B", "--offline"),
            "-pl",
            E2E,
            "surefire:test@simulated",
            select(names),
            fullSize ? "-Plong" : "-Pci");
    command.addAll(List.of(more));
    return new Part(
        SIMULATED + "." + name, command, names, fullSize ? Needs.ONE_WORKER : Needs.IDLE_TIME);
  }

  /** The tests of e2e with the tag ci that run on real processes. */
  Part endToEnd() {
    return ciOf(E2E, false);
  }

  Part realNodes() {
    return ciOf(E2E, true);
  }

  /** A part for each other module that has tests with the tag ci. */
  List<Part> modules() {
    Set<String> modules = new TreeSet<>();
    classes.stream().filter(TestClass::ci).forEach(test -> modules.add(test.module()));
    modules.remove(E2E);
    return modules.stream().map(module -> ciOf(module, false)).toList();
  }

  private Part ciOf(String module, boolean real) {
    List<String> names =
        names(test -> test.ci() && test.module().equals(module) && test.has(REAL) == real);
    String name = real ? REAL_NODES : "ci." + module.substring(module.lastIndexOf('/') + 1);
    // Most end-to-end tests wait much of their time, so two JVMs take their classes in turn.
    String forks = "-De2e.forks=" + (real || fullSize ? 1 : 2);
    List<String> command =
        tests(real ? realLane(CI) : surefire(module), names, CI, "-Dtest.left-out=long", forks);
    return new Part(name, command, names, Needs.aloneIf(fullSize || module.equals(E2E)));
  }

  /** A part for each class with long tests, by its name, and the part {@link #CONTAINERS}. */
  Map<String, Part> longParts() {
    Map<String, Part> parts = new TreeMap<>();
    classes.stream()
        .filter(test -> test.has(LONG))
        .forEach(test -> parts.put(test.name(), longOf(test)));
    parts.put(
        CONTAINERS,
        new Part(
            CONTAINERS,
            List.of("e2e/containers-lane"),
            List.of("machine.MachineServiceTest"),
            Needs.ALL_WORKERS));
    return parts;
  }

  private Part longOf(TestClass test) {
    boolean tracing = test.name().equals(TRACING);
    List<String> program =
        test.has(REAL)
            ? realLane(LONG)
            : tracing ? List.of("e2e/tracing-lane") : surefire(test.module());
    List<String> names = List.of(test.name());
    List<String> command = tests(program, names, LONG, "-Dtest.left-out=none");
    return new Part(
        test.name(), command, names, Needs.aloneIf(fullSize || tracing || test.has(REAL)));
  }

  /** Says which classes no part would run, and where the tables and the classes disagree. */
  List<String> problems(Tables tables) {
    List<String> problems = new ArrayList<>();
    for (TestClass test : classes) {
      if (!test.name().endsWith("Test")) {
        problems.add(test.name() + " has tests that Maven does not find. End its name in Test.");
      }
      Stream.concat(test.tags().stream(), test.methodTags().stream())
          .filter(tag -> !Set.of(CI, LONG, REAL, SIMULATED).contains(tag))
          .forEach(
              tag ->
                  problems.add(
                      "%s has the tag %s. Use ci, long, real or simulated."
                          .formatted(test.name(), tag)));
      if (test.has(SIMULATED) && test.has(LONG)) {
        problems.add(test.name() + " is simulated, so each CI run takes it. Replace long by ci.");
      }
      if (test.has(REAL) && !(test.module().equals(E2E) && (test.has(CI) || test.has(LONG)))) {
        problems.add(test.name() + " has the tag real. Put it into e2e, and add ci or long.");
      }
    }
    Set<String> wanted = new TreeSet<>(longParts().keySet());
    wanted.add(DAILY);
    wanted.stream()
        .filter(name -> !tables.seconds().containsKey(name))
        .forEach(name -> problems.add(name + " has no row in " + Tables.LONG_TESTS + ". Add it."));
    tables.seconds().keySet().stream()
        .filter(name -> !wanted.contains(name))
        .forEach(name -> problems.add(name + " has no long tests. Remove its row."));
    tables.allowedSkips().keySet().stream()
        .filter(test -> names(any -> any.name().equals(test.split("#")[0])).isEmpty())
        .forEach(test -> problems.add(test + " is gone. Remove it from " + Tables.ALLOWED_SKIPS));
    return problems;
  }

  private List<String> names(Predicate<TestClass> which) {
    return classes.stream().filter(which).map(TestClass::name).toList();
  }

  private static List<String> realLane(String lane) {
    return List.of("e2e/real-lane", lane);
  }

  private static List<String> surefire(String module) {
    return Stream.concat(MAVEN.stream(), Stream.of("-pl", module, "surefire:test")).toList();
  }

  private List<String> tests(List<String> program, List<String> names, String tag, String... more) {
    List<String> command = command(program, more);
    command.add("-Dgroups=" + tag);
    command.add(select(names));
    command.addAll(fullSize ? List.of("-Plong") : List.of("-Pci", "-Dtest.lane=ci"));
    return command;
  }

  private static String select(List<String> names) {
    return names.stream()
        .map(name -> TestClass.PACKAGE + name)
        .collect(Collectors.joining(",", "-Dtest=", ""));
  }

  private List<String> command(List<String> program, String... more) {
    List<String> command = new ArrayList<>(program);
    command.addAll(List.of(more));
    command.addAll(options);
    return command;
  }
}
