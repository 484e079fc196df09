package io.clusterapi.failure;

import com.sun.management.GarbageCollectionNotificationInfo;
import com.sun.management.GcInfo;
import java.lang.System.Logger.Level;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import javax.management.ListenerNotFoundException;
import javax.management.Notification;
import javax.management.NotificationEmitter;
import javax.management.NotificationListener;
import javax.management.openmbean.CompositeData;

/**
 * Tells of a {@link HeapShortage} of this JVM, which notifies it of each collection.
 *
 * <p>The process stays ready and live. It may be the only replica, and after a restart it would
 * load the same objects again.
 */
public final class HeapWatch implements HealthIndicator, AutoCloseable {
  private static final System.Logger LOG = System.getLogger(HeapWatch.class.getName());

  private static final Duration LOOK_AGAIN = Duration.ofMinutes(1);

  /** The collections that this class asks for take at most a hundredth of the time. */
  private static final int PAUSES_BETWEEN_LOOKS = 100;

  private final String process;
  private final List<String> pools;
  private final HeapShortage shortage;
  private final List<NotificationEmitter> collectors =
      ManagementFactory.getGarbageCollectorMXBeans().stream()
          .filter(NotificationEmitter.class::isInstance)
          .map(NotificationEmitter.class::cast)
          .toList();
  private final NotificationListener listener = (notification, _) -> hear(notification);
  private final AtomicLong fullCollections = new AtomicLong();

  private HeapWatch(String process, String setting) {
    List<MemoryPoolMXBean> heap =
        ManagementFactory.getMemoryPoolMXBeans().stream()
            .filter(pool -> pool.getType() == MemoryType.HEAP)
            .toList();
    // Of a collector's pools, only that of the old objects has a threshold.
    long room =
        heap.stream()
            .filter(MemoryPoolMXBean::isUsageThresholdSupported)
            .mapToLong(pool -> pool.getUsage().getMax())
            .filter(most -> most > 0)
            .max()
            .orElse(Runtime.getRuntime().maxMemory());
    this.process = process;
    this.pools = heap.stream().map(MemoryPoolMXBean::getName).toList();
    this.shortage = new HeapShortage(process, setting, room);
  }

  /**
   * @param process its name, which begins the message
   * @param setting what gives it more heap; it follows the word "Raise"
   */
  public static HeapWatch start(String process, String setting) {
    HeapWatch watch = new HeapWatch(process, setting);
    watch.collectors.forEach(each -> each.addNotificationListener(watch.listener, null, null));
    return watch;
  }

  @Override
  public Optional<Trouble> trouble() {
    return shortage.find().map(text -> new Trouble("heap", text));
  }

  @Override
  public void close() {
    fullCollections.incrementAndGet();
    for (NotificationEmitter collector : collectors) {
      try {
        collector.removeNotificationListener(listener);
      } catch (ListenerNotFoundException _) {
        // It was closed before.
      }
    }
  }

  private void hear(Notification notification) {
    if (!GarbageCollectionNotificationInfo.GARBAGE_COLLECTION_NOTIFICATION.equals(
        notification.getType())) {
      return;
    }
    var heard = GarbageCollectionNotificationInfo.from((CompositeData) notification.getUserData());
    GcInfo info = heard.getGcInfo();
    var after = info.getMemoryUsageAfterGc();
    long used =
        pools.stream()
            .filter(after::containsKey)
            .mapToLong(pool -> after.get(pool).getUsed())
            .sum();
    if (used == 0) {
      // ZGC and Shenandoah also report the short pauses within a cycle, without figures.
      return;
    }
    // Their cycles cover the whole heap, and run beside the process.
    boolean cycle = heard.getGcAction().equals("end of GC cycle");
    boolean full =
        cycle ? !heard.getGcName().contains("Minor") : heard.getGcAction().contains("major");
    Duration pause = cycle ? Duration.ZERO : Duration.ofMillis(info.getDuration());
    note(new HeapShortage.Collected(Duration.ofMillis(info.getEndTime()), pause, full, used));
  }

  private void note(HeapShortage.Collected collected) {
    Optional<String> before = shortage.find();
    shortage.note(collected);
    Optional<String> now = shortage.find();
    if (before.isEmpty() && now.isPresent()) {
      LOG.log(Level.WARNING, now.get());
    } else if (before.isPresent() && now.isEmpty()) {
      LOG.log(Level.INFO, process + " has enough heap again.");
    }
    if (collected.full()) {
      long count = fullCollections.incrementAndGet();
      if (shortage.needsAnotherLook()) {
        lookAgain(count, collected.pause());
      }
    }
  }

  /** A process whose work has ended collects no more, so it would stay unhealthy for ever. */
  private void lookAgain(long count, Duration pause) {
    long wait = Math.max(LOOK_AGAIN.toMillis(), PAUSES_BETWEEN_LOOKS * pause.toMillis());
    CompletableFuture.delayedExecutor(wait, TimeUnit.MILLISECONDS, Runnable::run)
        .execute(() -> {
          if (fullCollections.get() == count && shortage.needsAnotherLook()) {
            System.gc();
          }
        });
  }
}
