package io.clusterapi.cluster.check;

/** A rule cannot be applied to a cluster, or has exceeded a limit. Users see the message. */
final class UnusableRule extends RuntimeException {
  private static final long serialVersionUID = 1L;

  UnusableRule(String message) {
    super(message);
  }
}
