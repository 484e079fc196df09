package io.clusterapi.http.protocol;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import java.util.Arrays;
import java.util.function.LongPredicate;

/** Collects a request body, and stops when it grows too large. */
public final class RequestBody {
  private RequestBody() {}

  /**
   * The whole body.
   *
   * @return fails with {@link ApiFailure} 413 as soon as the declared or received length passes the
   *     limit, 415 for a compressed body
   */
  public static Future<byte[]> read(HttpServerRequest request, long limit) {
    return read(request, limit, _ -> true);
  }

  /**
   * The whole body, if there is room for it.
   *
   * @param room is asked for the size of the buffer before it grows. After a no, the rest of the
   *     body is discarded and the result fails with 429
   */
  public static Future<byte[]> read(HttpServerRequest request, long limit, LongPredicate room) {
    String encoding = request.getHeader("Content-Encoding");
    if (encoding != null && !encoding.equalsIgnoreCase("identity")) {
      return Future.failedFuture(
          ApiFailure.unsupportedMediaType("Content-Encoding " + encoding, "an uncompressed body"));
    }
    if (declaredLength(request) > limit) {
      return refuse(request, limit);
    }
    if (request.response().closed()) {
      // The client left while the request waited, so no handler would be called.
      return Future.failedFuture(cutShort());
    }
    Promise<byte[]> promise = Promise.promise();
    Collector collected = new Collector(room, limit, Math.max(0, declaredLength(request)));
    request.handler(chunk -> {
      if (collected.length + chunk.length() > limit) {
        request.handler(_ -> {});
        promise.tryFail(tooLarge(request, limit));
      } else if (!promise.future().isComplete()) {
        collected.add(chunk);
      }
    });
    request.endHandler(_ -> collected.complete(promise));
    request.exceptionHandler(_ -> promise.tryFail(cutShort()));
    request.resume();

    return promise.future();
  }

  private static final class Collector {
    private final LongPredicate room;
    private final long limit;

    /** Null after there was no room. */
    private byte[] bytes = new byte[0];

    private int length;

    Collector(LongPredicate room, long limit, long expected) {
      this.room = room;
      this.limit = limit;
      growTo(expected);
    }

    void add(Buffer chunk) {
      int end = length + chunk.length();
      if (bytes != null && end > bytes.length) {
        growTo(Math.min(limit, Math.max(end, 2L * bytes.length)));
      }
      if (bytes != null) {
        chunk.getBytes(bytes, length);
      }
      length = end;
    }

    private void growTo(long size) {
      bytes = room.test(size) ? Arrays.copyOf(bytes, Math.toIntExact(size)) : null;
    }

    void complete(Promise<byte[]> promise) {
      byte[] body = bytes;
      if (body == null) {
        promise.tryFail(noRoom());
      } else {
        promise.tryComplete(body.length == length ? body : Arrays.copyOf(body, length));
      }
    }
  }

  public static ApiFailure noRoom() {
    return ApiFailure.tooManyRequests("the server is already receiving too many large requests");
  }

  private static ApiFailure cutShort() {
    return ApiFailure.badRequest("the request body ended before it was complete");
  }

  /** The declared length of the body, -1 when there is none. */
  public static long declaredLength(HttpServerRequest request) {
    String length = request.getHeader("Content-Length");
    try {
      return length == null ? -1 : Long.parseLong(length);
    } catch (NumberFormatException _) {
      return -1;
    }
  }

  private static Future<byte[]> refuse(HttpServerRequest request, long limit) {
    request.handler(_ -> {});
    request.resume();
    return Future.failedFuture(tooLarge(request, limit));
  }

  private static ApiFailure tooLarge(HttpServerRequest request, long limit) {
    // The rest of the body is not wanted; with HTTP/1.1 only closing says so.
    if (request.version() != io.vertx.core.http.HttpVersion.HTTP_2) {
      request.response().putHeader("Connection", "close");
    }
    return ApiFailure.tooLarge(limit);
  }
}
