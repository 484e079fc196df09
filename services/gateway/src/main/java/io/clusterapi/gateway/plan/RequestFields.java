package io.clusterapi.gateway.plan;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.http.protocol.ApiFailure;
import java.util.Set;
import java.util.TreeSet;

/** Checks the body of a request that is no stored object. Each method throws a 400. */
final class RequestFields {
  private RequestFields() {}

  static void requireKnown(JsonNode body, Set<String> fields) {
    String known = String.join(", ", new TreeSet<>(fields));
    require(body.isObject(), "the body", "an object with the fields " + known);
    body.forEachEntry((name, _) ->
        require(
            fields.contains(name),
            name.substring(0, Math.min(name.length(), 100)),
            "one of the fields " + known));
  }

  static void require(boolean valid, String field, String expected) {
    if (!valid) {
      throw ApiFailure.badRequest(field + ": expected " + expected);
    }
  }
}
