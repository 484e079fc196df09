package io.clusterapi.e2e.stack;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.loop.persistence.JournalEntry;
import io.clusterapi.loop.persistence.StoredResource;
import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.simulation.Plane;
import io.clusterapi.simulation.kernel.Scheduler;
import io.clusterapi.waiting.Need;
import io.clusterapi.waiting.Wait;
import io.clusterapi.waiting.WaitSource;
import io.clusterapi.waiting.Waits;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Checks the summary's promises throughout a simulated run. Without injected faults, no wait stays
 * overdue. With or without them, no state would still be called a mere wait if nothing changed.
 *
 * <p>It follows the services' commits, and makes no call, so it does not affect the run.
 */
final class PromiseInvariant implements WaitSource {
  /** The time between two samples of a cluster grows with the objects that a sample has read. */
  private static final Duration PAUSE_PER_OBJECT = Duration.ofMillis(100);

  /** A wait may be overdue this long, while one service has not heard from another yet. */
  private static final Duration LAG = Duration.ofMinutes(1);

  /** A window that opens before a deadline moves it, even if no object changes. */
  private static final int MOST_EXTENSIONS = 5;

  private static final class Followed {
    Instant changed = Instant.MIN;
    Instant nextSample = Instant.MIN;
    Optional<Instant> overdueSince = Optional.empty();
    boolean reported;
  }

  private final Plane plane;
  private final Scheduler scheduler;
  private final Map<List<String>, Map<String, StoredResource>> byKindAndNamespace = new HashMap<>();
  private final Map<ClusterKey, Followed> clusters = new HashMap<>();
  private final Map<String, String> violations = new TreeMap<>();
  private int objectsRead;

  /** Must be created before the plane's services start. */
  PromiseInvariant(Plane plane, Scheduler scheduler) {
    this.plane = plane;
    this.scheduler = scheduler;
    plane.onCommit((entries, _) -> entries.forEach(this::follow));
  }

  /** A violation fails only the first check after it. */
  void check() {
    clusters.forEach(this::sample);
    String found = String.join("\n", violations.values());
    violations.clear();
    if (!found.isEmpty()) {
      throw new AssertionError(found);
    }
  }

  private void follow(JournalEntry entry) {
    if (!entry.isResource() || entry.resource().kind().ofKubernetes()) {
      return;
    }
    StoredResource resource = entry.resource();
    String kind = resource.kind().kind();
    ClusterKey key = new ClusterKey(resource.namespace(), resource.cluster());
    Followed cluster = clusters.computeIfAbsent(key, _ -> new Followed());
    // The state before this change has lasted until now.
    if (!scheduler.now().isBefore(cluster.nextSample)) {
      sample(key, cluster);
    }
    cluster.changed = scheduler.now();
    Map<String, StoredResource> objects = stored(kind, resource.namespace());
    if (entry.change() == JournalEntry.Change.DELETED) {
      objects.remove(resource.name());
    } else {
      objects.put(resource.name(), resource);
    }
  }

  private void sample(ClusterKey key, Followed cluster) {
    objectsRead = 0;
    Optional<String> violation;
    try {
      violation =
          find("", "Cluster", key.namespace(), key.cluster())
              .flatMap(object -> findViolation(object, cluster));
    } catch (RuntimeException e) {
      violation = Optional.of("has no summary: " + e);
    }
    cluster.nextSample = scheduler.now().plus(PAUSE_PER_OBJECT.multipliedBy(objectsRead));
    if (violation.isPresent() && !cluster.reported) {
      cluster.reported = true;
      violations.put(
          key.toString(), "At %s, Cluster %s %s".formatted(scheduler.now(), key, violation.get()));
    }
  }

  private Optional<String> findViolation(ObjectNode object, Followed cluster) {
    Instant now = scheduler.now();
    boolean faultless = !plane.hasHadFaults();
    Wait wait = Waits.find(object, this, now);
    if (!expires(wait, object)) {
      return Optional.of("would wait forever without becoming a problem: " + wait);
    }
    if (!wait.overdue()) {
      cluster.overdueSince = Optional.empty();
      return Optional.empty();
    }
    Instant since =
        cluster.overdueSince.orElse(
            Collections.max(List.of(Instant.parse(wait.deadline()), cluster.changed)));
    cluster.overdueSince = Optional.of(since);
    return faultless && now.isAfter(since.plus(LAG))
        ? Optional.of("is overdue, although no fault was injected: " + wait)
        : Optional.empty();
  }

  private boolean expires(Wait first, ObjectNode cluster) {
    Wait wait = first;
    for (int i = 0; i <= MOST_EXTENSIONS && wait.need() == Need.Time; i++) {
      if (wait.deadline().isEmpty()) {
        return false;
      }
      wait = Waits.find(cluster, this, Instant.parse(wait.deadline()).plusSeconds(1));
    }
    return wait.need() != Need.Time;
  }

  @Override
  public Optional<ObjectNode> find(String group, String kind, String namespace, String name) {
    return Optional.ofNullable(stored(kind, namespace).get(name)).map(this::read);
  }

  /** The only selector is that of one cluster's objects. */
  @Override
  public Stream<ObjectNode> list(String group, String kind, String namespace, String selector) {
    return stored(kind, namespace).values().stream()
        .filter(resource -> selector.isEmpty() || selector.endsWith("=" + resource.cluster()))
        .map(this::read);
  }

  private ObjectNode read(StoredResource resource) {
    objectsRead++;
    return resource.object();
  }

  private Map<String, StoredResource> stored(String kind, String namespace) {
    return byKindAndNamespace.computeIfAbsent(List.of(kind, namespace), _ -> new TreeMap<>());
  }
}
