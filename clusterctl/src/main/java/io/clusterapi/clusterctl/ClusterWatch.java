package io.clusterapi.clusterctl;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** Reports changes of a cluster's objects, so that a display can be refreshed. */
public final class ClusterWatch implements AutoCloseable {
  private static final String CORE = "cluster.x-k8s.io/v1beta2";
  // A cluster under construction causes dozens of events a second, and one refresh takes several
  // requests.
  private static final Duration GATHER = Duration.ofMillis(200);

  private final Semaphore news = new Semaphore(0);
  private final Map<ResourceType, Watch> watches = new HashMap<>();
  private final ApiClient api;
  private final String namespace;
  private final Predicate<ObjectNode> atOnce;
  private final Duration gather;
  private volatile boolean hurry;
  private boolean closed;

  private ClusterWatch(
      ApiClient api, String namespace, Duration gather, Predicate<ObjectNode> atOnce) {
    this.api = api;
    this.namespace = namespace;
    this.atOnce = atOnce;
    this.gather = gather;
  }

  public static ClusterWatch start(ApiClient api, String namespace) {
    return start(api, namespace, GATHER, object -> false);
  }

  /**
   * @param gather how long changes are collected before they are reported
   * @param atOnce selects objects whose changes are reported immediately
   */
  public static ClusterWatch start(
      ApiClient api, String namespace, Duration gather, Predicate<ObjectNode> atOnce) {
    ClusterWatch watch = new ClusterWatch(api, namespace, gather, atOnce);
    for (String kind : List.of("Cluster", "Machine", "MachineDeployment", "MachinePool")) {
      api.type(CORE, kind).ifPresent(watch::follow);
    }
    return watch;
  }

  private synchronized void follow(ResourceType type) {
    if (!closed) {
      watches.computeIfAbsent(
          type,
          added ->
              api.watch(
                  type.apiVersion(), type.kind(), namespace, "", news::release, this::report));
    }
  }

  /** A Cluster names the kind of its control plane, which is then watched too. */
  private void report(WatchEvent event) {
    if (atOnce.test(event.object())) {
      hurry = true;
    }
    news.release();
    JsonNode controlPlane = event.object().at("/spec/controlPlaneRef");
    if (controlPlane.has("kind")) {
      api.typeInGroup(controlPlane.path("apiGroup").asText(), controlPlane.path("kind").asText())
          .ifPresent(this::follow);
    }
  }

  /** Returns after a change, together with those that follow shortly, or when the time is over. */
  public void await(Duration longest) throws InterruptedException {
    if (news.tryAcquire(longest.toMillis(), TimeUnit.MILLISECONDS)) {
      long end = System.nanoTime() + gather.toNanos();
      for (long left = gather.toNanos(); left > 0 && !hurry; left = end - System.nanoTime()) {
        news.tryAcquire(left, TimeUnit.NANOSECONDS);
      }
      hurry = false;
      news.drainPermits();
    }
  }

  @Override
  public synchronized void close() {
    closed = true;
    watches.values().forEach(Watch::close);
  }
}
