package io.clusterapi.loop.runtime;

import io.clusterapi.loop.leadership.Ownership;
import io.clusterapi.loop.persistence.DeadlineRows;
import io.clusterapi.loop.plan.ClusterKey;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Vertx;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jboss.logging.Logger;

/**
 * Tells the next owner of a cluster when its next deadline is. Without the hint, a remediation or a
 * snapshot would wait until the {@link BackgroundCheck} reaches its cluster.
 */
@Singleton
class DeadlineHints {
  private static final Logger LOG = Logger.getLogger(DeadlineHints.class);

  /** One statement saves all deadlines that moved in this time. Most have passed by then. */
  private static final Duration TOGETHER = Duration.ofSeconds(30);

  private final DeadlineRows rows;
  private final Wakes wakes;
  private final Ownership ownership;
  private final Vertx vertx;
  private Set<ClusterKey> unsaved = new LinkedHashSet<>();

  DeadlineHints(DeadlineRows rows, Wakes wakes, Ownership ownership, Vertx vertx) {
    this.rows = rows;
    this.wakes = wakes;
    this.ownership = ownership;
    this.vertx = vertx;
    wakes.onChange(this::saveLater);
  }

  /** The hints of all clusters, the earliest first. */
  Uni<Map<ClusterKey, Instant>> read() {
    return rows.read();
  }

  synchronized void saveLater(ClusterKey key) {
    if (unsaved.add(key) && unsaved.size() == 1) {
      vertx.setTimer(TOGETHER.toMillis(), _ -> save());
    }
  }

  private void save() {
    Set<ClusterKey> keys = takeUnsaved();
    keys.removeIf(key -> ownership.partitionTerm(key) == Ownership.ELSEWHERE);
    if (keys.isEmpty()) {
      return;
    }
    rows.save(List.copyOf(keys), wakes.findEarliest(keys))
        .subscribe()
        .with(
            _ -> {},
            failure -> {
              LOG.debugf("the hints of deadlines were not saved: %s", failure.getMessage());
              keys.forEach(this::saveLater);
            });
  }

  private synchronized Set<ClusterKey> takeUnsaved() {
    Set<ClusterKey> taken = unsaved;
    unsaved = new LinkedHashSet<>();
    return taken;
  }
}
