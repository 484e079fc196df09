package io.clusterapi.clusterctl.template;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EnvFileTest {

  @Test
  void readsCommentsQuotesAndExports() {
    assertThat(
            EnvFile.parse(
                """
                # comment
                AWS_REGION=eu-central-1

                export KEY = value with spaces   # and a comment
                SINGLE='a $b "c" # d' # comment
                DOUBLE="line\\nnext \\"quoted\\" \\\\ \\x"
                HASH=a#b
                EMPTY=
                URL=https://example.com/?a=b
                AWS_REGION=us-east-1
                """))
        .containsExactly(
            java.util.Map.entry("AWS_REGION", "us-east-1"),
            java.util.Map.entry("KEY", "value with spaces"),
            java.util.Map.entry("SINGLE", "a $b \"c\" # d"),
            java.util.Map.entry("DOUBLE", "line\nnext \"quoted\" \\ \\x"),
            java.util.Map.entry("HASH", "a#b"),
            java.util.Map.entry("EMPTY", ""),
            java.util.Map.entry("URL", "https://example.com/?a=b"));
  }

  @Test
  void aCommentDoesNotBelongToTheValue() {
    assertThat(EnvFile.parse("KEY_NAME=   # none\nREGION=eu-west-1\t# Ireland\nCOLOR=#fff\n"))
        .containsExactly(
            java.util.Map.entry("KEY_NAME", ""),
            java.util.Map.entry("REGION", "eu-west-1"),
            java.util.Map.entry("COLOR", "#fff"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
  void aByteOrderMarkDoesNotBelongToTheFirstKey(String charset, @TempDir Path folder)
      throws IOException {
    Files.write(folder.resolve("my.env"), "\uFEFFCITY=Köln\r\n".getBytes(charset));

    assertThat(EnvFile.read(folder, Path.of("my.env")))
        .containsExactly(java.util.Map.entry("CITY", "Köln"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"windows-1252", "UTF-16LE", "X-UTF-32LE-BOM"})
  void anotherEncodingIsReportedWithTheFile(String charset, @TempDir Path folder)
      throws IOException {
    Files.write(folder.resolve("my.env"), "CITY=Köln\r\n".getBytes(charset));

    assertThatThrownBy(() -> EnvFile.read(folder, Path.of("my.env")))
        .hasMessageContainingAll("Cannot read my.env", "save the file as UTF-8");
  }

  @Test
  void anInvalidLineIsRefusedWithoutRepeatingIt() {
    assertThatThrownBy(() -> EnvFile.parse("A=1\nmy secret\n"))
        .isInstanceOf(TemplateError.class)
        .hasMessage("line 2: expected KEY=VALUE; a key is made of letters, digits and underscores");
    assertThatThrownBy(() -> EnvFile.parse("A='x"))
        .hasMessageStartingWith("line 1: the quote is not closed");
    assertThatThrownBy(() -> EnvFile.parse("A='x' y"))
        .hasMessage("line 1: there is text after the closing quote");
  }
}
