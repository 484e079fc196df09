package io.clusterapi.lanes;

import io.clusterapi.lanes.Run.Outcome;
import io.clusterapi.lanes.TestResult.State;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;

/** The program behind {@code .ci/run} and {@code .ci/all}. {@code .ci/lanes} starts it. */
public final class Lanes {
  private static final String USAGE =
      """
      Usage: .ci/all [--full-size] [--again] [PATTERN...] [-DOPTION...]

      Runs every test, in parts. Called again on the same sources, it skips the parts that passed.
        --full-size  runs each test at its full size; this takes many hours
        --again      also runs the parts that have passed
        PATTERN      a regular expression that selects classes, such as Restore or '^aws.Eks'
        -DOPTION     goes to Maven
      """;

  private Lanes() {}

  /** Takes {@code ci}, or {@code all} and its options. */
  public static void main(String[] arguments) throws InterruptedException {
    List<String> words = List.of(arguments).subList(1, arguments.length);
    if (!words.stream().allMatch(word -> word.matches("--full-size|--again|-D.+|[^-].*"))) {
      System.err.print(USAGE);
      System.exit(2);
    }
    try {
      System.exit(run(arguments[0].equals("ci"), words) ? 0 : 1);
    } catch (IOException | ExecutionException | IllegalArgumentException e) {
      System.err.println("error: " + e.getMessage());
      System.exit(1);
    }
  }

  private static boolean run(boolean ci, List<String> words)
      throws IOException, InterruptedException, ExecutionException {
    int turn = Integer.parseInt(System.getenv("CAPI_TEST_TURN"));
    List<String> options = new ArrayList<>(List.of("-Dtest.turn=" + turn));
    words.stream().filter(word -> word.startsWith("-D")).forEach(options::add);
    List<String> patterns = words.stream().filter(word -> !word.startsWith("-")).toList();
    List<AllowedSkip> allowed =
        AllowedSkip.readAll(Path.of(""), Files.isDirectory(Path.of("../shared")));
    List<String> skips = allowed.stream().map(AllowedSkip::test).toList();
    Run run = new Run(Path.of("target/lanes"), System.getenv("CAPI_TEST_SOURCES"), options, skips);
    Runtime.getRuntime().addShutdownHook(new Thread(run::stop));
    Plan plan = new Plan(TestClass.findAll(Path.of("")), System.getenv("CAPI_TEST_NEWEST_JAVA"));
    List<Part> parts = ci ? plan.ci(turn) : plan.all(patterns, words.contains("--full-size"));
    List<Part> open = new ArrayList<>();
    for (Part part : parts) {
      if (ci || words.contains("--again") || !run.hasPassed(part)) {
        open.add(part);
      }
    }
    System.out.printf("Turn %d: %d of %d parts must run.%n", turn, open.size(), parts.size());
    if (open.isEmpty()) {
      return true;
    }
    // A resumed run builds again, since another checkout may have installed its own modules.
    Part build = open.remove(parts.get(0)) ? parts.get(0) : Plan.build(listClasses(open));
    List<Outcome> outcomes = new ArrayList<>(List.of(run.run(build)));
    if (outcomes.get(0).exitCode() == 0) {
      outcomes.addAll(run.runAll(open));
    }
    if (ci) {
      List<TestClass> leftOut = new ArrayList<>(plan.classes());
      parts.stream()
          .filter(part -> !part.name().equals("newest-jdk"))
          .forEach(part -> leftOut.removeAll(part.classes()));
      System.out.println("This run left out 56 pairs, and the tests below. .ci/all runs them.");
      printClasses("ci", leftOut);
      printClasses("long", plan.classes());
    }
    if (patterns.isEmpty()) {
      System.out.println(
          "Not checked, because the input is not part of the project (see e2e/README.md):");
      findUnchecked(allowed, outcomes.stream().flatMap(one -> one.tests().stream()).toList())
          .forEach(skip -> System.out.printf("  %s %s%n", skip.test(), skip.reason()));
    }
    return summarize(outcomes);
  }

  /** Those of the allowed skips that did not run, or ran only in part. */
  static List<AllowedSkip> findUnchecked(List<AllowedSkip> allowed, List<TestResult> tests) {
    return allowed.stream()
        .filter(
            skip -> {
              List<TestResult> own =
                  tests.stream().filter(test -> test.isNamedBy(skip.test())).toList();
              return own.isEmpty() || own.stream().anyMatch(test -> test.state() == State.SKIPPED);
            })
        .toList();
  }

  static List<TestClass> listClasses(List<Part> parts) {
    return parts.stream().flatMap(part -> part.classes().stream()).toList();
  }

  private static void printClasses(String tag, List<TestClass> all) {
    List<String> names = all.stream().filter(test -> test.has(tag)).map(TestClass::name).toList();
    System.out.printf("The tests with the tag %s in %d classes:%n", tag, names.size());
    System.out.print(String.join(" ", names).replaceAll("(.{1,150})( |$)", "  $1\n"));
  }

  /** A reader of a failed run often sees only its last lines, so the failures come last. */
  private static boolean summarize(List<Outcome> outcomes) {
    List<String> failures = outcomes.stream().flatMap(one -> one.failures().stream()).toList();
    failures.stream().limit(40).forEach(System.out::println);
    List<State> states =
        outcomes.stream().flatMap(one -> one.tests().stream()).map(TestResult::state).toList();
    System.out.printf(
        "tests: %d passed, %d failed, %d skipped%n",
        Stream.of(State.values()).map(state -> Collections.frequency(states, state)).toArray());
    return failures.isEmpty();
  }
}
