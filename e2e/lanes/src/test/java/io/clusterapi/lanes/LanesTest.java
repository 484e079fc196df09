package io.clusterapi.lanes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchService;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** No test of this project is out of reach, and no failure passes. */
class LanesTest {
  private static final Path ROOT = Path.of(System.getProperty("capi.root", "../.."));
  private static Plan plan;

  @BeforeAll
  static void read() throws IOException {
    plan = new Plan(TestClass.findAll(ROOT), Durations.read(ROOT.resolve(Durations.FILE)));
  }

  @Test
  void eachClassHasANameAndTagsThatMavenFinds() throws IOException {
    assertThat(plan.classes())
        .anySatisfy(test -> {
          assertThat(test.name()).isEqualTo("maas.MaasInheritanceTest");
          assertThat(test.module()).isEqualTo("services/provider-maas");
          assertThat(test.tags()).containsExactly("ci");
          assertThat(test.sources())
              .hasSizeGreaterThan(1)
              .allMatch(file -> Files.exists(ROOT.resolve(file)));
        })
        .allMatch(test -> Set.of("ci", "long", "real", "simulated").containsAll(test.tags()))
        .map(TestClass::name)
        .doesNotHaveDuplicates()
        .allMatch(name -> name.endsWith("Test"))
        .containsAll(
            AllowedSkip.readAll(ROOT, false).stream()
                .map(skip -> skip.test().split("#")[0])
                .toList());
  }

  @Test
  void theReleasedStoresMayBeSkippedOnlyWithoutTheSharedDirectoryAndAreThenListed()
      throws IOException {
    String stores = "e2e.ReleasedStoreTest";
    List<AllowedSkip> allowed = AllowedSkip.readAll(ROOT, false);
    TestResult skipped = new TestResult(stores, "one", TestResult.State.SKIPPED, "");
    TestResult passed = new TestResult(stores, "two", TestResult.State.PASSED, "");

    assertThat(AllowedSkip.readAll(ROOT, true)).map(AllowedSkip::test).doesNotContain(stores);
    assertThat(Lanes.findUnchecked(allowed, List.of(passed, skipped)))
        .map(AllowedSkip::test)
        .contains(stores);
    assertThat(Lanes.findUnchecked(allowed, List.of(passed)))
        .map(AllowedSkip::test)
        .doesNotContain(stores);
  }

  @Test
  void consecutiveTurnsReachEachClassThatIsNotLong() {
    List<TestClass> leftOut = new ArrayList<>(plan.classes());
    for (int turn = 100; turn < 100 + Plan.SHARES; turn++) {
      List<TestClass> taken = Lanes.listClasses(plan.ci(turn, List.of()).parts());
      assertThat(taken)
          .map(TestClass::name)
          .contains("e2e.ReleasedStoreTest", "e2e.real.RealClusterTest", "e2e.pairs.PairsTest");
      leftOut.removeAll(taken);
    }
    assertThat(leftOut).isNotEmpty().allMatch(test -> test.has("long") && !test.has("ci"));
  }

  @Test
  void theContainersPartHasATestOfEachService() throws IOException {
    Part containers =
        plan.all(List.of(), false).stream()
            .filter(part -> part.name().equals("containers"))
            .findFirst()
            .orElseThrow();
    try (Stream<Path> services = Files.list(ROOT.resolve("services"))) {
      assertThat(services.filter(one -> Files.exists(one.resolve("pom.xml"))))
          .isNotEmpty()
          .allSatisfy(service ->
              assertThat(containers.classes())
                  .map(TestClass::module)
                  .contains(ROOT.relativize(service).toString()));
    }
  }

  @Test
  void aReleaseTakesEachClassAndAPatternItsOwn() {
    assertThat(Lanes.listClasses(plan.all(List.of(), false))).containsAll(plan.classes());
    assertThat(Lanes.listClasses(plan.all(List.of("^lanes.Lanes", "RealSt.ry"), false)))
        .map(TestClass::name)
        .containsExactlyInAnyOrder("lanes.LanesTest", "e2e.real.RealStoryTest");
    assertThatThrownBy(() -> plan.all(List.of("Nonsense"), false)).hasMessageContaining("Nonsense");
  }

