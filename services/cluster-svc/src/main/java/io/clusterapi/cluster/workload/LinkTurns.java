package io.clusterapi.cluster.workload;

import io.clusterapi.workload.api.Timers;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Opens the links of clusters at rest one after another, 40 in a second. Opening a thousand links
 * at once stopped all reconciliation for 50 s on 2 cores. A link does not wait for the answer of
 * the one before, so clusters behind a broken route delay no others.
 */
final class LinkTurns {
  private static final Duration PAUSE = Duration.ofMillis(25);

  private final Timers timers;
  private final Map<String, Runnable> waiting = new LinkedHashMap<>();
  private boolean ticking;

  LinkTurns(Timers timers) {
    this.timers = timers;
  }

  /**
   * @param opener must not block
   */
  synchronized void await(String link, Runnable opener) {
    waiting.put(link, opener);
    scheduleTurn();
  }

  /** Takes a link out of the queue. Returns whether it was still waiting. */
  synchronized boolean leave(String link) {
    return waiting.remove(link) != null;
  }

  synchronized int size() {
    return waiting.size();
  }

  private void scheduleTurn() {
    if (!ticking && !waiting.isEmpty()) {
      timers.after(PAUSE, this::openNext);
      ticking = true;
    }
  }

  private void openNext() {
    Runnable opener;
    synchronized (this) {
      ticking = false;
      if (waiting.isEmpty()) {
        return;
      }
      opener = waiting.remove(waiting.keySet().iterator().next());
      scheduleTurn();
    }
    opener.run();
  }
}
