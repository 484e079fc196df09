package io.clusterapi.lanes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterapi.lanes.Durations.Row;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The shares, the changed classes and the durations, for a project of generated classes. */
class PlanTest {
  private static final List<TestClass> CLASSES = generate("Old", 70);
  private static final Durations TABLE = withDaily(1500);

  private static List<TestClass> generate(String prefix, int count) {
    return IntStream.range(0, count)
        .mapToObj(i -> "e2e." + prefix + i + "Test")
        .map(name -> new TestClass("e2e", name, Set.of("ci", "simulated"), List.of(name + ".java")))
        .toList();
  }

  private static Durations withDaily(int seconds) {
    return new Durations(Map.of("daily", new Row(seconds, true, OptionalInt.empty())));
  }

  private static Set<String> filesOf(List<TestClass> classes) {
    return classes.stream().flatMap(test -> test.sources().stream()).collect(Collectors.toSet());
  }

  private static List<TestClass> run(Plan plan, int turn, List<Set<String>> changes) {
    return Lanes.listClasses(plan.ci(turn, changes).parts());
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 5, 1000})
  void asManyTurnsAsSharesRunEachClassOnceWhileClassesAreAddedAndRecorded(int first) {
    List<TestClass> classes = new ArrayList<>(CLASSES);
    List<TestClass> taken = new ArrayList<>();
    Durations table = TABLE;
    for (int turn = first; turn < first + Plan.SHARES; turn++) {
      taken.addAll(run(new Plan(classes, table), turn, List.of()));
      table = table.update(new Durations(Map.of()), classes);
      classes.addAll(0, generate("Added" + turn, 100));
    }
    assertThat(taken).containsOnlyOnceElementsOf(CLASSES);
  }

  @Test
  void aChangedClassRunsInTheNextTurn() {
    Plan plan = new Plan(CLASSES, TABLE);
    for (int turn = 1; turn <= Plan.SHARES; turn++) {
      for (TestClass changed : CLASSES) {
        assertThat(run(plan, turn, List.of(filesOf(List.of(changed))))).containsOnlyOnce(changed);
      }
    }
  }

  @Test
  void changedClassesFillTheTimeAndTheRestStayListedUntilTheirShareHasRun() {
    Plan plan = new Plan(CLASSES, withDaily(1900));
    Set<TestClass> waiting = new HashSet<>(CLASSES);
    List<Set<String>> changes = new ArrayList<>(List.of(filesOf(CLASSES)));
    for (int turn = 1; turn <= Plan.SHARES; turn++) {
      Plan.CiRun ci = plan.ci(turn, changes);
      waiting.removeAll(Lanes.listClasses(ci.parts()));

      assertThat(ci.postponed()).containsAll(waiting);
      assertThat(plan.durations().estimate(ci.parts())).isLessThanOrEqualTo(Plan.CI_SECONDS);
      if (turn <= 2) {
        assertThat(ci.added()).isNotEmpty();
        assertThat(ci.postponed()).isNotEmpty();
      }
      changes.addFirst(Set.of());
    }
    assertThat(waiting).isEmpty();
    assertThat(plan.ci(Plan.SHARES + 1, changes).added()).isEmpty();
  }

  @Test
  void aNewChangeGoesBeforeTheOlderOnesThatStillWait() {
    Plan plan = new Plan(CLASSES, withDaily(1900));
    for (TestClass changed : CLASSES) {
      assertThat(run(plan, 2, List.of(filesOf(List.of(changed)), filesOf(CLASSES))))
          .contains(changed);
    }
  }

  @Test
  void theRunStaysInTimeIfUnmeasuredClassesTakeThreeTimesTheirEstimate() {
    Durations table = withDaily(1900);
    Plan.CiRun ci = new Plan(CLASSES, table).ci(1, List.of(filesOf(CLASSES)));
    int excess = 2 * ci.added().stream().mapToInt(table::secondsOf).sum();

    assertThat(excess).isPositive();
    assertThat(table.estimate(ci.parts()) + excess / 2).isLessThanOrEqualTo(Plan.CI_SECONDS);
  }

  @Test
  void aRunWithoutSpareTimeStillTakesItsShare() {
    Plan plan = new Plan(CLASSES, withDaily(2400));

    assertThat(run(plan, 1, List.of(filesOf(CLASSES))))
        .isNotEmpty()
        .isEqualTo(run(plan, 1, List.of()));
  }

  @Test
  void measurementsReplaceEstimatesAndOnlyBalancingMovesClasses(@TempDir Path directory)
      throws IOException {
    List<TestClass> two = CLASSES.subList(0, 2);
    Reports reports =
        new Reports(
            two.stream()
                .map(test -> new TestResult(test.name(), "one", TestResult.State.PASSED, ""))
                .toList(),
            Map.of(two.get(0).name(), 30.0, two.get(1).name(), 10.0));
    Run.Outcome outcome =
        new Run.Outcome(Part.of("mvn", two, false), 0, 200 + Durations.START, reports, List.of());
    Path file = directory.resolve("durations.txt");

    Files.writeString(file, TABLE.update(Durations.measure(outcome, _ -> true), CLASSES).format());
    Durations table = Durations.read(file);

    assertThat(two).map(table::secondsOf).containsExactly(150, 50);
    assertThat(table.rows().values())
        .hasSize(CLASSES.size() + 1)
        .filteredOn(Row::measured)
        .hasSize(3);
    assertThat(CLASSES).allMatch(test -> table.shareOf(test) == TABLE.shareOf(test));

    Durations balanced = table.balance();
    IntSummaryStatistics loads =
        CLASSES.stream()
            .collect(
                Collectors.groupingBy(
                    balanced::shareOf, Collectors.summingInt(balanced::secondsOf)))
            .values()
            .stream()
            .mapToInt(Integer::intValue)
            .summaryStatistics();
    assertThat(loads.getMax() - loads.getMin()).isLessThanOrEqualTo(30);
    assertThat(CLASSES)
        .filteredOn(test -> balanced.shareOf(test) != table.shareOf(test))
        .hasSizeBetween(1, 7);
  }

  @ParameterizedTest
  @ValueSource(strings = {"e2e.ATest ? estimated", "e2e.ATest 3 measured 99", "e2e.ATest 3"})
  void aWrongRowIsRejected(String row, @TempDir Path directory) throws IOException {
    Path file = Files.writeString(directory.resolve("durations.txt"), row);

    assertThatThrownBy(() -> Durations.read(file)).hasMessageContainingAll(file.toString(), row);
  }
}
