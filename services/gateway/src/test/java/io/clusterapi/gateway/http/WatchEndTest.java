package io.clusterapi.gateway.http;

import static io.clusterapi.embedded.test.Patience.PATIENCE;
import static io.clusterapi.embedded.test.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.gateway.access.User;
import io.clusterapi.gateway.routing.Forwarding;
import io.clusterapi.gateway.routing.Owners;
import io.clusterapi.http.InternalToken;
import io.clusterapi.http.tls.InternalTls;
import io.clusterapi.model.Owner;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.StreamHandler;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.ConfigProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A watch that is cut is an error for kubectl. A watch that ends is resumed. */
class WatchEndTest {
  private static final String CONFIG_MAPS = "/api/v1/configmaps?watch=true";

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
          .until(() -> {
            gateway.forwarding.openWatches().endAll();
            return watches.stream().allMatch(CompletableFuture::isDone);
          });
      assertThat(watches).allSatisfy(watch -> assertThat(watch).succeedsWithin(PATIENCE));

      CompletableFuture<Buffer> next = client.openWatch(CONFIG_MAPS);
      gateway.service(Owner.CONTROLPLANE).close();

      assertThat(next).succeedsWithin(PATIENCE);
    }
  }

  @Test
  void aClientThatDisconnectsCausesNoErrorInTheLog(@TempDir Path folder) {
    List<String> errors = new CopyOnWriteArrayList<>();
    Handler recorder =
        new StreamHandler() {
          @Override
          public synchronized void publish(LogRecord entry) {
            if (entry.getLevel().intValue() >= Level.SEVERE.intValue()
                && !isTurnedOff(entry.getLoggerName())) {
              errors.add(entry.getLoggerName() + ": " + entry.getMessage());
            }
          }
        };
    Logger.getLogger("").addHandler(recorder);
    try (GatewayServer gateway = new GatewayServer(folder, List.of(Owner.CONTROLPLANE));
        GatewayClient plain = new GatewayClient(gateway);
        GatewayClient multiplexed = GatewayClient.overHttp2(gateway.url())) {
      String maps = "/api/v1/namespaces/default/configmaps";
      for (int i = 0; i < 12; i++) {
        plain.post(
            maps,
            "{\"metadata\":{\"name\":\"m%d\"},\"data\":{\"a\":\"%s\"}}"
                .formatted(i, "x".repeat(900_000)));
      }
      for (String path :
          List.of(maps, CONFIG_MAPS, "/api/v1/events?watch=true", "/api/v1/secrets?watch=true")) {
        plain.cancelWatch(path, GatewayClient.ADMIN);
        multiplexed.cancelWatch(path, GatewayClient.ADMIN);
        plain.cancelUnanswered(path);
        multiplexed.cancelUnanswered(path);
      }

      assertThat(plain.openWatch("/api/v1/secrets?watch=true&timeoutSeconds=1"))
          .succeedsWithin(PATIENCE);
      assertThat(errors).isEmpty();
    } finally {
      Logger.getLogger("").removeHandler(recorder);
    }
  }

  @Test
  void theNextWatchDoesNotFollowTheConnectionOfAnEndedOne() {
    Vertx vertx = Vertx.vertx();
    try {
      Set<Integer> ports = ConcurrentHashMap.newKeySet();
      HttpServer owner =
          finish(
              vertx
                  .createHttpServer()
                  .requestHandler(request -> {
                    ports.add(request.remoteAddress().port());
                    request.response().setChunked(true).end("{}\n");
                  })
                  .listen(0, "127.0.0.1"));
      Forwarding forwarding =
          new Forwarding(
              vertx,
              new InternalTls(_ -> Optional.empty()),
              new Owners(Map.of(Owner.CONTROLPLANE, "http://127.0.0.1:" + owner.actualPort())),
              InternalToken.of("token"));

      for (int i = 0; i < 5; i++) {
        finish(
            forwarding
                .openWatch(Owner.CONTROLPLANE, CONFIG_MAPS, new User("reader", "", List.of()))
                .compose(answer -> answer.resume().end()));
      }

      assertThat(ports).hasSize(5);
    } finally {
      finish(vertx.close());
    }
  }

  /** Quarkus applies these levels to the real gateway. */
  private static boolean isTurnedOff(String category) {
    return ConfigProvider.getConfig()
        .getOptionalValue("quarkus.log.category.\"" + category + "\".level", String.class)
        .filter("OFF"::equals)
        .isPresent();
  }

  private static <T> T finish(Future<T> work) {
    return work.toCompletionStage()
        .toCompletableFuture()
        .orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS)
        .join();
  }
}
