package io.clusterapi.benchmarks.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PageTest {
  private static final Path PROJECT =
      Path.of(System.getProperty("capi.root", "..")).toAbsolutePath().normalize();

  @TempDir Path folder;

  @Test
  void thePageOfTheProjectSaysWhatItsResultsSay() throws Exception {
    assertThat(Files.readString(Page.file(PROJECT)))
        .as("docs/benchmarks.md; write it anew with: ./capi bench page")
        .isEqualTo(Page.text(Result.readAll(Result.folder(PROJECT))));
  }

  @Test
  void aResultReadFromItsFileGivesTheSamePage() {
    Result result = result("one", 0.7);
    result.write(folder);

    assertThat(Page.text(Result.readAll(folder))).isEqualTo(Page.text(List.of(result)));
  }

  @Test
  void aFigureBecomesMedianRangeAndWhatWasWanted() {
    String row = "| CPU | {{one / CPU of a cluster}} |";
    assertThat(Page.text(row, List.of(result("one", 0.7))))
        .isEqualTo("| CPU | 0.70 CPU-s |  | ≤ 0.60 CPU-s, **missed** |");
    assertThat(Page.text(row, List.of(result("one", 0.5))))
        .isEqualTo("| CPU | 0.50 CPU-s |  | ≤ 0.60 CPU-s |");
  }

  @Test
  void aMedianStandsAloneInASentence() {
    assertThat(
            Page.text("It takes {{median one / until all are ready}}.", List.of(result("one", 1))))
        .isEqualTo("It takes 2 s.");
  }

  @Test
  void aMethodIsDescribedByTheResultThatUsedIt() {
    assertThat(Page.text("{{note one}}{{note two}}", List.of(result("one", 1))))
        .isEqualTo("A note.");
  }

  @Test
  void thePageNamesEachCommitOnce() {
    List<Result> results = List.of(result("one", 1), result("two", 1), result("three", 1, "abc"));
    assertThat(Page.text("{{environment}}", results))
        .isEqualTo(
            "commit 0123456789 on 2 cores, Java 17, an unknown system; commit abc on 2 cores, Java 17, an unknown system");
  }

  @Test
  void thePageStatesTheSpeedOfTheMachine() {
    assertThat(Page.text("{{yardstick}}", List.of(result("one", 1)))).isEqualTo("100 to 100 µs");
  }

  @Test
  void allResultsOfTheProjectAreOfOneCommit() {
    assertThat(Result.readAll(Result.folder(PROJECT)))
        .as("benchmarks/results; revert single runs, or run: ./capi bench release")
        .map(result -> result.environment().commit())
        .doesNotContain("")
        .noneMatch(commit -> commit.endsWith("+"))
        .satisfies(commits -> assertThat(Set.copyOf(commits)).hasSize(1));
  }

  @Test
  void whatNobodyMeasuredIsSaidSo() {
    assertThat(Page.text("| CPU | {{two / CPU}} |", List.of())).contains("not measured");
  }

  @Test
  void everyFigureOfThePageWasMeasured() {
    assertThat(Page.text(Result.readAll(Result.folder(PROJECT)))).doesNotContain("not measured");
  }

  private static Result result(String name, double cpu) {
    return result(name, cpu, "0123456789");
  }

  private static Result result(String name, double cpu, String commit) {
    return new Result(
        name,
        "clusters",
        "What clusters cost.",
        Map.of("clusters", "10"),
        new Environment("2026-11-22T12:00:00Z", commit, 2, 1.5, 2, 99.5, Map.of("java", "17"), ""),
        List.of(
            new Measurement("CPU of a cluster", "CPU-s", 0.6, List.of(cpu)),
            new Measurement("until all are ready", "s", null, List.of(3.0, 1.0, 2.0))),
        List.of(Plots.bars("CPU by component", "CPU-s", Map.of("kafka", 0.1, "postgres", 0.05))),
        List.of("A note."));
  }
}
