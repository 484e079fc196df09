package io.clusterapi.gateway.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.gateway.access.User;
import io.clusterapi.gateway.api.Answer;
import io.clusterapi.gateway.api.ApiCall;
import io.clusterapi.gateway.api.ApiPaths;
import io.clusterapi.gateway.api.Endpoint;
import io.clusterapi.http.protocol.ApiFailure;
import io.clusterapi.http.protocol.ApiPath;
import io.clusterapi.http.protocol.Bodies;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.check.CheckRequest;
import io.clusterapi.model.core.Cluster;
import io.clusterapi.model.move.MovingObjects;
import io.clusterapi.model.operations.RolloutPolicy;
import io.clusterapi.rollout.RolloutStates;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Tells where the named Clusters and RolloutPolicies stand in their rollouts. An object that the
 * user may not read is left out, like one that does not exist.
 */
public final class RolloutReports implements Endpoint {
  private static final int THREADS = 2;
  private static final int PAGE = 250;

  /** A page of a list costs about as much as this many single reads. */
  private static final int READS_PER_PAGE = 25;

  private static final Kind CLUSTER = Kinds.of(Cluster.class);
  private static final Kind POLICY = Kinds.of(RolloutPolicy.class);

  private final Plans.Services services;
  private final UserQueues queues;

  public RolloutReports(Vertx vertx, Plans.Services services) {
    this.services = services;
    this.queues = new UserQueues(vertx, "rollouts", THREADS);
  }

  @Override
  public boolean repeatsAfterRestart() {
    return true;
  }

  @Override
  public boolean serves(ApiPath path) {
    return path.apiVersion().equals(CheckRequest.API_VERSION)
        && path.namespace().isEmpty()
        && path.resource().equals("rollouts")
        && path.collection();
  }

  @Override
  public Future<Answer> answer(User user, ApiPath path, byte[] body) {
    return queues.enqueue(user.name(), () -> report(user, Bodies.json(body)));
  }

  private Answer report(User user, JsonNode request) {
    RequestFields.requireKnown(request, Set.of("clusters", "policies"));
    RequestFields.require(
        request.path("clusters").size() + request.path("policies").size()
            <= RolloutStates.MAX_NAMES,
        "clusters and policies",
        "at most %d names in all".formatted(RolloutStates.MAX_NAMES));
    Set<String> clusters = readKeys(request, "clusters");
    Set<String> policies = readKeys(request, "policies");
    UserView view = new UserView(services, user);
    RolloutStates.Collector states =
        new RolloutStates.Collector(key -> find(view, user, POLICY, key));
    policies.forEach(states::addPolicy);
    takeFromList(view, clusters, states);
    clusters.forEach(key -> find(view, user, CLUSTER, key).ifPresent(states::addCluster));
    return new Answer(200, Mapper.valueToTree(states.states()));
  }

  private static Set<String> readKeys(JsonNode request, String field) {
    JsonNode keys = request.path(field);
    RequestFields.require(
        keys.isMissingNode()
            || (keys.isArray() && keys.valueStream().allMatch(key -> isKey(key.asText()))),
        field,
        "a list of names in the form NAMESPACE/NAME");
    return keys.valueStream().map(JsonNode::asText).collect(Collectors.toCollection(TreeSet::new));
  }

  private static boolean isKey(String text) {
    String[] parts = text.split("/", 2);
    return parts.length == 2 && ProposedWrite.isName(parts[0]) && ProposedWrite.isName(parts[1]);
  }

  /** Reads no more pages than single reads would cost, and removes the keys that it finds. */
  private static void takeFromList(
      UserView view, Set<String> keys, RolloutStates.Collector states) {
    List<String> namespaces = keys.stream().map(key -> key.split("/", 2)[0]).distinct().toList();
    String scope = namespaces.size() == 1 ? namespaces.getFirst() : "";
    String next = "";
    for (int pages = keys.size() / READS_PER_PAGE; pages > 0 && !keys.isEmpty(); pages--) {
      UserView.Page page;
      try {
        page = view.listPage(CLUSTER, scope, "", PAGE, next);
      } catch (UserView.Hidden _) {
        return;
      }
      for (ObjectNode cluster : page.items()) {
        if (keys.remove(MovingObjects.namespace(cluster) + "/" + MovingObjects.name(cluster))) {
          states.addCluster(cluster);
        }
      }
      next = page.next();
      if (next.isEmpty()) {
        keys.clear();
      }
    }
  }

  /** Either the permission to get or that to list is enough: the web UI needs only the second. */
  private static Optional<ObjectNode> find(UserView view, User user, Kind kind, String key) {
    if (!isKey(key)) {
      return Optional.empty();
    }
    String[] parts = key.split("/", 2);
    Answer answer = view.send(ApiCall.of("GET", kind, ApiPaths.of(kind, parts[0], parts[1]), user));
    JsonNode found = answer.body();
    if (answer.code() == 403) {
      answer =
          view.send(
              ApiCall.of("GET", kind, ApiPaths.of(kind, parts[0], ""), user)
                  .withParameter("fieldSelector", "metadata.name=" + parts[1]));
      found = answer.body().at("/items/0");
    }
    if (!answer.ok() && answer.code() != 403 && answer.code() != 404) {
      throw ApiFailure.badRequest(answer.message());
    }
    return answer.ok() && found instanceof ObjectNode object
        ? Optional.of(object)
        : Optional.empty();
  }
}
