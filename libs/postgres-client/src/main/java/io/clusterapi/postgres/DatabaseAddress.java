package io.clusterapi.postgres;

import io.clusterapi.schemas.WrongSetting;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What {@code capi.postgres.url} says: {@code postgresql://[USER[:PASSWORD]@]HOST[:PORT]/DATABASE}
 * with parameters as other PostgreSQL clients take them.
 *
 * @param parameters everything after the question mark, decoded
 */
public record DatabaseAddress(
    String host,
    int port,
    String database,
    String user,
    String password,
    Map<String, String> parameters) {
  private static final int PORT = 5432;
  private static final Pattern URL =
      Pattern.compile(
          "(?:jdbc:)?postgres(?:ql)?://(?:([^:@/]+)(?::([^@/]*))?@)?"
              + "(\\[[0-9a-fA-F:.]+]|[^:/?,\\[\\]]+)(?::(\\d{1,5}))?/([^/?]+)(?:\\?(.*))?");

  /** Never shows the text itself: there may be a password in it. */
  public static DatabaseAddress parse(String url) {
    Matcher parts = URL.matcher(url.strip());
    if (!parts.matches()) {
      throw new WrongSetting(
          "capi.postgres.url has to be postgresql://HOST:PORT/DATABASE with one host%s."
              .formatted(
                  url.contains(",")
                      ? ", which must point to the primary server"
                      : ", optionally followed by ?NAME=VALUE&NAME=VALUE for parameters"));
    }
    String host = parts.group(3);
    return new DatabaseAddress(
        host.startsWith("[") ? host.substring(1, host.length() - 1) : host,
        parts.group(4) == null ? PORT : Integer.parseInt(parts.group(4)),
        decoded(parts.group(5)),
        decoded(parts.group(1)),
        decoded(parts.group(2)),
        parameters(parts.group(6)));
  }

  private static Map<String, String> parameters(String query) {
    Map<String, String> parameters = new LinkedHashMap<>();
    if (query == null || query.isEmpty()) {
      return parameters;
    }
    for (String pair : query.split("&")) {
      int equals = pair.indexOf('=');
      if (equals < 1) {
        throw new WrongSetting(
            "capi.postgres.url: its parameters have to be NAME=VALUE with & between them.");
      }
      parameters.put(pair.substring(0, equals), decoded(pair.substring(equals + 1)));
    }
    return parameters;
  }

  private static String decoded(String text) {
    if (text == null) {
      return null;
    }
    try {
      // A plus stands for itself here, other than in forms.
      return URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8);
    } catch (IllegalArgumentException _) {
      throw new WrongSetting(
          "capi.postgres.url has a % that is not followed by two digits; write a % itself as %25.");
    }
  }

  /** For messages; without the password. */
  @Override
  public String toString() {
    return "%s:%d/%s".formatted(host, port, database);
  }
}
