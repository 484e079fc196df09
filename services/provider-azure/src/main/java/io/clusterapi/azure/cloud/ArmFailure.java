package io.clusterapi.azure.cloud;

import io.clusterapi.loop.operation.Receipt;
import java.time.Duration;
import java.util.Optional;

/** An error answer of Azure. */
final class ArmFailure extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final transient Receipt receipt;
  private final String code;
  private final String target;
  private final transient Optional<Duration> retryAfter;

  /**
   * @param target the subject of the error according to its details; empty when they name none
   */
  ArmFailure(
      Receipt receipt, String code, String message, String target, Optional<Duration> retryAfter) {
    super(message, null, false, false);
    this.receipt = receipt;
    this.code = code;
    this.target = target;
    this.retryAfter = retryAfter;
  }

  int status() {
    return receipt.status();
  }

  Receipt receipt() {
    return receipt;
  }

  String code() {
    return code;
  }

  String target() {
    return target;
  }

  Optional<Duration> retryAfter() {
    return retryAfter;
  }
}
