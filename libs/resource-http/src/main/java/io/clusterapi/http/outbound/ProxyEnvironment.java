package io.clusterapi.http.outbound;

import java.net.URI;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Chooses the proxy of a call by the variables HTTPS_PROXY, HTTP_PROXY and NO_PROXY or their
 * lower-case names. The rules are those of Go's {@code httpproxy}, which upstream's providers use:
 *
 * <ul>
 *   <li>HTTPS_PROXY applies to https addresses only, HTTP_PROXY to http addresses only.
 *   <li>Calls to this machine use no proxy.
 *   <li>NO_PROXY is a comma-separated list: {@code example.com} stands for the name and its
 *       subdomains, {@code .example.com} or {@code *.example.com} for the subdomains only, {@code
 *       10.0.0.0/8} for a range of addresses, {@code *} for everything. A name or an address may
 *       end in a port.
 *   <li>Names are never looked up: a range matches only calls to a literal address.
 * </ul>
 */
public final class ProxyEnvironment {

  private final Optional<Proxy> http;
  private final Optional<Proxy> https;
  private final List<DirectTarget> direct;

  private ProxyEnvironment(Optional<Proxy> http, Optional<Proxy> https, List<DirectTarget> direct) {
    this.http = http;
    this.https = https;
    this.direct = direct;
  }

  /**
   * @param environment as from {@link System#getenv()}
   * @throws IllegalArgumentException when a variable names no supported proxy
   */
  public static ProxyEnvironment of(Map<String, String> environment) {
    return new ProxyEnvironment(
        proxy(environment, "HTTP_PROXY"),
        proxy(environment, "HTTPS_PROXY"),
        Stream.of(variable(environment, "NO_PROXY").orElse("").split(","))
            .flatMap(entry -> DirectTarget.parse(entry).stream())
            .toList());
  }

  private static Optional<Proxy> proxy(Map<String, String> environment, String name) {
    return variable(environment, name).map(value -> Proxy.parse(name, value));
  }

  private static Optional<String> variable(Map<String, String> environment, String name) {
    return Stream.of(name, name.toLowerCase(Locale.ROOT))
        .map(key -> environment.getOrDefault(key, "").strip())
        .filter(value -> !value.isEmpty())
        .findFirst();
  }

  /** The proxy for a call to this address; empty for a direct call. */
  public Optional<Proxy> proxyFor(URI target) {
    boolean secure = "https".equalsIgnoreCase(target.getScheme());
    Optional<Proxy> proxy = secure ? https : http;
    if (proxy.isEmpty() || target.getHost() == null) {
      return Optional.empty();
    }
    String host = withoutBrackets(target.getHost()).toLowerCase(Locale.ROOT);
    int port = target.getPort() >= 0 ? target.getPort() : secure ? 443 : 80;
    return DirectTarget.isThisMachine(host)
            || direct.stream().anyMatch(entry -> entry.matches(host, port))
        ? Optional.empty()
        : proxy;
  }

  static String withoutBrackets(String host) {
    return host.startsWith("[") && host.endsWith("]") ? host.substring(1, host.length() - 1) : host;
  }
}
