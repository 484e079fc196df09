package io.clusterapi.loop.runtime;

import io.clusterapi.loop.persistence.ResourceStore;
import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.loop.plan.CollectionRequest;
import io.vertx.core.Vertx;
import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Instance;
import java.util.HashMap;
import java.util.Map;

/** Keeps one watch for each {@link CollectionRequest} of the objects that this process plans. */
@ApplicationScoped
class CollectionWatches implements WatchRequestListener {
  private final ResourceStore store;
  private final Vertx vertx;
  private final Instance<Observations> observations;
  private final Map<String, CollectionWatch<?>> watches = new HashMap<>();

  /**
   * @param observations looked up late, because the work queue depends on this bean
   */
  CollectionWatches(ResourceStore store, Vertx vertx, Instance<Observations> observations) {
    this.store = store;
    this.vertx = vertx;
    this.observations = observations;
  }

  @Override
  public synchronized void observe(ClusterKey key, String uid, Map<String, Object> requests) {
    CollectionRequest<?> wanted = (CollectionRequest<?>) requests.get(CollectionRequest.WATCH);
    CollectionWatch<?> running = watches.get(uid);
    if (running != null && !running.request().equals(wanted)) {
      watches.remove(uid).close();
      observations.get().deliver(key, uid, running.request().noAnswer());
    }
    if (wanted != null && !watches.containsKey(uid)) {
      CollectionWatch<?> watch =
          new CollectionWatch<>(
              wanted, store, vertx, answer -> observations.get().deliver(key, uid, answer));
      watches.put(uid, watch);
      watch.open();
    }
  }

  @PreDestroy
  synchronized void close() {
    watches.values().forEach(CollectionWatch::close);
  }
}
