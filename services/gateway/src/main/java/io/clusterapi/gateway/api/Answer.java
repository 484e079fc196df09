package io.clusterapi.gateway.api;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.http.protocol.ApiFailure;
import io.clusterapi.model.Mapper;
import java.io.IOException;
import java.util.List;

/**
 * The answer of a Kubernetes-style API.
 *
 * @param body an object, a list or a {@code metav1.Status}
 * @param warnings texts for Warning headers
 */
public record Answer(int code, ObjectNode body, List<String> warnings) {
  public Answer(int code, ObjectNode body) {
    this(code, body, List.of());
  }

  public static Answer of(ApiFailure failure) {
    return new Answer(failure.code(), failure.status());
  }

  /** Parses a body. The body is empty unless it is a JSON object: a proxy may answer any text. */
  public static Answer parse(int code, byte[] body, List<String> warnings) {
    try {
      if (body != null && Mapper.json().readTree(body) instanceof ObjectNode object) {
        return new Answer(code, object, warnings);
      }
    } catch (IOException _) {
      // Not logged: the parser's message quotes its input, which may be a Secret.
    }
    return new Answer(code, Mapper.json().createObjectNode(), warnings);
  }

  public boolean ok() {
    return code < 300;
  }

  /** The reason for a refusal. */
  public String message() {
    return body.path("message").asText("the server answered with HTTP status " + code);
  }
}
