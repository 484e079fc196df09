package io.clusterapi.docker.engine;

import io.clusterapi.failure.PlainWords;
import io.clusterapi.loop.operation.Receipt;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.check.Diagnosis;
import io.clusterapi.provider.driver.CloudException;
import io.clusterapi.provider.driver.CloudFailure;
import io.clusterapi.provider.driver.CloudFailure.Category;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Translates an engine's failures into the terms that all providers share. */
public final class EngineFailures {
  private static final int LONGEST_MESSAGE = 500;

  private EngineFailures() {}

  /** A failure of this category. */
  public static CloudException of(Category category, String message) {
    return new CloudException(new CloudFailure(category, "", message, Optional.empty()), null);
  }

  static CloudException refused(String action, EngineHttp.Answer answer) {
    String said = message(answer.body());
    Category category = category(answer.status(), said.toLowerCase(Locale.ROOT));
    return new CloudException(
        new CloudFailure(
            category,
            "HTTP " + answer.status(),
            "The container engine could not %s: %s".formatted(action, said),
            category == Category.THROTTLED ? Optional.of(Duration.ofSeconds(1)) : Optional.empty()),
        new Receipt(answer.status(), Map.of()),
        null);
  }

  // Docker and Podman give the same refusal different codes, and Podman answers most with 500. So
  // the words count first.
  private static Category category(int status, String said) {
    if (said.contains("no space left")) {
      return Category.QUOTA;
    }
    if (said.contains("active endpoints")
        || said.contains("is being used")
        || said.contains("volume is in use")) {
      return Category.IN_USE;
    }
    if (said.contains("already in use") || said.contains("already exists")) {
      return Category.ALREADY_EXISTS;
    }
    return switch (status) {
      case 400 -> Category.INVALID;
      case 401, 403 -> said.contains("overlap") ? Category.NOT_YET : Category.UNAUTHORIZED;
      case 404 -> Category.NOT_FOUND;
      case 409 -> Category.NOT_YET;
      case 429 -> Category.THROTTLED;
      default -> Category.UNKNOWN_OUTCOME;
    };
  }

  private static String message(byte[] body) {
    String text = new String(body, StandardCharsets.UTF_8).strip();
    try {
      text = Mapper.json().readTree(body).path("message").asText(text);
    } catch (IOException _) {
      // A proxy before the engine answers with plain text.
    }
    return text.length() > LONGEST_MESSAGE ? text.substring(0, LONGEST_MESSAGE) + "..." : text;
  }

  static CloudException classify(String host, String action, Throwable failure) {
    if (failure instanceof CloudException known) {
      return known;
    }
    if (failure instanceof EngineHttp.NotConnected) {
      return CloudException.of(
          Category.UNAUTHORIZED,
          Diagnosis.of(
                  "No container engine answers at %s (%s)".formatted(host, PlainWords.of(failure)))
              .fix(
                  "start Docker or the Podman API service and give the provider's user access to it, or"
                      + " set capi.docker.host to another engine"));
    }
    return new CloudException(
        new CloudFailure(
            Category.UNKNOWN_OUTCOME,
            "",
            "The container engine did not answer the call to %s: %s"
                .formatted(action, PlainWords.of(failure)),
            Optional.empty()),
        failure);
  }
}
