package io.clusterapi.cluster.history;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Decides which entries of a cluster go. The last older entry of each existing object stays, so
 * that every kept moment is complete.
 *
 * @param age how long entries stay
 * @param maxBytes the most that the entries of one cluster may take, without those older entries
 */
public record Retention(Duration age, long maxBytes) {

  /** A stored entry without its contents. */
  public record Row(long id, String uid, Instant at, boolean gone, int bytes) {}

  /**
   * @param since the history is complete from this time on
   * @param removed the ids of the entries to delete
   * @param bytes the size of the entries from {@code since} on
   */
  public record Trim(Instant since, List<Long> removed, long bytes) {}

  /** The earliest time that is young enough. */
  public Instant cutoff(Instant now) {
    return now.minus(age).truncatedTo(ChronoUnit.MILLIS);
  }

  /**
   * Trims a history by age and size. One that is too large loses a quarter, so that not every new
   * entry causes a trim.
   *
   * @param since the earliest time to keep
   */
  public Trim trim(List<Row> rows, Instant since) {
    List<Row> newestFirst = new ArrayList<>(rows);
    newestFirst.sort(Comparator.comparing(Row::at).thenComparingLong(Row::id).reversed());
    Instant begin = since;
    if (bytesSince(rows, since) > maxBytes) {
      long bytes = 0;
      for (Row row : newestFirst) {
        bytes += row.bytes();
        if (bytes > maxBytes / 4 * 3) {
          begin = row.at().plusMillis(1);
          break;
        }
      }
    }
    List<Long> removed = new ArrayList<>();
    Set<String> seen = new HashSet<>();
    for (Row row : newestFirst) {
      if (row.at().isBefore(begin) && (!seen.add(row.uid()) || row.gone())) {
        removed.add(row.id());
      }
    }
    return new Trim(begin, removed, bytesSince(rows, begin));
  }

  private static long bytesSince(List<Row> rows, Instant since) {
    return rows.stream().filter(row -> !row.at().isBefore(since)).mapToLong(Row::bytes).sum();
  }
}
