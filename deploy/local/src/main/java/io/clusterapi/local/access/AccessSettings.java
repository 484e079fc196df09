package io.clusterapi.local.access;

import io.clusterapi.model.redaction.TextRedaction;
import io.clusterapi.schemas.WrongSetting;
import java.net.InetAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Who can reach a stack, and under which name.
 *
 * @param externalUrl {@code https://HOST} or {@code https://HOST:PORT}
 * @param caFile the CA that clients of that URL trust, if it is not the stack's own
 * @param secure whether every listener needs credentials
 * @param kafkaAddress host and port of the embedded broker for other hosts
 */
public record AccessSettings(
    Optional<URI> externalUrl,
    ReverseProxy proxy,
    Optional<Path> caFile,
    boolean secure,
    Optional<URI> kafkaAddress) {
  public static final String URL = "capi.external-url";
  public static final String PROXY = "capi.external-proxy";
  public static final String CA_FILE = "capi.external-ca-file";
  public static final String SECURE = "capi.local.secure";
  public static final String KAFKA_ADDRESS = "capi.local.kafka.external-address";

  /** Where a reverse proxy terminates the clients' TLS. */
  public enum ReverseProxy {
    NONE,
    LOCAL,
    REMOTE
  }

  /**
   * @param settings returns the value of a key, or null
   * @throws WrongSetting for a value or a combination that cannot work
   */
  public static AccessSettings read(UnaryOperator<String> settings) {
    Function<String, Optional<String>> value =
        key ->
            Optional.ofNullable(settings.apply(key))
                .map(String::strip)
                .filter(text -> !text.isEmpty());
    AccessSettings read =
        new AccessSettings(
            value.apply(URL).map(AccessSettings::parseUrl),
            ReverseProxy.valueOf(
                choose(PROXY, value.apply(PROXY).orElse("none"), "none", "local", "remote")),
            value.apply(CA_FILE).map(Path::of),
            Boolean.parseBoolean(
                choose(SECURE, value.apply(SECURE).orElse("false"), "true", "false")),
            value.apply(KAFKA_ADDRESS).map(AccessSettings::parseAddress));
    if (read.externalUrl.isEmpty() && (read.isBehindProxy() || read.caFile.isPresent())) {
      throw new WrongSetting(
          "%s has no effect without %s. Set both, or neither."
              .formatted(read.isBehindProxy() ? PROXY : CA_FILE, URL));
    }
    if (read.kafkaAddress.isPresent() && !read.secure) {
      throw new WrongSetting(
          "%s requires Kafka authentication. Also set %s=true.".formatted(KAFKA_ADDRESS, SECURE));
    }
    return read;
  }

  public boolean isBehindProxy() {
    return proxy != ReverseProxy.NONE;
  }

  public boolean gatewayListensOutside() {
    return externalUrl.isPresent() && proxy != ReverseProxy.LOCAL;
  }

  /** The gateway's default port, if clients call it directly. */
  public Optional<Integer> gatewayPort() {
    return externalUrl
        .filter(_ -> !isBehindProxy())
        .map(url -> url.getPort() < 0 ? 443 : url.getPort());
  }

  /** The names and addresses that the stack's own certificate needs. */
  public List<String> externalHosts() {
    return Stream.concat(externalUrl.stream(), kafkaAddress.stream())
        .map(AccessSettings::certificateName)
        .distinct()
        .toList();
  }

  /** Whether only this machine can call the URL. */
  public static boolean isLoopback(URI url) {
    return certificateName(url).matches("localhost|127(\\.\\d+){3}|0(:0){6}:1");
  }

  /** The host as Java prints it for a certificate, where an IPv6 address is written in full. */
  public static String certificateName(URI url) {
    try {
      return url.getHost().startsWith("[")
          ? InetAddress.getByName(url.getHost()).getHostAddress()
          : url.getHost();
    } catch (UnknownHostException e) {
      throw new WrongSetting(url.getHost() + " is not an IPv6 address.", e);
    }
  }

  private static URI parseUrl(String text) {
    return parse(text.replaceFirst("(:443)?/?$", ""))
        .orElseThrow(() ->
            invalid(
                URL,
                text,
                "https://HOST or https://HOST:PORT, with a host that clients can"
                    + " reach and no path"));
  }

  private static URI parseAddress(String text) {
    return parse("https://" + text)
        .filter(address -> address.getPort() >= 1024)
        .orElseThrow(() ->
            invalid(
                KAFKA_ADDRESS,
                text,
                "HOST:PORT, with a host that clients can reach and a port of 1024 or higher"));
  }

  private static Optional<URI> parse(String text) {
    try {
      return Optional.of(new URI(text.toLowerCase(Locale.ROOT)))
          .filter(url -> url.toString().matches("https://[^/?#@%]*[^/?#@:]"))
          .filter(url ->
              url.getHost() != null && !url.getHost().matches("0\\.0\\.0\\.0|\\[::]|\\d+|.*\\."))
          .filter(url -> url.getPort() != 0 && url.getPort() <= 65_535);
    } catch (URISyntaxException _) {
      return Optional.empty();
    }
  }

  private static String choose(String key, String text, String... allowed) {
    if (Stream.of(allowed).noneMatch(text::equalsIgnoreCase)) {
      throw invalid(key, text, "one of " + String.join(", ", allowed));
    }
    return text.toUpperCase(Locale.ROOT);
  }

  private static WrongSetting invalid(String key, String text, String wanted) {
    return new WrongSetting(
        "The setting %s is '%s'; it must be %s."
            .formatted(key, TextRedaction.redact(text), wanted));
  }
}
