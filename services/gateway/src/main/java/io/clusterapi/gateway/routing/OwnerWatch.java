package io.clusterapi.gateway.routing;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.gateway.access.User;
import io.clusterapi.gateway.api.Answer;
import io.clusterapi.gateway.api.ApiPaths;
import io.clusterapi.gateway.api.CollectionListener;
import io.clusterapi.gateway.api.CollectionListener.Content;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Mapper;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.parsetools.RecordParser;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.jboss.logging.Logger;

/** Watches all objects of a kind at its owner, and reconnects until it is stopped. */
public final class OwnerWatch {
  private static final Logger LOG = Logger.getLogger(OwnerWatch.class);
  private static final long RECONNECT_MILLIS = 1_000;

  /** An owner sends a bookmark every 30 s. The connection to one that is cut off never closes. */
  static final Duration SILENCE = Duration.ofSeconds(70);

  private static final String METADATA =
      "application/json;as=PartialObjectMetadata;g=meta.k8s.io;v=v1";

  private final Vertx vertx;
  private final Kind kind;
  private final Function<String, Future<HttpClientResponse>> opener;
  private final Duration silence;
  private final CollectionListener listener;

  /** Keys of the objects that the listener knows. */
  private final Set<String> known = new HashSet<>();

  /** Known keys that the current listing has not named yet. */
  private final Set<String> unconfirmed = new HashSet<>();

  /** The version to resume from. It is empty until a listing is complete. */
  private String version = "";

  private volatile boolean stopped;

  public OwnerWatch(
      Vertx vertx,
      Forwarding forwarding,
      Kind kind,
      Content content,
      User user,
      CollectionListener listener) {
    this(
        vertx,
        kind,
        address ->
            forwarding.openWatch(
                kind.owner(),
                address,
                user,
                content == Content.METADATA ? METADATA : "application/json"),
        SILENCE,
        listener);
  }

  /**
   * @param opener opens the watch of an address, and answers the paused response
   */
  OwnerWatch(
      Vertx vertx,
      Kind kind,
      Function<String, Future<HttpClientResponse>> opener,
      Duration silence,
      CollectionListener listener) {
    this.vertx = vertx;
    this.kind = kind;
    this.opener = opener;
    this.silence = silence;
    this.listener = listener;
  }

  /** Starts to watch. The listener runs on the given context. */
  public void start(Context context) {
    context.runOnContext(_ -> connect());
  }

  public void stop() {
    stopped = true;
  }

  private void connect() {
    String start = "resourceVersion=" + version;
    if (version.isEmpty()) {
      start = "sendInitialEvents=true&resourceVersionMatch=NotOlderThan";
      unconfirmed.clear();
      unconfirmed.addAll(known);
    }
    String address =
        ApiPaths.format(ApiPaths.of(kind, "", ""))
            + "?watch=true&allowWatchBookmarks=true&"
            + start;
    opener.apply(address).onSuccess(this::read).onFailure(_ -> reconnect());
  }

  private void read(HttpClientResponse response) {
    Promise<Void> ended = Promise.promise();
    AtomicBoolean heard = new AtomicBoolean();
    long timer =
        vertx.setPeriodic(
            silence.toMillis(),
            _ -> {
              if (!heard.getAndSet(false)) {
                ended.tryFail("silence");
              }
            });
    ended
        .future()
        .onFailure(_ -> response.request().reset())
        .onComplete(_ -> {
          vertx.cancelTimer(timer);
          reconnect();
        });
    response.exceptionHandler(_ -> ended.tryComplete());
    response.endHandler(_ -> ended.tryComplete());
    if (response.statusCode() == 200) {
      response.handler(
          RecordParser.newDelimited(
              "\n",
              line -> {
                heard.set(true);
                deliverOrEnd(line, ended);
              }));
    } else {
      version = "";
    }
    response.resume();
  }

  /** After a failure of the listener, the next watch lists all objects again. */
  private void deliverOrEnd(Buffer line, Promise<Void> ended) {
    if (ended.future().isComplete()) {
      return;
    }
    try {
      deliver(line);
    } catch (RuntimeException failure) {
      LOG.errorf(
          failure,
          "the watch of %s lost an event, so the gateway lists these objects again",
          kind.plural());
      version = "";
      ended.tryFail(failure);
    }
  }

  private void deliver(Buffer line) {
    JsonNode event = Answer.parse(200, line.getBytes(), List.of()).body();
    if (stopped || !(event.path("object") instanceof ObjectNode object)) {
      return;
    }
    String key = CollectionListener.key(object);
    boolean listed = !version.isEmpty();
    switch (event.path("type").asText()) {
      case "ADDED", "MODIFIED" -> {
        known.add(key);
        unconfirmed.remove(key);
        listener.onChanged(object);
      }
      case "DELETED" -> {
        listener.onDeleted(object);
        known.remove(key);
      }
      case "BOOKMARK" -> {
        if (object.at("/metadata/annotations").has("k8s.io/initial-events-end")) {
          finishListing();
          listed = true;
        }
      }
      // An error, such as a version that is too old. The owner ends the watch after it.
      default -> listed = false;
    }
    version = listed ? object.at("/metadata/resourceVersion").asText() : "";
  }

  private void finishListing() {
    for (String key : unconfirmed) {
      int slash = key.indexOf('/');
      ObjectNode gone = Mapper.json().createObjectNode();
      gone.putObject("metadata")
          .put("namespace", key.substring(0, Math.max(slash, 0)))
          .put("name", key.substring(slash + 1));
      listener.onDeleted(gone);
      known.remove(key);
    }
    unconfirmed.clear();
    listener.onListed();
  }

  private void reconnect() {
    if (!stopped) {
      vertx.setTimer(RECONNECT_MILLIS, _ -> connect());
    }
  }
}
