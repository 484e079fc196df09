package io.clusterapi.controlplane.operation.restore;

import io.clusterapi.controlplane.operation.snapshot.SnapshotStores;
import io.clusterapi.controlplane.planning.state.Restores;
import io.clusterapi.controlplane.storage.SnapshotArchive;
import io.clusterapi.loop.operation.OperationFailure;
import io.quarkus.runtime.Startup;
import io.smallrye.mutiny.Uni;
import io.smallrye.mutiny.infrastructure.Infrastructure;
import io.smallrye.mutiny.unchecked.Unchecked;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.NoSuchFileException;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/**
 * Serves the copies of running restores from folder stores. It has its own port, so that nodes need
 * not reach the management API. It needs neither TLS nor a login: a copy is encrypted, its name is
 * random, and the node knows its hash.
 */
@Singleton
@Startup
class CopyDownloads {
  private static final Pattern PATH =
      Pattern.compile(
          "/([a-z0-9-]{1,63})/([a-z0-9.-]{1,253})/(" + Restores.copyName("[0-9a-f-]{36}") + ")");
  private static final int PIECE_BYTES = 128 * 1024;
  private static final int IDLE_SECONDS = 60;

  /** A download holds one piece and no thread. A node that is turned away tries again. */
  private final Semaphore places = new Semaphore(128);

  private final SnapshotStores stores;
  private final Optional<String> base;

  CopyDownloads(
      SnapshotStores stores,
      Vertx vertx,
      @ConfigProperty(name = "capi.restore.url") Optional<URI> url,
      @ConfigProperty(name = "capi.restore.listen") Optional<String> listen) {
    this.stores = stores;
    this.base = url.map(given -> given.toString().replaceFirst("/+$", ""));
    if (url.isEmpty() && listen.isEmpty()) {
      return;
    }
    URI address = listen.map(given -> URI.create("http://" + given)).orElseGet(url::get);
    if (url.map(URI::getHost).isEmpty()
        || !"http".equals(address.getScheme())
        || address.getPort() < 0) {
      throw new IllegalArgumentException(
          "capi.restore.url must have the form http://HOST:PORT."
              + " To use another form of URL, also set capi.restore.listen to HOST:PORT");
    }
    limit(
            vertx
                .createHttpServer(
                    new HttpServerOptions()
                        .setIdleTimeout(IDLE_SECONDS)
                        .setHttp2ClearTextEnabled(false))
                .requestHandler(this::answer)
                .listen(address.getPort(), address.getHost()))
        .join();
  }

  /** Where a node finds a copy. */
  String url(String namespace, String store, String name) {
    return base.map(start -> String.join("/", start, namespace, store, name))
        .orElseThrow(() ->
            OperationFailure.terminal(
                "DownloadsOff",
                "SnapshotStore "
                    + store
                    + " uses spec.folder, so nodes cannot download from it without the setting"
                    + " capi.restore.url; ask an administrator to set it"));
  }

  private void answer(HttpServerRequest request) {
    HttpServerResponse response = request.response();
    Matcher path = PATH.matcher(request.path());
    if (!request.method().equals(HttpMethod.GET) || !path.matches()) {
      response.setStatusCode(404).end();
    } else if (!places.tryAcquire()) {
      response.setStatusCode(503).end();
    } else {
      stores
          .with(path.group(1), path.group(2), archive -> open(archive, path.group(3)))
          .chain(copy -> send(copy, response).eventually(() -> close(copy)))
          .eventually(() -> places.release())
          .subscribe()
          .with(
              _ -> response.end(),
              _ -> {
                if (response.headWritten()) {
                  response.reset();
                } else {
                  response.setStatusCode(404).end();
                }
              });
    }
  }

  /** A folder's file stays open after its store is closed. */
  private static InputStream open(SnapshotArchive archive, String name) throws IOException {
    if (archive.presignTemporary(name, Instant.EPOCH, Restores.COPY_LIFE).isPresent()) {
      throw new NoSuchFileException(
          "temporary copy for controlplane-svc to serve, because nodes download the copy directly from S3");
    }
    return archive.openTemporary(name);
  }

  /** Reads each piece on a worker, once the node has taken the last. */
  private static Uni<Void> send(InputStream copy, HttpServerResponse response) {
    response.setChunked(true);
    return Uni.createFrom()
        .item(Unchecked.supplier(() -> copy.readNBytes(PIECE_BYTES)))
        .runSubscriptionOn(Infrastructure.getDefaultWorkerPool())
        .call(piece -> write(piece, response))
        .repeat()
        .whilst(piece -> piece.length == PIECE_BYTES)
        .onItem()
        .ignoreAsUni();
  }

  private static Uni<Void> write(byte[] piece, HttpServerResponse response) {
    return piece.length == 0
        ? Uni.createFrom().voidItem()
        : Uni.createFrom().completionStage(limit(response.write(Buffer.buffer(piece))));
  }

  private static void close(InputStream copy) {
    try {
      copy.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static <T> CompletableFuture<T> limit(Future<T> step) {
    return step.toCompletionStage().toCompletableFuture().orTimeout(IDLE_SECONDS, TimeUnit.SECONDS);
  }
}
