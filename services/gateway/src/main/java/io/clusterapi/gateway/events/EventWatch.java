package io.clusterapi.gateway.events;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.gateway.routing.WatcherPace;
import io.clusterapi.http.OpenWatches;
import io.clusterapi.http.protocol.ApiPath;
import io.clusterapi.http.protocol.Events;
import io.clusterapi.http.protocol.ListOptions;
import io.clusterapi.http.protocol.Representation;
import io.clusterapi.http.protocol.ResponseWriter;
import io.clusterapi.http.protocol.Tables;
import io.clusterapi.http.protocol.Tables.IncludeObject;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.Owner;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.parsetools.RecordParser;
import java.io.IOException;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jboss.logging.Logger;

/**
 * A watch of Events, which merges the watches of all services. Each event carries the revision of
 * every service, so a client can resume from any event. When a service ends its watch, the whole
 * watch ends and the client reconnects.
 *
 * <p>Everything runs on the event loop of the client's connection.
 */
final class EventWatch {
  private static final Logger LOG = Logger.getLogger(EventWatch.class);

  private final ApiPath path;
  private final Map<String, String> query;
  private final Representation representation;
  private final HttpServerResponse response;
  private final EventVersion version;
  private final Clock clock;
  private final WatcherPace pace;
  private final List<HttpClientResponse> parts = new ArrayList<>();
  private Runnable forget = () -> {};
  private boolean columnsSent;
  private boolean ended;

  EventWatch(
      ApiPath path,
      Map<String, String> query,
      Representation representation,
      HttpServerResponse response,
      EventVersion version,
      Clock clock,
      WatcherPace pace) {
    this.path = path;
    this.query = query;
    this.representation = representation;
    this.response = response;
    this.version = version;
    this.clock = clock;
    this.pace = pace;
  }

  /**
   * Starts the watch, and resumes the services' responses.
   *
   * @param warnings a warning for each service that is down
   */
  void start(Map<Owner, HttpClientResponse> answers, List<String> warnings, OpenWatches open) {
    parts.addAll(answers.values());
    if (response.closed()) {
      closeSources();
      return;
    }
    response.closeHandler(_ -> closeSources());
    response.exceptionHandler(_ -> closeSources());
    warnings.forEach(warning -> ResponseWriter.warn(response, warning));
    response.putHeader("Content-Type", representation.contentType());
    response.putHeader("Cache-Control", "no-cache, private");
    response.setChunked(true);
    // Headers go out now: a client must know that its watch is open before any event.
    response.writeHead();
    forget = open.register(response, this::finish);
    answers.forEach(this::relay);
  }

  private void relay(Owner owner, HttpClientResponse part) {
    part.handler(RecordParser.newDelimited("\n", line -> relayLine(owner, line)));
    part.exceptionHandler(_ -> finish());
    part.endHandler(_ -> finish());
    part.resume();
  }

  private void relayLine(Owner owner, Buffer line) {
    if (ended || line.length() == 0) {
      return;
    }
    try {
      ObjectNode event = (ObjectNode) Mapper.json().readTree(line.getBytes());
      relayEvent(owner, event.path("type").asText(), (ObjectNode) event.path("object"));
    } catch (IOException | ClassCastException _) {
      LOG.warnf("%s sent an event in an unknown format; the watch ends", owner);
      finish();
    }
    if (!ended) {
      pace.throttle(
          () -> parts.forEach(HttpClientResponse::pause),
          () -> parts.forEach(HttpClientResponse::resume));
    }
  }

  private void relayEvent(Owner owner, String type, ObjectNode object) {
    if (type.equals("ERROR")) {
      write(type, object);
      finish();
      return;
    }
    ObjectNode metadata = (ObjectNode) object.path("metadata");
    version.set(owner, metadata.path("resourceVersion").asLong());
    metadata.put("resourceVersion", version.toString());
    if (!type.equals("BOOKMARK")) {
      write(type, shape(List.of(object), object));
    } else if (ListOptions.flag(query, "allowWatchBookmarks")) {
      write(type, shape(List.of(), object));
    }
  }

  private ObjectNode shape(List<ObjectNode> rows, ObjectNode object) {
    return switch (representation.shape()) {
      case OBJECT -> object;
      case METADATA -> Tables.metadataOnly(object);
      case TABLE -> {
        ObjectNode table =
            Events.table(
                path.group(),
                rows,
                version.toString(),
                IncludeObject.parse(query.get("includeObject")),
                clock.instant());
        if (columnsSent) {
          table.putNull("columnDefinitions");
        }
        columnsSent = true;
        yield table;
      }
    };
  }

  private void write(String type, ObjectNode object) {
    ObjectNode event = JsonNodeFactory.instance.objectNode();
    event.put("type", type).set("object", object);
    if (representation.yaml()) {
      response.write("---\n" + Mapper.toYaml(event));
    } else {
      response.write(Buffer.buffer(Mapper.toBytes(event)).appendByte((byte) '\n'));
    }
  }

  private Future<Void> finish() {
    if (ended) {
      return Future.succeededFuture();
    }
    closeSources();
    return response.end();
  }

  private void closeSources() {
    forget.run();
    ended = true;
    parts.forEach(part -> part.request().reset());
  }
}
