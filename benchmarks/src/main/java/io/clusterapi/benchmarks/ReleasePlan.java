package io.clusterapi.benchmarks;

import io.clusterapi.benchmarks.report.Result;
import io.clusterapi.clusterctl.Failure;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * What is left to do until all figures of {@code docs/benchmarks.md} describe one commit.
 *
 * @param outdated the results of other commits
 * @param open the steps that have no result for this commit
 */
record ReleasePlan(List<Result> outdated, List<Step> open) {
  private static final String STATE = "DIRECTORY";

  /** The sizes keep the whole series at about an hour on two slow cores. */
  static final List<Step> STEPS =
      List.of(
          Step.of("idle-0000", "idle -N 0 --seconds 30 --runs 1"),
          Step.of("clusters-0040", "clusters -N 40"),
          Step.of(
              "restart-3000",
              "copies -N 3000 --state " + STATE,
              "growth -N 3000 --state " + STATE + " --heap 2048 --rest 60 --restarts 1"),
          Step.of("heap", "heap -N 250,1000"),
          Step.of("costly", "costly --runs 1"),
          Step.of("scale-workers-idle", "scale --runs 1"),
          Step.of("list-1000", "list --lists 3"),
          Step.of("watch-1000", "watch --watchers 1,1000 --changes 20 --runs 3"),
          Step.of("fleet-1000", "fleet -N 1000 --runs 3"),
          Step.of("large-0500", "large --workers 500"),
          Step.of("neighbour-0050", "neighbour -N 50 --keys ecdsa --workers 0"),
          Step.of("republish", "republish -N 1000"));

  /**
   * Commands of {@code ./capi bench} that share one state directory.
   *
   * @param result the name of the result that they write last
   */
  record Step(String result, List<String> commands) {
    static Step of(String result, String... commands) {
      return new Step(result, List.of(commands));
    }

    boolean produced(Result stored) {
      return stored.name().equals(result);
    }

    List<List<String>> listArguments(Path state) {
      return commands.stream()
          .map(command -> Stream.of(command.split(" ")))
          .map(words -> words.map(word -> word.equals(STATE) ? state.toString() : word).toList())
          .toList();
    }
  }

  /** Takes the commit in the form of {@link Result#environment}. */
  static ReleasePlan of(String commit, List<Result> stored) {
    if (commit.isEmpty()) {
      throw new Failure(
          "Cannot determine the commit that the figures would describe.",
          "Install Git, and run the command in a clone of the project.");
    }
    if (commit.endsWith("+")) {
      throw new Failure(
          "The services have uncommitted changes, so the figures would not describe a commit.",
          "Commit or stash the changes.");
    }
    List<Result> current =
        stored.stream().filter(result -> result.environment().commit().equals(commit)).toList();
    return new ReleasePlan(
        stored.stream().filter(result -> !current.contains(result)).toList(),
        STEPS.stream().filter(step -> current.stream().noneMatch(step::produced)).toList());
  }
}
