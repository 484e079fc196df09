package io.clusterapi.provider.check;

import io.clusterapi.failure.ProductFault;
import io.clusterapi.model.check.Finding;
import io.clusterapi.provider.check.planning.Complaints;
import io.clusterapi.provider.check.planning.Probe;
import io.clusterapi.provider.check.planning.Question;
import io.clusterapi.provider.check.planning.Site;
import io.clusterapi.provider.driver.CloudException;
import io.smallrye.mutiny.Uni;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jboss.logging.Logger;

/** The reads of one check: each is made once, and all share a deadline and a limit. */
final class Answers implements AutoCloseable {
  static final int MAX_READS = 200;

  private static final Logger LOG = Logger.getLogger(Answers.class);

  private final CloudReader reader;
  private final String rightsRemedy;
  private final long deadline;
  private final Map<Object, CompletableFuture<?>> reads = new HashMap<>();

  Answers(CloudReader reader, Duration timeLimit, String rightsRemedy) {
    this.reader = reader;
    this.rightsRemedy = rightsRemedy;
    this.deadline = System.nanoTime() + timeLimit.toNanos();
  }

  /** Sends the query at once. The result waits for the answer. */
  <A> Supplier<List<Finding>> ask(Probe<A> probe, Site site) {
    @SuppressWarnings("unchecked") // a reader answers with the query's type
    Supplier<Uni<A>> read = () -> (Uni<A>) reader.read(probe.account(), probe.query());
    return ask(
        List.of(probe.account(), probe.query()),
        read,
        probe.question(),
        site,
        probe.mayRefuse(),
        probe.judge());
  }

  /**
   * @param key equal for reads with the same answer
   */
  <A> Supplier<List<Finding>> ask(
      Object key,
      Supplier<Uni<A>> read,
      Question question,
      Site site,
      boolean mayRefuse,
      Function<A, List<Finding>> judge) {
    if (!reads.containsKey(key) && reads.size() >= MAX_READS) {
      return () ->
          List.of(
              question.unknown(
                  "Not checked, because the limit of %d cloud queries for one check was reached"
                      .formatted(MAX_READS),
                  "Check a manifest with fewer MachineDeployments or MachinePools"));
    }
    @SuppressWarnings("unchecked") // equal keys have answers of one type
    CompletableFuture<A> answer =
        (CompletableFuture<A>)
            reads.computeIfAbsent(
                key, _ -> Uni.createFrom().<A>deferred(read::get).subscribeAsCompletionStage());
    return () -> {
      try {
        return judge.apply(answer.get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS));
      } catch (ExecutionException e) {
        return List.of(
            e.getCause() instanceof CloudException failure
                ? Complaints.of(question, site, failure, mayRefuse, rightsRemedy)
                : broken(question, e.getCause()));
      } catch (TimeoutException _) {
        return List.of(
            question.inconclusive("Not checked, because the cloud did not answer in time"));
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
        return List.of(question.inconclusive("The provider is stopping"));
      }
    };
  }

  /** Leaves out the failure's message, which may quote a Secret of the request. */
  static Finding broken(Question question, Throwable failure) {
    LOG.errorf(
        "a check of a cluster's cloud settings hit an internal error (fault ID %s): %s at %s",
        ProductFault.id(failure), failure.getClass().getName(), List.of(failure.getStackTrace()));
    return question.unknown(
        "The check itself failed: " + ProductFault.cause(failure),
        "Report this bug, and include the provider's log");
  }

  @Override
  public void close() {
    reads.values().forEach(read -> read.cancel(false));
  }
}
