package io.clusterapi.lanes;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs commands that leave reports as Surefire writes them. */
class PartFoldersTest {
  private static final String PASSES = "<testcase name='one' classname='io.clusterapi.ATest$In'/>";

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
    String fails =
        "<testcase name='two(int)[1]' classname='io.clusterapi.ATest'><error message='is:&#10;  21'/></testcase>";

    assertThat(folders().run(part(PASSES + fails, 0)).failures(Set.of()))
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

  private PartFolders folders() {
    return new PartFolders(root, root.resolve("parts"));
  }

  private static Part part(String cases, int exitCode) {
    String report = "<testsuite name='io.clusterapi.ATest'>" + cases + "</testsuite>";
    String script = "echo \"$1\" >\"$CAPI_TEST_REPORTS/TEST-a.xml\"; exit " + exitCode;
    return new Part(
        "a", List.of("sh", "-c", script, "-", report), List.of("ATest"), Part.Needs.ONE_WORKER);
  }
}
