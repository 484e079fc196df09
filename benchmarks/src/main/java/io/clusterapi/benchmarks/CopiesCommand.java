package io.clusterapi.benchmarks;

import io.clusterapi.benchmarks.clusters.ClusterBatch;
import io.clusterapi.benchmarks.copies.Copies;
import io.clusterapi.benchmarks.observation.StackProbe;
import io.clusterapi.benchmarks.stack.BenchStack;
import io.clusterapi.benchmarks.stack.LaunchedStack;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.local.StateFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

/** Prepares a large fleet in minutes. */
@Command(
    name = "copies",
    description =
        "Creates one AWS cluster and copies its stored data, for growth --state and compare --state.",
    sortOptions = false,
    mixinStandardHelpOptions = true)
final class CopiesCommand implements Callable<Integer> {
  private static final Duration PATIENCE = Duration.ofMinutes(10);

  @ParentCommand private Bench bench;

  @Option(
      names = {"-N", "--clusters"},
      required = true,
      description = "The size of the fleet, at most " + Copies.MOST + ".")
  private int clusters;

  @Option(
      names = "--state",
      required = true,
      paramLabel = "DIRECTORY",
      description = "A new directory for the stack's data.")
  private Path state;

  @Option(
      names = "--with",
      paramLabel = "DIRECTORY",
      description = "A checkout of another build, which creates the first cluster.")
  private Optional<Path> other = Optional.empty();

  @Override
  public Integer call() throws Exception {
    if (clusters < 1 || clusters > Copies.MOST) {
      throw new Failure(
          "Found --clusters %d.".formatted(clusters), "Choose from 1 to " + Copies.MOST + ".");
    }
    if (Files.exists(state)) {
      throw new Failure("--state %s exists.".formatted(state), "Specify a new directory.");
    }
    makeOriginal();
    bench.say("The first cluster is ready. Copying it.");
    Copies.fill(new StateFolder(state), clusters);
    bench.say("%s has %d clusters.".formatted(state, clusters));
    return 0;
  }

  private void makeOriginal() throws IOException, InterruptedException, SQLException {
    Path checkout = other.orElse(bench.project()).toAbsolutePath();
    try (LaunchedStack launched = new LaunchedStack(checkout, 0, Optional.of(state))) {
      launched.build();
      launched.start();
      try (BenchStack stack = launched.open();
          StackProbe probe = new StackProbe(stack);
          ClusterBatch original = new ClusterBatch(stack.api(), Copies.ORIGINAL)) {
        original.create(PATIENCE);
        probe.awaitQuiet(PATIENCE);
      }
    }
  }
}
