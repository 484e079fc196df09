package io.clusterapi.benchmarks.clusters;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.clusterctl.Watch;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;

/**
 * The replica count of a MachineDeployment, MachinePool or control plane.
 *
 * @param apiVersion of the object
 * @param kind of the object
 * @param namespace of the object
 * @param cluster the name of its Cluster
 * @param name of the object
 */
public record Replicas(
    String apiVersion, String kind, String namespace, String cluster, String name) {

  /** The workers of a cluster made by {@link ClusterBatch}. */
  public static Replicas ofWorkers(String namespace, String cluster) {
    return new Replicas(
        "cluster.x-k8s.io/v1beta2", "MachineDeployment", namespace, cluster, cluster + "-md-0");
  }

  /** The control plane of a cluster made by {@link ClusterBatch}. */
  public static Replicas ofControlPlane(String namespace, String cluster) {
    return new Replicas(
        "controlplane.cluster.x-k8s.io/v1beta2",
        "KubeadmControlPlane",
        namespace,
        cluster,
        cluster + "-control-plane");
  }

  /** The number of machines that the spec asks for. */
  public int read(ApiClient api) {
    return api.get(apiVersion, kind, namespace, name).orElseThrow().at("/spec/replicas").asInt();
  }

  /** Asks for a number of machines and does not wait for them. */
  public void ask(ApiClient api, int replicas) {
    ObjectNode patch = JsonNodeFactory.instance.objectNode();
    patch.putObject("spec").put("replicas", replicas);
    send(api, patch);
  }

  private ObjectNode send(ApiClient api, ObjectNode patch) {
    return api.patch(apiVersion, kind, namespace, name, patch)
        .orElseThrow(() -> new Failure("There is no %s %s.".formatted(kind, name), ""));
  }

  /**
   * Replaces all machines of a MachineDeployment, as {@code clusterctl rollout restart} does, and
   * waits for the end.
   *
   * @param surge the number of machines that are replaced at once
   */
  public void replace(ApiClient api, int replicas, int surge, Duration patience)
      throws InterruptedException {
    ObjectNode patch = JsonNodeFactory.instance.objectNode();
    // The field has whole seconds, and must be later than the MachineSet's creation.
    patch
        .withObject("/spec/rollout")
        .put("after", Instant.now().truncatedTo(ChronoUnit.SECONDS).toString())
        .withObject("/strategy")
        .put("type", "RollingUpdate")
        .withObject("/rollingUpdate")
        .put("maxSurge", surge);
    try (Arrival begun =
        new Arrival(api, "to a surge", seen -> seen.at("/status/replicas").asInt() > replicas)) {
      send(api, patch);
      begun.await(patience);
    }
    try (Arrival ended =
        new Arrival(
            api,
            "to %d new machines".formatted(replicas),
            seen ->
                hasReady(seen, replicas)
                    && seen.at("/status/upToDateReplicas").asInt() == replicas)) {
      ended.await(patience);
    }
  }

  /**
   * Sets the replicas, and waits until exactly that many machines exist and are ready.
   *
   * @return seconds from sending the change
   * @throws Failure if the time runs out
   */
  public double scale(ApiClient api, int replicas, Duration patience) throws InterruptedException {
    try (Arrival arrival = expect(api, replicas)) {
      long sent = System.nanoTime();
      ask(api, replicas);
      return (arrival.await(patience) - sent) / 1e9;
    }
  }

  /** Starts to watch for a number of ready machines. */
  public Arrival expect(ApiClient api, int replicas) {
    return new Arrival(
        api, "to %d ready machines".formatted(replicas), seen -> hasReady(seen, replicas));
  }

  private static boolean hasReady(ObjectNode object, int replicas) {
    return object.at("/spec/replicas").asInt() == replicas
        && object.at("/status/replicas").asInt() == replicas
        && object.at("/status/readyReplicas").asInt() == replicas;
  }

  /** Watches for a state of the machines. */
  public final class Arrival implements AutoCloseable {
    private final String goal;
    private final Predicate<ObjectNode> reached;
    private final CountDownLatch there = new CountDownLatch(1);
    private final AtomicLong at = new AtomicLong();
    private final Watch watch;

    private Arrival(ApiClient api, String goal, Predicate<ObjectNode> reached) {
      this.goal = goal;
      this.reached = reached;
      // Without the selector, the watch would begin with the objects of the whole fleet.
      this.watch =
          api.watch(
              apiVersion,
              kind,
              namespace,
              "cluster.x-k8s.io/cluster-name=" + cluster,
              () -> {},
              event -> saw(event.object()));
    }

    private void saw(ObjectNode object) {
      boolean done = object.at("/metadata/name").asText().equals(name) && reached.test(object);
      if (done && at.compareAndSet(0, System.nanoTime())) {
        there.countDown();
      }
    }

    /** Waits for the machines, and returns the {@link System#nanoTime} at which they were seen. */
    public long await(Duration patience) throws InterruptedException {
      if (!there.await(patience.toMillis(), TimeUnit.MILLISECONDS)) {
        throw new Failure(
            "%s %s did not get %s in %d s.".formatted(kind, name, goal, patience.toSeconds()), "");
      }
      return at.get();
    }

    @Override
    public void close() {
      watch.close();
    }
  }
}
