package io.clusterapi.e2e.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** How a page becomes steps, and when an output fits a step. */
class StepsTest {
  private static final String PAGE =
      """
      ## Mend it

      1. Think.

      2. Ask. The command ends with exit code 3.

         ```sh
         clusterctl describe cluster demo
         ```

         ```text
         NAME    STATE
         demo-...   Ready
         Type the cluster's name to begin: demo
         ```
      """;

  @Test
  void aStepHasItsCommandItsExitCodeAndItsAnswer() {
    List<Step> steps = new Page("page.md", PAGE.lines().toList()).steps("Mend it");

    assertThat(steps).extracting(Step::place).containsExactly("page.md:3", "page.md:5");
    assertThat(steps).extracting(Step::exitCode).containsExactly(0, 3);
    assertThat(steps.get(1).commands()).containsExactly("clusterctl describe cluster demo");
    assertThat(steps.get(1).answer()).isEqualTo("demo\n");
  }

  @Test
  void theShownLinesMustComeWholeAndInTheirOrder() {
    Step step = new Page("page.md", PAGE.lines().toList()).steps().get(1);
    String question = "Type the cluster's name to begin: demo\n";

    assertThat(step.findMissing("NAME STATE\nother Failed\ndemo-1  Ready\n" + question)).isEmpty();
    assertThat(step.findMissing("NAME STATE\ndemo-1 Ready soon\n" + question))
        .contains("demo-...   Ready");
    assertThat(step.findMissing("demo-1 Ready\nNAME STATE\n" + question))
        .contains("demo-...   Ready");
  }
}
