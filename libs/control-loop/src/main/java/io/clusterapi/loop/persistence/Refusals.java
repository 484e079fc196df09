package io.clusterapi.loop.persistence;

import io.clusterapi.loop.leadership.Leadership;
import io.vertx.pgclient.PgException;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.Set;

/**
 * Tells statements that the database refuses because of their content from those that fail
 * temporarily.
 */
public final class Refusals {
  /**
   * An object no longer had the revision that a plan was made from. {@code commit_transition}
   * raises it.
   */
  static final String CONFLICT = "CA409";

  /** A client writes to a namespace that moves. {@code commit_as_replica} raises it. */
  static final String MOVING = "CA423";

  private static final String UNIQUE_VIOLATION = "23505";

  /** The server starts or stops, has too many sessions, or refuses the login. */
  private static final Set<String> NO_SESSION = Set.of("57P03", "53300", "28000", "28P01");

  private Refusals() {}

  /** The failure of a transition as its caller knows it. */
  static Throwable translate(Transition transition, Throwable failure) {
    if (failure instanceof PgException pg) {
      if (CONFLICT.equals(pg.getSqlState())) {
        return new ResourceStore.Conflict(
            "the object has been modified; read it again and apply your change to the latest"
                + " version");
      }
      if (MOVING.equals(pg.getSqlState())) {
        return new Fence.Moving(transition.resources().getFirst().namespace(), "a move");
      }
      if (UNIQUE_VIOLATION.equals(pg.getSqlState())) {
        if ("inbox_pkey".equals(pg.getConstraint())) {
          return new Commits.AlreadyTaken();
        }
        return transition.resources().stream()
            .filter(write -> write.change() == ResourceChange.Type.ADDED)
            .findFirst()
            .<Throwable>map(write ->
                new ResourceStore.AlreadyExists(
                    write.kind().kind(), write.namespace(), write.name()))
            .orElse(failure);
      }
    }
    return failure;
  }

  /** Whether a failed statement certainly had no effect: it never left, or the server undid it. */
  static boolean storedNothing(Throwable failure) {
    if (failure instanceof PgException pg) {
      String state = String.valueOf(pg.getSqlState());
      // A session may end after its commit. A pooler reports a lost server with class 08.
      return isRefused(pg)
          || NO_SESSION.contains(state)
          || ("ERROR".equals(pg.getSeverity()) && !state.startsWith("08"));
    }
    return failure instanceof ConnectException
        || failure instanceof UnknownHostException
        || failure instanceof Leadership.Superseded;
  }

  /** UIDs of the objects that had changed, for a conflict; empty for other failures. */
  static Set<String> stale(Throwable failure) {
    return failure instanceof PgException pg
            && CONFLICT.equals(pg.getSqlState())
            && pg.getDetail() != null
        ? Set.copyOf(Arrays.asList(pg.getDetail().split(" ")))
        : Set.of();
  }

  /**
   * Whether the same statement would be refused again: data that cannot be stored (class 22, such
   * as U+0000 in a name), broken constraints (23), what exceeds a limit (54, such as a name of 20
   * KB in an index), or a conflict of ours.
   */
  public static boolean isRefused(Throwable failure) {
    if (!(failure instanceof PgException pg) || pg.getSqlState() == null) {
      return false;
    }
    String state = pg.getSqlState();
    return state.equals(CONFLICT)
        || state.equals(MOVING)
        || state.startsWith("22")
        || state.startsWith("23")
        || state.startsWith("54");
  }
}
