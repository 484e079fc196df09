package io.clusterapi.lanes;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Reads the turn, and finds the files that have changed since earlier turns.
 *
 * <p>The commit that sets a turn is the last one that this turn's run has certainly tested. Later
 * commits therefore count for the next turn too, even if they were part of the same push.
 */
final class Turns {
  static final String FILE = ".ci/turn";

  private final Git git;
  private final int current;

  Turns(Path root) throws IOException {
    git = new Git(root);
    current = parse(Files.readString(root.resolve(FILE)), FILE);
  }

  static int parse(String text, String source) {
    if (!text.strip().matches("\\d{1,9}")) {
      throw new IllegalArgumentException(
          "%s is \"%s\". Set it to a whole number, such as 1.".formatted(source, text.strip()));
    }
    return Integer.parseInt(text.strip());
  }

  int current() {
    return current;
  }

  /**
   * Returns the files that changed since the last turn, since the turn before that, and so on.
   *
   * @param since a commit that replaces the earlier turns, or an empty string
   * @param warnings is told when changes cannot be determined
   */
  List<Set<String>> findChanges(int turns, String since, Consumer<String> warnings) {
    if (!since.isEmpty()) {
      // GitHub passes zeros for a new branch, and a force push can remove the commit.
      List<String> found = git.run("rev-list", "--ignore-missing", "-1", since, "--");
      if (!found.isEmpty()) {
        return List.of(listChangesSince(found.getFirst()));
      }
      warnings.accept("This clone has no commit %s, so %s is used.".formatted(since, FILE));
    }
    List<String> commits = git.run("log", "--format=%H", "--diff-filter=AM", "--", FILE);
    List<Set<String>> changes = new ArrayList<>();
    for (int turn = current - 1; turn >= current - turns; turn--) {
      String commit = findCommit(turn, commits);
      changes.add(listChangesSince(commit));
      if (isOldestOfShallowClone(commit)) {
        warnings.accept(
            "This clone is shallow, so changes up to %.9s are unknown. To include them, run: git fetch --unshallow"
                .formatted(commit));
        break;
      }
    }
    return Collections.unmodifiableList(changes);
  }

  /** Before the first turn, the work begins with the commit that set the project's version. */
  private String findCommit(int turn, List<String> commits) {
    for (String commit : commits) {
      String text = String.join("", git.run("show", commit + ":" + FILE)).strip();
      if (text.matches("\\d{1,9}") && Integer.parseInt(text) <= turn) {
        return commit;
      }
    }
    String first = commits.isEmpty() ? "HEAD" : commits.getLast();
    return git.run("log", "-1", "--format=%H", "-G^  <version>", first, "--", "pom.xml").stream()
        .findFirst()
        .orElse(first);
  }

  private boolean isOldestOfShallowClone(String commit) {
    return git.run("rev-parse", commit + "^@").isEmpty()
        && git.run("rev-parse", "--is-shallow-repository").contains("true");
  }

  private Set<String> listChangesSince(String commit) {
    Set<String> files = new HashSet<>(git.run("diff", "-z", "--name-only", commit, "--"));
    files.addAll(git.run("ls-files", "-z", "--others", "--exclude-standard"));
    return files;
  }
}
