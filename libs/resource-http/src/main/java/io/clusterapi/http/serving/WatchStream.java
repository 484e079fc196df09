package io.clusterapi.http.serving;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.http.OpenWatches;
import io.clusterapi.http.protocol.ApiFailure;
import io.clusterapi.http.protocol.FieldSelector;
import io.clusterapi.http.protocol.LabelSelector;
import io.clusterapi.http.protocol.Representation;
import io.clusterapi.loop.persistence.ResourceChange;
import io.clusterapi.loop.persistence.ResourceStore;
import io.clusterapi.loop.persistence.StoredResource;
import io.clusterapi.model.Mapper;
import io.smallrye.mutiny.Multi;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerResponse;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Flow;
import java.util.concurrent.ThreadLocalRandom;
import org.jboss.logging.Logger;

/**
 * Streams changes to one client, a JSON line each, no faster than the client reads.
 *
 * <p>All but {@link #appendAdded} runs on the event loop of the connection.
 */
final class WatchStream implements Flow.Subscriber<ResourceChange> {
  private static final Logger LOG = Logger.getLogger(WatchStream.class);

  private static final long BOOKMARK_MILLIS = 30_000;

  private static final long DEFAULT_SECONDS = 45 * 60;

  /** How long a client may know more than watchers are told: commits of others are on their way. */
  private static final long AHEAD_MILLIS = 5_000;

  private final Vertx vertx;
  private final Context context;
  private final Call call;
  private final ResourceStore store;
  private final Representing representing;
  private final EventLines lines;
  private final HttpServerResponse response;
  private final LabelSelector labels;
  private final FieldSelector fields;
  private final boolean bookmarks;
  private Flow.Subscription subscription;
  private Bookmark bookmark;
  private boolean held;
  private boolean listing;
  private long bookmarkTimer = -1;
  private long endTimer = -1;
  private boolean columnsSent;
  private boolean ended;
  private Runnable forget = () -> {};

  WatchStream(
      Vertx vertx,
      Call call,
      ResourceStore store,
      Representing representing,
      EventLines lines,
      HttpServerResponse response) {
    this.vertx = vertx;
    this.context = vertx.getOrCreateContext();
    this.call = call;
    this.store = store;
    this.representing = representing;
    this.lines = lines;
    this.response = response;
    this.labels = call.labels();
    this.fields = call.fields();
    this.bookmarks = call.flag("allowWatchBookmarks");
  }

  /**
   * Begins with the current objects when no resource version, or 0, is asked for, unless the client
   * says that it wants none of them.
   */
  void start(ReadHandler reading, OpenWatches watches) {
    long from = call.number("resourceVersion", 0);
    boolean initialEvents = call.flag("sendInitialEvents");
    boolean onlyNews = !initialEvents && call.query().containsKey("sendInitialEvents");
    long timeout = call.number("timeoutSeconds", 0);
    response.putHeader("Content-Type", call.representation().contentType());
    response.putHeader("Cache-Control", "no-cache, private");
    response.setChunked(true);
    forget = watches.register(response, this::finish);
    response.closeHandler(_ -> end());
    response.exceptionHandler(_ -> end());
    // Many clients that connected together should not come back together.
    long seconds =
        timeout > 0
            ? timeout
            : DEFAULT_SECONDS + ThreadLocalRandom.current().nextLong(DEFAULT_SECONDS / 3);
    endTimer = vertx.setTimer(seconds * 1000, _ -> finish());
    if (bookmarks) {
      bookmarkTimer = vertx.setPeriodic(BOOKMARK_MILLIS, _ -> bookmark());
    }
    if (onlyNews || (from > 0 && !initialEvents)) {
      // Headers go out now: a client must know that its watch stands before anything changes.
      response.writeHead();
      subscribe(from > 0 ? from : store.observedRevision());
      if (from > store.observedRevision()) {
        vertx.setTimer(AHEAD_MILLIS, _ -> refuseAhead(from));
      }
      return;
    }
    listing = true;
    reading.stream(call, response, ListSelection.ofWatch(call), this::appendAdded)
        .onSuccess(end -> endInitial(end, initialEvents))
        .onFailure(this::onError);
  }

  /**
   * After the database was restored or replaced clients come with versions it has not reached. They
   * would be told nothing until it does, and never what happened up to then.
   */
  private void refuseAhead(long from) {
    long newest = store.observedRevision();
    if (from > newest) {
      fail(
          ApiFailure.expired(
              ("resource version %d is ahead of the newest version, %d: list again, and watch from the"
                      + " list's resourceVersion")
                  .formatted(from, newest)));
    }
  }

  private void appendAdded(ListSelection.Batch batch, Buffer out) {
    for (String object : batch.objects()) {
      if (Representing.isAsStored(call, object)) {
        out.appendString("{\"type\":\"ADDED\",\"object\":")
            .appendString(object)
            .appendString("}\n");
      } else {
        out.appendBuffer(encode("ADDED", shown(Representing.parse(call, object))));
      }
    }
  }

  private void endInitial(ListStream.End found, boolean markEnd) {
    if (ended) {
      return;
    }
    listing = false;
    if (!response.headWritten()) {
      response.writeHead();
    }
    if (found.rest().length() > 0) {
      response.write(found.rest());
    }
    if (markEnd && bookmarks) {
      sendBookmark(found.revision(), true);
    }
    subscribe(found.revision());
  }

