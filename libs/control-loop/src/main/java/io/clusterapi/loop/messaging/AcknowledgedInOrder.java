package io.clusterapi.loop.messaging;

import io.smallrye.mutiny.Uni;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import org.eclipse.microprofile.reactive.messaging.Message;

/**
 * Acknowledges batches in the order they came while several are worked on at the same time. {@link
 * CommitBehind} needs that order: a committed offset stands for all records before it.
 */
final class AcknowledgedInOrder {
  private final int mostAtOnce;
  private final Consumer<Throwable> refused;
  private CompletionStage<Void> last = CompletableFuture.completedStage(null);
  private int inFlight;

  /**
   * @param mostAtOnce the next batch waits while this many records are in flight
   * @param refused hears of each failure that refuses a batch
   */
  AcknowledgedInOrder(int mostAtOnce, Consumer<Throwable> refused) {
    this.refused = refused;
    this.mostAtOnce = mostAtOnce;
  }

  /**
   * Acknowledges the batch when it and all batches before it are done. If one fails, it and all
   * after it are refused, and Kafka delivers them again after a restart.
   *
   * @return completes when the next batch may come
   */
  CompletionStage<Void> take(Message<?> batch, int records, Uni<Void> work) {
    CompletionStage<Void> done = work.subscribeAsCompletionStage();
    CompletionStage<Void> answered;
    boolean more;
    synchronized (this) {
      inFlight += records;
      more = inFlight < mostAtOnce;
      answered =
          last.thenCompose(_ -> done)
              .handle((_, failure) -> failure == null ? batch.ack() : refuse(batch, failure))
              .thenCompose(Function.identity());
      last = answered;
    }
    CompletionStage<Void> ended = answered.whenComplete((_, _) -> ended(records));
    return more ? CompletableFuture.completedStage(null) : ended;
  }

  /** Whether the next batch could come at once after a batch of this size. */
  synchronized boolean hasRoomFor(int records) {
    return inFlight + records < mostAtOnce;
  }

  private CompletionStage<Void> refuse(Message<?> batch, Throwable failure) {
    refused.accept(failure);
    return batch.nack(failure);
  }

  private synchronized void ended(int records) {
    inFlight -= records;
  }
}
