package io.clusterapi.lanes;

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

/** Runs parts, two at a time, and remembers those that passed. */
final class Run {
  record Outcome(int exitCode, List<TestResult> tests, List<String> failures) {}

  private final Path folder;
  private final String sources;
  private final List<String> options;
  private final List<String> allowedSkips;
  private final List<Process> processes = new ArrayList<>();
  private boolean stopped;

  /**
   * Prepares a run whose logs and reports go into the folder.
   *
   * @param sources a digest of the checkout; the result of other sources does not count
   * @param options further options for Maven
   */
  Run(Path folder, String sources, List<String> options, List<String> allowedSkips) {
    this.folder = folder;
    this.sources = sources;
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

  boolean hasPassed(Part part) throws IOException {
    Path file = folder.resolve(part.name()).resolve("passed");
    return Files.exists(file) && Files.readString(file).equals(inputs(part));
  }

  private String inputs(Part part) {
    return sources + "\n" + part.command() + "\n" + options;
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
    List<TestResult> tests = TestResult.read(own);
    List<String> failures = part.judge(exitCode, tests, allowedSkips);
    System.out.printf(
        "%s %5.0f s %5d tests  %s%n",
        failures.isEmpty() ? "passed" : "FAILED",
        (System.nanoTime() - began) / 1e9,
        tests.size(),
        own);
    if (failures.isEmpty()) {
      Files.writeString(own.resolve("passed"), inputs(part));
    } else {
      List<String> log = Files.readAllLines(own.resolve("log"), StandardCharsets.ISO_8859_1);
      log.stream().skip(Math.max(0, log.size() - 40)).forEach(System.out::println);
      failures.forEach(System.out::println);
    }
    return new Outcome(exitCode, tests, failures);
  }
}
