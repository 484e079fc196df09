package io.clusterapi.lanes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which files count as changed, in a repository whose turns rise in the middle of each push. */
class TurnsTest {
  @TempDir static Path origin;
  private final List<String> warnings = new ArrayList<>();

  @BeforeAll
  static void commitThreeTurns() throws IOException {
    new Git(origin).run("-c", "init.defaultBranch=main", "init", "-q");
    Files.createDirectory(origin.resolve(".ci"));
    commit("released", "");
    commit("pom.xml", "  <version>2</version>\n");
    for (int turn = 1; turn <= 3; turn++) {
      commit("before-" + turn, "before " + turn);
      commit(Turns.FILE, turn + "\n");
      commit("after-" + turn, "after " + turn);
    }
  }

  private static void commit(String file, String text) throws IOException {
    Files.writeString(origin.resolve(file), text);
    Git git = new Git(origin);
    git.run("add", file);
    git.run(
        "-c",
        "user.name=Test",
        "-c",
        "user.email=test@example.com",
        "-c",
        "commit.gpgSign=false",
        "commit",
        "-qnm",
        file);
  }

  private static Path cloneInto(Path directory, int depth) {
    new Git(directory).run("clone", "-q", "--depth=" + depth, origin.toUri().toString(), ".");
    return directory;
  }

  @Test
  void changesCountFromTheCommitThatSetEachTurnAndBeforeThatFromTheVersion() throws IOException {
    List<Set<String>> changes = new Turns(origin).findChanges(3, "", warnings::add);

    assertThat(changes.get(0)).containsOnly(Turns.FILE, "after-2", "before-3", "after-3");
    assertThat(changes.get(1)).contains("after-1", "before-2").doesNotContain("before-1");
    assertThat(changes.get(2)).contains("before-1").doesNotContain("released");
    assertThat(warnings).isEmpty();
  }

  @Test
  void uncommittedFilesAndAnUncommittedTurnCount(@TempDir Path clone) throws IOException {
    Files.writeString(cloneInto(clone, 100).resolve(Turns.FILE), "4");
    Files.writeString(clone.resolve("new"), "");
    Files.writeString(clone.resolve("released"), "edited");

    assertThat(new Turns(clone).findChanges(1, "", warnings::add).getFirst())
        .containsOnly(Turns.FILE, "after-3", "new", "released");
  }

  @Test
  void aShallowCloneGivesWhatItKnowsAndSaysSo(@TempDir Path clone) throws IOException {
    Turns turns = new Turns(cloneInto(clone, 3));

    assertThat(turns.current()).isEqualTo(3);
    assertThat(turns.findChanges(6, "", warnings::add))
        .containsExactly(Set.of(Turns.FILE, "after-3"));
    assertThat(warnings).singleElement().asString().contains("git fetch --unshallow");
  }

  @Test
  void aGivenCommitReplacesTheTurnsUnlessItIsUnknown() throws IOException {
    Turns turns = new Turns(origin);

    assertThat(turns.findChanges(6, "HEAD~1", warnings::add)).containsExactly(Set.of("after-3"));
    assertThat(turns.findChanges(1, "0".repeat(40), warnings::add).getFirst()).contains("after-2");
    assertThat(warnings).singleElement().asString().contains("0000");
  }

  @Test
  void aTurnMustBeANumber() {
    assertThatThrownBy(() -> Turns.parse("-1\n", Turns.FILE))
        .hasMessageContainingAll(Turns.FILE, "-1");
  }
}
