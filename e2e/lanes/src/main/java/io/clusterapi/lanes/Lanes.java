package io.clusterapi.lanes;

import io.clusterapi.lanes.TestResult.State;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The program behind {@code .ci/run} and {@code .ci/all}. */
public final class Lanes {
  private static final String USAGE =
      """
      Usage: .ci/all [--full-size] [--again] [--record] [PART...] [-DOPTION...]

      Runs every test, in parts. Called again, it runs only the parts that have not passed.
        --full-size  runs each test at its full size, one part at a time; this takes many hours
        --again      also runs the parts that have passed
        --record     writes the measured seconds into .ci/long-tests.txt
        PART         runs only the parts whose names contain this text, such as KillTest or ci.e2e
        -DOPTION     goes to Maven
      """;
  private static final List<String> FLAGS = List.of("--full-size", "--again", "--record");

  /** A CI run may take 90 minutes. It stops its parts earlier, so that it can print its results. */
  private static final Duration DEADLINE = Duration.ofMinutes(85);

  /** The time until the deadline is room for a long part that is slower than its row. */
  private static final Duration LAST_END = Duration.ofMinutes(70);

  /** A machine of a slower pace might not end the usual run within 90 minutes. */
  private static final double SLOW_PACE = 1.3;

  private static final int LOG_LINES = 25;

  private final Path root;
  private final List<TestClass> classes;
  private final Tables tables;
  private final Parts parts;
  private final PartFolders folders;
  private final Map<String, Outcome> outcomes = new ConcurrentHashMap<>();

  private Lanes(Path root, boolean fullSize, List<String> options) throws IOException {
    this.root = root;
    this.classes = TestSources.read(root);
    this.tables = Tables.read(root);
    this.parts = new Parts(classes, fullSize, options);
    this.folders =
        new PartFolders(
            root,
            root.resolve("target/lanes").resolve(fullSize ? "full" : "small"),
            new CompletableFuture<>());
  }

  /** Takes {@code ci} and the second at which the run began, or {@code all} and its options. */
  public static void main(String[] arguments) throws InterruptedException {
    Runtime.getRuntime()
        .addShutdownHook(
            new Thread(
                () -> ProcessHandle.current().descendants().forEach(ProcessHandle::destroy)));
    try {
      System.exit(run(arguments[0], List.of(arguments).subList(1, arguments.length)));
    } catch (IOException e) {
      System.err.println("error: " + e.getMessage());
      System.exit(1);
    }
  }

  private static int run(String command, List<String> words)
      throws IOException, InterruptedException {
    if (words.stream().anyMatch(word -> word.matches("-[^D].*") && !FLAGS.contains(word))) {
      System.err.print(USAGE);
      return 2;
    }
    Path root = Path.of("").toAbsolutePath();
    Turn turn = Turn.of(root);
    List<String> options = new ArrayList<>(List.of("-Dtest.turn=" + turn.number()));
    words.stream().filter(word -> word.startsWith("-D")).forEach(options::add);
    Lanes lanes = new Lanes(root, words.contains("--full-size"), options);
    List<String> problems = lanes.parts.problems(lanes.tables);
    if (!problems.isEmpty()) {
      throw new IOException(String.join("\n", problems));
    }
    if (command.equals("ci")) {
      lanes.ci(turn, Instant.ofEpochSecond(Long.parseLong(words.get(0))));
    } else {
      lanes.all(words);
    }
    return lanes.summarize() ? 0 : 1;
  }

  private void ci(Turn turn, Instant began) throws IOException, InterruptedException {
    long left = Duration.between(Instant.now(), began.plus(DEADLINE)).toSeconds();
    folders.deadline().completeOnTimeout(null, left, TimeUnit.SECONDS);
    PartFolders.delete(folders.folder());
    if (!build(parts.daily())) {
      return;
    }
    // The daily part shows how much slower this machine is than the one that measured the rows.
    double pace = Math.max(1, (double) outcomes.get(Parts.DAILY).seconds() / seconds(Parts.DAILY));
    boolean slow = pace > SLOW_PACE;
    if (slow) {
      System.out.printf(
          "This machine is slow. The tests take smaller samples, and .ci/all must run %s.%n",
          Parts.REAL_NODES);
    }
    Workers.run(slow ? CiPlan.slow(parts, turn) : CiPlan.usual(parts), part -> true, this::runPart);
    Instant end = began.plus(LAST_END);
    // Long parts wait for the simulation, which would get no idle time beside them.
    Workers.run(
        turn.rotate(parts.longParts().values()),
        part -> Instant.now().plusSeconds((long) (pace * seconds(part.name()))).isBefore(end),
        this::runPart);
  }

