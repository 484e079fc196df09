package io.clusterapi.gateway.access;

import io.clusterapi.http.protocol.ApiFailure;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.HostAndPort;

/**
 * Refuses changes and WebSockets that a page of another origin asks for. A browser adds cookies and
 * client certificates to such requests by itself. Another port of the same host is another origin.
 */
public final class SameOrigin {
  private SameOrigin() {}

  /**
   * Clients other than browsers send neither {@code Sec-Fetch-Site} nor {@code Origin}, and pass.
   *
   * @throws ApiFailure 403
   */
  public static void check(HttpServerRequest request) {
    boolean reads =
        request.method().equals(HttpMethod.GET) || request.method().equals(HttpMethod.HEAD);
    // A browser hides other answers from such a page, but not the messages of a WebSocket.
    if (reads && !request.headers().contains("Sec-WebSocket-Protocol")) {
      return;
    }
    String site = request.getHeader("Sec-Fetch-Site");
    String origin = request.getHeader("Origin");
    boolean own =
        site != null
            ? site.equals("same-origin") || site.equals("none")
            : origin == null || origin.equalsIgnoreCase(originOf(request));
    if (!own) {
      throw ApiFailure.of(
          403,
          "Forbidden",
          "cross-origin requests are not allowed; use the gateway's own web UI, or a bearer token");
    }
  }

  /** The gateway's address as the client knows it, such as {@code https://127.0.0.1:16443}. */
  public static String originOf(HttpServerRequest request) {
    HostAndPort authority = request.authority();
    if (authority == null) {
      throw ApiFailure.badRequest("the request has no Host header");
    }
    int port = authority.port();
    return "https://" + authority.host() + (port < 0 || port == 443 ? "" : ":" + port);
  }
}
