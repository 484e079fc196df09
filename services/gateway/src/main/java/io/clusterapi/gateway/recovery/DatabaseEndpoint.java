package io.clusterapi.gateway.recovery;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.gateway.access.AccessLog;
import io.clusterapi.gateway.access.Authorization;
import io.clusterapi.gateway.access.Right;
import io.clusterapi.gateway.access.User;
import io.clusterapi.gateway.api.Answer;
import io.clusterapi.gateway.api.Endpoint;
import io.clusterapi.gateway.recovery.DatabaseCoordinator.Answers;
import io.clusterapi.http.protocol.ApiFailure;
import io.clusterapi.http.protocol.ApiPath;
import io.clusterapi.http.protocol.Bodies;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.recovery.DatabaseOrder;
import io.clusterapi.model.recovery.DatabaseOrder.Step;
import io.clusterapi.model.recovery.DatabaseState;
import io.clusterapi.model.recovery.DatabaseState.Phase;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;

/** Serves the steps of {@code clusterctl restore --in-place}. */
public final class DatabaseEndpoint implements Endpoint {
  private static final List<Step> STEPS = List.of(Step.Hold, Step.Rebuild, Step.Resume);

  private final Authorization authorization;
  private final AccessLog accessLog;
  private final DatabaseCoordinator coordinator;

  public DatabaseEndpoint(
      Authorization authorization, AccessLog accessLog, DatabaseCoordinator coordinator) {
    this.authorization = authorization;
    this.accessLog = accessLog;
    this.coordinator = coordinator;
  }

  @Override
  public boolean serves(ApiPath path) {
    return path.namespace().isEmpty()
        && path.collection()
        && DatabaseState.PATH.equals("/apis/" + path.apiVersion() + "/" + path.resource());
  }

  /** Takes {@code {}} to tell the state, or a {@code step}. */
  @Override
  public Future<Answer> answer(User user, ApiPath path, byte[] body) {
    Step step = readStep(Bodies.json(body));
    // The roles for editors do not have the verb "start".
    Right right =
        new Right(
            step == Step.Read ? "create" : "start", path.group(), path.resource(), "", "", "");
    Future<Answers> answers = authorization.check(user, right).compose(_ -> coordinator.readAll());
    if (step != Step.Read) {
      answers =
          answers
              .map(before -> plan(step, before))
              .compose(order -> coordinator.askAll(_ -> order))
              .andThen(done ->
                  accessLog.record(
                      user,
                      right,
                      done.cause() instanceof ApiFailure failure
                          ? failure.code()
                          : done.succeeded() ? 200 : 500));
    }
    return answers.map(DatabaseEndpoint::summarize);
  }

  private static Step readStep(JsonNode request) {
    if (request.isObject() && request.isEmpty()) {
      return Step.Read;
    }
    return STEPS.stream()
        .filter(step -> request.size() == 1 && step.name().equals(request.path("step").asText()))
        .findFirst()
        .orElseThrow(() ->
            ApiFailure.badRequest(
                "expected a request body whose only field is step, with one of the values %s; found other content"
                    .formatted(STEPS)));
  }

  private static DatabaseOrder plan(Step step, Answers before) {
    if (!before.silent().isEmpty()) {
      throw ApiFailure.unavailable(
          2,
          "these services do not answer: %s. Start them"
              .formatted(String.join(", ", before.silent())));
    }
    if (step == Step.Hold) {
      return new DatabaseOrder(step, "an administrator has reported it", Map.of(), null);
    }
    boolean held = before.states().values().stream().anyMatch(one -> one.phase() == Phase.Held);
    if (step == Step.Resume && held) {
      throw ApiFailure.of(
          409,
          "Conflict",
          "the clusters cannot be resumed yet: the database went back to an earlier state, and the"
              + " stored clusters have not yet been compared with what exists in the cloud");
    }
    if (DatabaseOrder.next(before.states(), Map.of()).values().stream()
        .anyMatch(order -> order.step() == Step.Hold)) {
      throw ApiFailure.unavailable(
          2, "not all services have stopped reconciling their clusters yet; try again");
    }
    return step == Step.Rebuild ? DatabaseOrder.rebuild(before.states()) : DatabaseOrder.of(step);
  }

  private static Answer summarize(Answers answers) {
    ObjectNode summary = Mapper.json().createObjectNode();
    ObjectNode services = summary.putObject("services");
    answers
        .states()
        .forEach((name, state) ->
            services
                .putObject(name)
                .put("phase", state.phase().name())
                .put("finding", state.finding()));
    answers.silent().forEach(name -> services.putObject(name).put("phase", "NoAnswer"));
    return new Answer(200, summary);
  }
}
