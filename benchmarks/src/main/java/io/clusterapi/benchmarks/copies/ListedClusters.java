package io.clusterapi.benchmarks.copies;

import io.clusterapi.benchmarks.clusters.ClusterBatch.Shape;
import io.clusterapi.benchmarks.stack.BenchStack;
import io.clusterapi.clusterctl.Failure;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;

/**
 * Copies of an available Cluster's stored text, each with its own name and UID. One statement
 * writes them past the journal, so that lists see them and no service plans them.
 */
public final class ListedClusters implements AutoCloseable {
  private static final String INSERT =
      """
      insert into cluster_svc.resource (uid, kind, namespace, name, cluster, revision, object)
      select copy.uid, original.kind, ?, copy.name, copy.name, 1,
        replace(replace(replace(original.object, original.uid, copy.uid), original.name, copy.name),
          '"' || original.namespace || '"', '"' || ? || '"')
      from cluster_svc.resource original,
        (select gen_random_uuid()::text as uid, 'listed-' || i as name from generate_series(1, ?) i) copy
      where original.kind = 'Cluster.cluster.x-k8s.io' and original.namespace = ? and original.name = ?
        and original.object::jsonb @> '{"status": {"conditions": [{"type": "Available", "status": "True"}]}}'\
      """;

  private final BenchStack stack;
  private final String namespace;

  /** Copies the first cluster of a batch. */
  public ListedClusters(BenchStack stack, Shape original, int count) throws SQLException {
    this.stack = stack;
    this.namespace = "benchmark-list-" + count;
    if (run(INSERT, namespace, namespace, count, original.namespace(), original.name(0)) != count) {
      throw new Failure(
          "Cannot copy Cluster %s, because it is not available.".formatted(original.name(0)),
          "Run the benchmark again.");
    }
    run("analyze cluster_svc.resource");
  }

  public String namespace() {
    return namespace;
  }

  /** The size of one copy as a client gets it. */
  public int measureBytes() {
    return stack
        .api()
        .get("cluster.x-k8s.io/v1beta2", "Cluster", namespace, "listed-1")
        .orElseThrow()
        .toString()
        .length();
  }

  @Override
  public void close() throws SQLException {
    run("delete from cluster_svc.resource where namespace = ? and revision = 1", namespace);
  }

  /** Returns the number of changed rows. */
  private int run(String sql, Object... values) throws SQLException {
    try (Connection database = DriverManager.getConnection(stack.jdbcUrl());
        PreparedStatement statement = database.prepareStatement(sql)) {
      for (int i = 0; i < values.length; i++) {
        statement.setObject(i + 1, values[i]);
      }
      return statement.executeUpdate();
    }
  }
}
