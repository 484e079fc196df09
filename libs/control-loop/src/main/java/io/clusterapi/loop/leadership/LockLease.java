package io.clusterapi.loop.leadership;

import io.smallrye.mutiny.Uni;
import io.smallrye.mutiny.infrastructure.Infrastructure;
import io.smallrye.mutiny.subscription.UniEmitter;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** The right to act, for as long as PostgreSQL cannot have freed the locks of a session. */
final class LockLease {
  /**
   * An answer of the server stands for this long. The server frees a lock a second later at the
   * earliest.
   */
  private static final Duration TRUST = LockSession.SILENCE.minusSeconds(1);

  private final Queue<UniEmitter<? super Void>> waiting = new ConcurrentLinkedQueue<>();
  private volatile boolean granted;
  private volatile long trustedUntil = System.nanoTime();

  /**
   * The server has confirmed the locks.
   *
   * @param asked when the question was sent, by {@link System#nanoTime}
   */
  void grant(long asked) {
    trustedUntil = asked + TRUST.toNanos();
    granted = true;
    wake();
  }

  void withdraw() {
    granted = false;
  }

  boolean isValid() {
    return granted && System.nanoTime() - trustedUntil < 0;
  }

  /** How long ago the last confirmation ran out; negative while it stands. */
  Duration overdue() {
    return Duration.ofNanos(System.nanoTime() - trustedUntil);
  }

  /** Completes when the lease is valid. */
  Uni<Void> await() {
    if (isValid()) {
      return Uni.createFrom().voidItem();
    }
    return Uni.createFrom()
        .<Void>emitter(emitter -> {
          waiting.add(emitter);
          if (isValid()) {
            wake();
          }
        })
        .emitOn(Infrastructure.getDefaultWorkerPool());
  }

  /** An answer that arrived after a long pause of this process wakes nobody. */
  private void wake() {
    while (isValid()) {
      UniEmitter<? super Void> next = waiting.poll();
      if (next == null) {
        return;
      }
      next.complete(null);
    }
  }
}
