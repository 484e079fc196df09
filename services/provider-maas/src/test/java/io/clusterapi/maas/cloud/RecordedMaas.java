package io.clusterapi.maas.cloud;

import static io.clusterapi.embedded.test.Patience.CALL_TIMEOUT;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.http.outbound.HttpClients;
import io.clusterapi.model.Mapper;
import io.clusterapi.provider.contract.PretendCredentials;
import io.clusterapi.provider.limit.RateLimiter;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;

/** Serves the recorded answers of MAAS 3.7.3 to our client. */
final class RecordedMaas implements AutoCloseable {
  private static final String ROOT = "/MAAS/api/2.0/";

  record Exchange(String method, String path, JsonNode answer) {
    int status() {
      return answer.path("status").asInt();
    }

    JsonNode json() {
      return answer.path("json");
    }

    /** The same answer to another query. */
    Exchange at(String otherPath) {
      return new Exchange(method, otherPath, answer);
    }
  }

  private final Vertx vertx = Vertx.vertx();
  private final ScheduledExecutorService scheduler = Executors.newSingleThreadScheduledExecutor();
  private final Map<String, Exchange> served = new ConcurrentHashMap<>();
  private final List<String> writes = new CopyOnWriteArrayList<>();
  private final int port =
      vertx
          .createHttpServer()
          .requestHandler(request -> request.bodyHandler(body -> answer(request, body.toString())))
          .listen(0, "127.0.0.1")
          .toCompletionStage()
          .toCompletableFuture()
          .join()
          .actualPort();

  /** Skips the test if the recordings are absent. */
  static List<Exchange> load(String name) throws IOException {
    Path file =
        Path.of(System.getProperty("capi.root", "../.."))
            .resolve("../shared/recordings/maas/" + name + ".jsonl");
    assumeTrue(Files.exists(file), "the recordings of MAAS are not at " + file);
    List<Exchange> all = new ArrayList<>();
    for (String line : Files.readAllLines(file)) {
      JsonNode json = Mapper.json().readTree(line);
      all.add(
          new Exchange(
              json.at("/request/method").asText(),
              json.at("/request/path").asText().replace(ROOT, ""),
              json.path("answer")));
    }
    return all;
  }

  MaasClient newClient() {
    MaasSettings settings =
        new MaasSettings(
            Optional.of(URI.create("http://127.0.0.1:" + port + "/MAAS")),
            () -> Optional.of("consumer:token:secret"),
            CALL_TIMEOUT,
            true);
    return new MaasClient(
        vertx,
        HttpClients.DIRECT,
        settings,
        new PretendCredentials().kept().logins(),
        new RateLimiter(scheduler, Clock.systemUTC()),
        Clock.systemUTC());
  }

  void serve(Exchange... exchanges) {
    for (Exchange exchange : exchanges) {
      served.put(exchange.method() + " " + ROOT + exchange.path(), exchange);
    }
  }

  /** The path and body of each request other than GET. */
  List<String> writes() {
    return writes;
  }

  private void answer(HttpServerRequest request, String body) {
    if (!request.method().name().equals("GET")) {
      writes.add(request.uri().replace(ROOT, "") + " " + body);
    }
    Exchange exchange = served.get(request.method() + " " + request.uri());
    if (exchange == null) {
      request.response().setStatusCode(400).end("No recording of " + request.uri());
      return;
    }
    exchange
        .answer()
        .path("headers")
        .forEachEntry((name, value) -> request.response().putHeader(name, value.asText()));
    request
        .response()
        .setStatusCode(exchange.status())
        .end(exchange.answer().path("text").asText(exchange.json().toString()));
  }

  @Override
  public void close() {
    scheduler.shutdownNow();
    vertx.close().toCompletionStage().toCompletableFuture().join();
  }
}
