package io.clusterapi.benchmarks.hops;

import io.clusterapi.loop.runtime.TestCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Measures a cluster's memory in a service between reconciliations, from the heap of many copies.
 * Unlike the growth of a service's heap, this figure does not depend on the collector's timing.
 */
public final class SnapshotWeight {
  private static final int COPIES = 64;

  private SnapshotWeight() {}

  /** Kilobytes of one cluster in one service. */
  public static double kilobytes(Path recorded, String service) throws IOException {
    RecordedCluster cluster = RecordedCluster.read(recorded);
    // The first copy loads classes and fills shared caches, so it is not measured.
    cluster.cluster(RecordedClusterHop.definition(service)).reconcile();
    List<TestCluster> held = new ArrayList<>(COPIES);
    long before = used();
    for (int i = 0; i < COPIES; i++) {
      held.add(cluster.cluster(RecordedClusterHop.definition(service)));
    }
    long after = used();
    if (held.size() != COPIES) {
      throw new IllegalStateException("copies were dropped before they were weighed");
    }
    return (after - before) / 1024.0 / COPIES;
  }

  private static long used() {
    Runtime runtime = Runtime.getRuntime();
    for (int i = 0; i < 3; i++) {
      System.gc();
    }
    return runtime.totalMemory() - runtime.freeMemory();
  }
}
