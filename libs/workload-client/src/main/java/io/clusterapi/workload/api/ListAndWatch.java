package io.clusterapi.workload.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.workload.api.WorkloadException.Problem;
import java.net.URLEncoder;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * Lists a collection in pages and then watches it, until the first failure. It keeps no object.
 *
 * <p>After a failure the caller lists again. The watch must not resume: etcd may have been restored
 * meanwhile, and the watch would miss every change below its old resource version.
 */
public final class ListAndWatch implements AutoCloseable {
  /** Is called on the connection's executor, one call at a time. An exception is a failure. */
  public interface Receiver {
    /** An object of the list, or one that was added or changed since. */
    void present(ObjectNode object);

    void deleted(ObjectNode object);

    /** The list is complete. */
    void listed();
  }

  /** A Node takes 10 to 30 KB. */
  private static final int PAGE = 200;

  private static final Duration PAGE_DEADLINE = Duration.ofMinutes(1);

  /** The server ends a watch after one to two times this long, as it does for client-go. */
  private static final int WATCH_SECONDS = 300;

  /** A watch that is still open this long after its end has gone silent. */
  private static final Duration GRACE = Duration.ofSeconds(30);

  /** A server that ends watches faster than this has a fault. */
  private static final Duration SHORTEST_WATCH = Duration.ofSeconds(1);

  private final ApiConnection connection;
  private final String collection;
  private final Receiver receiver;
  private final int pageItems;
  private final int pageBytes;
  private final CompletableFuture<Void> ended = new CompletableFuture<>();
  private volatile CompletableFuture<Void> request;
  private volatile String version;
  private volatile String nextPage;
  private volatile boolean lastWatchWasShort;

  /**
   * @param collection a path, which may have a query
   */
  public ListAndWatch(ApiConnection connection, String collection, Receiver receiver) {
    this(connection, collection, PAGE, JsonStream.MAX_OBJECT_BYTES, receiver);
  }

  /** The same with smaller pages. A larger page or event is a failure. */
  public ListAndWatch(
      ApiConnection connection,
      String collection,
      int pageItems,
      int pageBytes,
      Receiver receiver) {
    this.pageItems = pageItems;
    this.pageBytes = pageBytes;
    this.connection = connection;
    this.collection = collection;
    this.receiver = receiver;
  }

  /**
   * @param onFailure is called at most once, on any thread, and not for {@link #close}
   */
  @SuppressWarnings("FutureReturnValueIgnored")
  public void start(Consumer<Throwable> onFailure) {
    ended.whenComplete((_, failure) -> {
      cancelRequest();
      if (failure != null) {
        onFailure.accept(failure);
      }
    });
    guarded(() -> list(""));
  }

  /** Reads an object as a type of fabric8's model. */
  public static <T> T read(ObjectNode object, Class<T> type) {
    try {
      return LibraryClient.SERIALIZATION.convertValue(object, type);
    } catch (IllegalArgumentException _) {
      throw new WorkloadException(
          Problem.OTHER, "the API server sent a " + type.getSimpleName() + " that is not valid");
    }
  }

  private void list(String page) {
    nextPage = null;
    get(
        "limit="
            + pageItems
            + (page.isEmpty() ? "" : "&continue=" + URLEncoder.encode(page, UTF_8)),
        PAGE_DEADLINE,
        this::takePage,
        () -> {
          if (nextPage == null || (!page.isEmpty() && page.equals(nextPage))) {
            throw new WorkloadException(
                Problem.OTHER,
                "the API server's response is not the expected next page of the list");
          }
          if (nextPage.isEmpty()) {
            receiver.listed();
            watch();
          } else {
            list(nextPage);
          }
        });
  }

  /** An answer of another kind must not pass for an empty list. */
  private void takePage(JsonNode page) {
    if (!page.has("items") && !page.path("kind").asText().endsWith("List")) {
      return;
    }
    page.path("items").forEach(item -> receiver.present(named(item)));
    if (version == null) {
      version = page.at("/metadata/resourceVersion").asText("");
    }
    nextPage = page.at("/metadata/continue").asText("");
  }

  private void watch() {
    int seconds = WATCH_SECONDS + Math.floorMod(connection.cluster().hashCode(), WATCH_SECONDS);
    long startedAt = System.nanoTime();
    get(
        "watch=true&allowWatchBookmarks=true&timeoutSeconds=%d&resourceVersion=%s"
            .formatted(seconds, URLEncoder.encode(version, UTF_8)),
        GRACE.plusSeconds(seconds),
        this::takeEvent,
        () -> {
          boolean isShort = System.nanoTime() - startedAt < SHORTEST_WATCH.toNanos();
          if (isShort && lastWatchWasShort) {
            throw new WorkloadException(
                Problem.OTHER, "the API server closes every watch immediately");
          }
          lastWatchWasShort = isShort;
          watch();
        });
  }

  private void takeEvent(JsonNode event) {
    JsonNode object = event.path("object");
    switch (event.path("type").asText()) {
      case "ADDED", "MODIFIED" -> receiver.present(named(object));
      case "DELETED" -> receiver.deleted(named(object));
      case "BOOKMARK" -> {}
      case "ERROR" -> throw JsonStream.refusal(object.path("code").asInt(500), object);
      default ->
          throw new WorkloadException(
              Problem.OTHER, "the API server's response is not a valid watch event");
    }
    version = object.at("/metadata/resourceVersion").asText(version);
  }

  private static ObjectNode named(JsonNode object) {
    if (!object.at("/metadata/name").isTextual()) {
      throw new WorkloadException(Problem.OTHER, "the API server sent an object without a name");
    }
    return (ObjectNode) object;
  }

  @SuppressWarnings("FutureReturnValueIgnored")
  private void get(String query, Duration deadline, Consumer<JsonNode> taker, Runnable next) {
    if (ended.isDone()) {
      return;
    }
    String path = collection + (collection.contains("?") ? "&" : "?") + query;
    CompletableFuture<Void> sent = JsonStream.get(connection, path, deadline, pageBytes, taker);
    request = sent;
    if (ended.isDone()) {
      cancelRequest();
    }
    sent.whenComplete((_, failure) -> {
      if (failure == null) {
        guarded(next);
      } else {
        ended.completeExceptionally(failure);
      }
    });
  }

  private void guarded(Runnable step) {
    try {
      step.run();
    } catch (RuntimeException | Error failure) {
      ended.completeExceptionally(failure);
    }
  }

  private void cancelRequest() {
    CompletableFuture<Void> open = request;
    if (open != null) {
      open.cancel(false);
    }
  }

  @Override
  public void close() {
    ended.complete(null);
  }
}
