package io.clusterapi.provider.driver;

import io.clusterapi.loop.credential.Logins;
import io.clusterapi.loop.operation.OperationFailure;
import io.clusterapi.model.check.Diagnosis;
import io.clusterapi.provider.part.PartGraph;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A cloud's refusal, in terms that all clouds share. A provider translates its errors once; the
 * category decides what follows.
 *
 * @param category what it means
 * @param code the cloud's own code, for people who look it up
 * @param diagnosis what was expected, what was found and what to do; no secrets
 * @param retryAfter when the cloud said to try again
 */
public record CloudFailure(
    Category category, String code, Diagnosis diagnosis, Optional<Duration> retryAfter) {

  /**
   * Words that differ in each answer: of Entra ID, of Azure's storage and services, of an AWS
   * service that quotes another, and EC2's encoded explanation of a missing right.
   */
  private static final Pattern OF_ONE_CALL =
      Pattern.compile(
          "(?i)[,;]?\\s?\\s?\\b(?:(?:trace|correlation|(?:extended )?request|activity|(?:the )?tracking) ?id(?::| is) ?'?[\\w+/=-]{16,}+'?\\.?"
              + "|time(?:stamp)?: ?\\d{4}-[\\d:. T-]{14,30}Z"
              + "|encoded authorization failure message: \\S++)");

  /** A failure without a known field or fix, such as one in the cloud's own words. */
  public CloudFailure(
      Category category, String code, String message, Optional<Duration> retryAfter) {
    this(category, code, Diagnosis.of(message), retryAfter);
  }

  public String message() {
    return diagnosis.message();
  }

  /** A message that stays the same while the failure lasts. Conditions must not flap. */
  public static String withoutRequestIds(String message) {
    return OF_ONE_CALL.matcher(message).replaceAll("");
  }

  /** Classes of failures. */
  public enum Category {
    /** The cloud does not know the resource: it is deleted, or too new to be listed. */
    NOT_FOUND,
    /** The resource existed and has ended (terminated, deleted). */
    ENDED,
    /** A resource with this name or address range already exists. */
    ALREADY_EXISTS,
    /** An earlier call with this idempotency token had other values, and created a resource. */
    TOKEN_USED,
    /** Something else still uses it. */
    IN_USE,
    /** Too many calls: nothing happened. */
    THROTTLED,
    /** A limit of the account: nothing happened. */
    QUOTA,
    /** The cloud has no capacity at the moment: nothing happened. */
    NO_CAPACITY,
    /** Missing, expired or insufficient credentials: nothing happened. */
    UNAUTHORIZED,
    /** The cloud refuses the credentials themselves, which now pause: nothing happened. */
    CREDENTIALS_REFUSED,
    /** The request is invalid: nothing happened, and trying again does not help. */
    INVALID,
    /** The state of something it depends on does not allow it yet: nothing happened. */
    NOT_YET,
    /** The answer was lost or is an internal error: it may have happened. */
    UNKNOWN_OUTCOME
  }

  /** How a failed attempt to create something ends. */
  public OperationFailure asFailure() {
    return classify().withCode(code);
  }

  private OperationFailure classify() {
    return switch (category) {
      case INVALID, ENDED -> OperationFailure.terminal(reason(), text());
      case THROTTLED, QUOTA, NO_CAPACITY, UNAUTHORIZED, CREDENTIALS_REFUSED ->
          OperationFailure.throttled(reason(), text(), retryAfter.orElse(pause()));
      default ->
          category == Category.UNKNOWN_OUTCOME && retryAfter.isPresent()
              ? OperationFailure.throttled(reason(), text(), retryAfter.get())
              : OperationFailure.transientProblem(reason(), text(), null);
    };
  }

  /** A provider never gives up a deletion, whatever the cloud answers. */
  public OperationFailure asRemovalFailure() {
    return category == Category.INVALID
        ? OperationFailure.throttled(reason(), text(), Duration.ofSeconds(30))
        : asFailure();
  }

  /** The reason for conditions and events. */
  public String reason() {
    return switch (category) {
      case NOT_FOUND -> "NotFound";
      case ENDED -> PartGraph.VANISHED;
      case ALREADY_EXISTS -> "AlreadyExists";
      case IN_USE -> "DependencyViolation";
      case THROTTLED -> "Throttled";
      case QUOTA -> "QuotaExceeded";
      case NO_CAPACITY -> "InsufficientCapacity";
      case UNAUTHORIZED -> "Unauthorized";
      case CREDENTIALS_REFUSED -> Logins.REFUSED;
      case INVALID -> "InvalidRequest";
      case NOT_YET -> "NotYetPossible";
      case UNKNOWN_OUTCOME, TOKEN_USED -> PartGraph.OUTCOME_UNKNOWN;
    };
  }

  // A quota or credentials need a person. The runtime's backoff starts with milliseconds and would
  // only use up the account's rate limit.
  private Duration pause() {
    return switch (category) {
      case QUOTA, NO_CAPACITY -> Duration.ofSeconds(20);
      case UNAUTHORIZED -> Duration.ofSeconds(10);
      default -> null;
    };
  }

  private String text() {
    String steady = withoutRequestIds(message());
    return code.isEmpty() ? steady : steady + " (" + code + ")";
  }
}
