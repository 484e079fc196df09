package io.clusterapi.simulator.cloud;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Clock;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LedgerTest {
  @TempDir Path folder;

  @Test
  void aResourceWithoutARegionThatIsDeletedAfterARestartIsGone() {
    try (Ledger ledger = open()) {
      ledger.append(entry("kept", LedgerEntry.CREATE));
      ledger.append(entry("deleted", LedgerEntry.CREATE));
    }
    try (Ledger ledger = open()) {
      ledger.append(entry("deleted", LedgerEntry.DELETE));
      ledger.append(entry("new", LedgerEntry.CREATE));
      assertThat(ledger.live()).extracting(LedgerEntry::id).containsExactly("kept", "new");
    }
    try (Ledger ledger = open()) {
      assertThat(ledger.live()).extracting(LedgerEntry::id).containsExactly("kept", "new");
    }
  }

  @Test
  void itTellsWhatIsLiveAlsoWhenThatIsMoreThanItKeepsInMemory() {
    try (Ledger ledger = open()) {
      ledger.append(
          IntStream.rangeClosed(0, Ledger.MOST_KEPT)
              .mapToObj(i -> entry("m" + i, LedgerEntry.CREATE))
              .toList(),
          _ -> {});
      assertThat(ledger.live()).hasSize(Ledger.MOST_KEPT + 1);
      ledger.append(entry("m0", LedgerEntry.DELETE));
      assertThat(ledger.live().getFirst().id()).isEqualTo("m1");
      ledger.append(entry("m1", LedgerEntry.DELETE));
      assertThat(ledger.live()).hasSize(Ledger.MOST_KEPT - 1);
    }
  }

  private Ledger open() {
    return Ledger.open(folder.resolve("ledger.jsonl"), Clock.systemUTC());
  }

  private static LedgerEntry entry(String id, String action) {
    return new LedgerEntry(
        0, null, "maas", "maas", "", "machine", id, "", Map.of(), "", action, Map.of());
  }
}
