package io.clusterapi.loop.persistence;

import io.smallrye.mutiny.infrastructure.Infrastructure;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.impl.ContextInternal;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import org.jboss.logging.Logger;

/**
 * Wakes the followers of the journal, each on its own thread. A commit submits one task for each of
 * these two to four threads, however many followers there are. Waking 1,000 watchers directly would
 * delay the commit's answer and the next commit by 10 ms.
 *
 * <p>A wake only says that there is something new. Several commits may cause one wake, and none is
 * lost.
 */
final class JournalFollowers {
  private static final Logger LOG = Logger.getLogger(JournalFollowers.class);

  /** How many followers are woken in one go. Other tasks of the thread run in between. */
  static final int AT_ONCE = 32;

  private final Map<Executor, Group> groups = new ConcurrentHashMap<>();

  /**
   * Where a follower is woken: on the event loop of its caller, or else on a thread of the pool.
   */
  static Executor here() {
    Context context = Vertx.currentContext();
    return context instanceof ContextInternal known
        ? known.nettyEventLoop()
        : Infrastructure.getDefaultWorkerPool();
  }

  /** Wakes a follower after every commit from now on. The follower must not block. */
  void add(Executor where, Runnable follower) {
    groups.compute(
        where,
        (executor, known) -> {
          Group group = known == null ? new Group(executor) : known;
          group.followers = with(group.followers, follower);
          return group;
        });
  }

  /** Removes a follower. A wake that is under way may still reach it. */
  void remove(Executor where, Runnable follower) {
    groups.computeIfPresent(
        where,
        (_, group) -> {
          group.followers = group.followers.stream().filter(each -> each != follower).toList();
          return group.followers.isEmpty() ? null : group;
        });
  }

  void wake() {
    groups.values().forEach(Group::wake);
  }

  private static List<Runnable> with(List<Runnable> followers, Runnable more) {
    List<Runnable> all = new ArrayList<>(followers.size() + 1);
    all.addAll(followers);
    all.add(more);
    return List.copyOf(all);
  }

  /** The followers on one thread. Runs on that thread. */
  private static final class Group implements Runnable {
    private final Executor executor;
    private volatile List<Runnable> followers = List.of();

    /** Commits since the last round began. The thread that finds 0 has to begin a round. */
    private final AtomicInteger changes = new AtomicInteger();

    // For the current round. The tasks of a round follow each other.
    private Iterator<Runnable> round;
    private int told;

    Group(Executor executor) {
      this.executor = executor;
    }

    void wake() {
      if (changes.getAndIncrement() == 0) {
        again();
      }
    }

    @Override
    public void run() {
      if (round == null) {
        // Before the list is read: a follower that joins later has read the journal itself.
        told = changes.get();
        round = followers.iterator();
      }
      for (int i = 0; i < AT_ONCE && round.hasNext(); i++) {
        tell(round.next());
      }
      if (round.hasNext()) {
        again();
        return;
      }
      round = null;
      if (changes.addAndGet(-told) > 0) {
        again();
      }
    }

    private void again() {
      try {
        executor.execute(this);
      } catch (RejectedExecutionException e) {
        LOG.debugf("the journal has no followers left: %s", e.getMessage());
      }
    }

    private static void tell(Runnable follower) {
      try {
        follower.run();
      } catch (RuntimeException e) {
        // A watcher that fails must not keep the others from being woken.
        LOG.errorf(e, "a follower of the journal failed");
      }
    }
  }
}
