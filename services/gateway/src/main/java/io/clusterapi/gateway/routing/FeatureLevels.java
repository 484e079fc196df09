package io.clusterapi.gateway.routing;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.gateway.access.AccessLog;
import io.clusterapi.gateway.access.Authorization;
import io.clusterapi.gateway.access.Right;
import io.clusterapi.gateway.access.User;
import io.clusterapi.gateway.api.Answer;
import io.clusterapi.gateway.api.Endpoint;
import io.clusterapi.http.protocol.ApiFailure;
import io.clusterapi.http.protocol.ApiPath;
import io.clusterapi.http.protocol.Bodies;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.Owner;
import io.clusterapi.model.feature.Features;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BiFunction;

/**
 * Tells and sets the feature level of the management plane (ADR 0050). Each service stores its own,
 * so all of them have to agree before one changes it. A request that fails halfway can be repeated.
 */
public final class FeatureLevels implements Endpoint {

  private final Authorization authorization;
  private final AccessLog accessLog;
  private final Collection<Owner> owners;
  private final BiFunction<Owner, ObjectNode, Future<ObjectNode>> call;
  private final int newest;

  /**
   * @param call makes a service's call {@code feature-level}
   * @param newest the newest level of this gateway
   */
  public FeatureLevels(
      Authorization authorization,
      AccessLog accessLog,
      Collection<Owner> owners,
      BiFunction<Owner, ObjectNode, Future<ObjectNode>> call,
      int newest) {
    this.authorization = authorization;
    this.accessLog = accessLog;
    this.owners = owners;
    this.call = call;
    this.newest = newest;
  }

  @Override
  public boolean serves(ApiPath path) {
    return path.namespace().isEmpty()
        && path.collection()
        && Features.PATH.equals("/apis/" + path.apiVersion() + "/" + path.resource());
  }

  /** Takes {@code {}} to tell the level, or {@code {"level": 6, "force": false}} to set it. */
  @Override
  public Future<Answer> answer(User user, ApiPath path, byte[] body) {
    JsonNode request = Bodies.json(body);
    if (!request.has("level")) {
      return authorization
          .check(user, new Right("create", path.group(), path.resource(), "", "", ""))
          .compose(_ -> askAll(Mapper.json().createObjectNode()))
          .map(this::summarize);
    }
    // The roles for editors do not have this verb.
    Right right = new Right("set", path.group(), path.resource(), "", "", "");
    return authorization
        .check(user, right)
        .compose(_ -> set(request.get("level"), request.path("force").asBoolean()))
        .andThen(done ->
            accessLog.record(
                user,
                right,
                done.cause() instanceof ApiFailure refusal
                    ? refusal.code()
                    : done.succeeded() ? 200 : 500));
  }

  private Future<Answer> set(JsonNode wanted, boolean force) {
    if (wanted.isInt() && wanted.asInt() < Features.FIRST_LEVEL) {
      throw ApiFailure.badRequest(
          ("level: this release supports no feature level below %d; found %s. To return to a release"
                  + " that needs a lower level, restore the data from before the upgrade")
              .formatted(Features.FIRST_LEVEL, wanted));
    }
    if (!wanted.isInt() || wanted.asInt() > newest) {
      throw ApiFailure.badRequest(
          "level: expected a number from %d to %d, the newest feature level that the gateway supports; found %s"
              .formatted(Features.FIRST_LEVEL, newest, wanted.isNumber() ? wanted : "no number"));
    }
    int level = wanted.asInt();
    return askAll(Mapper.json().createObjectNode().put("usersAbove", level))
        .compose(services -> {
          refuseOlderProcesses(services, level);
          if (!force) {
            refuseLowering(services, level);
          }
          return askAll(Mapper.json().createObjectNode().put("set", level));
        })
        .map(this::summarize);
  }

  private static void refuseOlderProcesses(Map<String, ObjectNode> services, int level) {
    List<String> behind =
        services.keySet().stream()
            .filter(name -> services.get(name).path("highest").asInt() < level)
            .toList();
    if (!behind.isEmpty()) {
      throw ApiFailure.of(
          409,
          "Conflict",
          ("processes that do not support feature level %d are still running (services:"
                  + " %s); wait until the rollout has finished")
              .formatted(level, String.join(", ", behind)));
    }
  }

  private static void refuseLowering(Map<String, ObjectNode> services, int level) {
    List<String> users = new ArrayList<>();
    for (ObjectNode service : services.values()) {
      if (service.path("level").asInt() > level) {
        service.path("users").forEach(user -> users.add(user.asText()));
      }
    }
    if (!users.isEmpty()) {
      throw ApiFailure.of(
          409,
          "Conflict",
          ("these objects use features that need a feature level above %d: %s."
                  + " Remove the listed fields and objects, or use --force to lower the level anyway."
                  + " An older release keeps such fields and objects, but does not act on them")
              .formatted(level, String.join("; ", users)));
    }
  }

  private Future<Map<String, ObjectNode>> askAll(ObjectNode request) {
    Map<String, Future<ObjectNode>> asked = new LinkedHashMap<>();
    owners.forEach(
        owner -> asked.put(owner.name().toLowerCase(Locale.ROOT), call.apply(owner, request)));
    return Future.all(List.copyOf(asked.values()))
        .map(_ -> {
          Map<String, ObjectNode> answers = new LinkedHashMap<>();
          asked.forEach((name, answer) -> answers.put(name, answer.result()));
          return answers;
        });
  }

  /** The plane has the lowest level of its services. */
  private Answer summarize(Map<String, ObjectNode> services) {
    ObjectNode summary = Mapper.json().createObjectNode();
    summary.put("level", findLowest(services, "level"));
    summary.put("highest", Math.min(newest, findLowest(services, "highest")));
    services.forEach((name, service) ->
        summary.withObjectProperty("services").set(name, service.without("users")));
    return new Answer(200, summary);
  }

  private int findLowest(Map<String, ObjectNode> services, String field) {
    return services.values().stream()
        .mapToInt(service -> service.path(field).asInt())
        .min()
        .orElse(newest);
  }
}
