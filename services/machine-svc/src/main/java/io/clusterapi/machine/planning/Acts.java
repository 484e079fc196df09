package io.clusterapi.machine.planning;

import io.clusterapi.events.Act;
import io.clusterapi.planning.Reason;

/** Makes the reason that a command carries. */
final class Acts {
  private Acts() {}

  static Act of(Reason reason, String message) {
    return Act.newBuilder().setReason(reason.name()).setMessage(message).build();
  }
}
