package io.clusterapi.cluster.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.cluster.history.Retention.Row;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class RetentionTest {
  private final Retention retention = new Retention(Duration.ofDays(1), 1_000);

  @Test
  void oldEntriesGoExceptTheLastOfEachExistingObject() {
    List<Row> rows =
        List.of(
            new Row(1, "resting", at(1), false, 10),
            new Row(2, "resting", at(2), false, 10),
            new Row(3, "deleted", at(3), false, 10),
            new Row(4, "deleted", at(4), true, 10),
            new Row(5, "new", at(5), false, 10));

    Retention.Trim trim = retention.trim(rows, at(5));

    assertThat(trim.removed()).containsExactlyInAnyOrder(1L, 3L, 4L);
    assertThat(trim.since()).isEqualTo(at(5));
    assertThat(trim.bytes()).isEqualTo(10);
  }

  @Test
  void aHistoryOverItsBoundLosesItsOldestQuarter() {
    List<Row> rows = new ArrayList<>();
    for (int i = 1; i <= 11; i++) {
      rows.add(new Row(i, "busy", at(i), false, 100));
    }

    assertThat(retention.trim(rows.subList(0, 10), at(0)).removed()).isEmpty();
    assertThat(retention.trim(rows, at(0)))
        .isEqualTo(new Retention.Trim(at(4).plusMillis(1), List.of(3L, 2L, 1L), 700));
  }

  @Test
  void aTrimChangesNoKeptMoment() {
    Random random = new Random(30);
    for (int round = 0; round < 200; round++) {
      List<Row> rows = new ArrayList<>();
      for (int id = 0; id < 40; id++) {
        String uid = "o" + random.nextInt(6);
        rows.add(new Row(id, uid, at(id / 2), random.nextInt(5) == 0, random.nextInt(90)));
      }

      Retention.Trim trim = retention.trim(rows, at(random.nextInt(20)));

      List<Row> kept = rows.stream().filter(row -> !trim.removed().contains(row.id())).toList();
      assertThat(trim.bytes()).isLessThanOrEqualTo(retention.maxBytes());
      for (Instant at = trim.since(); at.isBefore(at(22)); at = at.plusSeconds(1)) {
        assertThat(moment(kept, at)).isEqualTo(moment(rows, at));
      }
    }
  }

  private static Map<String, Long> moment(List<Row> rows, Instant at) {
    Map<String, Long> objects = new HashMap<>();
    rows.stream()
        .filter(row -> !row.at().isAfter(at))
        .forEach(row -> objects.compute(row.uid(), (_, _) -> row.gone() ? null : row.id()));
    return objects;
  }

  private static Instant at(int second) {
    return Instant.ofEpochSecond(second);
  }
}
