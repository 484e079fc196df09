package io.clusterapi.loop.recovery;

import static io.clusterapi.loop.recovery.LossDetector.await;

import io.clusterapi.loop.messaging.Backlog;
import io.clusterapi.loop.messaging.ConsumerRewinds;
import io.clusterapi.loop.messaging.Republisher;
import io.clusterapi.loop.persistence.recovery.RecoveryRows;
import io.clusterapi.model.recovery.RecoveryState;
import io.clusterapi.model.recovery.RecoveryState.Phase;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.common.TopicPartition;

/** The leader's work in each phase of a recovery. A successor repeats the phase. For one thread. */
@Singleton
class RecoverySteps {
  private static final Duration BROKER_TIMEOUT = Duration.ofSeconds(10);

  /** Kafka may lose committed offsets again, and a consumer without new records commits none. */
  private static final Duration REWIND_AGAIN = Duration.ofSeconds(30);

  private final RecoveryRows rows;
  private final LossDetector detector;
  private final ConsumerRewinds rewinds;
  private final Republisher republisher;
  private final Backlog backlog;

  private long preparedRound;
  private long targetRound;
  private Map<TopicPartition, Long> target = Map.of();
  private long rewoundAt;

  RecoverySteps(
      RecoveryRows rows,
      LossDetector detector,
      ConsumerRewinds rewinds,
      Republisher republisher,
      Backlog backlog) {
    this.rows = rows;
    this.detector = detector;
    this.rewinds = rewinds;
    this.republisher = republisher;
    this.backlog = backlog;
  }

  /** Answers whether Kafka has all records. Blocks. */
  boolean check() throws TimeoutException, InterruptedException {
    long prepared = preparedRound;
    // A check may find a further loss and then fail.
    preparedRound = 0;
    boolean intact = detector.check();
    preparedRound = intact ? prepared : 0;
    return intact;
  }

  /** Does what can be done in this state without the others. Blocks. */
  void advance(RecoveryState state) throws TimeoutException, InterruptedException {
    switch (state.phase()) {
      case Preparing -> prepare(state);
      case Republishing -> republish(state);
      case CatchingUp -> catchUp(state);
      case Prepared, Republished, Finished -> {}
    }
  }

  private void prepare(RecoveryState state) throws TimeoutException, InterruptedException {
    if (preparedRound != state.round()) {
      if (check()) {
        detector.repair();
      }
      await(rows.planRewinds(List.copyOf(detector.readConsumedEnds().keySet())));
      preparedRound = state.round();
    }
    if (rewinds.applyPending()) {
      await(rows.advance(state, Phase.Prepared));
    }
  }

  private void republish(RecoveryState state) throws TimeoutException, InterruptedException {
    republisher.republish();
    if (check()) {
      await(rows.advance(state, Phase.Republished));
    }
  }

  private void catchUp(RecoveryState state) throws TimeoutException, InterruptedException {
    if (targetRound != state.round()) {
      target = detector.readConsumedEnds();
      targetRound = state.round();
      rewoundAt = System.nanoTime();
    }
    if (rewinds.applyPending() && backlog.hasReached(target, BROKER_TIMEOUT)) {
      if (check()) {
        await(rows.finish(state.round()));
      }
    } else if (System.nanoTime() - rewoundAt > REWIND_AGAIN.toNanos()) {
      await(rows.planRewinds(List.copyOf(target.keySet())));
      rewoundAt = System.nanoTime();
    }
  }
}
