package io.clusterapi.simulator.http;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.management.NotificationEmitter;

/** Tells when a collection leaves the heap's room for lasting objects nearly full. */
public final class HeapShortage {
  private static final double FULL = 0.9;

  private HeapShortage() {}

  /** What is wrong and what to do; empty while the heap has room. */
  static Optional<String> find() {
    return lastingPools().flatMap(pool -> judge(pool.getCollectionUsage()).stream()).findFirst();
  }

  static Optional<String> judge(MemoryUsage collected) {
    if (collected.getMax() <= 0 || collected.getUsed() < FULL * collected.getMax()) {
      return Optional.empty();
    }
    return Optional.of(
        ("The simulator is short of heap: its objects take %d of %d MB after a collection. Give it"
                + " more with capi.local.heap, or delete clusters.")
            .formatted(collected.getUsed() >> 20, collected.getMax() >> 20));
  }

  /** Has the JVM report each time that the heap becomes short. */
  public static void reportTo(Consumer<String> log) {
    lastingPools()
        .forEach(
            pool -> pool.setCollectionUsageThreshold((long) (FULL * pool.getUsage().getMax())));
    ((NotificationEmitter) ManagementFactory.getMemoryMXBean())
        .addNotificationListener((_, _) -> find().ifPresent(log), null, null);
  }

  // The pools of new objects have no threshold of usage, since they fill all the time.
  private static Stream<MemoryPoolMXBean> lastingPools() {
    return ManagementFactory.getMemoryPoolMXBeans().stream()
        .filter(pool -> pool.getType() == MemoryType.HEAP && pool.isUsageThresholdSupported())
        .filter(pool -> pool.isCollectionUsageThresholdSupported() && pool.getUsage().getMax() > 0);
  }
}
