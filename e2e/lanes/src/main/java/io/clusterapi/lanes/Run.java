package io.clusterapi.lanes;

import io.clusterapi.lanes.TestResult.State;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;

/** Runs parts, two at a time. */
final class Run {
  record Outcome(Part part, int exitCode, double seconds, Reports reports, List<String> failures) {
    boolean hasPassedTest() {
      return reports.tests().stream().anyMatch(test -> test.state() == State.PASSED);
    }

    boolean hasPassedTest(TestClass of) {
      return reports.tests().stream()
          .anyMatch(test -> test.state() == State.PASSED && test.isNamedBy(of.name()));
    }
  }

  /** Is told each outcome at once, so that an interrupted run keeps its results. */
  interface Listener {
    void onOutcome(Outcome outcome) throws IOException;
  }

  private final Path folder;
  private final Listener listener;
  private final List<String> options;
  private final List<String> allowedSkips;
  private final List<Process> processes = new ArrayList<>();
  private boolean stopped;

  /**
   * Prepares a run whose logs and reports go into the folder.
   *
   * @param options further options for Maven
   */
  Run(Path folder, List<String> options, List<String> allowedSkips, Listener listener) {
    this.folder = folder;
    this.listener = listener;
    this.options = options;
    this.allowedSkips = allowedSkips;
  }

  /** Ends the running parts. No further part starts, since it would outlive this program. */
  synchronized void stop() {
    stopped = true;
    for (Process process : processes.stream().filter(Process::isAlive).toList()) {
      List<ProcessHandle> descendants = process.descendants().toList();
      process.destroy();
      descendants.forEach(ProcessHandle::destroy);
    }
  }

  private synchronized Process start(Part part, Path own) throws IOException {
    if (stopped) {
      throw new IOException("The run was stopped before the part " + part.name() + ".");
    }
    Process process = part.start(own, options);
    processes.add(process);
    return process;
  }

  List<Outcome> runAll(List<Part> parts) throws InterruptedException, ExecutionException {
    List<Outcome> outcomes = new ArrayList<>();
    for (boolean alone : List.of(false, true)) {
      ExecutorService workers = Executors.newFixedThreadPool(alone ? 1 : 2);
      Stream<Part> some = parts.stream().filter(part -> part.alone() == alone);
      List<Future<Outcome>> pending = some.map(part -> workers.submit(() -> run(part))).toList();
      workers.shutdown();
      for (Future<Outcome> outcome : pending) {
        outcomes.add(outcome.get());
      }
    }
    return outcomes;
  }

  Outcome run(Part part) throws IOException, InterruptedException {
    Path own = folder.resolve(part.name());
    long began = System.nanoTime();
    int exitCode = start(part, own).waitFor();
    double seconds = (System.nanoTime() - began) / 1e9;
    Reports reports = Reports.read(own);
    List<String> failures = part.judge(exitCode, reports.tests(), allowedSkips);
    Outcome outcome = new Outcome(part, exitCode, seconds, reports, failures);
    String verdict = outcome.hasPassedTest() ? "passed" : "skipped";
    System.out.printf(
        "%-7s %5.0f s %5d tests  %s%n",
        failures.isEmpty() ? verdict : "FAILED", seconds, reports.tests().size(), own);
    listener.onOutcome(outcome);
    if (!failures.isEmpty()) {
      List<String> log = Files.readAllLines(own.resolve("log"), StandardCharsets.ISO_8859_1);
      log.stream().skip(Math.max(0, log.size() - 40)).forEach(System.out::println);
      failures.forEach(System.out::println);
    }
    return outcome;
  }
}
