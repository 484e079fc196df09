package io.clusterapi.postgres;

import java.util.Set;

/** The error codes by which PostgreSQL reports an outage. */
public final class SqlStates {
  /** The server takes no writes: it is a standby, or was made read-only. */
  public static final String READ_ONLY = "25006";

  /** The server's disk is full. */
  private static final String DISK_FULL = "53100";

  private static final String TOO_MANY_CONNECTIONS = "53300";
  private static final String LOCK_TIMEOUT = "55P03";

  private SqlStates() {}

  /** Class 08 is a failed connection, and 57P a server that starts or stops. */
  public static boolean isOutage(String state) {
    return state != null
        && (state.startsWith("08")
            || state.startsWith("57P")
            || Set.of(READ_ONLY, DISK_FULL, TOO_MANY_CONNECTIONS, LOCK_TIMEOUT).contains(state));
  }
}
