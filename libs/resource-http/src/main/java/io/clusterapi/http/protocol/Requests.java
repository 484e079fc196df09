package io.clusterapi.http.protocol;

import io.vertx.core.http.HttpServerRequest;
import java.util.List;
import java.util.Set;

/** Finds the requests that a client must not repeat blindly after a lost answer. */
public final class Requests {
  private static final Set<String> WRITES = Set.of("POST", "PUT", "PATCH", "DELETE");

  private Requests() {}

  public static boolean mayStore(String method, boolean dryRun) {
    return WRITES.contains(method) && !dryRun;
  }

  /** Internal calls, such as the steps of a move, are made to be repeated. */
  public static boolean mayStore(HttpServerRequest request) {
    boolean dryRun =
        request.query() != null && List.of(request.query().split("&")).contains("dryRun=All");
    return !request.path().startsWith("/internal/") && mayStore(request.method().name(), dryRun);
  }
}
