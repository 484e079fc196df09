package io.clusterapi.controlplane.operation.cluster;

import io.clusterapi.workload.etcd.EtcdIdentity;
import java.time.Duration;
import java.time.Instant;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Caches our etcd client certificate for each cluster. An unused entry is dropped: its cluster is
 * gone, or is called so rarely that a new certificate costs less than the memory.
 */
final class EtcdIdentities {
  /** A certificate is replaced after this time; it is valid for a year. */
  private static final Duration LIFE = Duration.ofHours(24);

  /** Longer than the ten minutes between two checks of an etcd in doubt (ADR 0077). */
  private static final Duration UNUSED = Duration.ofMinutes(15);

  private final LongSupplier nanos;
  // The least recently used entry comes first.
  private final Map<String, Entry> identities = new LinkedHashMap<>(16, 0.75f, true);

  private record Entry(EtcdIdentity identity, Instant madeAt, long usedAt) {}

  /**
   * @param nanos a monotonic clock
   */
  EtcdIdentities(LongSupplier nanos) {
    this.nanos = nanos;
  }

  /**
   * Returns the identity for a cluster with this etcd authority, and issues it if there is none.
   */
  EtcdIdentity get(String cluster, String authority, Instant now, Supplier<EtcdIdentity> issuer) {
    Entry entry = touchAndEvict(cluster);
    if (entry != null
        && entry.identity().authorities().equals(authority)
        && now.isBefore(entry.madeAt().plus(LIFE))) {
      return entry.identity();
    }
    // Signing takes time, so it runs outside the lock. Two concurrent results are both valid.
    EtcdIdentity identity = issuer.get();
    synchronized (identities) {
      identities.put(cluster, new Entry(identity, now, nanos.getAsLong()));
    }
    return identity;
  }

  private Entry touchAndEvict(String cluster) {
    long now = nanos.getAsLong();
    synchronized (identities) {
      Entry entry =
          identities.computeIfPresent(
              cluster, (_, before) -> new Entry(before.identity(), before.madeAt(), now));
      Iterator<Entry> oldest = identities.values().iterator();
      while (oldest.hasNext() && now - oldest.next().usedAt() > UNUSED.toNanos()) {
        oldest.remove();
      }
      return entry;
    }
  }

  int size() {
    synchronized (identities) {
      return identities.size();
    }
  }
}
