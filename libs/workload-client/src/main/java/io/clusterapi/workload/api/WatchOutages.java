package io.clusterapi.workload.api;

import io.fabric8.kubernetes.client.http.AsyncBody;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.fabric8.kubernetes.client.http.Interceptor;
import io.vertx.core.http.StreamResetException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicBoolean;

/** Notices a watch that resumes after it was cut or refused. Informers do not report that. */
final class WatchOutages implements Interceptor {
  private final AtomicBoolean broken = new AtomicBoolean();
  private volatile Runnable resumed = () -> {};

  void whenResumed(Runnable action) {
    resumed = action;
  }

  @Override
  public void after(
      HttpRequest request,
      HttpResponse<?> response,
      AsyncBody.Consumer<List<ByteBuffer>> consumer) {
    if (!isWatch(request) || !(response.body() instanceof AsyncBody body)) {
      return;
    }
    if (!response.isSuccessful()) {
      broken.set(true);
      return;
    }
    if (broken.getAndSet(false)) {
      resumed.run();
    }
    body.done()
        .whenComplete(
            (done, failure) -> {
              if (failure != null && !isCancellation(failure)) {
                broken.set(true);
              }
            });
  }

  /**
   * The client ends each watch after some minutes, which is no outage. fabric8 first resets the
   * stream without an error code, and that reset may arrive before the cancellation.
   */
  private static boolean isCancellation(Throwable failure) {
    return failure instanceof CancellationException
        || (failure instanceof StreamResetException reset && reset.getCode() == 0);
  }

  @Override
  public void afterConnectionFailure(HttpRequest request, Throwable failure) {
    if (isWatch(request)) {
      broken.set(true);
    }
  }

  static boolean isWatch(HttpRequest request) {
    String query = request.uri().getQuery();
    return query != null && query.contains("watch=true");
  }
}
