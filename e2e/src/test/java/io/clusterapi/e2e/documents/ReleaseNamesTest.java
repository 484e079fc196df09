package io.clusterapi.e2e.documents;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Releases go by their numbers. Only the table of releases names their commits. */
class ReleaseNamesTest {
  private static final Path ROOT =
      Path.of(System.getProperty("capi.root", "..")).toAbsolutePath().normalize();
  private static final Path TABLE = ROOT.resolve("docs/releases.md");
  private static final Pattern ROW = Pattern.compile("(?m)^\\| [\\d.]+ \\| ([0-9a-f]{7}) \\|");

  /** Tests and CI hand commits to git, and find stores by them. Results record their build. */
  private static final Set<String> SKIPPED_FOLDERS =
      Set.of("test", ".ci", "results", "target", ".local", ".git");

  private static final Pattern TEXT_FILE =
      Pattern.compile("[^.]+|.*\\.(md|txt|java|js|html|sql|avdl|yaml|xml|properties|sh)");

  @Test
  void onlyTheTableNamesTheCommitsOfReleases() throws IOException {
    List<String> commits = ROW.matcher(text(TABLE)).results().map(row -> row.group(1)).toList();
    assertThat(commits).hasSizeGreaterThanOrEqualTo(3);

    List<Path> naming = new ArrayList<>();
    collect(ROOT, commits, naming);
    assertThat(naming).as("files that name a release by its commit").containsExactly(TABLE);
  }

  private static void collect(Path path, List<String> commits, List<Path> naming)
      throws IOException {
    String name = path.getFileName().toString();
    if (Files.isRegularFile(path) && TEXT_FILE.matcher(name).matches()) {
      if (commits.stream().anyMatch(text(path)::contains)) {
        naming.add(path);
      }
    } else if (Files.isDirectory(path) && !SKIPPED_FOLDERS.contains(name)) {
      try (Stream<Path> children = Files.list(path)) {
        for (Path child : children.toList()) {
          collect(child, commits, naming);
        }
      }
    }
  }

  private static String text(Path file) throws IOException {
    return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
  }
}
