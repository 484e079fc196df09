package io.clusterapi.http.load;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.http.protocol.ApiFailure;
import io.clusterapi.http.protocol.Representation;
import io.clusterapi.http.protocol.RequestBody;
import io.clusterapi.http.protocol.ResponseWriter;
import io.clusterapi.model.Mapper;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.shareddata.Shareable;
import java.util.List;
import java.util.function.Function;

/** Limits the bytes that one process holds for request bodies and for large responses. */
public final class RequestMemory implements Shareable {
  private static final long BODY_BYTES = 24 << 20;
  private static final long ALL_SMALL_BODY_BYTES = 8 << 20;
  private static final long RESPONSE_BYTES = 16 << 20;

  /** For the headers, and the state of a request. */
  private static final int REQUEST_BYTES = 4 << 10;

  private final Vertx vertx;
  private final long capacity;
  private final FairShares largeBodies;

  /** A user's large bodies leave room for that user's small ones. */
  private final FairShares smallBodies = new FairShares(ALL_SMALL_BODY_BYTES);

  private final FairShares responses = new FairShares(RESPONSE_BYTES);

  RequestMemory(Vertx vertx, long capacity) {
    this.vertx = vertx;
    this.capacity = capacity;
    this.largeBodies = new FairShares(capacity);
  }

  /** All routes of a process share one instance. */
  public static RequestMemory of(Vertx vertx) {
    return vertx
        .sharedData()
        .<String, RequestMemory>getLocalMap(RequestMemory.class.getName())
        .computeIfAbsent("process", _ -> new RequestMemory(vertx, BODY_BYTES));
  }

  /**
   * Reads a body, and counts it until its use has ended.
   *
   * @return fails with 429 if the body exceeds the user's share, and as {@link RequestBody#read}
   */
  public <T> Future<T> withBody(
      HttpServerRequest request, String user, long limit, Function<byte[], Future<T>> use) {
    Body body = new Body(user);
    return RequestBody.read(request, limit, body::growTo).compose(use).andThen(_ -> body.release());
  }

  private final class Body {
    private final String user;
    private FairShares shares = smallBodies;
    private long held;

    Body(String user) {
      this.user = user;
    }

    /** A raised limit permits bodies beyond any share. Such a body counts as most of a share. */
    synchronized boolean growTo(long bytes) {
      release();
      shares = bytes > LargeRequests.SMALL_BODY_BYTES ? largeBodies : smallBodies;
      long wanted = Math.min(REQUEST_BYTES + bytes, capacity * 2 / 5);
      held = shares.tryTake(user, wanted) ? wanted : 0;
      return held > 0;
    }

    synchronized void release() {
      shares.release(user, held);
      held = 0;
    }
  }

  /**
   * Counts the buffers of a body that passes through.
   *
   * @return releases them
   * @throws ApiFailure 429 if they exceed the user's share
   */
  public Runnable reserve(String user, long bytes) {
    Body body = new Body(user);
    if (!body.growTo(bytes)) {
      throw RequestBody.noRoom();
    }
    return body::release;
  }

  /** False while the user's clients leave many large responses unread. */
  boolean hasRoomForResponse(String user) {
    return responses.tryTake(user, 0);
  }

  /**
   * Sends an object. A large one is encoded on a worker thread, and counts until it has left.
   *
   * @return completes when the object is no longer needed
   */
  public Future<Void> send(
      HttpServerResponse response,
      String user,
      Representation representation,
      int code,
      ObjectNode object,
      List<String> warnings) {
    if (LargeRequests.isSmall(object)) {
      ResponseWriter.write(vertx, response, representation, code, object, warnings);
      return Future.succeededFuture();
    }
    return vertx
        .executeBlocking(() -> encode(object, representation), false)
        .map(body -> {
          if (!response.ended() && !response.closed()) {
            int bytes = body.length();
            warnings.forEach(warning -> ResponseWriter.warn(response, warning));
            Future<Void> sent =
                response
                    .setStatusCode(code)
                    .putHeader("Cache-Control", "no-cache, private")
                    .putHeader("Content-Type", representation.contentType())
                    .end(body);
            responses.take(user, bytes);
            sent.onComplete(_ -> responses.release(user, bytes));
          }
          return null;
        });
  }

  private static Buffer encode(ObjectNode object, Representation representation) {
    return representation.yaml()
        ? Buffer.buffer(Mapper.toYaml(object))
        : Buffer.buffer(Mapper.toBytes(object));
  }
}
