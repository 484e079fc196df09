package io.clusterapi.gateway.page;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PageSourcesTest {
  private static final Path PAGE = Path.of("src/main/resources/page");

  /** This module shortens messages for display, and decides nothing. */
  private static final Path WORDS = PAGE.resolve("model/words.js");

  private static final String PROSE = "\\b(message|detail|problem)\\b";
  private static final Pattern SEARCH =
      Pattern.compile(
          PROSE
              + "\\??\\.(includes|startsWith|endsWith|indexOf|match|matchAll|search|split)\\("
              + "|\\.(test|exec)\\([^;]*"
              + PROSE);

  @Test
  void noModuleSearchesAMessageForWords() throws IOException {
    List<String> lines = new ArrayList<>();
    try (Stream<Path> files = Files.walk(PAGE)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        if (!file.equals(WORDS)) {
          Files.readAllLines(file).forEach(line -> lines.add(file.getFileName() + ": " + line));
        }
      }
    }

    assertThat(lines).isNotEmpty();
    assertThat(lines.stream().filter(SEARCH.asPredicate()))
        .as("messages quote names that users choose: read a type, a reason or a field")
        .isEmpty();
  }
}
