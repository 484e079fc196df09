package io.clusterapi.lanes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Biome and tsc reject a planted mistake in a new file, and ignore those of an exempt file. */
@Tag("ci")
class JavaScriptCheckTest {
  private static final Path ROOT = Path.of(System.getProperty("capi.root", "../.."));
  private static final String PAGE = "services/gateway/src/main/resources/page/";
  private static final String LINT_MISTAKE = "debugger;\n";
  private static final String TYPE_MISTAKE =
      "/** @type {number} */\nexport const size = \"large\";\n";

  @TempDir Path checkout;

  @BeforeEach
  void writeAnExemptFileWithBothMistakes() throws IOException {
    assumeTrue(
        Stream.of(System.getenv("PATH").split(File.pathSeparator))
            .anyMatch(directory -> Files.exists(Path.of(directory, "capi-tsc"))),
        "needs the programs of .ci/install");
    new Git(checkout).run("-c", "init.defaultBranch=main", "init", "-q");
    write(
        PAGE + "model/part.js",
        LINT_MISTAKE + TYPE_MISTAKE + "export const part = (name) => name;\n");
  }

  @Test
  void goodFilesPassAlthoughTheyImportAnExemptOne() throws IOException {
    write(
        PAGE + "views/new.js",
        """
        import { html } from "../lit/lit-html.js";
        import { part } from "../model/part.js";

        /** @param {string} name */
        export const view = (name) => html`<b>${part(name)}</b>`;
        document.title = "New";
        """);
    write(
        "services/provider-new/api/src/main/resources/page/providers/new.js",
        "import { part } from \"../model/part.js\";\n\nexport default part(\"new\");\n");

    assertThat(check(0)).contains("Files checked: 2");
  }

  @Test
  void biomeRejectsALintMistake() throws IOException {
    write(PAGE + "views/new.js", LINT_MISTAKE);

    assertThat(check(1))
        .contains("views/new.js", "noDebugger", "Biome rejected")
        .doesNotContain("tsc rejected", "part.js");
  }

  @Test
  void tscRejectsWrongTypesAndAWrongUseOfLit() throws IOException {
    write(
        PAGE + "views/new.js",
        TYPE_MISTAKE + "import { html } from \"../lit/lit-html.js\";\nhtml(1);\n");

    assertThat(check(1))
        .contains("views/new.js(2,", "TS2322", "TemplateStringsArray", "tsc rejected")
        .doesNotContain("Biome rejected", "part.js");
  }

  private void write(String name, String text) throws IOException {
    Files.createDirectories(checkout.resolve(name).getParent());
    Files.writeString(checkout.resolve(name), text);
  }

  private String check(int exitCode) throws IOException {
    Process process =
        new ProcessBuilder(ROOT.resolve(".ci/javascript/check").toAbsolutePath().toString())
            .directory(checkout.toFile())
            .redirectErrorStream(true)
            .start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.onExit().join().exitValue()).as(output).isEqualTo(exitCode);
    return output;
  }
}
