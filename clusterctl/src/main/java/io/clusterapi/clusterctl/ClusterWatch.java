package io.clusterapi.clusterctl;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** Reports changes of a cluster's objects, so that a display can be refreshed. */
public final class ClusterWatch implements AutoCloseable {
  private static final String CORE = "cluster.x-k8s.io/v1beta2";
  // A cluster under construction causes dozens of events a second, and one refresh takes several
  // requests.
  private static final Duration GATHER = Duration.ofMillis(200);

  /** A list of more objects is kept up to date by its watch, and not read again. */
  private static final int LARGE = 100;

  /** A cluster with such a list changes all the time, and each look at it goes through the list. */
  private static final Duration GATHER_LARGE = Duration.ofSeconds(1);

  private record Source(String apiVersion, String kind, String selector) {}

  private final Map<Source, WatchedList> lists = new ConcurrentHashMap<>();
  private final Semaphore news = new Semaphore(0);
  private final Map<Source, Watch> watches = new HashMap<>();
  private final ApiClient api;
  private final String namespace;
  private final Predicate<ObjectNode> atOnce;
  private final Duration gather;
  private volatile boolean hurry;
  private volatile boolean large;
  private boolean closed;

  private ClusterWatch(
      ApiClient api, String namespace, Duration gather, Predicate<ObjectNode> atOnce) {
    this.api = api;
    this.namespace = namespace;
    this.atOnce = atOnce;
    this.gather = gather;
  }

  /** Watches all clusters of the namespace. */
  public static ClusterWatch start(ApiClient api, String namespace) {
    return start(api, namespace, "");
  }

  /**
   * @param machines the label selector of the Machines that count
   */
  public static ClusterWatch start(ApiClient api, String namespace, String machines) {
    return start(api, namespace, machines, GATHER, _ -> false);
  }

  /**
   * @param gather how long changes are collected before they are reported
   * @param atOnce selects objects whose changes are reported immediately
   */
  public static ClusterWatch start(
      ApiClient api,
      String namespace,
      String machines,
      Duration gather,
      Predicate<ObjectNode> atOnce) {
    ClusterWatch watch = new ClusterWatch(api, namespace, gather, atOnce);
    for (String kind : List.of("Cluster", "Machine", "MachineDeployment", "MachinePool")) {
      if (api.type(CORE, kind).isPresent()) {
        watch.follow(new Source(CORE, kind, kind.equals("Machine") ? machines : ""));
      }
    }
    return watch;
  }

  /**
   * The objects of a kind that a selector finds. A short list is read now. A long one comes from a
   * watch, so it may lag for a moment, and its objects must not be changed.
   */
  public List<ObjectNode> list(String apiVersion, String kind, String selector) {
    Source source = new Source(apiVersion, kind, selector);
    List<ObjectNode> objects =
        Optional.ofNullable(lists.get(source))
            .flatMap(list -> list.findMoreThan(LARGE))
            .orElseGet(() -> api.list(apiVersion, kind, namespace, selector).items());
    if (objects.size() > LARGE) {
      large = true;
      follow(source);
    }
    return objects;
  }

  private synchronized void follow(Source source) {
    if (!closed && !watches.containsKey(source)) {
      watches.put(
          source,
          source.selector().isEmpty()
              ? api.watch(
                  source.apiVersion(), source.kind(), namespace, "", news::release, this::report)
              : watchAndKeep(source));
    }
  }

  private Watch watchAndKeep(Source source) {
    WatchedList kept = new WatchedList();
    lists.put(source, kept);
    return api.watch(
        source.apiVersion(),
        source.kind(),
        namespace,
        source.selector(),
        () ->
            kept.relist(
                () -> api.list(source.apiVersion(), source.kind(), namespace, source.selector())),
        news::release,
        event -> {
          kept.take(event);
          report(event);
        });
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
          .ifPresent(type -> follow(new Source(type.apiVersion(), type.kind(), "")));
    }
  }

  /** Returns after a change, together with those that follow shortly, or when the time is over. */
  public void await(Duration longest) throws InterruptedException {
    if (news.tryAcquire(longest.toMillis(), TimeUnit.MILLISECONDS)) {
      long nanos = Math.max(gather.toNanos(), large ? GATHER_LARGE.toNanos() : 0);
      long end = System.nanoTime() + nanos;
      for (long left = nanos; left > 0 && !hurry; left = end - System.nanoTime()) {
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
