package io.clusterapi.lanes;

import io.clusterapi.lanes.Run.Outcome;
import io.clusterapi.lanes.TestResult.State;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The program behind the scripts in {@code .ci}. {@code .ci/lanes} starts it. */
public final class Lanes {
  private static final String USAGE =
      """
      Usage: .ci/all [--full-size] [--again] [--plan] [PATTERN...] [-DOPTION...]
             .ci/run [--plan]
             .ci/record [--balance] [FILE]

      .ci/all runs every test, in parts. It skips what has passed, unless the inputs have changed.
        --full-size  runs each test at its full size; this takes many hours
        --again      also runs the parts that have passed
        --plan       only prints what would run
        PATTERN      a regular expression that selects classes, such as Restore or '^aws.Eks'
        -DOPTION     goes to Maven

      .ci/run runs the daily tests, the share of the turn in .ci/turn, and changed classes.

      .ci/record copies the durations that runs have measured into .ci/durations.txt.
        --balance    also moves classes from long shares to short ones
        FILE         the measurements; the default is target/lanes/durations.txt
      """;
  private static final Map<String, String> OPTIONS =
      Map.of(
          "all", "--full-size|--again|--plan|-D.+|[^-].*",
          "ci", "--plan",
          "record", "--balance|[^-].*");
  private static final Path ROOT = Path.of("");
  private static final Path RESULTS = Path.of("target/lanes");
  private static final Path SHARED = Path.of("../shared");

  private final List<String> words;
  private final List<String> mavenOptions;
  private final String chosenTurn = System.getenv().getOrDefault("CAPI_TEST_TURN", "");
  private final Turns turns = new Turns(ROOT);
  private final int turn;
  private final Plan plan;
  private final List<AllowedSkip> allowed = AllowedSkip.readAll(ROOT, Files.isDirectory(SHARED));
  private final PassedParts passed;

  private Lanes(List<String> words) throws IOException {
    this.words = words;
    mavenOptions = words.stream().filter(word -> word.startsWith("-D")).toList();
    turn = chosenTurn.isEmpty() ? turns.current() : Turns.parse(chosenTurn, "CAPI_TEST_TURN");
    plan = new Plan(TestClass.findAll(ROOT), Durations.read(Path.of(Durations.FILE)));
    Inputs inputs =
        new Inputs(ROOT, new Git(ROOT).run("ls-files", "-z", "-co", "--exclude-standard"));
    String settings =
        Inputs.digest(List.of(chosenTurn, mavenOptions, allowed, listReleases()).toString());
    passed =
        new PassedParts(RESULTS.resolve("passed"), tests -> settings + inputs.digestFor(tests));
  }

  private static List<Path> listReleases() throws IOException {
    Path released = SHARED.resolve("released");
    try (Stream<Path> stores =
        Files.isDirectory(released) ? Files.list(released) : Stream.empty()) {
      return stores.sorted().toList();
    }
  }

  /** Takes {@code ci}, {@code all} or {@code record}, and its options. */
  public static void main(String[] arguments) throws InterruptedException {
    List<String> words = List.of(arguments).subList(1, arguments.length);
    if (!words.stream().allMatch(word -> word.matches(OPTIONS.get(arguments[0])))) {
      System.err.print(USAGE);
      System.exit(2);
    }
    try {
      if (arguments[0].equals("record")) {
        DurationRecorder.run(words);
        return;
      }
      Lanes lanes = new Lanes(words);
      System.exit((arguments[0].equals("ci") ? lanes.runCi() : lanes.runAll()) ? 0 : 1);
    } catch (IOException | UncheckedIOException | ExecutionException | IllegalArgumentException e) {
      System.err.println("error: " + e.getMessage());
      System.exit(1);
    }
  }

  private boolean runCi() throws IOException, InterruptedException, ExecutionException {
    List<String> warnings = new ArrayList<>();
    String since = System.getenv().getOrDefault("CAPI_TEST_SINCE", "");
    List<Set<String>> changes = turns.findChanges(Plan.SHARES - 1, since, warnings::add);
    Plan.CiRun ci = plan.ci(turn, changes);
    System.out.printf(
        "Turn %d runs share %d of 0 to %d.%n", turn, turn % Plan.SHARES, Plan.SHARES - 1);
    List<Outcome> outcomes = run(ci.parts(), _ -> true);

    List<TestClass> leftOut =
        new ArrayList<>(plan.classes().stream().filter(Plan::rotates).toList());
    leftOut.removeIf(test -> ci.added().contains(test) || plan.turnsSinceShare(test, turn) == 0);
    System.out.println("This run leaves out most pairs, and the tests below. .ci/all runs them.");
    printClasses("Classes of other shares", leftOut);
    printClasses("Classes with the tag long", select(test -> test.has("long")));
    warnings.forEach(System.out::println);
    printClasses("Changed classes that this run adds to its share", ci.added());
    printClasses("Changed classes that do not fit, and wait for a later turn", ci.postponed());
    printClasses(
        "Changed classes with the tag long, which only .ci/all runs",
        select(test -> test.has("long") && test.isIn(changes.getFirst())));
    return summarize(outcomes, true);
  }

