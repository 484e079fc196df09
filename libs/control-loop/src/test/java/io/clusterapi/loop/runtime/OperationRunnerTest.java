package io.clusterapi.loop.runtime;

import static io.clusterapi.embedded.test.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.loop.credential.CredentialChanges;
import io.clusterapi.loop.fairness.Storms;
import io.clusterapi.loop.leadership.AlwaysLeading;
import io.clusterapi.loop.operation.OperationFailure;
import io.clusterapi.loop.operation.OperationHandler;
import io.clusterapi.loop.operation.OperationResult;
import io.clusterapi.loop.operation.OperationTry;
import io.clusterapi.loop.persistence.Fence;
import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.loop.plan.OperationIntent;
import io.clusterapi.loop.plan.OperationState.Phase;
import io.clusterapi.loop.runtime.snapshot.Seniority;
import io.clusterapi.model.move.Move;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Vertx;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class OperationRunnerTest {
  private final Vertx vertx = Vertx.vertx();
  private final CredentialChanges changes = new CredentialChanges();

  @AfterEach
  void close() {
    vertx.close();
  }

  /** Throttled once for a millisecond, then done. */
  private static final class SecondTime implements OperationHandler {
    @Override
    public String type() {
      return "Make";
    }

    @Override
    public Uni<OperationResult> run(OperationTry attempt) {
      return attempt.attempt() > 1
          ? Uni.createFrom().item(OperationResult.done())
          : Uni.createFrom()
              .failure(OperationFailure.throttled("Throttled", "later", Duration.ofMillis(1)));
    }
  }

  /**
   * The other way round the planner is left with an operation that is to be tried again, and nobody
   * tries it.
   */
  @Test
  void aFailureIsToldBeforeTheNextTryCanEnd() throws Exception {
    OperationRunner runner =
        new OperationRunner(
            new Fence(),
            List.of(new SecondTime()),
            List.of(),
            vertx,
            Clock.systemUTC(),
            new Seniority(),
            new Storms(),
            AlwaysLeading.alone(),
            new FailedCalls(Clock.systemUTC()),
            changes,
            new SimpleMeterRegistry(),
            2);
    List<Phase> told = new CopyOnWriteArrayList<>();
    CountDownLatch succeeded = new CountDownLatch(1);
    CountDownLatch both = new CountDownLatch(2);
    runner.start(
        new ClusterKey("default", "c1"),
        new OperationIntent("op", "u", "Make", "token", "{}"),
        0,
        (_, operation, _) -> {
          if (operation.phase() == Phase.RETRYING) {
            // The thread that tells of the failure loses its processor.
            await(succeeded);
          }
          told.add(operation.phase());
          if (operation.phase() == Phase.SUCCEEDED) {
            succeeded.countDown();
          }
          both.countDown();
        });
    assertThat(both.await(PATIENCE.toSeconds(), TimeUnit.SECONDS)).isTrue();
    assertThat(told).containsExactly(Phase.RETRYING, Phase.SUCCEEDED);
  }

  @Test
  void aChangedSecretEndsThePauseThatWaitsForIt() throws Exception {
    String secret = CredentialChanges.secret("team", "login");
    OperationHandler refusedTwice =
        new OperationHandler() {
          @Override
          public String type() {
            return "Make";
          }

          @Override
          public Uni<OperationResult> run(OperationTry attempt) {
            if (attempt.attempt() == 1) {
              changes.changed(secret); // The try has read the Secret already.
            }
            return attempt.attempt() > 2
                ? Uni.createFrom().item(OperationResult.done())
                : Uni.createFrom()
                    .failure(
                        OperationFailure.throttled("CredentialsRefused", "no", Duration.ofHours(1))
                            .untilChangeOf(secret));
          }
        };
    BlockingQueue<Phase> told = new LinkedBlockingQueue<>();
    new OperationRunner(
            new Fence(),
            List.of(refusedTwice),
            List.of(),
            vertx,
            Clock.systemUTC(),
            new Seniority(),
            new Storms(),
            AlwaysLeading.alone(),
            new FailedCalls(Clock.systemUTC()),
            changes,
            new SimpleMeterRegistry(),
            1)
        .start(
            new ClusterKey("team", "c1"),
            new OperationIntent("op", "u", "Make", "token", "{}"),
            0,
            (_, operation, _) -> told.add(operation.phase()));
    assertThat(told.poll(PATIENCE.toSeconds(), TimeUnit.SECONDS)).isEqualTo(Phase.RETRYING);
    assertThat(told.poll(PATIENCE.toSeconds(), TimeUnit.SECONDS)).isEqualTo(Phase.RETRYING);

    changes.changed(CredentialChanges.secret("team", "other"));
    assertThat(told.poll(200, TimeUnit.MILLISECONDS)).isNull();
    changes.changed(secret);

    assertThat(told.poll(PATIENCE.toSeconds(), TimeUnit.SECONDS)).isEqualTo(Phase.SUCCEEDED);
  }

  @Test
  void aFenceWaitsForTheTryUnderWayAndLetsNoOtherBegin() throws Exception {
    CompletableFuture<OperationResult> answer = new CompletableFuture<>();
    OperationHandler slow =
        new OperationHandler() {
          @Override
          public String type() {
            return "Make";
          }

          @Override
          public Uni<OperationResult> run(OperationTry attempt) {
            return Uni.createFrom().completionStage(answer);
          }
        };
    Fence fence = new Fence();
    OperationRunner runner =
        new OperationRunner(
            fence,
            List.of(slow),
            List.of(),
            vertx,
            Clock.systemUTC(),
            new Seniority(),
            new Storms(),
            AlwaysLeading.alone(),
            new FailedCalls(Clock.systemUTC()),
            changes,
            new SimpleMeterRegistry(),
            1);
    List<String> ended = new CopyOnWriteArrayList<>();
    for (String id : List.of("under-way", "waiting")) {
      runner.start(
          new ClusterKey("team", "c1"),
          new OperationIntent(id, "u", "Make", "token", "{}"),
          0,
          (_, operation, _) -> ended.add(operation.id()));
    }

    fence.raise(
        new Move("m", Move.Side.SOURCE, "peer", "peer", List.of("team"), Move.Phase.HELD, false));
    CompletableFuture<Void> drained = runner.drain(key -> fence.stopsActs(key.namespace()));
    assertThat(drained).isNotDone();
    answer.complete(OperationResult.done());
    drained.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
    runner
        .drain(key -> fence.stopsActs(key.namespace()))
        .get(PATIENCE.toSeconds(), TimeUnit.SECONDS);

    assertThat(ended).containsExactly("under-way");
  }

  private static void await(CountDownLatch latch) {
    try {
      latch.await(300, TimeUnit.MILLISECONDS);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