  private void all(List<String> words) throws IOException, InterruptedException {
    List<String> names = words.stream().filter(word -> !word.startsWith("-")).toList();
    List<Part> all = new ArrayList<>(List.of(parts.daily()));
    all.addAll(CiPlan.usual(parts));
    all.remove(parts.archives());
    // The longest first, so that both workers end together.
    parts.longParts().values().stream()
        .sorted(Comparator.comparing(Part::needs).thenComparing(part -> -seconds(part.name())))
        .forEach(all::add);
    for (String name : names) {
      if (all.stream().noneMatch(part -> part.name().contains(name))) {
        throw new IOException("No part has %s in its name. See .ci/all --help.".formatted(name));
      }
    }
    List<Part> queue = new ArrayList<>();
    for (Part part : all) {
      if (names.isEmpty() || names.stream().anyMatch(part.name()::contains)) {
        Optional<Outcome> passed =
            folders.earlier(part).filter(earlier -> !words.contains("--again") && passed(earlier));
        passed.ifPresentOrElse(
            earlier -> outcomes.put(part.name(), earlier), () -> queue.add(part));
      }
    }
    System.out.printf("%d parts have passed before, and %d run.%n", outcomes.size(), queue.size());
    if (!queue.isEmpty() && build(queue.remove(parts.daily()) ? parts.daily() : parts.build())) {
      if (queue.stream().flatMap(part -> part.classes().stream()).anyMatch(Lanes::isEndToEnd)) {
        runPart(parts.archives());
      }
      Workers.run(queue, part -> true, this::runPart);
    }
    if (words.contains("--record")) {
      Tables.recordSeconds(
          root,
          outcomes.values().stream()
              .filter(this::passed)
              .collect(Collectors.toMap(outcome -> outcome.part().name(), Outcome::seconds)));
    }
  }

  private static boolean isEndToEnd(String testClass) {
    return testClass.startsWith("e2e.");
  }

  /** Returns whether the programs are built. Failed tests do not hold up the other parts. */
  private boolean build(Part part) throws IOException {
    runPart(part);
    return outcomes.get(part.name()).exitCode() == 0;
  }

  private void runPart(Part part) throws IOException {
    Outcome outcome = folders.run(part);
    outcomes.put(part.name(), outcome);
    List<String> lines = new ArrayList<>();
    lines.add(
        "%-7s %5d s %5d tests  %s"
            .formatted(
                !passed(outcome) ? "FAILED" : outcome.stopped() ? "stopped" : "passed",
                outcome.seconds(),
                outcome.tests().size(),
                part.name()));
    if (!passed(outcome)) {
      lines.addAll(outcome.failures(tables.allowedSkips().keySet()));
      if (outcome.count(State.FAILED) == 0 && Files.exists(folders.log(part))) {
        List<String> log =
            new String(Files.readAllBytes(folders.log(part)), StandardCharsets.UTF_8)
                .lines()
                .toList();
        lines.addAll(log.subList(Math.max(0, log.size() - LOG_LINES), log.size()));
      }
      lines.add("The log is " + root.relativize(folders.log(part)));
    }
    System.out.println(String.join("\n    ", lines));
  }

  private boolean passed(Outcome outcome) {
    return outcome.failures(tables.allowedSkips().keySet()).isEmpty();
  }

  private int seconds(String part) {
    return tables.seconds().get(part);
  }

  private boolean summarize() throws IOException {
    Summary summary = new Summary(classes, outcomes.values(), tables.allowedSkips().keySet());
    Path list = folders.folder().resolve("classes.txt");
    Files.write(list, summary.classList());
    Stream.concat(
            Stream.of(root.relativize(list) + " has the result of each class."),
            summary.lines().stream())
        .forEach(System.out::println);
    return summary.failures().isEmpty();
  }
}
