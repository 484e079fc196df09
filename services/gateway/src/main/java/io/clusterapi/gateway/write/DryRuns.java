package io.clusterapi.gateway.write;

import io.clusterapi.gateway.access.Authorization;
import io.clusterapi.gateway.access.Right;
import io.clusterapi.gateway.api.Answer;
import io.clusterapi.gateway.api.ApiCall;
import io.clusterapi.gateway.api.Host;
import io.clusterapi.gateway.api.WriteReview;
import io.clusterapi.gateway.routing.Forwarding;
import io.clusterapi.http.protocol.ApiFailure;
import io.vertx.core.Future;
import java.util.List;
import java.util.function.Function;

/** Sends requests on a user's behalf with all checks of a real request, and stores nothing. */
public record DryRuns(
    Authorization authorization,
    Host host,
    NamespaceGuard namespaces,
    Function<ApiCall, Future<List<WriteReview>>> userReviews,
    Forwarding forwarding,
    Writes writes) {

  public Future<Answer> send(ApiCall call) {
    Right right = Right.of(call.method(), call.path(), call.query());
    return authorization
        .check(call.user(), right)
        .compose(_ -> {
          host.checkGroupVersion(call.user(), call.path());
          host.checkRequest(call);
          return right.readOnly()
              ? forwarding.send(call)
              : sendWrite(call.withParameter("dryRun", "All"));
        })
        .recover(failure ->
            failure instanceof ApiFailure refusal
                ? Future.succeededFuture(Answer.of(refusal))
                : Future.failedFuture(failure));
  }

  private Future<Answer> sendWrite(ApiCall dryRun) {
    return namespaces
        .check(dryRun)
        .compose(_ -> userReviews.apply(dryRun))
        .compose(reviews -> writes.send(dryRun, reviews));
  }
}
