package io.clusterapi.cluster.operation;

import com.fasterxml.jackson.databind.JsonNode;
import io.quarkus.runtime.configuration.ConfigurationException;
import io.vertx.core.net.SocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The addresses of extensions' Services, for a cluster-svc that runs outside their cluster. */
final class ServiceAddresses {
  static final String SETTING = "capi.extensions.service-addresses";

  private static final int DEFAULT_PORT = 443;
  private static final Pattern ENTRY =
      Pattern.compile(
          "(?<service>[-a-z0-9]+/[-a-z0-9]+)(?::(?<servicePort>[0-9]{1,5}))?"
              + "=(?<host>[-.A-Za-z0-9]+|\\[[:.0-9A-Fa-f]+\\]):(?<port>[0-9]{1,5})");

  /** By {@code NAMESPACE/NAME:PORT}. */
  private final Map<String, SocketAddress> addresses = new HashMap<>();

  /**
   * @throws ConfigurationException if an entry is malformed or repeats a Service
   */
  ServiceAddresses(List<String> entries) {
    for (String entry : entries) {
      Matcher parts = ENTRY.matcher(entry.strip());
      if (!parts.matches()) {
        throw refusal("NAMESPACE/NAME=HOST:PORT or NAMESPACE/NAME:PORT=HOST:PORT", entry);
      }
      String named = parts.group("servicePort");
      String service =
          parts.group("service") + ":" + (named == null ? DEFAULT_PORT : readPort(named, entry));
      SocketAddress address =
          SocketAddress.inetSocketAddress(
              readPort(parts.group("port"), entry), parts.group("host").replaceAll("[\\[\\]]", ""));
      if (addresses.put(service, address) != null) {
        throw refusal("one address for " + service, entry);
      }
    }
  }

  /** Empty if the extension has a URL, or if DNS must resolve its Service. */
  Optional<SocketAddress> find(JsonNode clientConfig) {
    JsonNode service = clientConfig.path("service");
    return Optional.ofNullable(
        addresses.get(
            "%s/%s:%d"
                .formatted(
                    service.path("namespace").asText(),
                    service.path("name").asText(),
                    service.path("port").asInt(DEFAULT_PORT))));
  }

  private static int readPort(String digits, String entry) {
    int port = Integer.parseInt(digits);
    if (port < 1 || port > 65_535) {
      throw refusal("ports from 1 to 65535", entry);
    }
    return port;
  }

  private static ConfigurationException refusal(String wanted, String entry) {
    return new ConfigurationException(
        "%s: expected %s, found \"%s\"".formatted(SETTING, wanted, entry));
  }
}
