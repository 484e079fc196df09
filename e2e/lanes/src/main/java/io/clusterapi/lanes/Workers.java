package io.clusterapi.lanes;

import java.io.IOException;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.function.Predicate;

/** Runs parts in their order, two at a time. A part that needs the machine runs alone. */
final class Workers {
  private static final int COUNT = 2;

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
    for (Part part : parts) {
      // Do not keep a worker idle for a part that is too long already.
      if (!fits.test(part)) {
        continue;
      }
      int needed = part.alone() ? COUNT : 1;
      free.acquire(needed);
      if (!fits.test(part)) {
        free.release(needed);
        continue;
      }
      new Thread(
              () -> {
                try {
                  work.run(part);
                } catch (IOException | InterruptedException | RuntimeException e) {
                  failures.add(e);
                } finally {
                  free.release(needed);
                }
              },
              part.name())
          .start();
    }
    free.acquire(COUNT);
    if (!failures.isEmpty()) {
      throw new IOException("A part could not run: " + failures.peek(), failures.peek());
    }
  }
}
