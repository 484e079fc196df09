package io.clusterapi.benchmarks.report;

import static java.util.function.Function.identity;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.summarizingDouble;
import static java.util.stream.Collectors.toMap;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * {@code docs/benchmarks.md}: a template with the figures of {@code benchmarks/results} filled in.
 *
 * <p>The template names a figure by its run, {@code {{run / figure}}}, which becomes the cells
 * median, range and wanted. {@code {{median run / figure}}} becomes the median alone, and {@code
 * {{plot run / title}}} a plot's lines. {@code {{environment}}} names every commit and machine of
 * the results, so a page of mixed runs says so. {@code {{yardstick}}} is the range of the machine's
 * speed. {@code {{note run}}} is the last note of a run, or nothing. A method that changes between
 * releases is described there, so that the description stays with its figures.
 */
public final class Page {
  private static final String TEMPLATE = "/benchmarks-page.md";
  private static final Pattern FIGURE =
      Pattern.compile("\\{\\{(?:(plot|median|note) )?([\\w-]+)(?: / (.+?))?}}(?!})");

  private final Map<String, Result> results;

  private Page(List<Result> results) {
    this.results = results.stream().collect(toMap(Result::name, identity()));
  }

  /** The page's file in a checkout. */
  public static Path file(Path project) {
    return project.resolve("docs").resolve("benchmarks.md");
  }

  /** Writes the page anew from the project's results. */
  public static void write(Path project) {
    Path file = file(project);
    try {
      Files.writeString(file, text(Result.readAll(Result.folder(project))));
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot write " + file, e);
    }
  }

  /** The page that these results give. */
  public static String text(List<Result> results) {
    return text(template(), results);
  }

  static String text(String template, List<Result> results) {
    Page page = new Page(results);
    return FIGURE
        .matcher(template)
        .replaceAll(found -> Matcher.quoteReplacement(page.replacement(found)));
  }

  private String replacement(MatchResult found) {
    Optional<Result> result = Optional.ofNullable(results.get(found.group(2)));
    String kind = found.group(1);
    if ("environment".equals(found.group(2))) {
      return results.values().stream()
          .map(run -> describe(run.environment()))
          .distinct()
          .sorted()
          .collect(joining("; "));
    }
    if ("yardstick".equals(found.group(2))) {
      return describeSpeed();
    }
    if ("note".equals(kind)) {
      return result.stream().flatMap(run -> run.notes().stream()).reduce("", (_, later) -> later);
    }
    if ("plot".equals(kind)) {
      return result
          .flatMap(run -> run.plots().stream().filter(is(found.group(3))).findFirst())
          .map(plot -> String.join("\n", plot.lines()))
          .orElse("not measured");
    }
    Optional<Measurement> measured =
        result.flatMap(run ->
            run.measurements().stream()
                .filter(figure -> figure.name().equals(found.group(3)))
                .findFirst());
    return "median".equals(kind)
        ? measured
            .map(figure -> Figures.text(figure.median(), figure.unit()))
            .orElse("not measured")
        : measured.map(Page::cells).orElse("not measured | | ");
  }

  private String describeSpeed() {
    DoubleSummaryStatistics micros =
        results.values().stream()
            .map(run -> run.environment().yardstickMicros())
            .filter(Objects::nonNull)
            .collect(summarizingDouble(Double::doubleValue));
    return micros.getCount() == 0
        ? "not measured"
        : "%d to %d µs".formatted(Math.round(micros.getMin()), Math.round(micros.getMax()));
  }

  private static java.util.function.Predicate<Plot> is(String title) {
    return plot -> plot.title().equals(title);
  }

  private static String cells(Measurement figure) {
    String wanted =
        figure.wanted() == null
            ? ""
            : TextReport.wanted(figure) + (figure.met() ? "" : ", **missed**");
    return "%s | %s | %s"
        .formatted(Figures.text(figure.median(), figure.unit()), TextReport.range(figure), wanted);
  }

  private static String describe(Environment environment) {
    return "commit %s on %d cores, Java %s, %s"
        .formatted(
            environment.commit(),
            environment.cores(),
            environment.versions().get("java"),
            environment.versions().getOrDefault("system", "an unknown system").split("-")[0]);
  }

  private static String template() {
    try (InputStream template = Page.class.getResourceAsStream(TEMPLATE)) {
      return new String(template.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot read " + TEMPLATE, e);
    }
  }
}
