package io.clusterapi.loop.persistence.migration;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.model.feature.Builds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A migration runs while the build before it uses the tables (ADR 0050). */
class MigrationRulesTest {

  /** The last migration of the first build with feature levels. No build rolls to that one. */
  private static final int FIRST_ROLLING_BUILD = 9;

  private static final Path MIGRATIONS = Path.of("src/main/resources/db/capi");
  private static final Pattern OLDEST =
      Pattern.compile("update compatibility set oldest_build = (\\d+);");
  private static final Pattern BREAKING =
      Pattern.compile(
          "\\b(drop (table|column|function)|rename|set not null|alter column \\w+ (set data )?type"
              + "|add column(?![^,;]*default)[^,;]*not null)\\b");

  @Test
  void eachLaterMigrationOnlyAddsOrRulesOutTheBuildsThatItBreaks() throws IOException {
    try (Stream<Path> files = Files.list(MIGRATIONS)) {
      for (Path file : files.toList()) {
        if (parseVersion(file) > FIRST_ROLLING_BUILD) {
          assertThat(findProblem(Files.readString(file))).as("%s", file).isEmpty();
        }
      }
    }
  }

  @Test
  void theNumbersOfTheBuildAreThoseOfItsNewestMigration() throws IOException {
    try (Stream<Path> files = Files.list(MIGRATIONS)) {
      Path newest =
          files.max(Comparator.comparingInt(MigrationRulesTest::parseVersion)).orElseThrow();

      assertThat(Builds.CURRENT).as("Builds.CURRENT").isEqualTo(parseVersion(newest));
      assertThat(Files.readString(newest))
          .as("Builds.OLDEST_PEER")
          .contains("set oldest_build = %d;".formatted(Builds.OLDEST_PEER));
    }
  }

  @Test
  void theRuleFindsAMissingBuildAndABreakingStatement() {
    String oldest = " update compatibility set oldest_build = %d;";

    assertThat(findProblem("create table a (b int not null);")).isPresent();
    assertThat(findProblem("create table a (b int not null);" + oldest.formatted(8))).isEmpty();
    assertThat(
            findProblem("alter table a add column c int not null default 0;" + oldest.formatted(8)))
        .isEmpty();
    assertThat(findProblem("alter table a add column c int not null;" + oldest.formatted(8)))
        .isPresent();
    assertThat(findProblem("alter table a drop column b;" + oldest.formatted(8))).isPresent();
    assertThat(findProblem("alter table a drop column b;" + oldest.formatted(12))).isEmpty();
  }

  private static int parseVersion(Path file) {
    return Integer.parseInt(file.getFileName().toString().replaceAll("^V|__.*", ""));
  }

  private static Optional<String> findProblem(String migration) {
    String sql = migration.replaceAll("--.*", "").replaceAll("\\s+", " ").toLowerCase(Locale.ROOT);
    Matcher oldest = OLDEST.matcher(sql);
    if (!oldest.find()) {
      return Optional.of("it does not name the oldest build that may still run");
    }
    Matcher breaking = BREAKING.matcher(sql);
    return breaking.find() && Integer.parseInt(oldest.group(1)) <= FIRST_ROLLING_BUILD
        ? Optional.of("older builds may fail after: " + breaking.group())
        : Optional.empty();
  }
}
