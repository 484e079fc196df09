package io.clusterapi.http.outbound;

import io.vertx.core.net.ProxyOptions;
import io.vertx.core.net.ProxyType;
import java.net.URI;
import java.util.Locale;
import java.util.Optional;

/**
 * A proxy from an environment variable.
 *
 * @param user empty when the proxy needs none
 * @param password empty when the proxy needs none
 */
public record Proxy(Type type, String host, int port, String user, String password) {
  /** The protocol between client and proxy. */
  public enum Type {
    HTTP(80),
    SOCKS5(1080);

    private final int defaultPort;

    Type(int defaultPort) {
      this.defaultPort = defaultPort;
    }
  }

  /**
   * Reads {@code http://user:password@host:port}; scheme, user, password and port are optional.
   *
   * @param variable the variable's name for the error message, which never shows the value, since
   *     it may contain a password
   */
  static Proxy parse(String variable, String value) {
    URI address =
        address(value.contains("://") ? value : "http://" + value)
            .orElseThrow(() ->
                new IllegalArgumentException(
                    "%s is not a valid proxy address: write it as http://host:port"
                        .formatted(variable)));
    Type type =
        switch (address.getScheme().toLowerCase(Locale.ROOT)) {
          case "http" -> Type.HTTP;
          case "socks5", "socks5h" -> Type.SOCKS5;
          default ->
              throw new IllegalArgumentException(
                  "%s specifies a proxy of type %s: only http and socks5 are supported"
                      .formatted(variable, address.getScheme()));
        };
    String[] login = Optional.ofNullable(address.getUserInfo()).orElse("").split(":", 2);
    return new Proxy(
        type,
        ProxyEnvironment.withoutBrackets(address.getHost()),
        address.getPort() < 0 ? type.defaultPort : address.getPort(),
        login[0],
        login.length < 2 ? "" : login[1]);
  }

  private static Optional<URI> address(String value) {
    try {
      return Optional.of(URI.create(value)).filter(uri -> uri.getHost() != null);
    } catch (IllegalArgumentException _) {
      return Optional.empty();
    }
  }

  /** The proxy for a request of a Vert.x client. */
  public ProxyOptions toVertx() {
    ProxyOptions options =
        new ProxyOptions()
            .setType(type == Type.HTTP ? ProxyType.HTTP : ProxyType.SOCKS5)
            .setHost(host)
            .setPort(port);
    return user.isEmpty() ? options : options.setUsername(user).setPassword(password);
  }

  /** Leaves out the password. */
  @Override
  public String toString() {
    return "%s proxy %s:%d".formatted(type, host, port);
  }
}
