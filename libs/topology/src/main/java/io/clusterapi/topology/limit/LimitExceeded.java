package io.clusterapi.topology.limit;

/** A template or rule needs more than its {@link Budget} allows. The message names the limit. */
public final class LimitExceeded extends RuntimeException {
  private static final long serialVersionUID = 1L;

  LimitExceeded(String problem) {
    super(problem);
  }
}
