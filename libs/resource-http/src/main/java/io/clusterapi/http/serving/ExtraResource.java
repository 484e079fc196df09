package io.clusterapi.http.serving;

import io.clusterapi.http.OpenWatches;
import io.clusterapi.http.protocol.ApiFailure;
import io.clusterapi.http.protocol.ApiPath;
import io.vertx.core.http.HttpServerRequest;
import java.util.Map;
import java.util.function.Function;

/**
 * A resource that one service serves beside its stored kinds. The service provides it as a bean.
 */
public interface ExtraResource {
  /**
   * A request whose caller has shown the token, in the process that leads.
   *
   * @param watches ends the resource's watches when the process stops
   * @param explain turns a failure into the client's Status
   */
  record Request(
      HttpServerRequest http,
      ApiPath path,
      Map<String, String> query,
      OpenWatches watches,
      Function<Throwable, ApiFailure> explain) {}

  boolean serves(ApiPath path);

  /**
   * Answers a request.
   *
   * @throws ApiFailure to refuse it
   */
  void handle(Request request);
}
