package io.clusterapi.loop.operation;

import java.time.Duration;
import java.util.Optional;

/**
 * A try that failed, classified once.
 *
 * <p>The reason and message reach conditions and events, so they say what was wanted, what was
 * found and what to do, and never contain a secret.
 */
public final class OperationFailure extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** Whether trying again can help. */
  public enum Kind {
    /** Tried again with backoff and jitter, or after {@link #retryAfter}. */
    TRANSIENT,
    /** Not tried again; the planner decides. */
    TERMINAL
  }

  private String code = "";
  private final Kind kind;
  private final String reason;
  private final transient Optional<Duration> retryAfter;
  private final boolean throttled;
  private final String awaited;
  private String progress;

  private OperationFailure(
      Kind kind,
      String reason,
      String message,
      Optional<Duration> retryAfter,
      boolean throttled,
      Throwable cause) {
    this(kind, reason, message, retryAfter, throttled, cause, null);
  }

  private OperationFailure(
      Kind kind,
      String reason,
      String message,
      Optional<Duration> retryAfter,
      boolean throttled,
      Throwable cause,
      String awaited) {
    super(message, cause);
    this.awaited = awaited;
    this.kind = kind;
    this.reason = reason;
    this.retryAfter = retryAfter;
    this.throttled = throttled;
  }

  public static OperationFailure terminal(String reason, String message) {
    return new OperationFailure(Kind.TERMINAL, reason, message, Optional.empty(), false, null);
  }

  public static OperationFailure transientProblem(String reason, String message, Throwable cause) {
    return new OperationFailure(Kind.TRANSIENT, reason, message, Optional.empty(), false, cause);
  }

  /**
   * Nothing happened, since the other side takes no more for now or waits for somebody.
   *
   * @param retryAfter when it said to come back, null when it did not
   */
  public static OperationFailure throttled(String reason, String message, Duration retryAfter) {
    return new OperationFailure(
        Kind.TRANSIENT, reason, message, Optional.ofNullable(retryAfter), true, null);
  }

  /**
   * The same failure, whose pause ends when a Secret or an identity changes.
   *
   * @param source as {@code CredentialChanges} names it
   */
  public OperationFailure untilChangeOf(String source) {
    return copy(getMessage(), source);
  }

  /**
   * The same failure, with what the operation has achieved so far. The planner gets it as the
   * operation's result, and must store what it needs.
   *
   * @param json no secrets
   */
  public OperationFailure withProgress(String json) {
    OperationFailure next = copy(getMessage(), awaited);
    next.progress = json;
    return next;
  }

  /** The same failure, with further sentences in its message. */
  public OperationFailure explainedBy(String sentences) {
    return copy(getMessage() + ". " + sentences, awaited);
  }

  private OperationFailure copy(String message, String source) {
    OperationFailure next =
        new OperationFailure(kind, reason, message, retryAfter, throttled, getCause(), source);
    next.progress = progress;
    next.code = code;
    return next;
  }

  /** What {@link #withProgress} has added to a failure. */
  public static Optional<String> findProgress(Throwable failure) {
    return failure instanceof OperationFailure known
        ? Optional.ofNullable(known.progress)
        : Optional.empty();
  }

  /** The source whose change a failure, or one of its causes, waits for. */
  public static Optional<String> findAwaited(Throwable failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof OperationFailure known && known.awaited != null) {
        return Optional.of(known.awaited);
      }
    }
    return Optional.empty();
  }

  public Kind kind() {
    return kind;
  }

  public String reason() {
    return reason;
  }

  /** Sets the code that the failed system gave, such as a cloud's error code. */
  public OperationFailure withCode(String given) {
    code = given;
    return this;
  }

  /** Empty if the failed system gave none. */
  public String code() {
    return code;
  }

  public Optional<Duration> retryAfter() {
    return retryAfter;
  }

  /** Whether the other side did not even try. */
  public boolean isThrottled() {
    return throttled;
  }
}
