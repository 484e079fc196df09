package io.clusterapi.gateway.plan;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.gateway.access.User;
import io.clusterapi.gateway.api.ApiCall;
import io.clusterapi.http.protocol.ApiFailure;
import io.clusterapi.http.protocol.ApiPath;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * One entry of a plan's {@code changes}.
 *
 * @param version of the API group
 * @param body the object or the patch; a missing node for a deletion
 */
record ProposedWrite(String method, Kind kind, String version, String name, JsonNode body) {
  static final int MAX_WRITES = 50;
  private static final Pattern NAME = Pattern.compile("[a-z0-9][a-z0-9.-]{0,252}");

  /**
   * @throws ApiFailure 400 with the field that is wrong
   */
  static List<ProposedWrite> readAll(JsonNode changes) {
    if (!changes.isArray() || changes.isEmpty() || changes.size() > MAX_WRITES) {
      throw ApiFailure.badRequest(
          "changes: expected a list of 1 to %d writes".formatted(MAX_WRITES));
    }
    List<ProposedWrite> writes = new ArrayList<>();
    Set<String> objects = new HashSet<>();
    for (JsonNode change : changes) {
      String field = "changes[" + writes.size() + "]";
      ProposedWrite write = read(change, field);
      if (!objects.add(write.kind().kind() + "/" + write.name())) {
        throw ApiFailure.badRequest(
            field
                + ": an earlier entry in the list of changes refers to the same object; combine the two entries");
      }
      writes.add(write);
    }
    return writes;
  }

  private static ProposedWrite read(JsonNode change, String field) {
    return switch (change.path("action").asText()) {
      case "create" -> {
        JsonNode object = change.path("object");
        yield of("POST", object, object.at("/metadata/name").asText(), object, field + ".object");
      }
      case "patch" -> {
        if (!change.path("patch").isContainerNode()) {
          throw ApiFailure.badRequest(field + ".patch: expected a merge patch or a JSON patch");
        }
        yield of("PATCH", change, change.path("name").asText(), change.path("patch"), field);
      }
      case "delete" ->
          of("DELETE", change, change.path("name").asText(), change.path("none"), field);
      default -> throw ApiFailure.badRequest(field + ".action: expected create, patch or delete");
    };
  }

  private static ProposedWrite of(
      String method, JsonNode type, String name, JsonNode body, String field) {
    String apiVersion = type.path("apiVersion").asText();
    Kind kind =
        Kinds.findByApiVersion(apiVersion, type.path("kind").asText())
            .filter(found -> found.namespaced() && !found.ofKubernetes())
            .orElseThrow(() ->
                ApiFailure.badRequest(
                    field + ": expected the apiVersion and kind of a namespaced Cluster API kind"));
    String version = apiVersion.substring(apiVersion.indexOf('/') + 1);
    // The owner judges the name of a new object, and reports it at its field.
    if (!method.equals("POST")) {
      checkName(name, field + ".name");
    }
    return new ProposedWrite(method, kind, version, name, body);
  }

  static void checkName(String name, String field) {
    if (!isName(name)) {
      throw ApiFailure.badRequest(field + ": expected the name of an object");
    }
  }

  static boolean isName(String text) {
    return NAME.matcher(text).matches();
  }

  boolean creates() {
    return method.equals("POST");
  }

  boolean deletes() {
    return method.equals("DELETE");
  }

  ApiCall toCall(String namespace, User user) {
    ApiPath path =
        new ApiPath(
            kind.group(),
            version,
            Optional.of(namespace),
            kind.plural(),
            creates() ? "" : name,
            "");
    ApiCall call = ApiCall.of(method, kind, path, user);
    if (deletes()) {
      return call;
    }
    String patchType = body.isArray() ? "application/json-patch+json" : ApiCall.MERGE_PATCH;
    return call.withBody(creates() ? ApiCall.JSON : patchType, body);
  }
}
