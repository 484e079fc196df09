package io.clusterapi.http.protocol;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Mapper;
import io.clusterapi.text.ControlCharacters;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Writes answers and failures. */
public final class ResponseWriter {
  /** Writing more entries than this takes over 10 ms: too long for an event loop. */
  /** Adds a warning, which kubectl prints. */
  public static void warn(HttpServerResponse response, String warning) {
    response.headers().add("Warning", "299 - " + quoted(warning));
  }

  private static final int LARGE = 200;

  private ResponseWriter() {}

  /** Writes an answer in JSON or YAML, with its warnings. */
  public static void write(
      Vertx vertx,
      HttpServerResponse response,
      Representation representation,
      int code,
      ObjectNode body,
      List<String> warnings) {
    if (response.ended() || response.closed()) {
      return;
    }
    for (String warning : warnings) {
      warn(response, warning);
    }
    response.setStatusCode(code);
    response.putHeader("Cache-Control", "no-cache, private");
    response.putHeader("Content-Type", representation.contentType());
    if (entries(body) <= LARGE) {
      response.end(encode(body, representation));
      return;
    }
    vertx
        .executeBlocking(() -> encode(body, representation), false)
        .onSuccess(buffer -> {
          if (!response.closed()) {
            response.end(buffer);
          }
        })
        .onFailure(_ -> response.reset());
  }

  /** Writes an answer that is JSON text already. */
  public static void writeText(HttpServerResponse response, int code, Buffer json) {
    if (response.ended() || response.closed()) {
      return;
    }
    response.setStatusCode(code);
    response.putHeader("Cache-Control", "no-cache, private");
    response.putHeader("Content-Type", Representation.JSON.contentType());
    response.end(json);
  }

  /** Writes a {@code metav1.Status}. */
  public static void failure(
      HttpServerResponse response, Representation representation, ApiFailure failure) {
    if (response.ended() || response.closed()) {
      return;
    }
    if (response.headWritten()) {
      response.reset();
      return;
    }
    if (failure.retryAfter() > 0) {
      response.putHeader("Retry-After", Integer.toString(failure.retryAfter()));
    }
    response.setChunked(false);
    response.setStatusCode(failure.code());
    response.putHeader("Cache-Control", "no-cache, private");
    response.putHeader("Content-Type", representation.contentType());
    response.end(encode(escapeMessages(failure.status()), representation));
  }

  /** kubectl prints these texts of a Status as they are, and they may quote the request. */
  static ObjectNode escapeMessages(ObjectNode status) {
    ObjectNode shown = status.deepCopy();
    escape(shown, "message");
    escape(shown.path("details"), "name");
    for (JsonNode cause : shown.at("/details/causes")) {
      escape(cause, "message");
      escape(cause, "field");
    }
    return shown;
  }

  private static void escape(JsonNode parent, String field) {
    if (parent instanceof ObjectNode object && object.path(field).isTextual()) {
      object.put(field, ControlCharacters.escapeInLines(object.path(field).asText()));
    }
  }

  private static int entries(JsonNode body) {
    return Math.max(body.path("items").size(), body.path("rows").size());
  }

  private static Buffer encode(JsonNode body, Representation representation) {
    return representation.yaml()
        ? Buffer.buffer(Mapper.toYaml(body).getBytes(StandardCharsets.UTF_8))
        : Buffer.buffer(Mapper.toBytes(body));
  }

  /** A quoted string of RFC 7234: no line breaks, no control characters, ASCII. */
  private static String quoted(String text) {
    StringBuilder quoted = new StringBuilder("\"");
    ControlCharacters.escape(text)
        .chars()
        .limit(512)
        .forEach(c -> {
          if (c == '"' || c == '\\') {
            quoted.append('\\');
          }
          quoted.append(c > 0x7e ? '?' : (char) c);
        });
    return quoted.append('"').toString();
  }
}
