package io.clusterapi.controlplane.planning.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.controlplane.planning.cluster.Metadata;
import io.clusterapi.model.operations.EtcdSnapshot;
import io.clusterapi.model.operations.EtcdSnapshotScheduleSpec.Keep;
import io.clusterapi.model.operations.EtcdSnapshotStatus;
import io.clusterapi.model.operations.Progress;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;

class SnapshotRetentionTest {
  private static final Instant MONDAY = Instant.parse("2026-01-05T00:00:00Z");

  @Property(tries = 100)
  void pruningAfterEachSnapshotKeepsExactlyWhatTheWholeHistoryPromises(@ForAll long seed) {
    Random random = new Random(seed);
    Keep keep = new Keep();
    keep.last = 1 + random.nextInt(3);
    keep.hourly = random.nextInt(6);
    keep.daily = random.nextInt(4);
    keep.weekly = random.nextInt(3);
    List<EtcdSnapshot> stored = new ArrayList<>();
    TreeSet<Integer> verified = new TreeSet<>();
    int minute = 0;
    for (int i = 0; i < 50; i++) {
      minute += 1 + random.nextInt(random.nextInt(5) == 0 ? 9_000 : 70);
      boolean fails = random.nextInt(3) == 0;
      stored.addFirst(snapshot(minute, fails ? "Failed" : "Ready"));
      Set<Integer> promised = new TreeSet<>(Set.of(minute));
      if (!fails) {
        verified.add(minute);
      }
      Map.of(1, keep.last, 60, keep.hourly, 1_440, keep.daily, 10_080, keep.weekly)
          .forEach((length, count) -> promised.addAll(lastOfPeriods(verified, length, count)));

      stored.removeAll(SnapshotRetention.expired(stored, keep));
      assertThat(minutes(stored)).containsExactlyInAnyOrderElementsOf(promised);
    }
  }

  @Test
  void aRunningSnapshotAndThoseOfTheLastThreeUpgradesStay() {
    List<EtcdSnapshot> stored = new ArrayList<>(List.of(snapshot(0, "Running")));
    for (int minute = 1; minute <= 6; minute++) {
      stored.addFirst(snapshot(minute, "Ready"));
    }
    stored.subList(2, 6).forEach(taken -> beforeUpgrade(taken, "v1." + Metadata.name(taken)));
    assertThat(minutes(SnapshotRetention.expired(stored, null))).containsExactly(5, 1);
  }

  @Test
  void editsDuringTheWaitOfOneUpgradeDisplaceNoEarlierUpgrade() {
    List<EtcdSnapshot> stored = ready(6, 5, 4, 3, 2, 1);
    stored.subList(0, 4).forEach(taken -> beforeUpgrade(taken, "v1.34.0"));
    beforeUpgrade(stored.get(4), "v1.33.0");
    beforeUpgrade(stored.get(5), "v1.32.0");
    assertThat(minutes(SnapshotRetention.expired(stored, null))).containsExactly(5, 4, 3);
  }

  @Test
  void aKeepThatNamesNothingToKeepIsTheDefault() {
    Keep keep = new Keep();
    assertThat(SnapshotRetention.expired(ready(130, 70, 10), keep)).isEmpty();
    keep.hourly = 0;
    assertThat(SnapshotRetention.expired(ready(130, 70, 10), keep)).isEmpty();
    keep.last = 1;
    assertThat(minutes(SnapshotRetention.expired(ready(130, 70, 10), keep)))
        .containsExactly(70, 10);
  }

  @Test
  void anUnreadableSnapshotFillsNoPlaceAndGoesOnlyForNewerReadableOnes() {
    Keep keep = new Keep();
    keep.last = 2;
    List<EtcdSnapshot> stored = ready(6, 5, 4, 3, 2, 1);
    Stream.of(0, 1, 3, 5).map(stored::get).forEach(SnapshotRetentionTest::makeUnreadable);
    assertThat(minutes(SnapshotRetention.expired(stored, keep))).containsExactly(1);

    stored.forEach(SnapshotRetentionTest::makeUnreadable);
    assertThat(SnapshotRetention.expired(stored, keep)).isEmpty();
  }

  private static void makeUnreadable(EtcdSnapshot taken) {
    Progress.stalled("WrongKey", "").writeTo(taken.getStatus(), taken, MONDAY);
  }

  private static void beforeUpgrade(EtcdSnapshot taken, String running) {
    Metadata.setAnnotation(taken, SnapshotSeries.UPGRADE, "v2/" + Metadata.name(taken));
    taken.getStatus().kubernetesVersion = running;
  }

  private static List<EtcdSnapshot> ready(Integer... minutes) {
    return Stream.of(minutes).map(minute -> snapshot(minute, "Ready")).toList();
  }

  private static List<Integer> lastOfPeriods(TreeSet<Integer> minutes, int length, int count) {
    return Stream.iterate(
            minutes.lower(Integer.MAX_VALUE),
            Objects::nonNull,
            last -> minutes.lower(last - last % length))
        .limit(count)
        .toList();
  }

  private static List<Integer> minutes(List<EtcdSnapshot> snapshots) {
    return snapshots.stream().map(Metadata::name).map(Integer::valueOf).toList();
  }

  private static EtcdSnapshot snapshot(int minute, String phase) {
    EtcdSnapshot taken = new EtcdSnapshot();
    taken.getMetadata().setName(String.valueOf(minute));
    taken.setStatus(new EtcdSnapshotStatus());
    taken.getStatus().phase = phase;
    taken.getStatus().takenAt = MONDAY.plusSeconds(60L * minute).toString();
    return taken;
  }
}
