package io.clusterapi.clusterctl.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;

class FishCompletionTest extends CommandTest {
  private static final Path FISH = Path.of("/usr/bin/fish");

  @Test
  void namesEachOptionBelowItsCommand() {
    assertThat(run("completion", "fish")).isZero();
    assertThat(out.toString())
        .contains(
            "-n '__clusterctl_at upgrade cluster' -l to -x -d 'Target Kubernetes version, such as v1.35.3'\n",
            "-n '__clusterctl_at generate yaml' -l env -r -F",
            "template\\'s");
  }

  @Test
  void fishCompletesWithIt() throws IOException {
    Assumptions.assumeTrue(Files.isExecutable(FISH), "this machine has no fish");
    run("completion", "fish");
    Files.writeString(folder.resolve("script.fish"), out.toString());
    assertThat(complete("gen")).containsExactly("generate");
    assertThat(complete("generate ")).contains("cluster", "yaml").doesNotContain("describe");
    assertThat(complete("upgrade cluster demo -n team --vi")).containsExactly("--via");
    assertThat(complete("delete cluster demo --via")).isEmpty();
  }

  private List<String> complete(String typed) throws IOException {
    ProcessBuilder fish =
        new ProcessBuilder(
            FISH.toString(),
            "--no-config",
            "-c",
            "source script.fish; complete -C 'clusterctl " + typed + "'");
    fish.environment().put("HOME", folder.toString());
    try (BufferedReader lines =
        fish.directory(folder.toFile()).redirectErrorStream(true).start().inputReader()) {
      return lines.lines().map(line -> line.replaceFirst("\t.*", "")).toList();
    }
  }
}
