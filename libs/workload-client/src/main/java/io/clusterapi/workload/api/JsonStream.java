package io.clusterapi.workload.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.clusterapi.workload.api.WorkloadException.Problem;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/**
 * A GET that is answered with JSON objects: the page of a list, or the events of a watch. It always
 * ends by its deadline, and every failure ends it. The objects are parsed and received on the
 * connection's executor, one at a time. The server waits meanwhile, so nothing piles up.
 */
final class JsonStream {
  private static final ObjectMapper JSON = new ObjectMapper();
  static final int MAX_OBJECT_BYTES = 32 << 20;
  private static final int MAX_MESSAGE_LENGTH = 500;

  private final ApiConnection connection;
  private final Consumer<JsonNode> receiver;
  private final JsonObjects objects;
  private final CompletableFuture<Void> ended = new CompletableFuture<>();

  private JsonStream(ApiConnection connection, int maxBytes, Consumer<JsonNode> receiver) {
    this.objects = new JsonObjects(maxBytes);
    this.connection = connection;
    this.receiver = receiver;
  }

  /**
   * @param maxBytes of one object
   * @param receiver may throw, which ends the request
   * @return completes after the last object was received; cancel it to end the request
   */
  @SuppressWarnings("FutureReturnValueIgnored")
  static CompletableFuture<Void> get(
      ApiConnection connection,
      String path,
      Duration deadline,
      int maxBytes,
      Consumer<JsonNode> receiver) {
    JsonStream stream = new JsonStream(connection, maxBytes, receiver);
    Future<HttpClientRequest> opened = connection.open(path);
    long timer =
        connection.vertx().setTimer(deadline.toMillis(), _ -> stream.fail(new TimeoutException()));
    opened.onSuccess(stream::send).onFailure(stream::fail);
    stream.ended.whenComplete((_, failure) -> {
      connection.vertx().cancelTimer(timer);
      if (failure != null) {
        opened.onSuccess(HttpClientRequest::reset);
      }
    });
    return stream.ended;
  }

  /** The failure that a Status of the API server describes. */
  static WorkloadException refusal(int code, JsonNode status) {
    String message = status.path("message").asText("");
    return new WorkloadException(
        WorkloadException.problemOf(code),
        message.isBlank()
            ? "the API server answered " + code
            : message.substring(0, Math.min(message.length(), MAX_MESSAGE_LENGTH)));
  }

  private void send(HttpClientRequest request) {
    request.exceptionHandler(this::fail);
    // Before the request leaves: a later handler could miss the first pieces.
    request.response().onSuccess(this::receive).onFailure(this::fail);
    request.end();
  }

  private void receive(HttpClientResponse response) {
    int code = response.statusCode();
    response.exceptionHandler(this::fail);
    response.handler(piece -> {
      response.pause();
      execute(() -> {
        take(code, piece);
        response.resume();
      });
    });
    response.endHandler(_ -> execute(() -> finish(code)));
  }

  private void take(int code, Buffer piece) {
    if (code == 200) {
      objects.take(piece.getBytes(), object -> receiver.accept(parse(object)));
      return;
    }
    JsonNode status;
    try {
      status = JSON.readTree(piece.getBytes());
    } catch (IOException _) {
      status = JSON.missingNode();
    }
    throw refusal(code, status);
  }

  private void finish(int code) {
    if (code != 200) {
      throw refusal(code, JSON.missingNode());
    }
    if (objects.isInsideObject()) {
      throw new WorkloadException(Problem.OTHER, "the response ends in the middle of an object");
    }
    ended.complete(null);
  }

  private static JsonNode parse(byte[] object) {
    try {
      return JSON.readTree(object);
    } catch (IOException _) {
      throw new WorkloadException(Problem.OTHER, "the answer is not JSON");
    }
  }

  private void execute(Runnable step) {
    guarded(() -> connection.executor().execute(() -> guarded(step)));
  }

  /** Also an Error: the heap may have room again at the next try. */
  private void guarded(Runnable step) {
    try {
      if (!ended.isDone()) {
        step.run();
      }
    } catch (RuntimeException | Error failure) {
      fail(failure);
    }
  }

  private void fail(Throwable failure) {
    ended.completeExceptionally(failure);
  }
}
