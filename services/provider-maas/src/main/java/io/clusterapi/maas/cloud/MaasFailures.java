package io.clusterapi.maas.cloud;

import io.clusterapi.failure.PlainWords;
import io.clusterapi.loop.operation.Receipt;
import io.clusterapi.model.check.Diagnosis;
import io.clusterapi.provider.driver.CloudException;
import io.clusterapi.provider.driver.CloudFailure;
import io.clusterapi.provider.driver.CloudFailure.Category;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Classifies the errors of MAAS. */
final class MaasFailures {
  private static final int LONGEST = 300;
  private static final Pattern WRONG_KEY =
      Pattern.compile("Invalid (consumer|access token|signature|API key)");

  private static final Pattern UNKNOWN_NAME =
      Pattern.compile("No such (?:tag|zone|pool)(?:\\(s\\))?: [^\"]{1,200}?(?=\\.(\"| ))");
  private static final Pattern NO_MACHINE = Pattern.compile("(?i)no available machine");
  private static final Pattern NO_ADDRESS =
      Pattern.compile("No more IPs available|due to address exhaustion");

  private MaasFailures() {}

  /** The failure of a call named {@code action} that got no answer. */
  static CloudException of(String action, Throwable thrown) {
    Throwable failure =
        thrown instanceof CompletionException && thrown.getCause() != null
            ? thrown.getCause()
            : thrown;
    if (failure instanceof CloudException known) {
      return known;
    }
    return new CloudException(
        new CloudFailure(
            Category.UNKNOWN_OUTCOME,
            "",
            Diagnosis.of(
                    "%s got no answer from MAAS%s"
                        .formatted(action, PlainWords.inBrackets(failure)))
                .meanwhile(
                    "the provider checks whether the call took effect before it tries again"),
            Optional.empty()),
        failure);
  }

  /** The failure MAAS answered with. */
  static CloudException answered(
      String action, int status, UnaryOperator<String> headers, String body) {
    return new CloudException(
        new CloudFailure(
            category(status, body),
            "HTTP " + status,
            explain(status, body).within(action),
            seconds(headers.apply("Retry-After"))),
        Receipt.of(status, headers, "MAAS-trace-id"),
        null);
  }

  /**
   * Why MAAS refused the key itself. It also answers 401 to a wrong clock and a repeated nonce. Its
   * own words may quote a part of the key.
   */
  static Optional<String> findRefusal(Throwable failure) {
    return failure instanceof CloudException cloud
            && cloud.failure().code().equals("HTTP 401")
            && WRONG_KEY.matcher(cloud.getMessage()).find()
        ? Optional.of("HTTP 401: unknown API key")
        : Optional.empty();
  }

  /** MAAS has no error codes beyond HTTP's, so the words decide where a status is ambiguous. */
  static Category category(int status, String body) {
    // A tag, zone or pool that does not exist yet has no machine, but it may still get one.
    if ((status == 400 && UNKNOWN_NAME.matcher(body).find())
        || (status == 409 && NO_MACHINE.matcher(body).find())
        || (status == 503 && NO_ADDRESS.matcher(body).find())) {
      return Category.NO_CAPACITY;
    }
    return switch (status) {
      // Somebody may still upload the image.
      case 400 ->
          body.contains("is not a valid distro_series")
                  || body.contains("Architecture not recognised")
              ? Category.NOT_YET
              : Category.INVALID;
      case 401, 403 -> Category.UNAUTHORIZED;
      case 404, 410 -> Category.NOT_FOUND;
      case 409 -> Category.NOT_YET;
      case 429 -> Category.THROTTLED;
      default -> status >= 500 ? Category.UNKNOWN_OUTCOME : Category.INVALID;
    };
  }

  static boolean isUnknownOperation(Throwable failure) {
    return CloudException.is(failure, Category.INVALID)
        && failure.getMessage().contains("Unrecognised signature");
  }

  /** MAAS' words for a tag, zone or pool that it does not have, if the text contains them. */
  static Optional<String> findUnknownName(String text) {
    return UNKNOWN_NAME.matcher(text).results().map(MatchResult::group).findFirst();
  }

  private static Diagnosis explain(int status, String body) {
    if (NO_MACHINE.matcher(body).find()) {
      // The rest repeats the whole request.
      return Diagnosis.of("No available machine matches the constraints")
          .fix("release or commission a matching machine in MAAS");
    }
    if (NO_ADDRESS.matcher(body).find()) {
      return Diagnosis.of(said(body) + " Free some addresses in MAAS, or enlarge the subnet");
    }
    if (status == 401 && body.contains("Expired timestamp")) {
      return Diagnosis.of("the provider's clock is more than five minutes behind that of MAAS")
          .fix("correct the clocks");
    }
    if (status == 403 && body.isBlank()) {
      return Diagnosis.of(
          "MAAS denied the request. The machine may be locked, or belong to another user");
    }
    return findUnknownName(body)
        .map(unknown ->
            Diagnosis.of(unknown).fix("Correct the name, or create the missing resource in MAAS"))
        .orElseGet(() -> Diagnosis.of(said(body)));
  }

  private static String said(String body) {
    String text = body.strip();
    if (text.startsWith("<")) {
      return "the response is an HTML page: check that capi.maas.endpoint is the address of MAAS itself";
    }
    return text.length() <= LONGEST ? text : text.substring(0, LONGEST) + "...";
  }

  private static Optional<Duration> seconds(String header) {
    try {
      return header == null
          ? Optional.empty()
          : Optional.of(Duration.ofSeconds(Long.parseLong(header.trim())));
    } catch (NumberFormatException _) {
      return Optional.empty();
    }
  }

  static CloudException exception(Category category, String code, String message) {
    return new CloudException(new CloudFailure(category, code, message, Optional.empty()), null);
  }
}
