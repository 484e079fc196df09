package io.clusterapi.lanes;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Asks git about the checkout. */
record History(Path root) {
  /** The commit that landed last, unless the variable {@code CAPI_CI_BASE} names it. */
  String lastLanding() throws IOException {
    String given = Optional.ofNullable(System.getenv("CAPI_CI_BASE")).orElse("");
    return given.isBlank() ? Files.readString(root.resolve(".ci/landed")).strip() : given;
  }

  /** The files of each commit after the base, the newest first. Uncommitted changes lead. */
  List<List<String>> changesSince(String base) throws IOException, InterruptedException {
    List<List<String>> commits = new ArrayList<>();
    commits.add(
        (git("diff", "--name-only", "HEAD") + git("ls-files", "--others", "--exclude-standard"))
            .lines()
            .toList());
    String log = git("log", "--name-only", "--no-renames", "--format=%x00", base + "..HEAD");
    for (String commit : log.split("\0")) {
      commits.add(commit.lines().filter(line -> !line.isBlank()).toList());
    }
    return commits;
  }

  /** The number of commits that changed more than documents. */
  int turn() throws IOException, InterruptedException {
    return Integer.parseInt(git("rev-list", "--count", "HEAD", "--", ".", ":!*.md").strip());
  }

  private String git(String... arguments) throws IOException, InterruptedException {
    List<String> command = Stream.concat(Stream.of("git"), Stream.of(arguments)).toList();
    Process git =
        new ProcessBuilder(command)
            .directory(root.toFile())
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    String output = new String(git.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (git.waitFor() != 0) {
      throw new IOException(
          "\"%s\" failed. CI needs a clone with its whole history, and the last landing in it."
              .formatted(String.join(" ", command)));
    }
    return output;
  }
}