  private void subscribe(long after) {
    bookmark = new Bookmark(after);
    Multi<ResourceChange> changes = store.watch(call.kind(), call.path().namespace(), after);
    changes.subscribe().withSubscriber(this);
  }

  @Override
  public void onSubscribe(Flow.Subscription given) {
    context.runOnContext(_ -> {
      subscription = given;
      if (ended) {
        given.cancel();
      } else {
        given.request(1);
      }
    });
  }

  @Override
  public void onNext(ResourceChange change) {
    context.runOnContext(_ -> {
      if (ended) {
        return;
      }
      try {
        emit(change);
      } catch (RuntimeException e) {
        fail(Failures.of(e));
        return;
      }
      bookmark.told(change.resource().revision());
      if (response.writeQueueFull()) {
        held = true;
        response.drainHandler(_ -> {
          held = false;
          subscription.request(1);
        });
      } else {
        subscription.request(1);
      }
    });
  }

  @Override
  public void onError(Throwable failure) {
    context.runOnContext(_ -> fail(Failures.of(failure)));
  }

  @Override
  public void onComplete() {
    context.runOnContext(_ -> finish());
  }

  /** An object that enters or leaves the selection is added or deleted for this watcher. */
  private void emit(ResourceChange change) {
    StoredResource resource = change.resource();
    boolean now = change.type() != ResourceChange.Type.DELETED && selected(resource);
    // Without a former state the client may know the object: a deletion too many does no harm.
    boolean before =
        change.type() != ResourceChange.Type.ADDED
            && (change.previous() == null
                ? change.type() == ResourceChange.Type.DELETED ? selected(resource) : !now
                : selected(change.previous()));
    if (now) {
      send(before || knownBefore(change) ? "MODIFIED" : "ADDED", resource);
    } else if (before
        && change.type() != ResourceChange.Type.DELETED
        && change.previous() != null) {
      ObjectNode last = change.previous().object().deepCopy();
      Metadata.of(last).put("resourceVersion", Long.toString(resource.revision()));
      write("DELETED", shown(last));
    } else if (before) {
      send("DELETED", resource);
    }
  }

  private static boolean knownBefore(ResourceChange change) {
    return change.type() == ResourceChange.Type.MODIFIED && change.previous() == null;
  }

  private boolean selected(StoredResource resource) {
    return labels.matches(resource.object()) && fields.matches(resource.object());
  }

  private void send(String type, StoredResource resource) {
    Representation representation = call.representation();
    if (representation.yaml() || !EventLines.holds(representation.shape())) {
      write(type, shown(resource.object()));
    } else {
      response.write(lines.line(call, type, resource, () -> shown(resource.object())));
    }
  }

  private ObjectNode shown(ObjectNode stored) {
    ObjectNode shown = representing.one(call, stored);
    if (call.representation().shape() == Representation.Shape.TABLE) {
      if (columnsSent) {
        shown.putNull("columnDefinitions");
      }
      columnsSent = true;
    }
    return shown;
  }

  private void bookmark() {
    if (ended || subscription == null || held || response.writeQueueFull()) {
      return;
    }
    sendBookmark(bookmark.next(store.observedRevision()), false);
  }

  private void sendBookmark(long revision, boolean initialEventsEnd) {
    ObjectNode object = JsonNodeFactory.instance.objectNode();
    object.put("kind", call.kind().kind()).put("apiVersion", call.path().apiVersion());
    ObjectNode metadata = object.putObject("metadata");
    metadata.put("resourceVersion", Long.toString(revision)).putNull("creationTimestamp");
    if (initialEventsEnd) {
      metadata.putObject("annotations").put("k8s.io/initial-events-end", "true");
    }
    if (call.representation().shape() == Representation.Shape.TABLE) {
      ObjectNode listMetadata = JsonNodeFactory.instance.objectNode();
      listMetadata.put("resourceVersion", Long.toString(revision));
      ObjectNode table = representing.list(call, List.of(), listMetadata);
      if (columnsSent) {
        table.putNull("columnDefinitions");
      }
      columnsSent = true;
      object = table;
    } else if (call.representation().shape() == Representation.Shape.METADATA) {
      object.put("kind", "PartialObjectMetadata").put("apiVersion", "meta.k8s.io/v1");
    }
    write("BOOKMARK", object);
  }

  private void fail(ApiFailure failure) {
    if (ended) {
      return;
    }
    LOG.debugf("watch of %s ends: %s", call.kind(), failure.getMessage());
    listing = false;
    write("ERROR", failure.status());
    finish();
  }

  private void write(String type, ObjectNode object) {
    response.write(encode(type, object));
  }

  private Buffer encode(String type, ObjectNode object) {
    return call.representation().yaml()
        ? Buffer.buffer("---\n" + Mapper.toYaml(EventLines.event(type, object)))
        : EventLines.of(type, object);
  }

  private Future<?> finish() {
    if (ended) {
      return Future.succeededFuture();
    }
    if (listing && response.headWritten()) {
      // A client that went on from its last event would miss the other objects.
      write(
          "ERROR",
          ApiFailure.expired("the watch ended before all initial events were sent: list again")
              .status());
    }
    end();
    return response.end();
  }

  private void end() {
    if (ended) {
      return;
    }
    ended = true;
    forget.run();
    vertx.cancelTimer(endTimer);
    if (bookmarkTimer >= 0) {
      vertx.cancelTimer(bookmarkTimer);
    }
    Optional.ofNullable(subscription).ifPresent(Flow.Subscription::cancel);
  }
}
