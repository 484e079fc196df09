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
      description = "Prints the history: actions, their reasons and users, and changed fields.")
  boolean timeline;

  @Option(
      names = "--level",
      paramLabel = "request|act|status",
      description =
          "With --history: only users' requests, also controllers' actions, or every change. Default: act.")
  private String level;

  @Option(
      names = "--limit",
      paramLabel = "COUNT",
      description = "With --history: the maximum number of entries. Default: 100.")
  private Integer limit;

  @Option(
      names = "--uid",
      paramLabel = "UID",
      description = "With --history: the UID of an earlier cluster with the same name.")
  private String uid;

  boolean isUsed() {
    return timeline || at != null;
  }

  void check() {
    if (!timeline && (level != null || limit != null || uid != null)) {
      throw new Failure("--level, --limit and --uid require --history.", "Add --history.");
    }
    if (limit != null && limit < 1) {
      throw new Failure("--limit is " + limit + ".", "Request at least 1 entry.");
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
