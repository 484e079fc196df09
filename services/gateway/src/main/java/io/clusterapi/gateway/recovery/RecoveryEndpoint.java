package io.clusterapi.gateway.recovery;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.gateway.access.AccessLog;
import io.clusterapi.gateway.access.Authorization;
import io.clusterapi.gateway.access.Right;
import io.clusterapi.gateway.access.User;
import io.clusterapi.gateway.api.Answer;
import io.clusterapi.gateway.api.Endpoint;
import io.clusterapi.gateway.recovery.RecoveryCoordinator.Answers;
import io.clusterapi.http.protocol.ApiFailure;
import io.clusterapi.http.protocol.ApiPath;
import io.clusterapi.http.protocol.Bodies;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.recovery.RecoveryOrders;
import io.clusterapi.model.recovery.RecoveryState;
import io.vertx.core.Future;
import java.util.Optional;

/** Lets an operator start the rebuilding of Kafka, and follow it. */
public final class RecoveryEndpoint implements Endpoint {
  private final Authorization authorization;
  private final AccessLog accessLog;
  private final RecoveryCoordinator coordinator;

  public RecoveryEndpoint(
      Authorization authorization, AccessLog accessLog, RecoveryCoordinator coordinator) {
    this.authorization = authorization;
    this.accessLog = accessLog;
    this.coordinator = coordinator;
  }

  @Override
  public boolean serves(ApiPath path) {
    return path.namespace().isEmpty()
        && path.collection()
        && RecoveryState.PATH.equals("/apis/" + path.apiVersion() + "/" + path.resource());
  }

  /** Takes {@code {}} to tell the state, or {@code {"start": true}}. */
  @Override
  public Future<Answer> answer(User user, ApiPath path, byte[] body) {
    boolean start = asksToStart(Bodies.json(body));
    // The roles for editors do not have the verb "start".
    Right right = new Right(start ? "start" : "create", path.group(), path.resource(), "", "", "");
    Future<Answers> answers =
        authorization.check(user, right).compose(_ -> coordinator.askAll(Optional.empty()));
    if (start) {
      answers =
          answers
              .compose(this::start)
              .andThen(done ->
                  accessLog.record(
                      user,
                      right,
                      done.cause() instanceof ApiFailure failure
                          ? failure.code()
                          : done.succeeded() ? 200 : 500));
    }
    return answers.map(RecoveryEndpoint::summarize);
  }

  private static boolean asksToStart(JsonNode request) {
    if (!request.isObject() || request.size() != (request.path("start").isBoolean() ? 1 : 0)) {
      throw ApiFailure.badRequest(
          "expected a request body whose only field is start, with the value true or false; found other content");
    }
    return request.path("start").asBoolean();
  }

  private Future<Answers> start(Answers before) {
    if (!before.silent().isEmpty()) {
      throw ApiFailure.of(
          409,
          "Conflict",
          ("the rebuild of the Kafka topics was not started, because these services do not answer: %s."
                  + " A rebuild without them would block all clusters, so start them first")
              .formatted(String.join(", ", before.silent())));
    }
    return coordinator
        .askAll(Optional.of(RecoveryOrders.begin(before.states().values())))
        .compose(after ->
            after.states().isEmpty()
                ? Future.failedFuture(
                    ApiFailure.unavailable(
                        5,
                        "no service has confirmed that the rebuild of the Kafka topics has started; try again"))
                : Future.succeededFuture(after));
  }

  private static Answer summarize(Answers answers) {
    ObjectNode summary = Mapper.json().createObjectNode();
    summary.put(
        "finished",
        answers.silent().isEmpty()
            && answers.states().values().stream().noneMatch(RecoveryState::underWay));
    ObjectNode services = summary.putObject("services");
    answers
        .states()
        .forEach((name, state) ->
            services
                .putObject(name)
                .put("phase", state.phase().name())
                .put("round", state.round()));
    answers.silent().forEach(name -> services.putObject(name).put("phase", "NoAnswer"));
    return new Answer(200, summary);
  }
}
