package io.clusterapi.loop.database;

import io.vertx.core.VertxException;
import io.vertx.core.impl.NoStackTraceThrowable;
import io.vertx.pgclient.PgException;
import io.vertx.sqlclient.ClosedConnectionException;
import java.io.IOException;
import java.sql.SQLException;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.TimeoutException;

/** Tells the failures that end when the database is back from those that a retry cannot mend. */
public final class Outage {
  /** The server takes no writes: it is a standby, or was made read-only. */
  static final String READ_ONLY = "25006";

  /** The server's disk is full. */
  private static final String DISK_FULL = "53100";

  private static final String TOO_MANY_CONNECTIONS = "53300";
  private static final String LOCK_TIMEOUT = "55P03";

  private Outage() {}

  /**
   * Whether an outage caused a failure. The drivers have no common type for it: refused and closed
   * connections, timeouts and some answers of the server all mean the same.
   */
  public static boolean caused(Throwable failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof IOException
          || cause instanceof TimeoutException
          || cause instanceof ClosedConnectionException
          || driverHadNoConnection(cause)
          || (cause instanceof PgException answer && isState(answer.getSqlState()))
          || (cause instanceof SQLException answer && isState(answer.getSQLState()))) {
        return true;
      }
    }
    return false;
  }

  /** Class 08 is a failed connection, and 57P a server that starts or stops. */
  static boolean isState(String state) {
    return state != null
        && (state.startsWith("08")
            || state.startsWith("57P")
            || Set.of(READ_ONLY, DISK_FULL, TOO_MANY_CONNECTIONS, LOCK_TIMEOUT).contains(state));
  }

  /**
   * The driver uses one type for every statement that it cannot send, also for wrong parameters.
   * Only the message tells that the connection ended after the pool had handed it out.
   */
  private static boolean driverHadNoConnection(Throwable failure) {
    if (!(failure instanceof NoStackTraceThrowable || failure instanceof VertxException)) {
      return false;
    }
    String message = String.valueOf(failure.getMessage()).toLowerCase(Locale.ROOT);
    return message.contains("connection") || message.contains("timeout");
  }
}
