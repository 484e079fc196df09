package io.clusterapi.cluster.http;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.cluster.history.KeptHistory;
import io.clusterapi.cluster.history.Level;
import io.clusterapi.cluster.history.Span;
import io.clusterapi.cluster.history.store.HistoryReader;
import io.clusterapi.cluster.history.store.HistoryWatchers;
import io.clusterapi.http.protocol.ApiFailure;
import io.clusterapi.http.protocol.Representation;
import io.clusterapi.http.protocol.ResponseWriter;
import io.clusterapi.http.protocol.WatchConnection;
import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.model.Mapper;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Streams the new entries of one cluster to one client. It reads them from the table when the
 * writer wakes it, so a slow client takes no memory. Everything runs on the connection's event
 * loop.
 */
final class HistoryWatch {
  private static final int CHUNK = 50;
  private static final Duration BOOKMARK_INTERVAL = Duration.ofSeconds(30);
  private static final Duration MAX_DURATION = Duration.ofMinutes(45);

  /** The entries of one read, and the id up to which they are complete. */
  private record News(List<HistoryReader.Item> items, long position) {}

  private final Vertx vertx;
  private final Context context;
  private final HistoryReader reader;
  private final HistoryQuery query;
  private final ClusterKey cluster;
  private final Level level;
  private final long seconds;
  private final HttpServerResponse response;
  private final List<Runnable> cleanUps = new ArrayList<>();

  /** Negative until the first read, if the client wants to begin now. */
  private long position;

  private boolean reading;
  private boolean again;
  private boolean ended;

  HistoryWatch(Vertx vertx, HistoryReader reader, HistoryQuery query) {
    this.vertx = vertx;
    this.context = vertx.getOrCreateContext();
    this.reader = reader;
    this.query = query;
    this.cluster = new ClusterKey(query.namespace(), query.name());
    if (cluster.namespace().isEmpty() || cluster.cluster().isEmpty()) {
      throw ApiFailure.badRequest(
          "a watch can follow the history of only one cluster: specify its namespace in the path,"
              + " and add fieldSelector=metadata.name=NAME");
    }
    this.level = query.level();
    this.position = query.number("resourceVersion").orElse(-1L);
    long most = MAX_DURATION.toSeconds();
    this.seconds = query.number("timeoutSeconds").filter(n -> n > 0 && n < most).orElse(most);
    this.response = query.request().http().response();
  }

  void start(HistoryWatchers watchers) {
    if (response.closed()) {
      return;
    }
    WatchConnection.prepare(query.request().http());
    response.closeHandler(_ -> cleanUp());
    response.exceptionHandler(_ -> cleanUp());
    long endTimer = vertx.setTimer(seconds * 1000, _ -> finish());
    long bookmarkTimer = vertx.setPeriodic(BOOKMARK_INTERVAL.toMillis(), _ -> writeBookmark());
    cleanUps.add(() -> vertx.cancelTimer(endTimer));
    cleanUps.add(() -> vertx.cancelTimer(bookmarkTimer));
    cleanUps.add(query.request().watches().register(response, this::finish));
    cleanUps.add(watchers.add(cluster, () -> context.runOnContext(_ -> read())));
    read();
  }

  private void read() {
    again = reading;
    if (ended || reading) {
      return;
    }
    if (response.writeQueueFull()) {
      response.drainHandler(_ -> read());
      return;
    }
    reading = true;
    long from = position;
    Uni<News> news =
        reader.describe(cluster.namespace(), cluster.cluster()).chain(kept -> find(kept, from));
    Future.fromCompletionStage(news.subscribeAsCompletionStage(), context)
        .onSuccess(this::send)
        .onFailure(this::fail);
  }

  private Uni<News> find(KeptHistory kept, long from) {
    String uid = query.text("uid");
    Span span = uid.isEmpty() ? Span.ALL : kept.spanOf(kept.findCluster(uid));
    if (from < 0 || from >= kept.newestId()) {
      return Uni.createFrom().item(new News(List.of(), Math.max(from, kept.newestId())));
    }
    return reader
        .listAfter(new HistoryReader.Selection(kept, span, level, query.kinds()), from, CHUNK)
        .map(items ->
            new News(items, items.size() == CHUNK ? items.get(CHUNK - 1).id() : kept.newestId()));
  }

  private void send(News news) {
    reading = false;
    if (ended) {
      return;
    }
    if (!response.headWritten()) {
      // Only now is the position known: the client misses nothing that it does after this head.
      response.putHeader("Content-Type", Representation.JSON.contentType());
      response.putHeader("Cache-Control", "no-cache, private");
      response.setChunked(true).writeHead();
    }
    news.items().forEach(item -> write("ADDED", item.shown()));
    position = news.position();
    if (again || news.items().size() == CHUNK) {
      read();
    }
  }

  private void fail(Throwable failure) {
    if (ended) {
      return;
    }
    ApiFailure status = query.request().explain().apply(failure);
    if (response.headWritten()) {
      write("ERROR", status.status());
      finish();
    } else {
      cleanUp();
      ResponseWriter.failure(response, Representation.JSON, status);
    }
  }

  private void writeBookmark() {
    if (!ended && response.headWritten() && !response.writeQueueFull()) {
      write("BOOKMARK", JsonNodeFactory.instance.objectNode().put("id", Long.toString(position)));
    }
  }

  private void write(String type, ObjectNode object) {
    ObjectNode line = object.objectNode().put("type", type).set("object", object);
    response.write(Buffer.buffer(Mapper.toBytes(line)).appendByte((byte) '\n'));
  }

  private Future<?> finish() {
    if (ended) {
      return Future.succeededFuture();
    }
    cleanUp();
    return response.end();
  }

  private void cleanUp() {
    ended = true;
    cleanUps.forEach(Runnable::run);
    cleanUps.clear();
  }
}