  @ParameterizedTest
  @CsvSource({
    "A$In, one,         '',                         0, ''",
    "A,    one(int)[1], <error message='is&#10;2'/>, 0, FAILED A#one: is 2",
    "A,    one,         <skipped message='no go'/>, 0, SKIPPED A#one: no go",
    "A,    optional,    <skipped/>,                 0, ''",
    "B,    one,         '',                         0, A ran no test.",
    "A,    one,         '',                         3, The part a ended with exit code 3."
  })
  void onlyAPartThatPassedATestIsRememberedForTheSameInputs(
      String type, String method, String result, int exitCode, String failure, @TempDir Path folder)
      throws Exception {
    String report =
        "<testsuite><testcase classname='io.clusterapi.%s' name='%s'>%s</testcase></testsuite>";
    String script = "echo \"$0\" >\"$CAPI_TEST_REPORTS/TEST-a.xml\"; exit " + exitCode;
    List<String> options = List.of(script, report.formatted(type, method, result));
    Part part =
        Part.fixed("a", "sh -c", List.of(new TestClass("m", "A", Set.of(), List.of())), false);
    PassedParts passed = new PassedParts(folder.resolve("passed"), _ -> "sources");
    Run run = new Run(folder, options, List.of("A#optional"), passed::record);

    assertThat(String.join("", run.runAll(List.of(part)).getFirst().failures())).isEqualTo(failure);
    assertThat(passed.findOpen(part).isEmpty()).isEqualTo(failure.isEmpty() && result.isEmpty());
    assertThat(new PassedParts(passed.directory(), _ -> "edited").findOpen(part)).contains(part);
  }

  @Test
  void aCommandThatReportsNoTestFails() {
    assertThat(Plan.build(List.of()).judge(0, List.of(), List.of()))
        .containsExactly("The part build ran no test.");
  }

  @Test
  void aPartRunsAgainOnlyItsClassesThatAreNewOrSkippedOrHaveFailedSince(@TempDir Path folder)
      throws IOException {
    List<TestClass> classes =
        Stream.of("New", "Passed", "Skipped")
            .map(name -> new TestClass("m", name, Set.of("ci"), List.of()))
            .toList();
    Part earlier = Part.of("mvn", classes.subList(1, 3), false);
    Part later = Part.of("mvn", classes, false);
    Reports reports =
        new Reports(
            List.of(
                new TestResult("Passed", "one", TestResult.State.PASSED, ""),
                new TestResult("Skipped", "one", TestResult.State.SKIPPED, "")),
            Map.of());
    PassedParts passed = new PassedParts(folder, Object::toString);

    passed.record(new Run.Outcome(earlier, 0, 1, reports, List.of()));
    assertThat(passed.findOpen(later))
        .map(Part::command)
        .contains("mvn -Dtest=io.clusterapi.New,io.clusterapi.Skipped");

    passed.record(new Run.Outcome(earlier, 1, 1, reports, List.of("The JVM crashed.")));
    assertThat(passed.findOpen(later)).contains(later);
  }

  @Test
  @Timeout(30)
  void aStoppedRunEndsItsPartAndStartsNoOther(@TempDir Path folder) throws Exception {
    Part endless = Part.fixed("endless", "sleep 60", List.of(), true);
    Part next = Part.fixed("next", "true", List.of(), true);
    List<Run.Outcome> outcomes = new ArrayList<>();
    Run run = new Run(folder, List.of(), List.of(), outcomes::add);
    FutureTask<?> task = new FutureTask<>(() -> run.runAll(List.of(endless, next)));
    try (WatchService newFolders = folder.getFileSystem().newWatchService()) {
      folder.register(newFolders, StandardWatchEventKinds.ENTRY_CREATE);
      new Thread(task).start();
      newFolders.take();
    }

    run.stop();

    assertThatThrownBy(task::get).hasMessageContaining("stopped before the part next");
    assertThat(outcomes).allMatch(outcome -> !outcome.failures().isEmpty());
    assertThat(folder.resolve("next")).doesNotExist();
  }
}
