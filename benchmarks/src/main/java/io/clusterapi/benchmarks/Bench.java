package io.clusterapi.benchmarks;

import com.github.freva.asciitable.AsciiTable;
import com.github.freva.asciitable.Column;
import com.github.freva.asciitable.HorizontalAlign;
import io.clusterapi.benchmarks.report.Environment;
import io.clusterapi.benchmarks.report.Page;
import io.clusterapi.benchmarks.report.Result;
import io.clusterapi.benchmarks.report.TextReport;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.embedded.StartException;
import io.clusterapi.local.LocalSettings.InvalidSetting;
import io.clusterapi.local.Training;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** The {@code ./capi bench} command: lists the benchmarks, runs one. */
@Command(
    name = "./capi bench",
    description = "Runs a benchmark. Without a name, lists the benchmarks.",
    mixinStandardHelpOptions = true,
    synopsisSubcommandLabel = "[NAME]")
public final class Bench implements Runnable {
  private final Path project;
  private final PrintStream out;
  // Set when a measurement begins.
  private Environment began;

  Bench(Path project, PrintStream out) {
    this.project = project;
    this.out = out;
  }

  public static void main(String[] arguments) {
    // Quarkus' log manager is on the class path, and prints an error unless it is named first.
    System.setProperty("java.util.logging.manager", "org.jboss.logmanager.LogManager");
    Path project = Path.of(System.getProperty("capi.root", "")).toAbsolutePath().normalize();
    Bench bench = new Bench(project, new PrintStream(System.out, true, StandardCharsets.UTF_8));
    System.exit(bench.execute(arguments));
  }

  /** Runs one command line, and returns its exit code. */
  int execute(String... arguments) {
    return createCommandLine().execute(arguments);
  }

  /** A benchmark keeps the options and the figures of its run, so each run needs new commands. */
  CommandLine createCommandLine() {
    CommandLine command = new CommandLine(this);
    for (Benchmark each : all()) {
      command.addSubcommand(each.name(), each);
      command
          .getSubcommands()
          .get(each.name())
          .getCommandSpec()
          .usageMessage()
          .description(each.measures());
    }
    command.addSubcommand("copies", new CopiesCommand());
    command.addSubcommand("page", new PageCommand());
    command.addSubcommand("release", new ReleaseCommand());
    return command.setExecutionExceptionHandler(Bench::failed);
  }

  static List<Benchmark> all() {
    return List.of(
        new ClustersBenchmark(),
        new GrowthBenchmark(),
        new ScaleBenchmark(),
        new LargeClusterBenchmark(),
        new NeighbourBenchmark(),
        new AddonsBenchmark(),
        new AksBenchmark(),
        new WatchBenchmark(),
        new ListBenchmark(),
        new BindingsBenchmark(),
        new FleetBenchmark(),
        new RestartBenchmark(Set.of()),
        new RepublishBenchmark(),
        new RecoveryBenchmark(),
        new ReplicasBenchmark(),
        new IdleBenchmark(),
        new PatchingBenchmark(),
        new HeapBenchmark(),
        new CompareBenchmark(),
        new CompilerBenchmark(),
        new MachinesBenchmark(),
        new CostlyBenchmark(),
        new HopsBenchmark());
  }

  // Prints an expected failure as a sentence, and any other failure with its stack trace.
  private static int failed(
      Exception failure, CommandLine command, CommandLine.ParseResult parsed) {
    if (failure instanceof Failure known) {
      command.getErr().println("error: " + known.text());
    } else if (failure instanceof StartException || failure instanceof InvalidSetting) {
      command.getErr().println("error: " + failure.getMessage());
    } else {
      failure.printStackTrace(command.getErr());
    }
    return 1;
  }

  /** Lists the benchmarks. */
  @Override
  public void run() {
    say(
        AsciiTable.getTable(
            AsciiTable.NO_BORDERS,
            all(),
            List.of(
                column("NAME").with(Benchmark::name),
                column("MEASURES").maxWidth(100).with(Benchmark::measures),
                column("DEFAULTS")
                    .maxWidth(60)
                    .with(each -> each.parameters().toString().replaceAll("[{}]", "")))));
    say("");
    say("Show the options of a benchmark: ./capi bench NAME --help");
    say("Prepare a large fleet for growth or compare: ./capi bench copies --help");
    say("Measure all figures of docs/benchmarks.md: ./capi bench release");
    say("Write that page from the stored results: ./capi bench page");
  }

  private static Column column(String header) {
    return new Column()
        .header(header)
        .headerAlign(HorizontalAlign.LEFT)
        .dataAlign(HorizontalAlign.LEFT);
  }

  /** The project's folder. */
  Path project() {
    return project;
  }

  /** Prints a line of progress. */
  void say(String line) {
    out.println(line);
  }

  /** Records the machine's state before the benchmark starts. */
  void begin() {
    began = Environment.now(project);
    List<String> stale = Training.findStale(project);
    if (!stale.isEmpty()) {
      say(
          "Warning: %s will start slowly, because the class-data archives are out of date. Run ./capi build first."
              .formatted(String.join(", ", stale)));
    }
  }

  /** The machine, versions and flags of this run. */
  Environment environment(StackChoice choice) {
    return began.ended(choice.versions(), choice.serviceFlags());
  }

  void show(Result seen, StackChoice choice) {
    Result result = seen.named(seen.name() + choice.suffix());
    say("");
    TextReport.lines(result).forEach(this::say);
    if (choice.keep()) {
      say("");
      say("Written: " + project.relativize(result.write(Result.folder(project))));
      Page.write(project);
    }
  }

  /** Writes the page from the stored results. */
  @Command(
      name = "page",
      description = "Writes docs/benchmarks.md from benchmarks/results.",
      mixinStandardHelpOptions = true)
  static final class PageCommand implements Runnable {
    @CommandLine.ParentCommand private Bench bench;

    @Override
    public void run() {
      Page.write(bench.project());
      bench.say("Written: " + bench.project().relativize(Page.file(bench.project())));
    }
  }
}
