package io.clusterapi.http.serving;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.http.InternalCall;
import io.clusterapi.http.InternalToken;
import io.clusterapi.http.load.RequestMemory;
import io.clusterapi.http.protocol.ApiFailure;
import io.clusterapi.http.protocol.Bodies;
import io.clusterapi.http.protocol.Representation;
import io.clusterapi.http.protocol.ResponseWriter;
import io.clusterapi.model.Mapper;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import java.util.List;

/** Serves the {@link InternalCall}s of a service. */
final class InternalCalls {
  private final List<InternalCall> calls;
  private final InternalToken token;
  private final long maxBody;

  InternalCalls(List<InternalCall> calls, InternalToken token, long maxBody) {
    this.calls = calls;
    this.token = token;
    this.maxBody = MoveApi.limit(maxBody);
  }

  boolean needsLeader(String path) {
    return calls.stream()
        .anyMatch(call -> call.needsLeader() && path.equals(InternalCall.PATH + call.name()));
  }

  void handle(HttpServerRequest request) {
    if (!token.matches(request.getHeader("Authorization"))) {
      ResponseWriter.failure(
          request.response(),
          Representation.JSON,
          ApiFailure.unknownService("capi.internal.token-file"));
      return;
    }
    RequestMemory.of(Vertx.currentContext().owner())
        .withBody(request, request.path(), maxBody, body -> answer(request.path(), body))
        .onSuccess(answer ->
            ResponseWriter.writeText(
                request.response(), 200, Buffer.buffer(Mapper.toBytes(answer))))
        .onFailure(failure ->
            ResponseWriter.failure(request.response(), Representation.JSON, Failures.of(failure)));
  }

  private Future<ObjectNode> answer(String path, byte[] body) {
    InternalCall call =
        calls.stream()
            .filter(offered -> path.equals(InternalCall.PATH + offered.name()))
            .findFirst()
            .orElseThrow(ApiFailure::noSuchResource);
    return Future.fromCompletionStage(
        call.answer(Bodies.jsonOfObjects(body)).subscribeAsCompletionStage());
  }
}
