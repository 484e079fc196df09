package io.clusterapi.workload.coredns;

/** CoreDNS cannot be upgraded. The message gives the user's remedy. */
public final class CorefileException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  CorefileException(String message) {
    super(message);
  }
}
