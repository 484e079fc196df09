package io.clusterapi.provider.image;

import io.clusterapi.failure.PlainWords;
import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.loop.runtime.WatchRequestListener;
import io.clusterapi.provider.driver.CloudException;
import io.clusterapi.provider.driver.CloudFailure;
import io.clusterapi.provider.limit.Urgency;
import io.clusterapi.provider.observation.Observer;
import io.clusterapi.provider.part.Account;
import io.smallrye.mutiny.Context;
import io.smallrye.mutiny.Uni;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jboss.logging.Logger;

/**
 * Reads each {@link ImageQuery} once for all machines and pools that watch it, and tells their
 * clusters when the answer changes. It keeps a listing only while somebody watches it.
 */
public final class ImageCatalog implements WatchRequestListener {
  private static final Logger LOG = Logger.getLogger(ImageCatalog.class);

  /** Clouds send no event when an image appears or disappears. */
  public static final Duration REFRESH = Duration.ofHours(6);

  /** The interval while an instance waits for an image. */
  static final Duration WHILE_WAITING = Duration.ofSeconds(30);

  /** The shortest interval, however many images are asked for. */
  private static final Duration SOONEST = Duration.ofSeconds(1);

  private static final Duration FIRST_RETRY = Duration.ofSeconds(10);
  private static final Duration LONGEST_RETRY = Duration.ofHours(1);

  /** Fewer failures in a row leave an earlier answer as it is. */
  private static final int FAILURES_SHOWN = 3;

  /** Of the older images, a listing has only the expected ones. */
  private static final int KEPT = 50;

  private static final int LONGEST_FAILURE = 500;

  private record Watcher(Entry entry, ClusterKey cluster, Set<String> expected, boolean waiting) {}

  /** The state of one query. The counts are those of its watchers. */
  private static final class Entry {
    final ImageQuery query;
    final Map<ClusterKey, Integer> clusters = new LinkedHashMap<>();
    final Map<String, Integer> expected = new HashMap<>();
    int waiting;
    ImageListing listing = ImageListing.UNREAD;
    int failures;
    long readAt;
    long timerAt = Long.MAX_VALUE;
    boolean reading;
    boolean outdated;

    Entry(ImageQuery query) {
      this.query = query;
    }

    boolean isUnread() {
      return listing.key() == null && listing.failure() == null;
    }

    boolean isAwaited() {
      return isUnread() || !expected.keySet().stream().allMatch(listing::covers);
    }
  }

  private final ImageSource source;
  private final Observer.Notices notices;
  private final ScheduledExecutorService scheduler;
  private final Clock pace;
  private final Map<ImageQuery, Entry> entries = new LinkedHashMap<>();
  private final Map<String, Watcher> byOwner = new HashMap<>();

  /**
   * @param notices must not block
   * @param pace a monotonic clock
   */
  public ImageCatalog(
      ImageSource source,
      Observer.Notices notices,
      ScheduledExecutorService scheduler,
      Clock pace) {
    this.source = source;
    this.notices = notices;
    this.scheduler = scheduler;
    this.pace = pace;
  }

  @Override
  public synchronized void observe(
      ClusterKey clusterKey, String ownerUid, Map<String, Object> watchRequests) {
    Watcher before = byOwner.get(ownerUid);
    if (watchRequests.get(ImageWatchRequest.NAME) instanceof ImageWatchRequest request) {
      Entry entry = entries.computeIfAbsent(request.query(), Entry::new);
      Set<String> expected =
          request.expected().stream().map(String::intern).collect(Collectors.toUnmodifiableSet());
      Watcher watcher = new Watcher(entry, clusterKey, expected, request.waiting());
      if ((request.unseen() || !entry.clusters.containsKey(clusterKey)) && !entry.isUnread()) {
        notices.deliver(clusterKey, entry.query.observationKey(), entry.listing);
      }
      if (watcher.equals(before)) {
        return;
      }
      byOwner.put(ownerUid.intern(), watcher);
      count(watcher, 1);
    } else {
      byOwner.remove(ownerUid);
    }
    if (before != null) {
      count(before, -1);
    }
  }

  /** Reads the images of these accounts at once, because their credentials have changed. */
  public synchronized void readNow(Set<Account> accounts) {
    for (Entry entry : entries.values()) {
      if (accounts.contains(entry.query.account())) {
        entry.outdated = true;
        arm(entry, pace.millis());
      }
    }
  }

