package io.clusterapi.workload;

import static io.clusterapi.embedded.test.Patience.PATIENCE;
import static io.clusterapi.workload.PatientSettings.PATIENT;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.workload.api.WorkloadSettings;
import io.clusterapi.workload.etcd.EtcdIdentity;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.net.PemKeyCertOptions;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The client's event loop stands still, as in a full garbage collection. */
class PausedClientTest {
  private static final Duration PROBE_TIMEOUT = Duration.ofMillis(100);
  private static final Duration PAUSE = Duration.ofMillis(1500);

  private final Vertx server = Vertx.vertx();
  private final Vertx client = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
  private final ExecutorService executor = Executors.newCachedThreadPool();
  private final AtomicInteger connections = new AtomicInteger();
  private final Promise<Void> resumed = Promise.promise();

  @AfterEach
  void stop() throws Exception {
    executor.shutdownNow();
    get(client.close());
    get(server.close());
  }

  @Test
  void aProbeOutlastsThePauseAndKeepsItsConnection() throws Exception {
    try (WorkloadConnection connection = connect()) {
      connection.nodes().list();
      Promise<Void> probed = Promise.promise();

      client.runOnContext(_ -> {
        CompletionStage<Void> probe = connection.probe();
        pause();
        // This timer fires after the probe's deadline.
        client.setTimer(1, _ -> resumed.complete());
        Future.fromCompletionStage(probe).onComplete(probed);
      });

      get(probed.future());
      connection.nodes().list();
      assertThat(connections).hasValue(1);
    }
  }

  private static void pause() {
    try {
      Thread.sleep(PAUSE.toMillis());
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private WorkloadConnection connect() throws Exception {
    EtcdIdentity serving = new TestAuthority("ca").issue("api.c1.test");
    PemKeyCertOptions pem =
        new PemKeyCertOptions()
            .setCertValue(Buffer.buffer(serving.certificate()))
            .setKeyValue(Buffer.buffer(serving.key()));
    int port =
        get(server
                .createHttpServer(
                    new HttpServerOptions().setSsl(true).setUseAlpn(true).setKeyCertOptions(pem))
                .connectionHandler(_ -> connections.incrementAndGet())
                .requestHandler(request -> {
                  if (request.path().equals("/")) {
                    resumed.future().onSuccess(_ -> request.response().end());
                  } else {
                    request
                        .response()
                        .end("{\"apiVersion\":\"v1\",\"kind\":\"NodeList\",\"items\":[]}");
                  }
                })
                .listen(0, "127.0.0.1"))
            .actualPort();
    WorkloadSettings usual = PATIENT;
    WorkloadSettings settings =
        new WorkloadSettings(
            usual.requestTimeout(),
            PROBE_TIMEOUT,
            usual.etcdDialTimeout(),
            usual.etcdCallTimeout(),
            usual.evictionBudget(),
            List.of());
    return new WorkloadClients(client, executor, settings)
        .connect("ns/c1", WorkloadApi.kubeconfig("https://127.0.0.1:" + port));
  }

  private static <T> T get(Future<T> future) throws Exception {
    return future
        .toCompletionStage()
        .toCompletableFuture()
        .get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
  }
}
