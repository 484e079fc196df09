package io.clusterapi.gateway.host.access;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.gateway.access.HostAuthorizer;
import io.clusterapi.gateway.access.Right;
import io.clusterapi.gateway.access.User;
import io.clusterapi.gateway.host.client.HostApi;
import io.clusterapi.http.protocol.ApiFailure;
import io.clusterapi.model.Mapper;
import io.vertx.core.Future;
import java.util.Optional;
import org.jboss.logging.Logger;

/** Asks the host for the rights of its users, with SubjectAccessReviews. */
public final class HostRights implements HostAuthorizer {
  private static final Logger LOG = Logger.getLogger(HostRights.class);
  private static final String REVIEWS = "/apis/authorization.k8s.io/v1/subjectaccessreviews";

  /** Kubernetes allows its members everything, whatever the RBAC. */
  private static final String MASTERS = "system:masters";

  private static final int CACHE_CAPACITY = 10_000;
  private static final int MAX_CACHED_QUESTION_LENGTH = 10_000;
  private static final int RETRY_AFTER_SECONDS = 2;

  private final HostApi api;
  private final ReviewCache<Decision> answers = new ReviewCache<>(CACHE_CAPACITY, System::nanoTime);

  public HostRights(HostApi api) {
    this.api = api;
  }

  @Override
  public Future<Decision> decide(User user, Right right) {
    ObjectNode spec = newSpec(user);
    ObjectNode attributes = spec.putObject("resourceAttributes");
    // The namespace of a Namespace is the object itself.
    boolean namespace = right.group().isEmpty() && right.resource().equals("namespaces");
    attributes.put("namespace", namespace ? right.name() : right.namespace());
    attributes.put("verb", right.verb()).put("group", right.group());
    attributes.put("version", right.version()).put("resource", right.resource());
    attributes.put("subresource", right.subresource()).put("name", right.name());
    return decide(user, spec);
  }

  @Override
  public Future<Decision> decide(User user, String method, String path) {
    ObjectNode spec = newSpec(user);
    spec.putObject("nonResourceAttributes")
        .put("path", path)
        .put("verb", method.toLowerCase(java.util.Locale.ROOT));
    return decide(user, spec);
  }

  private Future<Decision> decide(User user, ObjectNode spec) {
    if (user.groups().contains(MASTERS)) {
      return Future.succeededFuture(new Decision(true, ""));
    }
    String question = spec.toString();
    Optional<Decision> known = answers.get(question);
    if (known.isPresent()) {
      return Future.succeededFuture(known.get());
    }
    ObjectNode review = Mapper.json().createObjectNode();
    review.put("apiVersion", "authorization.k8s.io/v1").put("kind", "SubjectAccessReview");
    review.set("spec", spec);
    return api.review(REVIEWS, review)
        .map(answer -> {
          Decision decision = readDecision(answer.path("status"));
          if (question.length() <= MAX_CACHED_QUESTION_LENGTH) {
            answers.put(question, decision);
          }
          return decision;
        })
        .recover(failure -> {
          LOG.warnf("a SubjectAccessReview in the host cluster failed: %s", failure.getMessage());
          return Future.failedFuture(
              ApiFailure.unavailable(
                  RETRY_AFTER_SECONDS,
                  ("cannot authorize \"%s\": the SubjectAccessReview in the host"
                          + " cluster failed; try again shortly")
                      .formatted(user.name())));
        });
  }

  private static Decision readDecision(JsonNode status) {
    return new Decision(
        status.path("allowed").asBoolean() && !status.path("denied").asBoolean(),
        status.path("reason").asText());
  }

  private static ObjectNode newSpec(User user) {
    ObjectNode spec = Mapper.json().createObjectNode();
    spec.put("user", user.name());
    if (!user.uid().isEmpty()) {
      spec.put("uid", user.uid());
    }
    user.groups().forEach(spec.putArray("groups")::add);
    if (!user.extra().isEmpty()) {
      ObjectNode extra = spec.putObject("extra");
      user.extra()
          .forEach((key, values) -> {
            ArrayNode array = extra.putArray(key);
            values.forEach(array::add);
          });
    }
    return spec;
  }
}
