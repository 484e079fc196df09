package io.clusterapi.loop.operation;

import io.smallrye.mutiny.Context;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * The failed calls of one try. It travels in the context of the try's subscription, so a client
 * notes a call without knowing the cluster, whatever its caller then makes of the failure.
 */
public final class CallNotes {
  private static final String KEY = CallNotes.class.getName();
  private static final int MOST = 20;

  private final Deque<FailedCall> calls = new ArrayDeque<>();
  private FailedCall expected;

  /** The notes of a subscription. Nobody reads those of a subscription that is no try. */
  public static CallNotes in(Context context) {
    return context.getOrElse(KEY, CallNotes::new);
  }

  /** The context to subscribe with. */
  public Context context() {
    return Context.of(KEY, this);
  }

  public synchronized void note(FailedCall call) {
    if (calls.size() == MOST) {
      calls.removeFirst();
    }
    calls.add(call);
  }

  /** Notes an answer that callers ask for, such as "not found" before they create something. */
  public synchronized void noteExpected(FailedCall call) {
    expected = call;
  }

  /** An expected answer counts only if nothing else explains why the try failed. */
  public synchronized List<FailedCall> calls(boolean tryFailed) {
    return calls.isEmpty() && tryFailed && expected != null
        ? List.of(expected)
        : List.copyOf(calls);
  }
}
