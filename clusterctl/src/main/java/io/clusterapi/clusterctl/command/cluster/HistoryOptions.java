package io.clusterapi.clusterctl.command.cluster;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.clusterctl.history.HistoryClient;
import java.util.Objects;
import picocli.CommandLine.Option;

/** The options of {@code describe cluster} that look into the past. */
final class HistoryOptions {
  private static final int DEFAULT_LIMIT = 100;

  @Option(
      names = "--at",
      paramLabel = "TIME",
      description = "Shows the cluster at a past time: an RFC 3339 time, or an age such as 1h30m.")
  String at;

  @Option(
      names = "--history",
      description =
          "Prints the cluster's history: each action, its reason, the user who requested it, and"
              + " the fields that it changed.")
  boolean timeline;

  @Option(
      names = "--level",
      paramLabel = "request|act|status",
      description =
          "Level of detail for --history. The level \"request\" shows only users' requests, \"act\""
              + " also shows the controllers' actions, and \"status\" shows every change. Default: act.")
  private String level;

  @Option(
      names = "--limit",
      paramLabel = "COUNT",
      description = "Maximum number of entries that --history prints. Default: 100.")
  private Integer limit;

  @Option(
      names = "--uid",
      paramLabel = "UID",
      description =
          "With --history, shows the history of an earlier cluster that had the same name."
              + " Specify the UID of that cluster.")
  private String uid;

  boolean isUsed() {
    return timeline || at != null;
  }

  void check() {
    if (!timeline && (level != null || limit != null || uid != null)) {
      throw new Failure("--level, --limit and --uid require --history.", "Add --history.");
    }
    if (limit != null && limit < 1) {
      throw new Failure("--limit is " + limit + ", which is too low.", "Request at least 1 entry.");
    }
  }

  boolean showsStatus() {
    return "status".equals(level);
  }

  ObjectNode readTimeline(HistoryClient client) {
    return client.readTimeline(
        Objects.toString(uid, ""),
        Objects.toString(level, "act"),
        Objects.toString(at, ""),
        Objects.requireNonNullElse(limit, DEFAULT_LIMIT));
  }
}
