package io.clusterapi.simulator.workload.kubelet;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.simulator.workload.store.Json;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.net.NetClientOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

/** One probe of a running container, asked again and again until it is cancelled. */
final class Probe {
  private final PodHost host;
  private final String address;
  private final JsonNode container;
  private final JsonNode probe;
  private final Launch launch;
  private final Path log;
  private final BiConsumer<Boolean, String> changed;
  private ScheduledFuture<?> timer;
  private boolean cancelled;
  private int same;
  private Boolean last;
  private Boolean told;

  /**
   * @param launch how a command of the probe runs
   * @param log takes what it says
   * @param changed hears, on the loop, whether the probe holds, each time that changes and each
   *     time it fails for good
   */
  Probe(
      PodHost host,
      String address,
      JsonNode container,
      JsonNode probe,
      Launch launch,
      Path log,
      BiConsumer<Boolean, String> changed) {
    this.host = host;
    this.address = address;
    this.container = container;
    this.probe = probe;
    this.launch = launch;
    this.log = log;
    this.changed = changed;
  }

  void start() {
    again(probe.path("initialDelaySeconds").asInt() * 1000L);
  }

  void cancel() {
    cancelled = true;
    if (timer != null) {
      timer.cancel(false);
    }
  }

  private void again(long millis) {
    if (!cancelled && !host.loop().isShutdown()) {
      timer = host.loop().schedule(this::ask, millis, TimeUnit.MILLISECONDS);
    }
  }

  private void ask() {
    long limit = probe.path("timeoutSeconds").asLong(1) * 1000;
    Promise<Void> answer = Promise.promise();
    host.vertx().setTimer(limit, _ -> answer.tryFail("no answer after " + limit / 1000 + " s"));
    check(limit).onSuccess(answer::tryComplete).onFailure(answer::tryFail);
    answer
        .future()
        .onComplete(done -> {
          if (!host.loop().isShutdown()) {
            host.loop().execute(() -> note(done.succeeded(), done.cause()));
          }
        });
  }

  private void note(boolean good, Throwable cause) {
    if (cancelled) {
      return;
    }
    same = last != null && last == good ? same + 1 : 1;
    last = good;
    int needed =
        good ? probe.path("successThreshold").asInt(1) : probe.path("failureThreshold").asInt(3);
    if (same >= needed && (told == null || told != good || !good && same % needed == 0)) {
      told = good;
      changed.accept(good, cause == null ? "" : String.valueOf(cause.getMessage()));
    }
    again(probe.path("periodSeconds").asLong(10) * 1000);
  }

  private Future<Void> check(long limit) {
    if (probe.has("httpGet")) {
      return http(probe.path("httpGet"), limit);
    }
    if (probe.has("tcpSocket")) {
      int port = PodFields.port(container, probe.at("/tcpSocket/port"));
      var client =
          host.vertx().createNetClient(new NetClientOptions().setConnectTimeout((int) limit));
      return client
          .connect(port, address)
          .compose(socket -> socket.close())
          .onComplete(_ -> client.close());
    }
    if (probe.has("exec")) {
      return command();
    }
    return Future.failedFuture("simulated clusters have no probe of this kind");
  }

  private Future<Void> http(JsonNode get, long limit) {
    boolean tls = get.path("scheme").asText().equals("HTTPS");
    HttpClient client =
        host.vertx()
            .createHttpClient(
                new HttpClientOptions()
                    .setSsl(tls)
                    .setTrustAll(true)
                    .setVerifyHost(false)
                    .setKeepAlive(false));
    RequestOptions request =
        new RequestOptions()
            .setMethod(HttpMethod.GET)
            .setHost(get.path("host").asText(address))
            .setPort(PodFields.port(container, get.path("port")))
            .setURI(get.path("path").asText("/"))
            .setTimeout(limit);
    get.path("httpHeaders")
        .forEach(header ->
            request.putHeader(header.path("name").asText(), header.path("value").asText()));
    return client
        .request(request)
        .compose(call -> call.send())
        .compose(answer -> answer.body().map(answer.statusCode()))
        .compose(status ->
            status >= 200 && status < 400
                ? Future.<Void>succeededFuture()
                : Future.<Void>failedFuture("HTTP probe failed with statuscode: " + status))
        .onComplete(_ -> client.close());
  }

  private Future<Void> command() {
    List<String> words = new ArrayList<>();
    Json.stream(probe.at("/exec/command")).forEach(word -> words.add(word.asText()));
    try {
      ContainerProcess process =
          ContainerProcess.start(words, launch.environment(), launch.folder(), log);
      host.loop().schedule(process::kill, probe.path("timeoutSeconds").asLong(1), TimeUnit.SECONDS);
      return Future.fromCompletionStage(process.onExit())
          .compose(code ->
              code == 0
                  ? Future.<Void>succeededFuture()
                  : Future.<Void>failedFuture("command ended with exit code " + code));
    } catch (IOException e) {
      return Future.failedFuture(e);
    }
  }
}
