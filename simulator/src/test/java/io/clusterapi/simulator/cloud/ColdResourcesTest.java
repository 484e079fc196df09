package io.clusterapi.simulator.cloud;

import static io.clusterapi.simulator.cloud.Documents.object;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Clock;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A world with memory for a few resources answers as a plain map does. */
class ColdResourcesTest {
  private static final Scope SCOPE = new Scope("aws", "1", "r");
  private static final String TYPE = "thing";

  @TempDir Path folder;
  private final Random random = new Random(58);

  @Test
  void readsAgreeWithAPlainMapThroughRefusalsAndRestarts() {
    Map<String, Resource> plain = new HashMap<>();
    for (int start = 0; start < 10; start++) {
      try (Ledger ledger = Ledger.open(folder.resolve("ledger.jsonl"), Clock.systemUTC());
          World world = World.open(folder, ledger, Clock.systemUTC(), 1000)) {
        for (int step = 0; step < 40; step++) {
          Map<String, Resource> before = Map.copyOf(plain);
          long version = world.version();
          assertThatThrownBy(() ->
                  world.write(transaction -> {
                    change(transaction, new HashMap<>());
                    throw new IllegalArgumentException("refused");
                  }))
              .hasMessage("refused");
          world.write(transaction -> change(transaction, plain));
          world.read(view -> compare(view, plain));
          if (step % 10 == 9) {
            world.readVersion(version, view -> compare(view, before));
          }
        }
        assertThat(world.partition(SCOPE, TYPE).slots()).anyMatch(slot -> slot.resource == null);
      }
    }
  }

  private Void change(Transaction transaction, Map<String, Resource> plain) {
    for (int i = 0; i < 3; i++) {
      String id = "t" + random.nextInt(60);
      Resource found = transaction.find(SCOPE, TYPE, id).orElse(null);
      String network = "network-" + random.nextInt(3);
      if (found == null) {
        plain.put(
            id,
            transaction.create(
                SCOPE,
                TYPE,
                id,
                object("in", "network-0", "text", "ü"),
                object("at", "10.0.0." + random.nextInt(2))));
        plain.get(id).shown().put("in", network);
      } else if (random.nextBoolean()) {
        plain.put(id, transaction.put(found.with(shown -> shown.put("in", network))));
      } else {
        transaction.delete(found.key());
        plain.remove(id);
      }
    }
    return null;
  }

  private static Void compare(View view, Map<String, Resource> plain) {
    List<Resource> all =
        plain.values().stream().sorted(Comparator.comparingLong(Resource::sequence)).toList();
    List<Resource> inOne = all.stream().filter(one -> one.text("in").equals("network-1")).toList();
    assertThat(view.mentioning(SCOPE, TYPE, "network-1")).containsExactlyElementsOf(inOne);
    assertThat(view.countMentioning(SCOPE, TYPE, "network-1")).isEqualTo(inOne.size());
    assertThat(view.mentioning(SCOPE, TYPE, List.of("network-1", "10.0.0.1")))
        .containsExactlyElementsOf(
            inOne.stream().filter(one -> one.secret("at").equals("10.0.0.1")).toList());
    assertThat(view.listAfter(SCOPE, TYPE, 20, 50))
        .containsExactlyElementsOf(
            all.stream().filter(one -> one.sequence() > 20).limit(50).toList());
    return null;
  }
}
