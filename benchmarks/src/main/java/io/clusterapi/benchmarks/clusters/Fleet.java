package io.clusterapi.benchmarks.clusters;

import io.clusterapi.benchmarks.clusters.ClusterBatch.Creation;
import io.clusterapi.benchmarks.clusters.ClusterBatch.Shape;
import io.clusterapi.clusterctl.ApiClient;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;

/** A growing set of clusters. It includes the clusters that an earlier run has left. */
public final class Fleet {
  public static final String NAMESPACE = "benchmark";
  public static final String PREFIX = "fleet";

  /** The clusters that are applied at once. The benchmark keeps their manifests in its memory. */
  private static final int BATCH = 500;

  private final ApiClient api;
  private final IntFunction<Shape> shape;
  private int size;

  /**
   * @param shape gives the shape of a batch with so many clusters
   */
  public Fleet(ApiClient api, IntFunction<Shape> shape) {
    this.api = api;
    this.shape = shape;
    this.size = findSize(api, shape.apply(0));
  }

  /** A batch of AWS clusters with ECDSA keys and no workers. */
  public static Shape smallest(int count) {
    return new Shape("aws", NAMESPACE, PREFIX, count, 1, 0, Optional.of("ECDSA-P256"), 16, false);
  }

  // A binary search over the names, since a list of 10,000 Clusters would fill the heap.
  private static int findSize(ApiClient api, Shape names) {
    int found = 0;
    for (int step = 1 << 20; step > 0; step /= 2) {
      String name = names.name(found + step - 1);
      if (api.get("cluster.x-k8s.io/v1beta2", "Cluster", NAMESPACE, name).isPresent()) {
        found += step;
      }
    }
    return found;
  }

  /** The number of clusters. */
  public int size() {
    return size;
  }

  /**
   * Adds clusters until there are so many, and waits until they are ready.
   *
   * @param patience for each batch
   */
  public Creation growTo(int count, Duration patience) {
    Creation creation = new Creation(List.of(), List.of());
    while (size < count) {
      int more = Math.min(BATCH, count - size);
      try (ClusterBatch batch = new ClusterBatch(api, shape.apply(more), size)) {
        creation = creation.then(batch.create(patience));
      }
      size += more;
    }
    return creation;
  }
}
