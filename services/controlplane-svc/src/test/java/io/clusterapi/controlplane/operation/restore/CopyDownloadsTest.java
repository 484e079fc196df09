package io.clusterapi.controlplane.operation.restore;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.controlplane.operation.snapshot.SnapshotStores;
import io.clusterapi.controlplane.storage.FolderStore;
import io.clusterapi.controlplane.storage.SnapshotArchive;
import io.smallrye.mutiny.Uni;
import io.smallrye.mutiny.infrastructure.Infrastructure;
import io.smallrye.mutiny.unchecked.Unchecked;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CopyDownloadsTest {
  private static final String COPY = "restore-" + "1".repeat(36);

  private final Vertx vertx = Vertx.vertx();

  @AfterEach
  void stop() {
    vertx.close().toCompletionStage().toCompletableFuture().join();
  }

  @Test
  void slowNodesKeepNoOtherFromItsCopy(@TempDir Path folder) throws IOException {
    // More than the buffers of a socket hold, so that no download ends before it is read.
    byte[] content = new byte[16 << 20];
    new Random(1).nextBytes(content);
    SnapshotArchive archive = new SnapshotArchive(new FolderStore(folder), "default", null);
    archive.putTemporary(COPY, out -> out.write(content));
    CopyDownloads downloads = serve(archive);

    List<HttpURLConnection> nodes = new ArrayList<>();
    for (int i = 0; i < 6; i++) {
      nodes.add(connect(downloads, COPY));
      assertThat(nodes.get(i).getResponseCode()).isEqualTo(200);
    }
    nodes.removeFirst().disconnect();
    for (HttpURLConnection node : nodes) {
      try (InputStream copy = node.getInputStream()) {
        assertThat(Arrays.mismatch(copy.readAllBytes(), content)).isNegative();
      }
    }
    assertThat(connect(downloads, COPY.replace('1', '2')).getResponseCode()).isEqualTo(404);
  }

  private static HttpURLConnection connect(CopyDownloads downloads, String name)
      throws IOException {
    return (HttpURLConnection)
        URI.create(downloads.url("default", "main", name)).toURL().openConnection();
  }

  private CopyDownloads serve(SnapshotArchive archive) throws IOException {
    int port;
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
      port = free.getLocalPort();
    }
    SnapshotStores stores =
        new SnapshotStores(null, vertx, null, Optional.empty(), List.of(), Duration.ZERO) {
          @Override
          public <T> Uni<T> with(String namespace, String name, Use<T> use) {
            return Uni.createFrom()
                .item(Unchecked.supplier(() -> use.apply(archive)))
                .runSubscriptionOn(Infrastructure.getDefaultWorkerPool());
          }
        };
    return new CopyDownloads(
        stores, vertx, Optional.of(URI.create("http://127.0.0.1:" + port)), Optional.empty());
  }
}
