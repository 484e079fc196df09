package io.clusterapi.lanes;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs commands that leave reports as Surefire writes them. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class PartFoldersTest {
  private static final String PASSES = "<testcase name='one' classname='io.clusterapi.ATest$In'/>";
  private static final String FAILS =
      "<testcase name='two(int)[1]' classname='io.clusterapi.ATest'><error message='is:&#10;  21'/></testcase>";

  private final CompletableFuture<Void> deadline = new CompletableFuture<>();

  @TempDir private Path root;

  @Test
  void aLaterRunFindsTheOutcome() throws Exception {
    Part part = part(PASSES, 0);
    assertThat(folders().earlier(part)).isEmpty();

    Outcome outcome = folders().run(part);

    assertThat(outcome.failures(Set.of())).isEmpty();
    assertThat(folders().earlier(part)).contains(outcome);
  }

  @Test
  void aFailedTestFailsThePartThoughMavenGoesOn() throws Exception {
    assertThat(folders().run(part(PASSES + FAILS, 0)).failures(Set.of()))
        .containsExactly("ATest#two failed: is: 21");
  }

  @Test
  void aSkipFailsUnlessItIsAllowed() throws Exception {
    String skips =
        "<testcase name='two' classname='io.clusterapi.ATest'><skipped message='no fish'/></testcase>";
    Outcome outcome = folders().run(part(PASSES + skips, 0));

    assertThat(outcome.failures(Set.of("ATest#one")))
        .containsExactly("ATest#two was skipped: no fish");
    assertThat(outcome.failures(Set.of("ATest#two"))).isEmpty();
    assertThat(outcome.failures(Set.of("ATest"))).isEmpty();
  }

  @Test
  void aClassWithoutTestsFails() throws Exception {
    assertThat(folders().run(part("", 0)).failures(Set.of())).containsExactly("ATest ran no test.");
  }

  @Test
  void aFailedCommandFails() throws Exception {
    assertThat(folders().run(part(PASSES, 3)).failures(Set.of()))
        .containsExactly("The part a ended with exit code 3.");
  }

  @Test
  void theDeadlineEndsAPartWithItsProcessesAndFailsIt() throws Exception {
    Part part = endlessPart(PASSES);

    Outcome outcome = runUntilTheDeadline(part);

    assertThat(outcome.failures(Set.of()))
        .containsExactly("The part a did not end before the deadline.");
    assertThat(Files.readString(root.resolve("child"))).isEqualTo("ended\n");
    assertThat(folders().earlier(part)).isEmpty();
  }

  @Test
  void anOptionalPartKeepsItsResultsFromBeforeTheDeadline() throws Exception {
    Outcome outcome = runUntilTheDeadline(endlessPart(PASSES).asOptional());

    assertThat(outcome.failures(Set.of())).isEmpty();
    assertThat(outcome.tests()).map(TestResult::fullName).containsExactly("ATest#one");
    assertThat(new Summary(List.of(), List.of(outcome), Set.of()).lines())
        .contains("The deadline left tests unrun. Run them with: .ci/all a");
  }

  @Test
  void aFailureBeforeTheDeadlineFailsAnOptionalPart() throws Exception {
    assertThat(runUntilTheDeadline(endlessPart(FAILS).asOptional()).failures(Set.of()))
        .containsExactly("ATest#two failed: is: 21");
  }

  @Test
  void noPartStartsAfterTheDeadline() throws Exception {
    Part part = part(PASSES, 0);
    deadline.complete(null);

    assertThat(folders().run(part).stopped()).isTrue();
    assertThat(folders().log(part)).doesNotExist();
  }

  private Outcome runUntilTheDeadline(Part part) throws Exception {
    assertThat(new ProcessBuilder("mkfifo", "ready").directory(root.toFile()).start().waitFor())
        .isZero();
    FutureTask<Outcome> outcome = new FutureTask<>(() -> folders().run(part));
    new Thread(outcome).start();
    assertThat(Files.readAllLines(root.resolve("ready"))).containsExactly("ready");
    deadline.complete(null);
    return outcome.get();
  }

  /** Writes a report and half of another, and waits for a child that notes its own end. */
  private static Part endlessPart(String cases) {
    String script =
        """
        echo "$1" >"$CAPI_TEST_REPORTS/TEST-a.xml"
        echo '<testsuite' >"$CAPI_TEST_REPORTS/TEST-b.xml"
        (trap 'echo ended >child; exit' TERM; sleep 100 & echo ready >ready; wait; sleep 100) &
        wait
        """;
    return new Part(
        "a",
        List.of("sh", "-c", script, "-", report(cases)),
        List.of("ATest", "BTest"),
        Part.Needs.ONE_WORKER);
  }

  private static String report(String cases) {
    return "<testsuite name='io.clusterapi.ATest'>" + cases + "</testsuite>";
  }

  private PartFolders folders() {
    return new PartFolders(root, root.resolve("parts"), deadline);
  }

  private static Part part(String cases, int exitCode) {
    String script = "echo \"$1\" >\"$CAPI_TEST_REPORTS/TEST-a.xml\"; exit " + exitCode;
    return new Part(
        "a",
        List.of("sh", "-c", script, "-", report(cases)),
        List.of("ATest"),
        Part.Needs.ONE_WORKER);
  }
}
