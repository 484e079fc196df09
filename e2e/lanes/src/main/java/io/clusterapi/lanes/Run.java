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

/**
 * Runs parts, two at a time, and remembers those that passed.
 *
 * @param sources a digest of the checkout; the result of other sources does not count
 * @param options further options for Maven
 */
record Run(Path folder, String sources, List<String> options, List<String> allowedSkips) {
  record Outcome(int exitCode, List<TestResult> tests, List<String> failures) {}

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
      for (Future<Outcome> outcome : some.map(part -> workers.submit(() -> run(part))).toList()) {
        outcomes.add(outcome.get());
      }
      workers.shutdown();
    }
    return outcomes;
  }

  Outcome run(Part part) throws IOException, InterruptedException {
    Path own = folder.resolve(part.name());
    long began = System.nanoTime();
    int exitCode = part.run(own, options);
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
