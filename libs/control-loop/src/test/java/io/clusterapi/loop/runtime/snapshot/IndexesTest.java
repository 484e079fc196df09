package io.clusterapi.loop.runtime.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.loop.plan.Index;
import io.clusterapi.loop.runtime.TestObjects;
import io.clusterapi.loop.runtime.snapshot.ClusterState.LoadedObject;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Lists and indexes that are kept between rounds say what a plain computation says. */
class IndexesTest {
  private static final Index<Secret, String> BY_LETTER =
      Index.ofMany(Secret.class, secret -> List.of(secret.getType().split("")));

  private final ClusterState state = new ClusterState(new ClusterKey("default", "c1"));
  private final Random uids = new Random(1);

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5})
  void theyFollowRoundsThatAreCommittedAndRoundsThatAreNot(long seed) {
    Random random = new Random(seed);
    Map<String, String> stored = new TreeMap<>();
    for (int round = 0; round < 40; round++) {
      WorkingSnapshot snapshot = snapshot();
      Map<String, String> types = new TreeMap<>(stored);
      for (int step = random.nextInt(10); step >= 0; step--) {
        change(snapshot, types, random);
        if (random.nextBoolean()) {
          check(snapshot, types);
        }
      }
      if (random.nextInt(4) > 0) {
        commit(snapshot);
        stored = types;
      }
      check(snapshot(), stored);
    }
  }

  @Test
  void aQuestionAfterOneChangeReadsOneObject() {
    fill(200);
    snapshot().find(BY_LETTER, "a");
    WorkingSnapshot snapshot = snapshot();

    snapshot.update(withType(snapshot.named(Secret.class, "s7").orElseThrow(), "b"));

    assertThat(snapshot.find(BY_LETTER, "a").size()).isEqualTo(199);
    assertThat(snapshot.reads()).isEqualTo(1);
  }

  @Test
  void aFunctionThatThrowsLeavesNoHalfOfAnUpdate() {
    Index<Secret, Character> byFirst = Index.of(Secret.class, secret -> secret.getType().charAt(0));
    fill(20);
    snapshot().find(byFirst, 'a');
    WorkingSnapshot failed = snapshot();
    failed.update(withType(failed.named(Secret.class, "s1").orElseThrow(), "b"));
    failed.update(withType(failed.named(Secret.class, "s2").orElseThrow(), ""));

    assertThatThrownBy(() -> failed.find(byFirst, 'a'))
        .isInstanceOf(IndexOutOfBoundsException.class);

    assertThat(snapshot().find(byFirst, 'a')).hasSize(20);
  }

  private void fill(int count) {
    WorkingSnapshot snapshot = snapshot();
    for (int i = 0; i < count; i++) {
      snapshot.create(withType(TestObjects.secret("s" + i), "a"));
    }
    commit(snapshot);
  }

  private static void change(WorkingSnapshot snapshot, Map<String, String> types, Random random) {
    String name = "s" + random.nextInt(2 * Indexes.FEWEST_KEPT);
    String type = Integer.toString(random.nextInt(200), 6);
    Optional<Secret> there = snapshot.named(Secret.class, name);
    if (there.isEmpty()) {
      snapshot.create(withType(TestObjects.secret(name), type));
      types.put(name, type);
      return;
    }
    switch (random.nextInt(4)) {
      case 0 -> {
        snapshot.delete(there.get().getMetadata().getUid());
        types.remove(name);
      }
      case 1 -> snapshot.remember(there.get().getMetadata().getUid(), type);
      default -> {
        snapshot.update(withType(there.get(), type));
        types.put(name, type);
      }
    }
  }

  private static void check(WorkingSnapshot snapshot, Map<String, String> types) {
    List<Secret> all = snapshot.all(Secret.class);
    assertThat(all.stream().map(one -> Map.entry(one.getMetadata().getName(), one.getType())))
        .containsExactlyElementsOf(types.entrySet());
    Map<String, List<Secret>> plain = BY_LETTER.group(all);
    assertThat(snapshot.groups(BY_LETTER)).containsExactlyEntriesOf(plain);
    assertThat(snapshot.find(BY_LETTER, "3")).isEqualTo(plain.getOrDefault("3", List.of()));
  }

  private void commit(WorkingSnapshot snapshot) {
    snapshot
        .touched()
        .forEach((uid, change) -> {
          LoadedObject now = change.now();
          if (now == null) {
            state.remove(uid);
          } else {
            state.put(now);
          }
        });
  }

  private static Secret withType(Secret secret, String type) {
    return new SecretBuilder(secret).withType(type).build();
  }

  private WorkingSnapshot snapshot() {
    return new WorkingSnapshot(
        state,
        new ClusterState(ClusterKey.shared("default")),
        new ClusterState(ClusterKey.shared("")),
        new SharedReaders(),
        Instant.EPOCH,
        () -> new UUID(uids.nextLong(), uids.nextLong()));
  }
}
