package io.clusterapi.loop.runtime;

import io.clusterapi.loop.leadership.Leadership;
import io.quarkus.runtime.StartupEvent;
import io.vertx.core.Vertx;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;

/**
 * Returns unused heap to the system after a busy time. The serial collector shrinks the heap only
 * in a full collection, and an idle service allocates too little to cause one.
 */
@ApplicationScoped
class HeapTrimmer {
  private static final Duration PERIOD = Duration.ofSeconds(30);

  /** A period with more collections than this is busy, and a full collection would delay work. */
  private static final int IDLE_COLLECTIONS = 1;

  private static final double GROWTH = 1.25;

  private long collections;
  private long trimmedBytes;

  void start(@Observes StartupEvent event, Vertx vertx, Leadership leadership) {
    vertx.setPeriodic(PERIOD.toMillis(), _ -> trimIfIdle(leadership.isOverloaded()));
  }

  /**
   * A starved process allocates as little as an idle one, and its collection would take seconds.
   */
  private void trimIfIdle(boolean overloaded) {
    Runtime runtime = Runtime.getRuntime();
    if (!overloaded
        && isDue(countCollections() - collections, runtime.totalMemory(), trimmedBytes)) {
      System.gc();
      trimmedBytes = runtime.totalMemory();
    }
    collections = countCollections();
  }

  /** Whether the service was idle for a period, with a heap that has grown since the last trim. */
  static boolean isDue(long recentCollections, long heapBytes, long trimmedBytes) {
    return recentCollections <= IDLE_COLLECTIONS && heapBytes > trimmedBytes * GROWTH;
  }

  private static long countCollections() {
    return ManagementFactory.getGarbageCollectorMXBeans().stream()
        .mapToLong(GarbageCollectorMXBean::getCollectionCount)
        .sum();
  }
}
