package io.clusterapi.simulator.workload.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.simulator.workload.store.Json;
import io.clusterapi.simulator.workload.store.ObjectKey;
import io.clusterapi.simulator.workload.store.ObjectStore;
import io.clusterapi.simulator.workload.store.StoreEvent;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Keeps the condition Available of each APIService. It asks when something behind one changes,
 * again soon after a refusal, and now and then while all is well; without APIServices never.
 */
final class Availability implements AutoCloseable {
  private static final Set<String> WATCHED = Set.of("apiservices", "services", "endpointslices");
  private static final long REFUSED_MILLIS = 1000;
  private static final long AGAIN_MILLIS = 30_000;

  private final Vertx vertx;
  private final ObjectStore store;
  private final Aggregator aggregator;
  private final Admission admission;
  private final Runnable unsubscribe;
  private final AtomicBoolean queued = new AtomicBoolean();
  private volatile long timer = -1;
  private volatile boolean closed;

  Availability(Vertx vertx, ObjectStore store, Aggregator aggregator, Admission admission) {
    this.vertx = vertx;
    this.store = store;
    this.aggregator = aggregator;
    this.admission = admission;
    this.unsubscribe = store.listen(store.revision(), this::changed);
    if (!aggregator.all().isEmpty()) {
      checkLater();
    }
  }

  private void changed(StoreEvent event) {
    if (WATCHED.contains(event.object().key().plural())) {
      checkLater();
    }
  }

  private void checkLater() {
    if (!closed && queued.compareAndSet(false, true)) {
      vertx.runOnContext(_ -> {
        queued.set(false);
        List<JsonNode> all = aggregator.all();
        Future.join(all.stream().map(this::check).toList())
            .onComplete(checked -> {
              vertx.cancelTimer(timer);
              if (!closed && !all.isEmpty()) {
                long wait = checked.succeeded() ? AGAIN_MILLIS : REFUSED_MILLIS;
                timer = vertx.setTimer(wait, _ -> checkLater());
              }
            });
      });
    }
  }

  private Future<Void> check(JsonNode apiService) {
    return aggregator
        .check(apiService)
        .onSuccess(_ -> note(apiService, true, "Passed", "all checks passed"))
        .onFailure(failed ->
            note(apiService, false, "FailedDiscoveryCheck", String.valueOf(failed.getMessage())));
  }

  private void note(JsonNode apiService, boolean available, String reason, String message) {
    String name = apiService.at("/metadata/name").asText();
    ObjectKey key = ObjectKey.of("apiregistration.k8s.io", "apiservices", "", name);
    store.exclusively(() -> {
      if (!closed) {
        store.get(key).ifPresent(kept -> put(key, kept.node(), available, reason, message));
      }
      return null;
    });
  }

  private void put(
      ObjectKey key, ObjectNode object, boolean available, String reason, String message) {
    ObjectNode before = object.deepCopy();
    String value = available ? "True" : "False";
    var conditions = Json.items(Json.child(object, "status"), "conditions");
    JsonNode old = conditions.path(0);
    String since =
        old.path("status").asText().equals(value)
            ? old.path("lastTransitionTime").asText()
            : admission.now();
    conditions.removeAll();
    conditions
        .addObject()
        .put("type", "Available")
        .put("status", value)
        .put("lastTransitionTime", since)
        .put("reason", reason)
        .put("message", message);
    if (!object.equals(before)) {
      store.put(key, object);
    }
  }

  @Override
  public void close() {
    closed = true;
    unsubscribe.run();
    vertx.cancelTimer(timer);
  }
}
