package io.clusterapi.http.deletion;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.loop.persistence.Fence;
import io.clusterapi.loop.persistence.ResourceStore;
import io.clusterapi.loop.persistence.StoredResource;
import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.loop.runtime.WatchRequestListener;
import io.clusterapi.model.usage.Usage;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Vertx;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jboss.logging.Logger;

/**
 * Reviews each held object until it is released, and less often as it gets older. Its users belong
 * to many clusters, so no planner sees them all.
 */
public final class HoldWatch implements WatchRequestListener {
  private static final Logger LOG = Logger.getLogger(HoldWatch.class);
  private static final long SHORTEST_PAUSE_MILLIS = 1_000;
  private static final long LONGEST_PAUSE_MILLIS = 30_000;

  /** No client waits for a retained template, and it may stay for weeks. */
  private static final long LONGEST_TEMPLATE_PAUSE_MILLIS = 300_000;

  private final Vertx vertx;
  private final ResourceStore store;
  private final DeletionGuard guard;
  private final Fence fence;
  private final Clock clock;
  private final Map<String, Watch> byUid = new ConcurrentHashMap<>();

  public HoldWatch(
      Vertx vertx, ResourceStore store, DeletionGuard guard, Fence fence, Clock clock) {
    this.vertx = vertx;
    this.store = store;
    this.guard = guard;
    this.fence = fence;
    this.clock = clock;
  }

  @Override
  public void observe(ClusterKey key, String uid, Map<String, Object> watchRequests) {
    if (watchRequests.get(HoldPlanner.WATCH) instanceof HoldPlanner.Held held) {
      Watch watch = new Watch(uid, key.namespace(), held);
      if (watch.equals(
          byUid.merge(uid, watch, (old, next) -> old.held.equals(held) ? old : next))) {
        watch.schedule();
      }
    } else {
      byUid.remove(uid);
    }
  }

  private final class Watch {
    private final String uid;
    private final String namespace;
    private final HoldPlanner.Held held;
    private final Instant begun = clock.instant();
    private volatile Duration age = Duration.ZERO;

    Watch(String uid, String namespace, HoldPlanner.Held held) {
      this.uid = uid;
      this.namespace = namespace;
      this.held = held;
    }

    void schedule() {
      if (equals(byUid.get(uid))) {
        long longest =
            Usage.isTemplate(held.kind()) ? LONGEST_TEMPLATE_PAUSE_MILLIS : LONGEST_PAUSE_MILLIS;
        long pause = Math.max(SHORTEST_PAUSE_MILLIS, Math.min(age.toMillis() / 10, longest));
        vertx.setTimer(pause, _ -> run());
      }
    }

    private void run() {
      store
          .find(held.kind(), namespace, held.name())
          .call(this::review)
          .onTermination()
          .invoke(this::schedule)
          .subscribe()
          .with(
              _ -> {},
              failure ->
                  LOG.debugf(
                      "cannot check whether %s %s is still in use, retrying: %s",
                      held.kind().kind(), held.name(), failure.getMessage()));
    }

    private Uni<?> review(Optional<StoredResource> found) {
      if (found
          .filter(object -> object.uid().equals(uid))
          .filter(object -> Holds.isHeld(object.object()) || RetainedTemplates.isRetained(object))
          .isEmpty()) {
        byUid.remove(uid, this);
        return Uni.createFrom().voidItem();
      }
      JsonNode deleted = found.get().object().at("/metadata/deletionTimestamp");
      age =
          Duration.between(
              deleted.isTextual() ? Instant.parse(deleted.asText()) : begun, clock.instant());
      // A move may bring an identity before its users, which are in other namespaces.
      return fence.move().isPresent() || fence.hasStaleViews() || fence.holdsAll()
          ? Uni.createFrom().voidItem()
          : guard.review(found.get(), age);
    }
  }
}
