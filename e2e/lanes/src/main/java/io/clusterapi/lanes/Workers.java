package io.clusterapi.lanes;

import io.clusterapi.lanes.Part.Needs;
import java.io.IOException;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * Starts parts in their order, each when the workers that it needs are free. Parts for the idle
 * time have a queue of their own, with one place for each core.
 */
final class Workers {
  static final int COUNT = 2;

  interface Work {
    void run(Part part) throws IOException, InterruptedException;
  }

  private Workers() {}

  /**
   * @param fits whether a part may still start; asked when its turn comes
   */
  static void run(List<Part> parts, Predicate<Part> fits, Work work)
      throws IOException, InterruptedException {
    Semaphore free = new Semaphore(COUNT);
    Queue<Exception> failures = new ConcurrentLinkedQueue<>();
    ExecutorService workers = Executors.newCachedThreadPool();
    ExecutorService idleTime = Executors.newFixedThreadPool(COUNT);
    for (Part part : parts) {
      // Do not keep a worker idle for a part that is too long already.
      if (!fits.test(part)) {
        continue;
      }
      int needed = part.needs().workers;
      free.acquire(needed);
      if (!fits.test(part)) {
        free.release(needed);
        continue;
      }
      ExecutorService executor = part.needs() == Needs.IDLE_TIME ? idleTime : workers;
      executor.execute(
          () -> {
            try {
              work.run(part);
            } catch (IOException | InterruptedException | RuntimeException e) {
              failures.add(e);
            } finally {
              free.release(needed);
            }
          });
    }
    for (ExecutorService executor : List.of(workers, idleTime)) {
      executor.shutdown();
      executor.awaitTermination(Long.MAX_VALUE, TimeUnit.SECONDS);
    }
    if (!failures.isEmpty()) {
      throw new IOException("A part could not run: " + failures.peek(), failures.peek());
    }
  }
}