  private boolean runAll() throws IOException, InterruptedException, ExecutionException {
    List<String> patterns = words.stream().filter(word -> !word.startsWith("-")).toList();
    boolean fullSize = words.contains("--full-size");
    List<Part> parts = plan.all(patterns, fullSize);
    List<Part> open = new ArrayList<>();
    for (Part part : parts) {
      if (words.contains("--again")) {
        open.add(part);
      } else {
        passed.findOpen(part).ifPresent(open::add);
      }
    }
    System.out.printf("Turn %d: %d of %d parts must run.%n", turn, open.size(), parts.size());
    if (open.isEmpty()) {
      return true;
    }
    // A resumed run builds again, since another checkout may have installed its own modules.
    if (!open.contains(plan.daily())) {
      open.addFirst(Plan.build(listClasses(open)));
    }
    // The table has the time of a class's tests in CI, if CI runs some of them.
    Predicate<TestClass> ofUsualSize = test -> !(test.has("ci") && test.has("long"));
    return summarize(run(open, ofUsualSize), patterns.isEmpty());
  }

  /** The first part builds the modules, so the others run only after it has succeeded. */
  private List<Outcome> run(List<Part> parts, Predicate<TestClass> ofUsualSize)
      throws IOException, InterruptedException, ExecutionException {
    boolean usualSize = mavenOptions.isEmpty() && !words.contains("--full-size");
    if (usualSize) {
      System.out.printf("The estimate is %.1f minutes.%n", plan.durations().estimate(parts) / 60.0);
    }
    if (words.contains("--plan")) {
      for (Part part : parts) {
        System.out.printf(
            "%5d s %4d classes  %s%n",
            plan.durations().secondsOf(part), part.classes().size(), part.name());
      }
      return List.of();
    }
    List<String> options = new ArrayList<>(List.of("-Dtest.turn=" + turn));
    options.addAll(mavenOptions);
    Run.Listener listener =
        outcome -> {
          passed.record(outcome);
          if (usualSize) {
            String rows = Durations.measure(outcome, ofUsualSize).formatRows();
            Files.writeString(
                DurationRecorder.MEASUREMENTS,
                rows,
                StandardOpenOption.CREATE,
                StandardOpenOption.APPEND);
          }
        };
    Run run = new Run(RESULTS, options, allowed.stream().map(AllowedSkip::test).toList(), listener);
    Runtime.getRuntime().addShutdownHook(new Thread(run::stop));
    List<Outcome> outcomes = new ArrayList<>(List.of(run.run(parts.getFirst())));
    if (outcomes.getFirst().exitCode() == 0) {
      outcomes.addAll(run.runAll(parts.subList(1, parts.size())));
    }
    return Collections.unmodifiableList(outcomes);
  }

  /** Those of the allowed skips that did not run, or ran only in part. */
  static List<AllowedSkip> findUnchecked(List<AllowedSkip> allowed, List<TestResult> tests) {
    return allowed.stream()
        .filter(skip -> {
          List<TestResult> own =
              tests.stream().filter(test -> test.isNamedBy(skip.test())).toList();
          return own.isEmpty() || own.stream().anyMatch(test -> test.state() == State.SKIPPED);
        })
        .toList();
  }

  static List<TestClass> listClasses(List<Part> parts) {
    return parts.stream().flatMap(part -> part.classes().stream()).toList();
  }

  private List<TestClass> select(Predicate<TestClass> which) {
    return plan.classes().stream().filter(which).toList();
  }

  private static void printClasses(String title, List<TestClass> classes) {
    List<String> names = classes.stream().map(TestClass::name).sorted().toList();
    System.out.printf("%s: %d%n", title, names.size());
    System.out.print(String.join(" ", names).replaceAll("(.{1,150})( |$)", "  $1\n"));
  }

  /** A reader of a failed run often sees only its last lines, so the failures come last. */
  private boolean summarize(List<Outcome> outcomes, boolean listUnchecked) {
    if (outcomes.isEmpty()) {
      return true;
    }
    List<TestResult> tests =
        outcomes.stream().flatMap(one -> one.reports().tests().stream()).toList();
    if (listUnchecked) {
      System.out.println(
          "Not checked, because the input is not part of the project (see e2e/README.md):");
      findUnchecked(allowed, tests)
          .forEach(skip -> System.out.printf("  %s %s%n", skip.test(), skip.reason()));
    }
    outcomes.stream()
        .filter(one -> one.failures().isEmpty() && !one.hasPassedTest())
        .forEach(one ->
            System.out.printf(
                "The part %s ran no test, so it has not passed.%n", one.part().name()));
    List<String> failures = outcomes.stream().flatMap(one -> one.failures().stream()).toList();
    failures.stream().limit(40).forEach(System.out::println);
    List<State> states = tests.stream().map(TestResult::state).toList();
    System.out.printf(
        "tests: %d passed, %d failed, %d skipped%n",
        Stream.of(State.values()).map(state -> Collections.frequency(states, state)).toArray());
    return failures.isEmpty();
  }
}
