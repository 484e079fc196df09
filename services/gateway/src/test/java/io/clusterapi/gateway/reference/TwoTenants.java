package io.clusterapi.gateway.reference;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.gateway.access.Authorization;
import io.clusterapi.gateway.access.Roles;
import io.clusterapi.gateway.access.User;
import io.clusterapi.gateway.api.Answer;
import io.clusterapi.gateway.api.ApiCall;
import io.clusterapi.gateway.api.ApiPaths;
import io.clusterapi.gateway.api.UserReview;
import io.clusterapi.gateway.api.WriteReview;
import io.clusterapi.gateway.api.WriteReview.Change;
import io.clusterapi.gateway.api.WriteReview.Operation;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.Owner;
import io.vertx.core.Future;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The gateway's reviews, with the administrators of two namespaces. Only the first has grants. */
final class TwoTenants {
  static final User FIRST = new User("first", "", List.of());
  static final User SECOND = new User("second", "", List.of());
  static final User PLATFORM = new User("platform", "", List.of());
  static final User ADMIN = new User("root", "", List.of(User.ADMINS));

  /** The stored cluster-scoped objects, by their names. */
  final Map<String, ObjectNode> stored = new HashMap<>();

  private final List<UserReview> reviews;

  TwoTenants(Path folder, String... grants) throws IOException {
    Path roles =
        Files.writeString(
            Files.createTempFile(folder, "roles", ".yaml"),
            """
            grants:
            - {users: [first], namespaces: [first], role: admin, use: %s}
            - {users: [second], namespaces: [second], role: admin}
            - {users: [platform], namespaces: ['*'], role: admin}
            """
                .formatted(Mapper.json().writeValueAsString(grants)));
    reviews =
        ReferenceReviews.list(
            new Authorization(Roles.read(Optional.of(roles.toString())), Optional.empty()),
            new NamedSources(
                Owner.values().stream().collect(Collectors.toMap(owner -> owner, _ -> "first"))),
            read ->
                Future.succeededFuture(
                    stored.containsKey(read.path().name())
                        ? new Answer(200, stored.get(read.path().name()))
                        : new Answer(404, Mapper.json().createObjectNode())),
            true);
  }

  /** The message of the refusal; empty if the write is allowed. */
  String refusal(User user, ObjectNode object, ObjectNode old) {
    Future<Change> verdict = review(user, object, old);
    return verdict.failed() ? verdict.cause().getMessage() : "";
  }

  /** The object as it would be stored. */
  ObjectNode write(User user, ObjectNode object, ObjectNode old) {
    Future<Change> verdict = review(user, object, old);
    assertThat(verdict.cause()).isNull();
    return verdict.result().object();
  }

  /** Each user writes into the namespace of the user's name. */
  private Future<Change> review(User user, ObjectNode written, ObjectNode old) {
    Kind kind =
        Kinds.findByApiVersion(written.path("apiVersion").asText(), written.path("kind").asText())
            .orElseThrow();
    String namespace = kind.namespaced() ? user.name() : "";
    ObjectNode object = written.deepCopy();
    object.withObject("/metadata").put("namespace", namespace);
    ApiCall call =
        ApiCall.of(old == null ? "POST" : "PUT", kind, ApiPaths.of(kind, namespace, ""), user);
    Future<Change> verdict =
        Future.succeededFuture(
            new Change(
                call, old == null ? Operation.CREATE : Operation.UPDATE, object, old, List.of()));
    List<WriteReview> found =
        reviews.stream().flatMap(review -> review.find(call).result().stream()).toList();
    for (WriteReview review : found) {
      verdict = verdict.compose(review::mutate);
    }
    for (WriteReview review : found) {
      verdict = verdict.compose(change -> review.validate(change).map(change));
    }
    assertThat(verdict.isComplete()).isTrue();
    return verdict;
  }
}
