package io.clusterapi.local.command;

import io.clusterapi.clusterctl.Failure;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/**
 * Lists {@code ./capi bench} among the commands. The start script runs the benchmarks itself and
 * calls this class only if they are not built.
 */
@Command(
    name = "bench",
    description =
        "Runs a benchmark on a separate local management plane. Without a name, lists the benchmarks.",
    mixinStandardHelpOptions = true)
final class BenchCommand implements Callable<Integer> {
  @Parameters(paramLabel = "NAME", arity = "0..*", description = "The benchmark and its options.")
  @SuppressWarnings("unused") // The start script reads them; here they are for --help.
  private String[] arguments = {};

  @Override
  public Integer call() {
    throw new Failure("The benchmarks are not built.", "Build them: mvn package -DskipTests");
  }
}
