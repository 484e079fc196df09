package io.clusterapi.e2e.documents;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine.Model.CommandSpec;

/** The guides are written for the people who operate the product. */
class GuidesTest {
  private static final Pattern TEST_NAME = Pattern.compile("\\b[A-Z]\\w+(?:Test|Contract)\\b");
  private static final Pattern STEP = Pattern.compile("(?m)^\\d+\\. .*\\n(?:(?: .*)?\\n)*+");
  private static final Pattern SHELL = Pattern.compile("(?s)```sh\\n(.*?)\\n *```");
  private static final Pattern CLUSTERCTL =
      Pattern.compile("(?m)^ *clusterctl ([^#|>&$`\\n]*)[^`\\n]*$");
  private static final CommandSpec PROGRAM = CommandsPage.program();

  /** The guides, and the reference pages that are written by hand. */
  static List<Path> guides() throws IOException {
    return DocumentsTest.handWritten().stream()
        .filter(
            page -> page.getParent().endsWith("guide") || page.getParent().endsWith("reference"))
        .toList();
  }

  @ParameterizedTest
  @MethodSource("guides")
  void aGuideNamesNoTest(Path guide) {
    assertThat(TEST_NAME.matcher(Manual.text(guide)).results().map(MatchResult::group))
        .as("%s: tests and their figures belong in docs/reliability.md", guide.getFileName())
        .isEmpty();
  }

  @ParameterizedTest
  @MethodSource("guides")
  void aStepHasAtMostOneCommand(Path guide) {
    assertThat(STEP.matcher(Manual.text(guide)).results().map(MatchResult::group))
        .filteredOn(step -> countCommands(step) > 1)
        .as("steps of %s with several commands", guide.getFileName())
        .isEmpty();
  }

  @ParameterizedTest
  @MethodSource("guides")
  void clusterctlHasTheCommandsAndOptionsThatAGuideTypes(Path guide) {
    String commands = Manual.text(guide).replaceAll("(?s)```text.*?```", "").replace("\\\n", " ");

    assertThat(CLUSTERCTL.matcher(commands).results().map(line -> line.group(1)))
        .filteredOn(line -> !unknownWords(line).isEmpty())
        .as("lines of %s that clusterctl does not know", guide.getFileName())
        .isEmpty();
  }

  @Test
  void theIndexLeadsToEveryGuide() throws IOException {
    String index = Manual.text(Manual.ROOT.resolve("docs/README.md"));

    assertThat(guides())
        .filteredOn(guide -> !index.contains("(" + Manual.ROOT.resolve("docs").relativize(guide)))
        .as("guides without a link in docs/README.md")
        .isEmpty();
  }

  @Test
  void theChecksNoticeAWrongStep() {
    assertThat(countCommands("1. Go.\n\n   ```sh\n   one \\\n     --more\n   two\n   ```\n"))
        .isEqualTo(2);
    assertThat(unknownWords("upgrade aply")).containsExactly("aply");
    assertThat(unknownWords("upgrade apply --forse --set a=b")).containsExactly("--forse");
  }

  /** The continued lines and the here-document of a command belong to it. */
  private static long countCommands(String step) {
    return SHELL
        .matcher(step)
        .results()
        .map(block -> block.group(1).replace("\\\n", "").replaceAll("(?s)<<'?EOF.*?\\n *EOF", ""))
        .flatMap(String::lines)
        .count();
  }

  private static List<String> unknownWords(String line) {
    List<String> unknown = new ArrayList<>();
    CommandSpec command = PROGRAM;
    for (String word : line.replaceAll(" -- .*", "").strip().split(" +", -1)) {
      if (command.subcommands().containsKey(word)) {
        command = command.subcommands().get(word).getCommandSpec();
      } else if (word.matches("--?[a-zA-Z].*")
          ? !command.optionsMap().containsKey(word.replaceAll("=.*", ""))
          : !CommandsPage.acts(command)) {
        unknown.add(word);
      }
    }
    return unknown;
  }
}
