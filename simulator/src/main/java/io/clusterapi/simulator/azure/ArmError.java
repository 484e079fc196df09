package io.clusterapi.simulator.azure;

import java.util.Map;

/** A refusal in Resource Manager's terms. */
final class ArmError extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final int status;
  private final String code;
  private final String target;
  private final long retryAfterSeconds;

  ArmError(int status, String code, String message) {
    this(status, code, message, "", 0);
  }

  private ArmError(int status, String code, String message, String target, long retryAfterSeconds) {
    super(message, null, false, false);
    this.status = status;
    this.code = code;
    this.target = target;
    this.retryAfterSeconds = retryAfterSeconds;
  }

  int status() {
    return status;
  }

  String code() {
    return code;
  }

  /** What the refusal is about, for its details; empty when it has none. */
  String target() {
    return target;
  }

  Map<String, String> headers() {
    return retryAfterSeconds == 0
        ? Map.of()
        : Map.of("Retry-After", Long.toString(retryAfterSeconds));
  }

  /** As Microsoft.Compute refuses a call beyond one of its limits. */
  static ArmError throttled(String limit, long seconds) {
    return new ArmError(
        429, "OperationNotAllowed", "Too many requests have been received.", limit, seconds);
  }

  static ArmError unregistered(String service) {
    return new ArmError(
        409,
        "MissingSubscriptionRegistration",
        "The subscription is not registered to use namespace '%s'. See https://aka.ms/rps-not-found for how to register subscriptions."
            .formatted(service),
        service,
        0);
  }

  static ArmError invalid(String code, String message) {
    return new ArmError(400, code, message);
  }

  static ArmError notFound(ArmId id) {
    return new ArmError(
        404,
        "ResourceNotFound",
        "The Resource '%s/%s' under resource group '%s' was not found."
            .formatted(id.type(), String.join("/", id.names()), id.group()));
  }
}
