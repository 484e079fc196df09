package io.clusterapi.e2e.documents;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ProseTest {
  @Test
  void codeBlocksAreNoProse() {
    String page =
        """
        # Title
            code below a heading

        One `two` three.

            indented code

        ```yaml
        fenced: code

        more: code
        ```
        Four.
        """;

    assertThat(Prose.of(page)).doesNotContain("code");
    assertThat(Prose.words(page)).isEqualTo(6);
  }

  @Test
  void theIndentedTextOfAStepIsProseAndItsCommandIsNot() {
    String page =
        """
        10. Do this,
            and read on.

                code of the step

            You see that.

        After the list.

            code again
        """;

    assertThat(Prose.of(page)).contains("and read on.", "You see that.").doesNotContain("code");
  }
}
