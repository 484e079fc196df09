package io.clusterapi.benchmarks.copies;

import io.clusterapi.benchmarks.clusters.ClusterBatch.Shape;
import io.clusterapi.benchmarks.clusters.Fleet;
import io.clusterapi.benchmarks.copies.Identity.Copy;
import io.clusterapi.embedded.EmbeddedPostgres;
import io.clusterapi.embedded.PostgresSettings;
import io.clusterapi.local.Component;
import io.clusterapi.local.ManagementPki;
import io.clusterapi.local.StateFolder;
import io.clusterapi.loop.persistence.seal.SecretSeal;
import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Copies a cluster in the database and in the simulator. Each copy has its own objects, cloud
 * resources and API server. It shares the original's authorities, and has neither a history nor
 * records on the topics.
 */
public final class Copies {
  /** A copy's name must be as long as the original's, which has four digits. */
  public static final int MOST = 10_000;

  /** The cluster that is copied. */
  public static final Shape ORIGINAL = Fleet.smallest(1);

  private static final int BATCH = 50;

  private Copies() {}

  /** Adds copies until the folder has so many clusters. Its stack must be stopped. */
  public static void fill(StateFolder state, int clusters)
      throws IOException, SQLException, InterruptedException, ExecutionException {
    String password = ManagementPki.secret(state.postgresPassword());
    PostgresSettings settings =
        PostgresSettings.in(state.data(Component.POSTGRES))
            .withPassword(password)
            .withDurable(false);
    try (EmbeddedPostgres server = EmbeddedPostgres.start(settings);
        Connection database =
            DriverManager.getConnection(
                "jdbc:%s?reWriteBatchedInserts=true".formatted(server.reactiveUrl()),
                settings.username(),
                password)) {
      SimulatorFiles files = new SimulatorFiles(state.data(Component.SIMULATOR));
      SecretSeal seal = new SecretSeal(Optional.of(state.secretsKey().toString()));
      DatabaseRows rows = new DatabaseRows(database, seal, files.nodeUid());
      Identity identity =
          new Identity(
              Stream.concat(rows.uids(""), Stream.of(files.workloadId())).toList(),
              rows.uids("AWSCluster.").findFirst().orElseThrow(),
              files.cloud(),
              files.address());
      for (int first = 1; first < clusters; first += BATCH) {
        List<Copy> copies =
            IntStream.range(first, Math.min(first + BATCH, clusters))
                .mapToObj(identity::copy)
                .toList();
        FutureTask<Boolean> writing =
            new FutureTask<>(() -> {
              files.write(copies);
              return true;
            });
        ForkJoinPool.commonPool().execute(writing);
        rows.insert(copies);
        writing.get();
      }
      rows.vacuum();
    }
  }
}
