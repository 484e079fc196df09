package io.clusterapi.gateway.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.gateway.access.User;
import io.clusterapi.gateway.api.Answer;
import io.clusterapi.gateway.api.Endpoint;
import io.clusterapi.http.protocol.ApiFailure;
import io.clusterapi.http.protocol.ApiPath;
import io.clusterapi.http.protocol.Bodies;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.Owner;
import io.clusterapi.model.check.CheckReport;
import io.clusterapi.model.check.CheckRequest;
import io.clusterapi.model.check.Finding;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.function.BiFunction;

/**
 * Serves checks: each object goes through a dry run as the user, then the providers ask the clouds.
 */
public final class Checks implements Endpoint {
  private static final int THREADS = 4;
  private static final int MAX_OBJECTS = 100;

  private final Plans.Services services;
  private final BiFunction<Owner, CheckRequest, Future<Answer>> providers;
  private final UserQueues queues;

  public Checks(
      Vertx vertx,
      Plans.Services services,
      BiFunction<Owner, CheckRequest, Future<Answer>> providers) {
    this.services = services;
    this.providers = providers;
    this.queues = new UserQueues(vertx, "checks", THREADS);
  }

  @Override
  public boolean serves(ApiPath path) {
    return path.apiVersion().equals(CheckRequest.API_VERSION)
        && path.namespace().isPresent()
        && path.resource().equals("checks")
        && path.collection();
  }

  @Override
  public Future<Answer> answer(User user, ApiPath path, byte[] body) {
    return queues.enqueue(
        user.name(), () -> check(user, path.namespace().orElseThrow(), Bodies.json(body)));
  }

  private Answer check(User user, String namespace, JsonNode request) {
    JsonNode objects = request.path("objects");
    if (!objects.isArray()
        || objects.size() > MAX_OBJECTS
        || !objects.valueStream().allMatch(JsonNode::isObject)) {
      throw ApiFailure.badRequest(
          "objects: expected a list of at most %d objects".formatted(MAX_OBJECTS));
    }
    List<ObjectNode> manifests = objects.valueStream().map(ObjectNode.class::cast).toList();
    long clusters =
        manifests.stream().filter(one -> Planning.kindOf(one).equals("Cluster")).count();
    if (clusters != 1) {
      throw ApiFailure.badRequest("expected one Cluster among the objects, found " + clusters);
    }
    boolean search = request.path("search").asBoolean();
    if (search
        && manifests.stream()
            .anyMatch(one ->
                Planning.kindOf(one).equals("Cluster")
                    && !CheckRequest.isSearchable(Planning.nameOf(one)))) {
      throw ApiFailure.badRequest(
          "the request's field \"search\" is allowed only for a Cluster that clusterctl qualify creates");
    }
    List<Finding> findings =
        new Checking(new UserView(services, user), namespace, search, providers).run(manifests);
    return new Answer(200, Mapper.valueToTree(CheckReport.of(findings)));
  }
}
