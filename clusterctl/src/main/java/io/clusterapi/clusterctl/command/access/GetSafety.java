package io.clusterapi.clusterctl.command.access;

import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.clusterctl.command.options.ExitCodes;
import io.clusterapi.clusterctl.command.options.FleetOptions;
import io.clusterapi.clusterctl.command.options.Terminal;
import io.clusterapi.clusterctl.safety.ApiPages;
import io.clusterapi.clusterctl.safety.SafetyText;
import io.clusterapi.model.conversion.Durations;
import io.clusterapi.model.safety.SafetyLimits;
import io.clusterapi.model.safety.SafetyReport;
import io.clusterapi.model.safety.SafetySurvey;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code get safety}. */
@Command(
    name = "safety",
    description = "Tells whether the clusters are safe, the worst first.",
    footer = {
      "",
      "Exit codes: 0 safe or only warnings, 3 unknown, 4 unsafe,",
      "5 warnings with --strict."
    })
final class GetSafety implements Callable<Integer> {
  private static final int UNSAFE = 4;
  private static final int WARNINGS = 5;

  private final Terminal terminal;

  @Mixin private FleetOptions options;

  @Option(
      names = {"-l", "--selector"},
      paramLabel = "SELECTOR",
      defaultValue = "",
      description = "Checks only the clusters with these labels, such as tier=production.")
  private String selector;

  @Option(
      names = "--max-snapshot-age",
      paramLabel = "DURATION",
      converter = Span.class,
      description = "A cluster without a newer readable snapshot is unsafe. Default: 25h.")
  private Duration snapshotAge = SafetyLimits.DEFAULT.snapshotAge();

  @Option(
      names = "--min-certificate-life",
      paramLabel = "DURATION",
      converter = Span.class,
      description = "A cluster with a certificate that ends sooner is unsafe. Default: 168h.")
  private Duration certificateLife = SafetyLimits.DEFAULT.certificateLife();

  @Option(names = "--strict", description = "Fails on warnings too.")
  private boolean strict;

  @Option(
      names = "--all",
      description = "Prints the findings of every cluster, not of the worst 20.")
  private boolean all;

  /** Reads a duration as the API does. */
  static final class Span implements CommandLine.ITypeConverter<Duration> {
    @Override
    public Duration convert(String text) {
      return Durations.parse(text)
          .filter(seconds -> seconds > 0)
          .map(Duration::ofSeconds)
          .orElseThrow(
              () ->
                  new CommandLine.TypeConversionException(
                      "'" + text + "' is no positive duration, such as 90m or 48h"));
    }
  }

  GetSafety(Terminal terminal) {
    this.terminal = terminal;
  }

  @Override
  public Integer call() {
    ApiClient api = options.management.connect(terminal);
    String namespace = options.namespace(api);
    SafetyReport report =
        SafetySurvey.run(
            new ApiPages(api),
            List.of(namespace),
            selector,
            new SafetyLimits(snapshotAge, certificateLife),
            terminal.clock().instant().truncatedTo(ChronoUnit.SECONDS));
    options
        .render(report, SafetyText.of(report, namespace.isEmpty(), all))
        .forEach(terminal.out()::println);
    return switch (report.verdict()) {
      case Unsafe -> UNSAFE;
      case Unknown -> ExitCodes.NOT_AVAILABLE;
      case Warning -> strict ? WARNINGS : 0;
      case Safe -> 0;
    };
  }
}
