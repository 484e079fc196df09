package io.clusterapi.gateway.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.clusterapi.model.Owner;
import io.vertx.core.buffer.Buffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A watch that is cut is an error for kubectl. A watch that ends is resumed. */
class WatchEndTest {
  private static final String CONFIG_MAPS = "/api/v1/configmaps?watch=true";
  private static final Duration SOON = Duration.ofSeconds(20);

  @Test
  void watchesEndCleanlyWhenTheGatewayOrTheOwnerStops(@TempDir Path folder) {
    try (GatewayServer gateway = new GatewayServer(folder, List.of(Owner.CONTROLPLANE));
        GatewayClient client = new GatewayClient(gateway)) {
      List<CompletableFuture<Buffer>> watches =
          Stream.of(
                  CONFIG_MAPS,
                  "/api/v1/events?watch=true",
                  "/apis/clusterctl.cluster.x-k8s.io/v1alpha3/providers?watch=true")
              .map(client::openWatch)
              .toList();
      // A watch registers just after its head goes out.
      await()
          .atMost(SOON)
          .until(
              () -> {
                gateway.forwarding.openWatches().endAll();
                return watches.stream().allMatch(CompletableFuture::isDone);
              });
      assertThat(watches).allSatisfy(watch -> assertThat(watch).succeedsWithin(SOON));

      CompletableFuture<Buffer> next = client.openWatch(CONFIG_MAPS);
      gateway.service(Owner.CONTROLPLANE).close();

      assertThat(next).succeedsWithin(SOON);
    }
  }
}
