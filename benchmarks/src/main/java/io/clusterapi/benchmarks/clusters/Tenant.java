package io.clusterapi.benchmarks.clusters;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.clusterctl.Watch;
import io.clusterapi.local.cluster.Bundle;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** A namespace with the class of {@code examples/aws-topology.yaml}, and Clusters of that class. */
public final class Tenant implements AutoCloseable {
  private static final Duration PATIENCE = Duration.ofMinutes(5);
  private static final String CORE = "cluster.x-k8s.io/v1beta2";

  private final ApiClient api;
  private final String namespace;
  private final ObjectNode cluster;
  private final ObjectNode clusterClass;
  private final BlockingQueue<ObjectNode> changes = new LinkedBlockingQueue<>();
  private final Watch watch;
  private int submissions;

  /** Applies the example's templates. */
  public Tenant(ApiClient api, String namespace, String example) {
    this.api = api;
    this.namespace = namespace;
    List<ObjectNode> objects = Bundle.read(example, _ -> Optional.empty()).objects();
    objects.forEach(object -> object.withObject("/metadata").put("namespace", namespace));
    this.cluster = objects.get(0);
    this.clusterClass = objects.get(1);
    objects.subList(2, objects.size()).forEach(api::apply);
    this.watch =
        api.watch(CORE, "Cluster", namespace, "", () -> {}, event -> changes.add(event.object()));
  }

  /** Applies the class and its Cluster, and waits for the worker. */
  public void build() throws InterruptedException {
    api.apply(clusterClass);
    scale(1);
  }

  /** Sets the number of workers in the topology. Returns the seconds until they are ready. */
  public double scale(int workers) throws InterruptedException {
    cluster.withObject("/spec/topology/workers/machineDeployments/0").put("replicas", workers);
    changes.clear();
    long start = System.nanoTime();
    api.apply(cluster);
    await(
        workers + " ready workers",
        seen -> seen.at("/status/workers/readyReplicas").asInt() == workers);
    return secondsSince(start);
  }

  /**
   * Applies a new class and a new Cluster with the input. Returns the seconds until the API refuses
   * the Cluster or its condition names the limit.
   */
  public double submit(CostlyInput input) throws InterruptedException {
    String name = "costly-" + submissions++;
    ObjectNode costlyClass = clusterClass.deepCopy();
    ObjectNode costly = cluster.deepCopy();
    costlyClass.withObject("/metadata").put("name", name);
    costly.withObject("/metadata").put("name", name);
    costly.withObject("/spec/topology/classRef").put("name", name);
    input.addTo(costlyClass.withObject("/spec"), costly.withObject("/spec/topology"));
    long start = System.nanoTime();
    api.apply(costlyClass);
    try {
      api.apply(costly);
    } catch (Failure refusal) {
      if (!refusal.getMessage().contains(input.limit())) {
        throw refusal;
      }
      return secondsSince(start);
    }
    await(
        "a condition with \"" + input.limit() + "\"",
        seen ->
            seen.at("/metadata/name").asText().equals(name)
                && seen.at("/status/conditions").toString().contains(input.limit()));
    return secondsSince(start);
  }

  private void await(String wanted, Predicate<JsonNode> holds) throws InterruptedException {
    long end = System.nanoTime() + PATIENCE.toNanos();
    ObjectNode seen;
    do {
      seen = changes.poll(end - System.nanoTime(), TimeUnit.NANOSECONDS);
      if (seen == null) {
        throw new Failure(
            "No Cluster of %s had %s in %d s.".formatted(namespace, wanted, PATIENCE.toSeconds()),
            "");
      }
    } while (!holds.test(seen));
  }

  private static double secondsSince(long start) {
    return (System.nanoTime() - start) / 1e9;
  }

  @Override
  public void close() {
    watch.close();
  }
}
