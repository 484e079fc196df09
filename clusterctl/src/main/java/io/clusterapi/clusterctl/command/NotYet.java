package io.clusterapi.clusterctl.command;

import io.clusterapi.clusterctl.Failure;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Unmatched;

/** Upstream's commands that are not supported. Each one prints the alternative. */
final class NotYet {
  private NotYet() {}

  @Command(name = "move", description = "Not available yet.")
  static final class Move implements Runnable {
    @Unmatched private List<String> ignored;

    @Override
    public void run() {
      throw new Failure(
          "move is not available yet. Nothing was moved: clusters stay with the management API they"
              + " were created with.",
          "Do not delete a cluster's objects here after applying them elsewhere: that would delete"
              + " its machines.");
    }
  }
}
