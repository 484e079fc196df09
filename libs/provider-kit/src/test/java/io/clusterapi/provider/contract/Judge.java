package io.clusterapi.provider.contract;

import io.clusterapi.simulator.cloud.Ledger;
import io.clusterapi.simulator.cloud.LedgerEntry;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Checks, by the simulator's ledger alone, what a provider has done since a moment. */
public final class Judge {
  private final ProviderFixture fixture;
  private final Ledger ledger;
  private final Map<String, LedgerEntry> foreign = new LinkedHashMap<>();
  private final long since;

  /** Everything that exists at this moment belongs to somebody else. */
  Judge(ProviderFixture fixture, Ledger ledger) {
    this.fixture = fixture;
    this.ledger = ledger;
    ledger.live().forEach(entry -> foreign.put(key(entry), entry));
    this.since = ledger.all().stream().mapToLong(LedgerEntry::tick).max().orElse(0);
  }

  private static String key(LedgerEntry entry) {
    return entry.cloud()
        + "/"
        + entry.account()
        + "/"
        + entry.region()
        + "/"
        + entry.type()
        + "/"
        + entry.id();
  }

  /** The resources that were created since and still exist. */
  public List<LedgerEntry> left() {
    return ledger.live().stream().filter(entry -> !foreign.containsKey(key(entry))).toList();
  }

  public long hosts() {
    return left().stream().filter(fixture::host).count();
  }

  /** Checks that nothing exists twice and nobody else's resource is gone. */
  void check() {
    Set<String> marks = new HashSet<>();
    for (LedgerEntry entry : left()) {
      fixture
          .mark(entry)
          .filter(mark -> !marks.add(mark))
          .ifPresent(mark -> {
            throw new AssertionError("there twice: " + mark + ": " + left());
          });
    }
    Set<String> live = new HashSet<>();
    ledger.live().forEach(entry -> live.add(key(entry)));
    for (String key : foreign.keySet()) {
      if (!live.contains(key)) {
        throw new AssertionError("somebody else's is gone: " + foreign.get(key));
      }
    }
  }

  /** The final check: {@link #check} holds at every tick of the ledger, and nothing is left. */
  void verdict() {
    check();
    Map<String, String> marks = new HashMap<>();
    for (LedgerEntry entry : ledger.all()) {
      if (entry.tick() <= since) {
        continue;
      }
      if (entry.action().equals(LedgerEntry.CREATE)) {
        Optional<String> mark = fixture.mark(entry);
        if (mark.isPresent() && marks.containsValue(mark.get())) {
          throw new AssertionError("was there twice at tick " + entry.tick() + ": " + entry);
        }
        mark.ifPresent(text -> marks.put(key(entry), text));
      } else if (entry.action().equals(LedgerEntry.DELETE)) {
        marks.remove(key(entry));
      }
    }
    List<LedgerEntry> left = new ArrayList<>(left());
    if (!left.isEmpty()) {
      throw new AssertionError("left in the cloud: " + left);
    }
  }
}
