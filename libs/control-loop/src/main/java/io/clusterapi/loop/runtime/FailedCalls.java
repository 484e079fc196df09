package io.clusterapi.loop.runtime;

import io.clusterapi.loop.operation.FailedCall;
import io.clusterapi.loop.plan.ClusterKey;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jboss.logging.Logger;

/**
 * The failed calls of the last day, for support bundles. They are only in memory: a lasting failure
 * returns with the next try, and the log has it too. Each cluster has a share of its own.
 */
@Singleton
public class FailedCalls {
  private static final Logger LOG = Logger.getLogger(FailedCalls.class);

  static final Duration KEPT = Duration.ofHours(24);
  static final int CLUSTERS = 5_000;

  /** The share of a cluster, in characters: 10 to 15 usual entries. */
  private static final int SHARE = 6_000;

  private static final int COST_OF_AN_ENTRY = 300;

  /** A call that has failed this often goes to the log. */
  private static final int LASTING = 3;

  /**
   * Calls with the same action, code and status.
   *
   * @param newest its receipt is that of the time {@code last}
   */
  public record Entry(FailedCall newest, Instant first, Instant last, int count) {
    private int cost() {
      return COST_OF_AN_ENTRY + newest.action().length() + newest.message().length();
    }
  }

  private final Clock clock;
  private final Instant started;

  /** By namespace and cluster. Clusters and entries are in the order of their last failure. */
  private final Map<String, Map<String, List<Entry>>> namespaces = new HashMap<>();

  private int clusters;

  public FailedCalls(Clock clock) {
    this.clock = clock;
    this.started = clock.instant();
  }

  /**
   * @param last whether nobody will repeat the call
   */
  public synchronized void record(ClusterKey key, FailedCall call, boolean last) {
    Map<String, List<Entry>> own =
        namespaces.computeIfAbsent(key.namespace(), _ -> new LinkedHashMap<>());
    List<Entry> entries = own.remove(key.cluster());
    if (entries == null) {
      entries = new ArrayList<>();
      clusters++;
    }
    own.put(key.cluster(), entries);
    Entry entry = add(entries, call);
    if (entry.count() == LASTING || (last && entry.count() < LASTING)) {
      LOG.infof(
          "an external call for cluster %s failed: %s: status %d, code %s, request IDs %s",
          key, call.action(), call.receipt().status(), call.code(), call.receipt().requestIds());
    }
    if (clusters > CLUSTERS) {
      dropFromLargestNamespace();
    }
  }

  private Entry add(List<Entry> entries, FailedCall call) {
    Instant now = clock.instant();
    Optional<Entry> before =
        entries.stream()
            .filter(old -> old.newest().action().equals(call.action()))
            .filter(old -> old.newest().code().equals(call.code()))
            .filter(old -> old.newest().receipt().status() == call.receipt().status())
            .findFirst();
    before.ifPresent(entries::remove);
    Entry entry =
        new Entry(
            call,
            before.map(Entry::first).orElse(now),
            now,
            before.map(Entry::count).orElse(0) + 1);
    entries.add(entry);
    while (entries.stream().mapToInt(Entry::cost).sum() > SHARE) {
      entries.removeFirst();
    }
    return entry;
  }

  private void dropFromLargestNamespace() {
    Map<String, List<Entry>> largest =
        Collections.max(namespaces.values(), Comparator.comparingInt(Map::size));
    largest.remove(largest.keySet().iterator().next());
    namespaces.values().removeIf(Map::isEmpty);
    clusters--;
  }

  /** Earlier calls are forgotten, or were made by another process. */
  public Instant keptSince() {
    Instant oldest = clock.instant().minus(KEPT);
    return oldest.isAfter(started) ? oldest : started;
  }

  /** The entries of these clusters, each list with its newest first. */
  public synchronized Map<ClusterKey, List<Entry>> of(Predicate<ClusterKey> wanted) {
    Instant since = keptSince();
    Map<ClusterKey, List<Entry>> found = new LinkedHashMap<>();
    namespaces.forEach((namespace, own) ->
        own.forEach((cluster, entries) -> {
          ClusterKey key = new ClusterKey(namespace, cluster);
          if (wanted.test(key)) {
            List<Entry> recent = new ArrayList<>(entries);
            recent.removeIf(entry -> entry.last().isBefore(since));
            Collections.reverse(recent);
            found.put(key, recent);
          }
        }));
    found.values().removeIf(List::isEmpty);
    return found;
  }
}
