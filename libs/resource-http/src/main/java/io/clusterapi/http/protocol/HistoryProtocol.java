package io.clusterapi.http.protocol;

import io.clusterapi.model.Groups;

/** The terms of the history's API that the gateway and cluster-svc share. */
public final class HistoryProtocol {
  public static final String RESOURCE = "clusterhistories";

  /**
   * The gateway names the kinds that the user may read in this header, as {@code Kind.group} with
   * commas between them. Without it, an answer shows no object.
   */
  public static final String KINDS_HEADER = "X-Capi-Readable-Kinds";

  private HistoryProtocol() {}

  public static boolean isHistory(ApiPath path) {
    return path.resource().equals(RESOURCE)
        && path.group().equals(Groups.CLUSTER)
        && path.version().equals(Groups.V1BETA2);
  }

  /**
   * @throws ApiFailure 405 unless the method is GET
   */
  public static void checkReading(String method) {
    if (!method.equals("GET")) {
      throw ApiFailure.methodNotAllowed(
          "%s is not allowed on %s: the history is read-only".formatted(method, RESOURCE));
    }
  }
}
