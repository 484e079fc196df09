package io.clusterapi.benchmarks;

import io.clusterapi.benchmarks.report.Environment;
import io.clusterapi.benchmarks.report.Page;
import io.clusterapi.benchmarks.report.Result;
import io.clusterapi.benchmarks.stack.BenchStack;
import io.clusterapi.benchmarks.stack.LaunchedStack;
import io.clusterapi.clusterctl.Failure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ParentCommand;

/** Measures all figures of {@code docs/benchmarks.md} on one commit. */
@Command(
    name = "release",
    description = {
      "Measures all figures of docs/benchmarks.md in about an hour, and writes that page.",
      "Deletes the results of other commits, and skips the benchmarks that have a result for this commit."
    },
    mixinStandardHelpOptions = true)
final class ReleaseCommand implements Callable<Integer> {
  @ParentCommand private Bench bench;

  @Override
  public Integer call() throws IOException, InterruptedException {
    long began = System.nanoTime();
    Path folder = Result.folder(bench.project());
    ReleasePlan plan = ReleasePlan.of(Environment.commit(bench.project()), Result.readAll(folder));
    for (Result result : plan.outdated()) {
      Files.delete(result.file(folder));
    }
    bench.say(
        "%d of %d benchmarks must run.".formatted(plan.open().size(), ReleasePlan.STEPS.size()));
    // The build writes the class-data archives, which affect startup time and memory.
    try (LaunchedStack launcher = new LaunchedStack(bench.project(), 0, Optional.empty())) {
      launcher.build();
    }
    List<String> failed = new ArrayList<>();
    for (ReleasePlan.Step step : plan.open()) {
      if (!run(step)) {
        failed.add(step.result());
      }
    }
    Page.write(bench.project());
    if (!failed.isEmpty()) {
      throw new Failure(
          "These results are missing because their benchmarks failed: %s."
              .formatted(String.join(", ", failed)),
          "Fix the errors above, and repeat the command.");
    }
    bench.say(
        "Wrote %s after %d minutes."
            .formatted(
                bench.project().relativize(Page.file(bench.project())),
                Duration.ofNanos(System.nanoTime() - began).toMinutes()));
    return 0;
  }

  private boolean run(ReleasePlan.Step step) throws IOException {
    Path temporary = Files.createTempDirectory("capi-bench-");
    try {
      for (List<String> arguments : step.listArguments(temporary.resolve("state"))) {
        bench.say("\n== ./capi bench " + String.join(" ", arguments));
        if (bench.execute(arguments.toArray(String[]::new)) != 0) {
          return false;
        }
      }
    } finally {
      BenchStack.deleteTree(temporary);
    }
    return Result.readAll(Result.folder(bench.project())).stream().anyMatch(step::produced);
  }
}
