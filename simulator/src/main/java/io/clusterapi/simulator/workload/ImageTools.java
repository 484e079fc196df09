package io.clusterapi.simulator.workload;

import io.clusterapi.simulator.machine.CommandResult;
import io.clusterapi.simulator.machine.Machine;
import io.clusterapi.simulator.machine.NodeTools;
import io.clusterapi.simulator.workload.etcd.Etcdutl;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.RequestOptions;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The tools of every simulated image. A machine reaches what the simulator reaches. */
record ImageTools(Vertx vertx) implements NodeTools {
  /** A download passes through the simulator's memory several times. */
  private static final int MOST_MIB = 16;

  private static final int CONNECT_MILLIS = 20_000;
  private static final int IDLE_SECONDS = 60;

  /** A failure whose message may go to the console. */
  private static final class CurlFailure extends RuntimeException {
    private static final long serialVersionUID = 1L;

    CurlFailure(String message) {
      super(message, null, false, false);
    }
  }

  @Override
  public CompletionStage<byte[]> download(String url, boolean verify) {
    HttpClient client =
        vertx.createHttpClient(
            new HttpClientOptions()
                .setTrustAll(!verify)
                .setVerifyHost(verify)
                .setConnectTimeout(CONNECT_MILLIS)
                .setIdleTimeout(IDLE_SECONDS));
    return Future.succeededFuture(url)
        .compose(_ -> client.request(new RequestOptions().setAbsoluteURI(url)))
        .compose(ImageTools::fetch)
        .recover(failure -> Future.failedFuture(describe(failure)))
        .andThen(_ -> client.close())
        .toCompletionStage();
  }

  /** Other messages may quote the URL, whose signature is a secret. */
  private static CurlFailure describe(Throwable failure) {
    return failure instanceof CurlFailure known
        ? known
        : new CurlFailure("(7) The transfer failed: " + failure.getClass().getSimpleName());
  }

  private static Future<byte[]> fetch(HttpClientRequest request) {
    // The handlers must be set before the request leaves, or the body may pass them.
    Future<byte[]> body = request.response().compose(ImageTools::read);
    request.end();
    return body;
  }

  private static Future<byte[]> read(HttpClientResponse response) {
    if (response.statusCode() >= 400) {
      throw new CurlFailure("(22) The requested URL returned error: " + response.statusCode());
    }
    Promise<byte[]> whole = Promise.promise();
    Buffer body = Buffer.buffer();
    response
        .exceptionHandler(whole::tryFail)
        .endHandler(_ -> whole.tryComplete(body.getBytes()))
        .handler(piece -> {
          if (body.length() + piece.length() <= MOST_MIB << 20) {
            body.appendBuffer(piece);
          } else {
            whole.tryFail(
                new CurlFailure("(23) A simulated machine has room for " + MOST_MIB + " MiB"));
          }
        });
    return whole.future();
  }

  @Override
  public CompletionStage<Void> sleep(Duration length) {
    CompletableFuture<Void> slept = new CompletableFuture<>();
    vertx.setTimer(Math.max(1, length.toMillis()), _ -> slept.complete(null));
    return slept;
  }

  @Override
  public CommandResult etcdutl(Machine machine, List<String> arguments) {
    return Etcdutl.run(machine.files(), arguments);
  }
}
