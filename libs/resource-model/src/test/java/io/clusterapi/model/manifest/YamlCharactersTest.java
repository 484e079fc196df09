package io.clusterapi.model.manifest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Escape sequences and unusual characters are read, or rejected with their line. */
class YamlCharactersTest {
  @ParameterizedTest
  @ValueSource(strings = {"\\UFFFFFFFF\"", "\\U", "\\u", "\\x", "\\U00110000\"", "C:\\Users\""})
  void aMalformedEscapeIsRejectedWithItsLine(String end) {
    assertThatThrownBy(() -> Manifests.value("a: 1\nb: \"" + end, Limits.DEFAULT))
        .isExactlyInstanceOf(ManifestInvalid.class)
        .hasMessageStartingWith("document 1, line 2, column ")
        .hasMessageContaining("double-quoted");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2_000})
  void aControlCharacterIsRejectedWithItsLine(int linesBefore) {
    String text = "# \ud83d\ude00\r\n".repeat(linesBefore) + "a: \u001b[31m";

    assertThatThrownBy(() -> Manifests.value(text, Limits.DEFAULT))
        .isExactlyInstanceOf(ManifestInvalid.class)
        .hasMessageStartingWith("document 1, line " + (linesBefore + 1) + ", column 4: ")
        .hasMessageContaining("U+001B");
  }

  @Test
  void aSurrogatePairIsReadAtTheEndOfTheParsersBuffer() {
    for (int length = 1_015; length < 1_030; length++) {
      String value = "x".repeat(length) + "\ud83d\ude00";
      assertThat(Manifests.value("a: " + value, Limits.DEFAULT).path("a").asText())
          .isEqualTo(value);
    }
  }

  @Test
  void everyTruncatedDocumentIsReadOrRejectedWithItsLine() {
    String text =
        """
        %YAML 1.1
        %TAG !e! tag:e%C3%A9:
        ---
        a: &a !!str "\\x41\\u0041\\U00000041\\
          \ud83d\ude00"
        ? [*a,\t'b''']
        : !<tag:%41> |+2
            c
        """;
    for (int end = 0; end <= text.length(); end++) {
      try {
        Manifests.value(text.substring(0, end), Limits.DEFAULT);
      } catch (ManifestInvalid e) {
        assertThat(e.line()).as(e.getMessage()).isPositive();
      }
    }
  }
}
