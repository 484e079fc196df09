package io.clusterapi.controlplane.storage;

import io.clusterapi.loop.operation.FailedCall;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** A server's refusal of one request. Its message stays the same while the failure lasts. */
public final class S3Refusal extends IOException {
  private static final long serialVersionUID = 1L;

  private final transient FailedCall call;

  S3Refusal(FailedCall call) {
    super(call.message());
    this.call = call;
  }

  /** The refused call behind a failure, if there is one. */
  public static Optional<FailedCall> behind(Throwable failure) {
    return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
        .filter(S3Refusal.class::isInstance)
        .map(refusal -> ((S3Refusal) refusal).call)
        .findFirst();
  }
}
