package io.clusterapi.host;

import java.net.URI;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.eclipse.microprofile.config.Config;

/**
 * The address and credentials of the host's API server. The defaults are those of a Pod.
 *
 * @param url {@code capi.host.url}
 * @param tokenFile {@code capi.host.token-file}: token of the service account; Kubernetes renews it
 * @param caFile {@code capi.host.ca-file}: authority of the API server's certificate
 */
public record HostSettings(URI url, Path tokenFile, Path caFile) {
  private static final String PREFIX = "capi.host.";
  private static final String ACCOUNT = "/var/run/secrets/kubernetes.io/serviceaccount/";

  /**
   * Reads {@code capi.host.*}.
   *
   * @param environment the variables of the process; in a Pod they name the API server
   * @return empty unless {@code capi.host.enabled} is set
   * @throws IllegalStateException with the key that is missing or wrong
   */
  public static Optional<HostSettings> read(Config config, Map<String, String> environment) {
    if (!config.getOptionalValue(PREFIX + "enabled", Boolean.class).orElse(false)) {
      return Optional.empty();
    }
    String url = readText(config, PREFIX + "url").orElseGet(() -> urlOfPod(environment));
    return Optional.of(
        new HostSettings(
            parseUrl(url),
            Path.of(readText(config, PREFIX + "token-file").orElse(ACCOUNT + "token")),
            Path.of(readText(config, PREFIX + "ca-file").orElse(ACCOUNT + "ca.crt"))));
  }

  private static Optional<String> readText(Config config, String key) {
    return config.getOptionalValue(key, String.class).filter(value -> !value.isBlank());
  }

  private static String urlOfPod(Map<String, String> environment) {
    String host = environment.get("KUBERNETES_SERVICE_HOST");
    if (host == null || host.isBlank()) {
      throw new IllegalStateException(
          "capi.host.enabled is set, but this process is not running in a Pod: set"
              + " capi.host.url to the address of the cluster's API server");
    }
    String address = host.indexOf(':') < 0 ? host : "[" + host + "]";
    return "https://" + address + ":" + environment.getOrDefault("KUBERNETES_SERVICE_PORT", "443");
  }

  /** Demands TLS, since a false API server could grant any right. */
  private static URI parseUrl(String text) {
    URI url;
    try {
      url = URI.create(text);
    } catch (IllegalArgumentException _) {
      throw invalidUrl(text);
    }
    boolean loopback =
        "http".equals(url.getScheme())
            && url.getHost() != null
            && (url.getHost().startsWith("127.") || url.getHost().equals("localhost"));
    if (url.getHost() == null || !(loopback || "https".equals(url.getScheme()))) {
      throw invalidUrl(text);
    }
    return url;
  }

  private static IllegalStateException invalidUrl(String found) {
    return new IllegalStateException(
        "capi.host.url: expected https://HOST:PORT (http only for this machine's own"
            + " addresses), found \""
            + found
            + "\"");
  }
}
