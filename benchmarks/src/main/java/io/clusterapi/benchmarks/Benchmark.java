package io.clusterapi.benchmarks;

import io.clusterapi.benchmarks.report.Result;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

/**
 * One benchmark: a command with its parameters as options. A run gives one result or, where a
 * parameter has several values, one for each.
 */
@Command(mixinStandardHelpOptions = true)
abstract class Benchmark implements java.util.concurrent.Callable<Integer> {
  @ParentCommand private Bench bench;
  @Mixin private StackChoice choice;

  @Option(
      names = "--runs",
      paramLabel = "TIMES",
      description = "The number of runs. The result shows their median, minimum and maximum.")
  private int runs;

  /** The benchmark's name on the command line. */
  abstract String name();

  /** One sentence that describes the benchmark. */
  abstract String measures();

  /** The options of this run, by name. */
  abstract Map<String, String> parameters();

  /** Runs the benchmark and returns its results. */
  abstract List<Result> measure(Bench bench, StackChoice choice) throws Exception;

  /** The number of runs: the user's choice, or else the given default. */
  final int runs(int byItself) {
    return runs > 0 ? runs : byItself;
  }

  /** Values of an option that takes several, as they were given. */
  static String listed(List<?> values) {
    return values.stream().map(Object::toString).collect(Collectors.joining(","));
  }

  @Override
  public final Integer call() throws Exception {
    bench.begin();
    List<Result> results = measure(bench, choice);
    for (Result result : results) {
      bench.show(result, choice);
    }
    return 0;
  }
}
