package io.clusterapi.gateway.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.gateway.access.User;
import io.clusterapi.gateway.api.Answer;
import io.clusterapi.gateway.api.Endpoint;
import io.clusterapi.http.protocol.ApiFailure;
import io.clusterapi.http.protocol.ApiPath;
import io.clusterapi.http.protocol.Bodies;
import io.clusterapi.model.Groups;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.check.CheckRequest;
import io.clusterapi.model.core.Cluster;
import io.clusterapi.rollout.RolloutStates;
import io.clusterapi.waiting.WaitSource;
import io.clusterapi.waiting.Waits;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Instant;
import java.util.Optional;

/**
 * Tells what a cluster waits for, from the objects that the user may read. For a past moment, the
 * request brings the objects that the user has read from the history.
 */
public final class ClusterWaits implements Endpoint {
  private static final int THREADS = 2;
  private static final int MAX_OBJECTS = 500;

  private final Plans.Services services;
  private final UserQueues queues;

  public ClusterWaits(Vertx vertx, Plans.Services services) {
    this.services = services;
    this.queues = new UserQueues(vertx, "waits", THREADS);
  }

  @Override
  public boolean serves(ApiPath path) {
    return path.apiVersion().equals(CheckRequest.API_VERSION)
        && path.namespace().isPresent()
        && path.resource().equals("waits")
        && path.collection();
  }

  @Override
  public Future<Answer> answer(User user, ApiPath path, byte[] body) {
    return queues.enqueue(
        user.name(),
        () -> {
          JsonNode request = Bodies.json(body);
          String namespace = path.namespace().orElseThrow();
          String name = request.path("cluster").asText();
          ProposedWrite.checkName(name, "cluster");
          boolean rollout = request.path("rollout").asBoolean();
          return new Answer(
              200,
              request.has("objects")
                  ? findPast(request, namespace, name, rollout)
                  : findPresent(new UserView(services, user), namespace, name, rollout));
        });
  }

  private static ObjectNode findPresent(
      UserView view, String namespace, String name, boolean rollout) {
    Optional<ObjectNode> cluster;
    try {
      cluster = view.find(Kinds.of(Cluster.class), namespace, name);
    } catch (UserView.Hidden refusal) {
      throw ApiFailure.of(403, "Forbidden", refusal.getMessage());
    }
    // A client asks after each change, so also when the Cluster has just gone.
    return cluster
        .map(found -> describe(found, new ReadableObjects(view), Instant.now(), rollout))
        .orElseGet(Mapper.json()::createObjectNode);
  }

  private static ObjectNode describe(
      ObjectNode cluster, WaitSource source, Instant now, boolean rollout) {
    ObjectNode answer = Mapper.valueToTree(Waits.find(cluster, source, now));
    if (rollout) {
      answer.set(
          "rollout", Mapper.valueToTree(RolloutStates.of(cluster, key -> findPolicy(source, key))));
    }
    return answer;
  }

  private static Optional<ObjectNode> findPolicy(WaitSource source, String key) {
    String[] parts = key.split("/", 2);
    try {
      return parts.length == 2 && ProposedWrite.isName(parts[0])
          ? source
              .find(Groups.OPERATIONS, "RolloutPolicy", parts[0], parts[1])
              .filter(found -> found.at("/metadata/namespace").asText().equals(parts[0]))
          : Optional.empty();
    } catch (WaitSource.Unreadable _) {
      return Optional.empty();
    }
  }

  private static ObjectNode findPast(
      JsonNode request, String namespace, String name, boolean rollout) {
    JsonNode objects = request.path("objects");
    ApiFailure refusal =
        ApiFailure.badRequest(
            ("expected a timestamp in the field \"at\", and a list in the field \"objects\"."
                    + " The list must include the Cluster, and can have at most %d objects, in the form that"
                    + " the API returns")
                .formatted(MAX_OBJECTS));
    if (objects.size() > MAX_OBJECTS || !objects.valueStream().allMatch(JsonNode::isObject)) {
      throw refusal;
    }
    WaitSource source = WaitSource.of(objects.valueStream().map(ObjectNode.class::cast).toList());
    try {
      return describe(
          source.find(Groups.CLUSTER, "Cluster", namespace, name).orElseThrow(),
          source,
          Instant.parse(request.path("at").asText()),
          rollout);
    } catch (RuntimeException _) {
      // No admission has seen these objects, so any field may be missing or of another type.
      throw refusal;
    }
  }
}
