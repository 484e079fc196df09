package io.clusterapi.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.clusterapi.e2e.stack.Settings;
import io.clusterapi.embedded.test.Background;
import io.clusterapi.local.Component;
import io.clusterapi.local.LocalStack;
import io.clusterapi.local.Options;
import io.clusterapi.local.StackRecords;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A service as Kubernetes treats it: started before its database, and stopped while it has clients.
 */
@Tag("long")
class StartAndStopTest {
  private static final Component SERVICE = Component.MACHINE;
  private static final String MACHINES = "/apis/cluster.x-k8s.io/v1beta2/machines";
  private static final String WAITS = "This service waits until that server is available";

  @TempDir Path folder;
  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  @Test
  void aServiceServesOnAfterSigtermAndWaitsForItsDatabaseAtTheNextStart() throws Exception {
    Options options =
        Options.onFreePorts(Settings.root(), folder)
            .withComponents(Set.of(Component.KAFKA, Component.POSTGRES, SERVICE))
            .withServiceSettings(Map.of("capi.http.shutdown-delay", "5s"));
    try (LocalStack local = LocalStack.start(options)) {
      assertThat(get(local, MACHINES).statusCode()).isEqualTo(200);
      HttpResponse<Stream<String>> watch =
          http.send(request(local, MACHINES + "?watch=true"), BodyHandlers.ofLines());

      CompletableFuture<Void> stop = Background.run(() -> local.stop(SERVICE));
      await()
          .atMost(Settings.patience())
          .until(() -> get(local, "/q/health/ready").statusCode() == 503);
      HttpResponse<String> late = get(local, MACHINES);
      assertThat(late.statusCode()).isEqualTo(200);
      assertThat(late.headers().firstValue("Connection")).contains("close");
      assertThat(watch.body().toList()).as("a watch that ends, and is not cut off").isEmpty();
      stop.join();

      local.stop(Component.POSTGRES);
      CompletableFuture<Void> interrupted = startAndSeeItWait(local);
      long pid = new StackRecords(options.state()).running().get(SERVICE).identity().pid();
      ProcessHandle.of(pid).orElseThrow().destroy();
      await("the end of a service that waits")
          .atMost(Settings.patience().dividedBy(4))
          .until(interrupted::isCompletedExceptionally);

      CompletableFuture<Void> start = startAndSeeItWait(local);
      local.startService(Component.POSTGRES);
      assertThat(start).succeedsWithin(Settings.patience());
      await().atMost(Settings.patience()).until(() -> get(local, MACHINES).statusCode() == 200);
    }
  }

  private static CompletableFuture<Void> startAndSeeItWait(LocalStack local) throws Exception {
    int known = Files.readString(local.logFile(SERVICE)).length();
    CompletableFuture<Void> start = Background.run(() -> local.startService(SERVICE));
    await("a log line about the database")
        .atMost(Settings.patience())
        .until(() -> Files.readString(local.logFile(SERVICE)).indexOf(WAITS, known) >= 0);
    return start;
  }

  private HttpResponse<String> get(LocalStack local, String path) throws Exception {
    return http.send(request(local, path), BodyHandlers.ofString());
  }

  private static HttpRequest request(LocalStack local, String path) throws Exception {
    String token = Files.readString(local.options().state().internalToken()).strip();
    return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + local.port(SERVICE) + path))
        .header("Authorization", "Bearer " + token)
        .build();
  }
}
