package io.clusterapi.benchmarks.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EnvironmentTest {
  @TempDir Path project;

  @Test
  void onlyAChangeOfTheServicesMakesAnotherBuild() throws Exception {
    assumeTrue(hasGit(), "this machine has no git");
    git("init");
    commit("libs/Loop.java");
    String build = Environment.commit(project);
    assertThat(build).matches("[0-9a-f]{10}");

    commit("benchmarks/results/idle.json");
    commit("libs/loop/src/test/LoopTest.java");
    assertThat(Environment.commit(project)).isEqualTo(build);

    Files.writeString(project.resolve("libs/Loop.java"), "edited");
    assertThat(Environment.commit(project)).isEqualTo(build + "+");

    commit("services/Machines.java");
    assertThat(Environment.commit(project)).matches("[0-9a-f]{10}").isNotEqualTo(build);
  }

  private boolean hasGit() throws InterruptedException {
    try {
      git("--version");
      return true;
    } catch (IOException _) {
      return false;
    }
  }

  private void commit(String name) throws Exception {
    Path file = project.resolve(name);
    Files.createDirectories(file.getParent());
    Files.writeString(file, name);
    git("add", "--all");
    git("-c", "user.name=test", "-c", "user.email=test@example.com", "commit", "--message", name);
  }

  private void git(String... arguments) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of("git"));
    command.addAll(List.of(arguments));
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .directory(project.toFile())
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD);
    // The developer's settings may ask for signatures or hooks.
    builder.environment().put("GIT_CONFIG_GLOBAL", "/dev/null");
    assertThat(builder.start().waitFor()).as(String.join(" ", command)).isZero();
  }
}