  /** The number of queries that it keeps. */
  synchronized int size() {
    return entries.size();
  }

  private void count(Watcher watcher, int change) {
    Entry entry = watcher.entry();
    entry.clusters.merge(watcher.cluster(), change, ImageCatalog::sumOrNull);
    watcher.expected().forEach(name -> entry.expected.merge(name, change, ImageCatalog::sumOrNull));
    entry.waiting += watcher.waiting() ? change : 0;
    if (entry.clusters.isEmpty()) {
      entries.remove(entry.query);
    } else if (change > 0) {
      arm(entry, nextRead(entry));
    }
  }

  private static Integer sumOrNull(Integer count, Integer change) {
    return count + change == 0 ? null : count + change;
  }

  private long nextRead(Entry entry) {
    if (entry.isUnread() || entry.outdated) {
      return pace.millis();
    }
    long pause =
        entry.failures > 0
            ? Math.min(
                FIRST_RETRY.toMillis() << Math.min(entry.failures - 1, 20),
                LONGEST_RETRY.toMillis())
            : (entry.isAwaited() ? SOONEST : REFRESH).toMillis();
    return entry.readAt + (entry.waiting > 0 ? Math.min(pause, WHILE_WAITING.toMillis()) : pause);
  }

  private void arm(Entry entry, long due) {
    if (entry.reading || due >= entry.timerAt) {
      return;
    }
    entry.timerAt = due;
    // Vert.x rejects a timer of 0 ms.
    scheduler.schedule(
        () -> read(entry, due), Math.max(1, due - pace.millis()), TimeUnit.MILLISECONDS);
  }

  private void read(Entry entry, long armedFor) {
    Set<String> expected;
    Urgency urgency;
    synchronized (this) {
      if (entry.timerAt != armedFor || entry.clusters.isEmpty()) {
        return;
      }
      entry.timerAt = Long.MAX_VALUE;
      // The instance that waited may have its image by now.
      if (nextRead(entry) > Math.max(armedFor, pace.millis())) {
        arm(entry, nextRead(entry));
        return;
      }
      entry.reading = true;
      entry.outdated = false;
      expected = Set.copyOf(entry.expected.keySet());
      urgency = entry.waiting > 0 || entry.isAwaited() ? Urgency.SUSPICION : Urgency.LONG_REST;
    }
    Uni.createFrom()
        .deferred(() -> source.list(entry.query))
        .subscribe()
        .with(
            urgency.addTo(Context.empty()),
            found -> answered(entry, found, expected),
            failure -> failed(entry, failure));
  }

  private synchronized void answered(Entry entry, ImageSource.Found found, Set<String> expected) {
    List<CloudImage> kept = new ArrayList<>();
    Set<String> absent = new HashSet<>(expected);
    for (CloudImage image : found.images()) {
      if (kept.size() < KEPT || expected.contains(image.id()) || expected.contains(image.name())) {
        kept.add(image);
      }
      absent.remove(image.id());
      absent.remove(image.name());
    }
    entry.failures = 0;
    finish(entry, new ImageListing(found.key(), List.copyOf(kept), Set.copyOf(absent), null));
  }

  private synchronized void failed(Entry entry, Throwable failure) {
    String cause =
        CloudFailure.withoutRequestIds(
            failure instanceof CloudException || CloudException.findRefusal(failure).isPresent()
                ? failure.getMessage()
                : "the read failed" + PlainWords.inBrackets(failure));
    LOG.debugf("Listing %s in %s failed: %s", entry.query.label(), entry.query.account(), cause);
    ImageListing last = entry.listing;
    entry.failures++;
    finish(
        entry,
        last.key() != null && entry.failures < FAILURES_SHOWN
            ? last
            : new ImageListing(
                last.key(),
                last.images(),
                last.absent(),
                cause.substring(0, Math.min(cause.length(), LONGEST_FAILURE))));
  }

  private void finish(Entry entry, ImageListing listing) {
    entry.reading = false;
    entry.readAt = pace.millis();
    if (!listing.equals(entry.listing)) {
      entry.listing = listing;
      String key = entry.query.observationKey();
      entry.clusters.keySet().forEach(cluster -> notices.deliver(cluster, key, listing));
    }
    if (!entry.clusters.isEmpty()) {
      arm(entry, nextRead(entry));
    }
  }
}
