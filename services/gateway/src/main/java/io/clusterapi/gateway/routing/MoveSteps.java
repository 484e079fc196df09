package io.clusterapi.gateway.routing;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.gateway.access.Right;
import io.clusterapi.gateway.access.User;
import io.clusterapi.gateway.api.Answer;
import io.clusterapi.http.protocol.ApiFailure;
import io.clusterapi.http.protocol.ApiPath;
import io.clusterapi.http.protocol.Bodies;
import io.clusterapi.http.serving.MoveApi;
import io.clusterapi.model.AccessKinds;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.Owner;
import io.clusterapi.model.move.MoveParticipant;
import io.vertx.core.Future;
import io.vertx.core.http.HttpMethod;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Passes the steps of {@code clusterctl move} on to the services (ADR 0032). */
public final class MoveSteps {
  private final Owners owners;
  private final OwnerClient client;
  private final Map<Owner, String> identityNamespaces;

  /**
   * @param identityNamespaces the namespaces with the Secrets of cluster-scoped identities
   */
  public MoveSteps(Owners owners, OwnerClient client, Map<Owner, String> identityNamespaces) {
    this.owners = owners;
    this.client = client;
    this.identityNamespaces = identityNamespaces;
  }

  public static boolean isStep(ApiPath path) {
    return path.namespace().isEmpty()
        && MoveParticipant.PATH.equals("/apis/" + path.apiVersion() + "/" + path.resource());
  }

  /** The rights that a step needs. The first is the step's own; a move also handles any Secret. */
  public static List<Right> rights(ApiPath path) {
    return List.of(
        new Right("create", path.group(), path.resource(), path.subresource(), "", path.name()),
        new Right("list", "", "secrets", "", "", ""),
        new Right("create", "", "secrets", "", "", ""));
  }

  /** Runs a step in the service that the path names, or lists the services if it names none. */
  public Future<Answer> answer(HttpMethod method, User user, ApiPath path, byte[] body) {
    if (!method.equals(HttpMethod.POST)) {
      throw ApiFailure.methodNotAllowed(
          "the \"moves\" resource supports only POST requests: use clusterctl move");
    }
    return path.collection()
        ? Future.succeededFuture(listServices())
        : client.send(
            findService(path),
            HttpMethod.POST,
            MoveApi.PATH + path.subresource(),
            "application/json",
            checkRights(user, path, body),
            user.name());
  }

  /**
   * A restore skips admission, so only a user with all rights may bring accounts and bindings. In a
   * host cluster they have no effect.
   */
  private static byte[] checkRights(User user, ApiPath path, byte[] body) {
    if (user.isAdmin()
        || user.ofHost()
        || !List.of("write", "remove").contains(path.subresource())) {
      return body;
    }
    JsonNode step = Bodies.jsonOfObjects(body);
    Stream.concat(
            step.path("entries").valueStream(),
            step.path("items").valueStream().map(item -> item.path("entry")))
        .forEach(entry ->
            Kinds.findByArgument(entry.path("kind").asText())
                .filter(AccessKinds.ALL::contains)
                .ifPresent(kind -> {
                  throw ApiFailure.forbidden(
                      kind.group(),
                      kind.plural(),
                      entry.path("name").asText(),
                      ("only a member of %s may restore ServiceAccounts and RBAC"
                              + " objects; run the command as such a user")
                          .formatted(User.ADMINS));
                }));
    // The service gets exactly the fields that were checked.
    return Mapper.toBytes(step);
  }

  private Answer listServices() {
    return new Answer(
        200,
        Mapper.valueToTree(
            Map.of("services", owners.present(), "identityNamespaces", identityNamespaces)));
  }

  private Owner findService(ApiPath path) {
    return owners.present().stream()
        .filter(owner ->
            owner.name().equalsIgnoreCase(path.name()) && path.subresource().matches("[a-z]+"))
        .findFirst()
        .orElseThrow(ApiFailure::noSuchResource);
  }
}
