package io.clusterapi.clusterctl;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.fabric8.kubernetes.api.model.Status;
import java.util.ArrayList;
import java.util.List;

/** The management API refused a request. */
public final class ApiFailure extends Failure {
  private static final long serialVersionUID = 1L;

  private final int code;
  private final String reason;

  ApiFailure(int code, String reason, String what, String next) {
    super(what, next);
    this.code = code;
    this.reason = reason;
  }

  /** HTTP status, for example 404. */
  public int code() {
    return code;
  }

  /**
   * Kubernetes' reason, for example {@code NotFound} or {@code AlreadyExists}; empty when the
   * answer had none.
   */
  public String reason() {
    return reason;
  }

  /**
   * @param subject the action, for example {@code apply Cluster default/demo}
   */
  static ApiFailure of(Status answer, String subject) {
    int code = answer.getCode();
    // fabric8 makes up a Status with this mark when the answer has none.
    JsonNode status =
        answer.getAdditionalProperties().containsKey("CLIENT_STATUS_FLAG")
            ? MissingNode.getInstance()
            : Connection.JSON.valueToTree(answer);
    String reason = status.path("reason").asText("");
    String message = status.path("message").asText("");
    List<String> causes = new ArrayList<>();
    for (JsonNode cause : status.path("details").path("causes")) {
      String field = cause.path("field").asText("");
      String line =
          field.isEmpty()
              ? cause.path("message").asText()
              : field + ": " + cause.path("message").asText();
      if (!message.contains(cause.path("message").asText("\u0000"))) {
        causes.add(line);
      }
    }
    StringBuilder what = new StringBuilder("could not ").append(subject).append(": ");
    what.append(message.isEmpty() ? "the management API returned HTTP " + code : message);
    causes.forEach(cause -> what.append("\n  ").append(cause));
    return new ApiFailure(code, reason, what.toString(), next(code, reason, message));
  }

  private static String next(int code, String reason, String message) {
    return switch (code) {
      case 401 ->
          "The kubeconfig's credentials were rejected: use another kubeconfig with --kubeconfig.";
      // Other refusals, such as that of a protected Cluster, name their own remedy.
      case 403 ->
          message.isEmpty() || message.contains("User \"")
              ? "The kubeconfig's user does not have permission for this request: use a kubeconfig with"
                  + " more permissions."
              : "";
      case 404 -> "";
      case 409 ->
          "AlreadyExists".equals(reason)
              ? ""
              : "Someone else changed the object at the same time: run the command again.";
      case 413 ->
          "The request is too large: split the manifest into smaller files, and send them one at a time.";
      case 400, 415, 422 -> "Correct the manifest and run the command again.";
      case 504 ->
          "The request timed out, but the change may still have been applied: check the object"
              + " before you repeat the command.";
      case 429, 502, 503 ->
          "The management API is busy or still starting: try again in a few seconds.";
      default ->
          code >= 500
              ? "Check the log of the management plane service that handles this kind of object."
              : "";
    };
  }
}
