package io.clusterapi.gateway.host.access;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.gateway.access.Authentication;
import io.clusterapi.gateway.access.Authorities;
import io.clusterapi.gateway.access.Impersonation;
import io.clusterapi.gateway.access.Subject;
import io.clusterapi.gateway.access.User;
import io.clusterapi.model.Mapper;
import io.vertx.core.MultiMap;
import java.io.IOException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The host's authentication settings, from its ConfigMap {@code
 * extension-apiserver-authentication}.
 *
 * @param clients authorities whose client certificates are users of the cluster
 * @param proxies authorities of the client certificate with which the API server passes on requests
 * @param proxyNames common names of that certificate; empty for any
 * @param names headers with the user's name; the first header with a value counts
 * @param extras prefixes of the headers with extra values
 */
record HostTrust(
    Authorities clients,
    Authorities proxies,
    List<String> proxyNames,
    List<String> names,
    List<String> uids,
    List<String> groups,
    List<String> extras) {

  static final HostTrust NOBODY =
      new HostTrust(
          Authorities.NONE,
          Authorities.NONE,
          List.of(),
          List.of(),
          List.of(),
          List.of(),
          List.of());

  /**
   * Reads the ConfigMap.
   *
   * @throws IllegalArgumentException with the key that cannot be read
   */
  static HostTrust of(JsonNode configMap) {
    JsonNode data = configMap.path("data");
    return new HostTrust(
        readAuthorities(data, "client-ca-file"),
        readAuthorities(data, "requestheader-client-ca-file"),
        readStrings(data, "requestheader-allowed-names"),
        readStrings(data, "requestheader-username-headers"),
        readStrings(data, "requestheader-uid-headers"),
        readStrings(data, "requestheader-group-headers"),
        readStrings(data, "requestheader-extra-headers-prefix"));
  }

  /** The user in the headers of a request that the host's API server passes on. */
  Optional<User> findByProxyHeaders(List<X509Certificate> chain, MultiMap headers) {
    Optional<String> name = firstValue(headers, names);
    if (name.isEmpty()
        || !proxies.vouchFor(chain)
        || !(proxyNames.isEmpty() || proxyNames.contains(Subject.of(chain.getFirst()).name()))) {
      return Optional.empty();
    }
    List<String> all = new ArrayList<>();
    groups.forEach(header -> all.addAll(headers.getAll(header)));
    all.removeIf(String::isEmpty);
    return Optional.of(
        newUser(
            name.get(),
            firstValue(headers, uids).orElse(""),
            all,
            readExtra(headers),
            User.Origin.AGGREGATOR));
  }

  /** The user that a client certificate of the host names. */
  Optional<User> findByCertificate(List<X509Certificate> chain) {
    if (!clients.vouchFor(chain)) {
      return Optional.empty();
    }
    Subject subject = Subject.of(chain.getFirst());
    return subject.name().isBlank()
        ? Optional.empty()
        : Optional.of(
            newUser(subject.name(), "", subject.organizations(), Map.of(), User.Origin.HOST));
  }

  /** Builds a user, and adds the group {@code system:authenticated}, which may read discovery. */
  static User newUser(
      String name,
      String uid,
      List<String> groups,
      Map<String, List<String>> extra,
      User.Origin origin) {
    List<String> all = new ArrayList<>(groups);
    if (!all.contains(Authentication.AUTHENTICATED) && !name.equals(Impersonation.ANONYMOUS)) {
      all.add(Authentication.AUTHENTICATED);
    }
    return new User(name, uid, List.copyOf(all), extra, Optional.empty(), origin);
  }

  private static Optional<String> firstValue(MultiMap headers, List<String> names) {
    return names.stream()
        .map(headers::get)
        .filter(value -> value != null && !value.isEmpty())
        .findFirst();
  }

  private Map<String, List<String>> readExtra(MultiMap headers) {
    Map<String, List<String>> extra = new TreeMap<>();
    for (String prefix : extras) {
      for (Map.Entry<String, String> header : headers) {
        String name = header.getKey().toLowerCase(Locale.ROOT);
        if (name.startsWith(prefix.toLowerCase(Locale.ROOT))) {
          extra
              .computeIfAbsent(
                  Impersonation.decodeExtraKey(name.substring(prefix.length())),
                  _ -> new ArrayList<>())
              .add(header.getValue());
        }
      }
    }
    return extra;
  }

  private static Authorities readAuthorities(JsonNode data, String key) {
    try {
      return Authorities.parse(data.path(key).asText(""));
    } catch (CertificateException e) {
      throw new IllegalArgumentException(key + ": " + e.getMessage(), e);
    }
  }

  private static List<String> readStrings(JsonNode data, String key) {
    if (!data.has(key)) {
      return List.of();
    }
    try {
      return List.of(Mapper.json().readValue(data.path(key).asText(), String[].class));
    } catch (IOException e) {
      throw new IllegalArgumentException(key + ": expected a JSON list of names", e);
    }
  }
}
