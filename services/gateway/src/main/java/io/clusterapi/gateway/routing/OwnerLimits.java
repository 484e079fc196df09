package io.clusterapi.gateway.routing;

import io.clusterapi.gateway.access.SessionUsers;
import io.clusterapi.gateway.access.User;
import io.clusterapi.http.protocol.ApiFailure;
import io.vertx.core.MultiMap;
import java.util.Locale;
import java.util.Map;

/**
 * Keeps requests within the limits of the owners' HTTP servers. An owner closes the connection of a
 * request that exceeds them, which would also fail the next user of that pooled connection.
 */
public final class OwnerLimits {
  /** Owners take 20 KiB, of which the gateway needs some for its own headers. */
  private static final int MAX_HEADER_BYTES = 16 << 10;

  /** Owners take a request line of 4,096 bytes, with the method and the protocol. */
  private static final int MAX_ADDRESS_BYTES = 4_080;

  /** The server reads somewhat more, since it can only reject a request without a message. */
  private static final int MAX_CREDENTIAL_BYTES = 1 << 20;

  private OwnerLimits() {}

  /**
   * @throws ApiFailure 431 if the headers that identify the client are too large
   */
  public static void checkCredentials(MultiMap headers) {
    long bytes = 0;
    for (Map.Entry<String, String> header : headers) {
      bytes += isCredential(header.getKey()) ? header.getValue().length() : 0;
    }
    if (bytes > MAX_CREDENTIAL_BYTES) {
      throw ApiFailure.of(
          431,
          "RequestHeaderFieldsTooLarge",
          ("the request's credentials are %d bytes long, but at most %d are allowed: use a token"
                  + " with fewer groups")
              .formatted(bytes, MAX_CREDENTIAL_BYTES));
    }
  }

  /** Whether a header identifies the client. It may be large, and no owner gets it. */
  static boolean isCredential(String header) {
    String name = header.toLowerCase(Locale.ROOT);
    return name.equals("authorization")
        || name.equals("cookie")
        || name.equalsIgnoreCase(SessionUsers.HEADER)
        || name.startsWith("x-remote-")
        || name.startsWith("impersonate-");
  }

  /**
   * @throws ApiFailure 431 if the headers that an owner would get are too large
   */
  public static void checkHeaders(MultiMap headers, User user) {
    long bytes = user.name().length();
    for (Map.Entry<String, String> header : headers) {
      if (!isCredential(header.getKey())) {
        bytes += header.getKey().length() + header.getValue().length() + 4L;
      }
    }
    if (bytes > MAX_HEADER_BYTES) {
      throw ApiFailure.of(
          431,
          "RequestHeaderFieldsTooLarge",
          "the headers other than credentials have %d bytes, but at most %d are allowed"
              .formatted(bytes, MAX_HEADER_BYTES));
    }
  }

  /**
   * @throws ApiFailure 414 if path and query are too long
   */
  public static void checkAddress(String address) {
    if (address.length() > MAX_ADDRESS_BYTES) {
      throw ApiFailure.of(
          414,
          "RequestURITooLong",
          "the path and query have %d bytes, but at most %d are allowed"
              .formatted(address.length(), MAX_ADDRESS_BYTES));
    }
  }
}
