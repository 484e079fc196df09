package io.clusterapi.http.monitoring;

import io.clusterapi.http.protocol.ApiFailure;
import io.clusterapi.http.protocol.Representation;
import io.clusterapi.http.protocol.ResponseWriter;
import io.vertx.ext.web.Router;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;

/** Answers a path that no route serves with a Status, as the OpenAPI document promises. */
@Singleton
public class UnknownRoutes {
  public void mount(@Observes Router router) {
    router.errorHandler(
        404,
        context ->
            ResponseWriter.failure(
                context.response(), Representation.JSON, ApiFailure.noSuchResource()));
  }
}
