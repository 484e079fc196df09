package io.clusterapi.loop.database;

import io.clusterapi.postgres.SqlStates;
import io.vertx.core.VertxException;
import io.vertx.core.impl.NoStackTraceThrowable;
import io.vertx.pgclient.PgException;
import io.vertx.sqlclient.ClosedConnectionException;
import java.io.IOException;
import java.sql.SQLException;
import java.util.Locale;
import java.util.concurrent.TimeoutException;

/** Tells the failures that end when the database is back from those that a retry cannot mend. */
public final class Outage {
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
          || (cause instanceof PgException answer && SqlStates.isOutage(answer.getSqlState()))
          || (cause instanceof SQLException answer && SqlStates.isOutage(answer.getSQLState()))) {
        return true;
      }
    }
    return false;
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
