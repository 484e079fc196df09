package io.clusterapi.provider.driver;

import io.clusterapi.failure.PlainWords;
import io.clusterapi.http.WholeAnswer;
import io.clusterapi.loop.operation.Receipt;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jboss.logging.Logger;

/**
 * Logs one request to a cloud at DEBUG. Clients use it where they send, so logins and the polling
 * of tasks appear too. It never logs a body or the text of a failure.
 */
public final class CloudCallLog {
  private static final Logger LOG = Logger.getLogger(CloudCallLog.class);

  private final String action;
  private final long startedAt = System.nanoTime();

  /**
   * @param action must not contain a URL's query, which may be a signature
   */
  public CloudCallLog(String action) {
    this.action = action;
  }

  /** Logs each subscription to the call. */
  public static <R> Uni<R> record(String action, Uni<R> call, Function<R, Receipt> receipt) {
    if (!LOG.isDebugEnabled()) {
      return call;
    }
    return Uni.createFrom()
        .deferred(() -> {
          CloudCallLog log = new CloudCallLog(action);
          return call.invoke(response -> log.answered(receipt.apply(response)))
              .onFailure()
              .invoke(log::failed)
              .onCancellation()
              .invoke(() -> log.write("no response (canceled)", Receipt.NONE));
        });
  }

  /**
   * Logs an HTTP request.
   *
   * @param idHeaders the response headers that hold request IDs
   */
  public static Uni<WholeAnswer> recordHttp(
      String action, Supplier<Future<WholeAnswer>> send, String... idHeaders) {
    return record(
        action,
        Uni.createFrom().completionStage(() -> send.get().toCompletionStage()),
        answer -> Receipt.of(answer.code(), answer.response()::getHeader, idHeaders));
  }

  public void answered(Receipt receipt) {
    write("status " + receipt.status(), receipt);
  }

  public void failed(Throwable failure) {
    write(
        "no response" + PlainWords.known(failure).map(" (%s)"::formatted).orElse(""), Receipt.NONE);
  }

  private void write(String result, Receipt receipt) {
    if (LOG.isDebugEnabled()) {
      LOG.debugf(
          "%s: %s, %d ms%s",
          action.replaceAll("\\p{Cntrl}", " "),
          result,
          TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startedAt),
          receipt.requestIds().entrySet().stream()
              .map(id -> ", " + id)
              .collect(Collectors.joining()));
    }
  }
}
