package io.clusterapi.clusterctl;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * A running watch; closing it ends its thread. It reads the stream itself, because fabric8's watch
 * over HTTP breaks after the first event with text that is not ASCII.
 */
public final class Watch implements AutoCloseable {
  private static final long FIRST_PAUSE_MILLIS = 100;
  private static final long LONGEST_PAUSE_MILLIS = 5_000;

  private final Connection connection;
  private final String path;
  private final Supplier<Listing> list;
  private final Runnable relisted;
  private final Consumer<WatchEvent> events;
  private final CountDownLatch closed = new CountDownLatch(1);
  private volatile InputStream open;

  private Watch(
      Connection connection,
      String path,
      Supplier<Listing> list,
      Runnable relisted,
      Consumer<WatchEvent> events) {
    this.connection = connection;
    this.path = path;
    this.list = list;
    this.relisted = relisted;
    this.events = events;
  }

  static Watch start(
      Connection connection,
      String path,
      Supplier<Listing> list,
      Runnable relisted,
      Consumer<WatchEvent> events) {
    Watch watch = new Watch(connection, path, list, relisted, events);
    Thread thread = new Thread(watch::run, "watch " + path);
    thread.setDaemon(true);
    thread.start();
    return watch;
  }

  @Override
  public void close() {
    closed.countDown();
    InputStream body = open;
    if (body != null) {
      try {
        body.close();
      } catch (IOException _) {
        // The connection is being dropped anyway.
      }
    }
  }

  private void run() {
    long pause = FIRST_PAUSE_MILLIS;
    String version = "";
    while (!isClosed()) {
      try {
        if (version.isEmpty()) {
          Listing listing = list.get();
          relisted.run();
          listing.items().forEach(item -> events.accept(new WatchEvent("ADDED", item)));
          version = listing.resourceVersion();
        }
        version = follow(version);
        pause = FIRST_PAUSE_MILLIS;
        pause(pause); // a server may end every watch immediately, so pause between requests
      } catch (IOException | Failure _) {
        version = ""; // after a failure, events may have been missed: list again
        pause(pause);
        pause = Math.min(LONGEST_PAUSE_MILLIS, pause * 2);
      }
    }
  }

  /**
   * Reads events and returns the version from which to continue; empty when the server no longer
   * has the events after it.
   */
  private String follow(String from) throws IOException {
    String version = from;
    HttpResponse<InputStream> response =
        connection.get(
            path + ResourceType.encode(version),
            HttpRequest.Builder::forStreaming,
            InputStream.class);
    open = response.body();
    try (BufferedReader lines =
        new BufferedReader(new InputStreamReader(response.body(), StandardCharsets.UTF_8))) {
      if (isClosed()) {
        return version;
      }
      if (response.code() == 410) {
        return "";
      }
      if (response.code() != 200) {
        throw new IOException("the watch request returned HTTP " + response.code());
      }
      for (String line = lines.readLine(); line != null && !isClosed(); line = lines.readLine()) {
        JsonNode event = Connection.parse(line);
        String type = event.path("type").asText();
        if (type.equals("ERROR") || !(event.get("object") instanceof ObjectNode object)) {
          return "";
        }
        version = object.path("metadata").path("resourceVersion").asText(version);
        if (!type.equals("BOOKMARK")) {
          events.accept(new WatchEvent(type, object));
        }
      }
      return version; // servers end long watches; the next one continues from here
    } finally {
      open = null;
    }
  }

  private boolean isClosed() {
    return closed.getCount() == 0;
  }

  private void pause(long millis) {
    try {
      closed.await(millis, TimeUnit.MILLISECONDS);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      closed.countDown();
    }
  }
}
