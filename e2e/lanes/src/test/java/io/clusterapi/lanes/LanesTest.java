package io.clusterapi.lanes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchService;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.FutureTask;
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
    plan = new Plan(TestClass.findAll(ROOT), "java");
  }

  @Test
  void eachClassHasANameAndTagsThatMavenFinds() throws IOException {
    assertThat(plan.classes())
        .contains(new TestClass("services/provider-maas", "maas.MaasInheritanceTest", Set.of("ci")))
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
      List<TestClass> taken = Lanes.listClasses(plan.ci(turn));
      assertThat(taken)
          .map(TestClass::name)
          .contains("e2e.ReleasedStoreTest", "e2e.real.RealClusterTest", "e2e.pairs.PairsTest");
      leftOut.removeAll(taken);
    }
    assertThat(leftOut).isNotEmpty().allMatch(test -> test.has("long") && !test.has("ci"));
  }

  @Test
  void aReleaseTakesEachClassAndAPatternItsOwn() {
    assertThat(Lanes.listClasses(plan.all(List.of(), false))).containsAll(plan.classes());
    assertThat(Lanes.listClasses(plan.all(List.of("^lanes", "RealSt.ry"), false)))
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
  void onlyAPassedPartIsRememberedForTheSameSources(
      String type, String method, String result, int exitCode, String failure, @TempDir Path folder)
      throws Exception {
    String report =
        "<testsuite><testcase classname='io.clusterapi.%s' name='%s'>%s</testcase></testsuite>";
    String script = "echo \"$0\" >\"$CAPI_TEST_REPORTS/TEST-a.xml\"; exit " + exitCode;
    List<String> options = List.of(script, report.formatted(type, method, result));
    Part part = new Part("a", "sh -c", List.of(new TestClass("m", "A", Set.of())), false);
    Run run = new Run(folder, "sources", options, List.of("A#optional"));

    assertThat(String.join("", run.runAll(List.of(part)).get(0).failures())).isEqualTo(failure);
    assertThat(run.hasPassed(part)).isEqualTo(failure.isEmpty());
    assertThat(new Run(folder, "edited", options, List.of()).hasPassed(part)).isFalse();
  }

  @Test
  @Timeout(30)
  void aStoppedRunEndsItsPartAndStartsNoOther(@TempDir Path folder) throws Exception {
    Part endless = new Part("endless", "sleep 60", List.of(), true);
    Part next = new Part("next", "true", List.of(), true);
    Run run = new Run(folder, "sources", List.of(), List.of());
    FutureTask<?> task = new FutureTask<>(() -> run.runAll(List.of(endless, next)));
    try (WatchService newFolders = folder.getFileSystem().newWatchService()) {
      folder.register(newFolders, StandardWatchEventKinds.ENTRY_CREATE);
      new Thread(task).start();
      newFolders.take();
    }

    run.stop();

    assertThatThrownBy(task::get).hasMessageContaining("stopped before the part next");
    assertThat(run.hasPassed(endless)).isFalse();
    assertThat(folder.resolve("next")).doesNotExist();
  }
}
