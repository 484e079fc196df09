package io.clusterapi.benchmarks;

import io.clusterapi.benchmarks.ClustersBenchmark.Keys;
import io.clusterapi.benchmarks.clusters.ClusterBatch.Shape;
import picocli.CommandLine.Option;

/** The options that shape each cluster of a large batch. */
final class ClusterOptions {
  private static final int WRITERS = 16;

  @Option(
      names = "--workers",
      defaultValue = "1",
      description = "Workers of each cluster (default: ${DEFAULT-VALUE}).")
  int workers = 1;

  @Option(
      names = "--keys",
      defaultValue = "rsa",
      description = "rsa (RSA-2048) or ecdsa (ECDSA-P256) (default: ${DEFAULT-VALUE}).")
  Keys keys = Keys.rsa;

  Shape shape(String infrastructure, String namespace, String prefix, int count) {
    return new Shape(
        infrastructure, namespace, prefix, count, 1, workers, keys.algorithm(), WRITERS, false);
  }
}
