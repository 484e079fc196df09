package io.clusterapi.gateway.reference;

import io.clusterapi.gateway.access.Authorization;
import io.clusterapi.gateway.api.Answer;
import io.clusterapi.gateway.api.ApiCall;
import io.clusterapi.gateway.api.UserReview;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** The reviews that keep an object from giving its writer more than the writer may use. */
public final class ReferenceReviews {
  private ReferenceReviews() {}

  /**
   * @param owners sends a read to the service that owns the kind
   * @param checkReferences whether a writer must be allowed to read the objects that it names
   */
  public static List<UserReview> list(
      Authorization authorization,
      NamedSources naming,
      Function<ApiCall, Future<Answer>> owners,
      boolean checkReferences) {
    List<UserReview> reviews = new ArrayList<>();
    reviews.add(new OperationRights(authorization));
    reviews.add(new AccessRights(authorization));
    reviews.add(new ProviderRights(authorization, owners));
    if (checkReferences) {
      reviews.add(new ReferenceRights(authorization, naming));
      reviews.add(new PoolRights(authorization));
      reviews.add(new TopologyWriters(authorization));
    }
    return List.copyOf(reviews);
  }
}
