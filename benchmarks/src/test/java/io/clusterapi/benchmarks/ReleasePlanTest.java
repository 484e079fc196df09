package io.clusterapi.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterapi.benchmarks.ReleasePlan.Step;
import io.clusterapi.benchmarks.report.Environment;
import io.clusterapi.benchmarks.report.Page;
import io.clusterapi.benchmarks.report.Result;
import io.clusterapi.clusterctl.Failure;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ReleasePlanTest {
  @Test
  void aRepeatedRunKeepsOnlyTheResultsOfItsCommit() {
    Result outdated = result("costly", "older");

    ReleasePlan plan = ReleasePlan.of("newer", List.of(outdated, result("republish", "newer")));

    assertThat(plan.outdated()).containsExactly(outdated);
    assertThat(plan.open())
        .map(Step::result)
        .hasSize(ReleasePlan.STEPS.size() - 1)
        .contains("costly")
        .doesNotContain("republish");
  }

  @Test
  void figuresMustDescribeACommit() {
    assertThatThrownBy(() -> ReleasePlan.of("abc+", List.of()))
        .isInstanceOf(Failure.class)
        .hasMessageContaining("uncommitted changes");
    assertThatThrownBy(() -> ReleasePlan.of("", List.of()))
        .isInstanceOf(Failure.class)
        .hasMessageContaining("Cannot determine the commit");
  }

  @Test
  void everyCommandIsValid() {
    Bench bench = new Bench(Path.of(""), System.out);
    assertThat(ReleasePlan.STEPS)
        .flatMap(step -> step.listArguments(Path.of("a state")))
        .allMatch(words ->
            bench.createCommandLine().parseArgs(words.toArray(String[]::new)).hasSubcommand());
  }

  @Test
  void thePageShowsEveryCommand() {
    assertThat(Page.text(List.of()))
        .contains(ReleasePlan.STEPS.stream().flatMap(step -> step.commands().stream()).toList());
  }

  private static Result result(String name, String commit) {
    Environment environment = new Environment("", commit, 2, 0, 0, 50.0, Map.of(), "");
    return new Result(name, name, "", Map.of(), environment, List.of(), List.of(), List.of());
  }
}
