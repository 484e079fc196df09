package io.clusterapi.workload.survey;

import io.clusterapi.workload.api.WorkloadException;
import io.vertx.core.buffer.Buffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** Finds the {@link ApiUsage} in a stream of Prometheus' text format, and keeps one line of it. */
final class MetricsReader implements Consumer<Buffer> {
  private static final int MAX_LINE = 1024;
  private static final int MAX_APIS = 5000;
  private static final int MAX_DEPRECATED = 100;
  private static final String DEPRECATED = "apiserver_requested_deprecated_apis{";
  private static final String FINISHED = "apiserver_request_total{";
  private static final String OPEN = "apiserver_longrunning_requests{";
  private static final String START = "process_start_time_seconds ";
  private static final Pattern LABEL =
      Pattern.compile("[{,](group|version|resource|removed_release)=\"([-\\w.]{0,253})\"");

  private final StringBuilder line = new StringBuilder();
  private final Map<String, Integer> removals = new TreeMap<>();
  private final Map<String, Long> finished = new HashMap<>();
  private final Set<String> watched = new HashSet<>();
  private Instant startedAt;

  @Override
  public void accept(Buffer piece) {
    for (byte next : piece.getBytes()) {
      if (next == '\n') {
        read(line.toString());
        line.setLength(0);
      } else if (line.length() < MAX_LINE) {
        line.append((char) next);
      }
    }
  }

  ApiUsage usage() {
    if (startedAt == null && finished.isEmpty()) {
      throw new WorkloadException(
          WorkloadException.Problem.OTHER, "the response contains no API server metrics");
    }
    List<ApiUsage.Api> apis = new ArrayList<>();
    removals.forEach((api, minor) ->
        apis.add(
            new ApiUsage.Api(api, minor, finished.getOrDefault(api, 0L), watched.contains(api))));
    return new ApiUsage(Optional.ofNullable(startedAt), apis);
  }

  private void read(String sample) {
    if (sample.startsWith(START)) {
      startedAt = Instant.ofEpochMilli(1000 * valueOf(sample));
    } else if (sample.startsWith(DEPRECATED)
        || sample.startsWith(FINISHED)
        || sample.startsWith(OPEN)) {
      count(sample, valueOf(sample));
    }
  }

  private void count(String sample, long value) {
    Map<String, String> labels = new HashMap<>();
    LABEL.matcher(sample).results().forEach(label -> labels.put(label.group(1), label.group(2)));
    String group = labels.getOrDefault("group", "");
    String api =
        (group.isEmpty() ? "" : group + "/") + labels.get("version") + " " + labels.get("resource");
    String release = labels.getOrDefault("removed_release", "");
    if (sample.startsWith(FINISHED)) {
      finished.merge(api, value, Long::sum);
    } else if (value > 0 && sample.startsWith(OPEN)) {
      watched.add(api);
    } else if (value > 0 && release.matches("1\\.\\d{1,4}")) {
      removals.put(api, Integer.parseInt(release.substring(2)));
    }
    if (Math.max(finished.size(), watched.size()) > MAX_APIS || removals.size() > MAX_DEPRECATED) {
      throw new WorkloadException(
          WorkloadException.Problem.OTHER,
          "the API server's metrics list too many different APIs to be processed");
    }
  }

  private static long valueOf(String sample) {
    try {
      return (long) Double.parseDouble(sample.substring(sample.lastIndexOf(' ') + 1));
    } catch (NumberFormatException _) {
      return 0;
    }
  }
}
