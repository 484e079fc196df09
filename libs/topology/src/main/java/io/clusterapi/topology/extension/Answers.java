package io.clusterapi.topology.extension;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.redaction.FieldRedaction;
import io.clusterapi.model.redaction.TextRedaction;
import io.clusterapi.model.runtime.ExtensionConfigStatus;
import io.clusterapi.model.runtime.ExtensionConfigStatus.Handler;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Reads the answers of extensions. Each method throws {@link ExtensionFailure} for a bad one. */
public final class Answers {
  public static final int DEFAULT_TIMEOUT_SECONDS = 10;
  private static final int MAX_TIMEOUT_SECONDS = 30;
  private static final int MAX_MESSAGE = 500;

  private Answers() {}

  public static void requireSuccess(JsonNode answer) {
    String status = answer.path("status").asText();
    if (status.equals("Failure")) {
      throw new ExtensionFailure("it returned Failure" + describeMessage(answer));
    }
    if (!status.equals("Success")) {
      throw new ExtensionFailure(
          "status: expected Success or Failure, found \"" + shorten(status) + '"');
    }
  }

  /** Removes the request's variables and settings from the answer's message, in place. */
  public static void redactMessage(JsonNode answer, JsonNode request) {
    String message = answer.path("message").asText("");
    if (!message.isEmpty() && answer instanceof ObjectNode object) {
      object.put("message", TextRedaction.redact(message, FieldRedaction.findSecrets(request)));
    }
  }

  /** The answer's message after a colon; empty if it has none. */
  public static String describeMessage(JsonNode answer) {
    String message = shorten(answer.path("message").asText(""));
    return message.isEmpty() ? "" : ": " + message;
  }

  /** Makes a text of an extension fit into a condition: one short line. */
  public static String shorten(String text) {
    StringBuilder line = new StringBuilder();
    text.codePoints()
        .limit(MAX_MESSAGE)
        .forEach(point -> line.appendCodePoint(Character.isISOControl(point) ? ' ' : point));
    return line.toString().strip();
  }

  /** The handlers of a discovery, with their defaults, for the status of the ExtensionConfig. */
  public static List<Handler> readHandlers(JsonNode answer, String extension) {
    JsonNode listed = answer.path("handlers");
    if (listed.size() > ExtensionConfigStatus.MAX_HANDLERS) {
      throw new ExtensionFailure(
          "handlers: expected at most %d, found %d"
              .formatted(ExtensionConfigStatus.MAX_HANDLERS, listed.size()));
    }
    Map<String, Handler> handlers = new LinkedHashMap<>();
    for (JsonNode entry : listed) {
      Handler handler = readHandler(entry, extension);
      if (handlers.put(handler.name, handler) != null) {
        throw new ExtensionFailure(
            "handlers: the name " + entry.path("name").asText() + " is used twice");
      }
    }
    return List.copyOf(handlers.values());
  }

  private static Handler readHandler(JsonNode entry, String extension) {
    String name = entry.path("name").asText();
    Handler handler = new Handler();
    handler.name = name + "." + extension;
    handler.requestHook = new ExtensionConfigStatus.RequestHook();
    handler.requestHook.apiVersion = entry.at("/requestHook/apiVersion").asText();
    handler.requestHook.hook = entry.at("/requestHook/hook").asText();
    int seconds = entry.path("timeoutSeconds").asInt();
    handler.timeoutSeconds = seconds == 0 ? DEFAULT_TIMEOUT_SECONDS : seconds;
    handler.failurePolicy = entry.path("failurePolicy").asText("Fail");
    require(
        name.matches("[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?"),
        name,
        "name",
        "at most 63 lower-case letters, digits and dashes");
    require(
        handler.requestHook.apiVersion.equals(Hook.API_VERSION),
        name,
        "requestHook.apiVersion",
        Hook.API_VERSION);
    require(
        handler.requestHook.hook.matches("[A-Za-z]{1,256}"),
        name,
        "requestHook.hook",
        "the name of a hook");
    require(
        seconds >= 0 && seconds <= MAX_TIMEOUT_SECONDS,
        name,
        "timeoutSeconds",
        "0 to " + MAX_TIMEOUT_SECONDS);
    require(
        Set.of("Fail", "Ignore").contains(handler.failurePolicy),
        name,
        "failurePolicy",
        "Fail or Ignore");
    return handler;
  }

  private static void require(boolean holds, String handler, String field, String wanted) {
    if (!holds) {
      throw new ExtensionFailure(
          "handlers[%s].%s: expected %s".formatted(shorten(handler), field, wanted));
    }
  }
}
