package io.clusterapi.cluster.chart;

import io.clusterapi.cluster.planning.addon.AddonReason;
import java.net.URI;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The repositories and registries that the operator allows, and their mirrors. */
public final class AllowedSources {
  private static final String ALLOWED = "capi.addons.allowed-repositories";
  private static final String MIRRORS = "capi.addons.mirrors";
  private final List<String> allowed;

  /** A longer prefix comes before its own prefixes. */
  private final Map<String, String> mirrors = new TreeMap<>(Comparator.reverseOrder());

  public AllowedSources(List<String> allowed, List<String> mirrors) {
    this.allowed = allowed.stream().map(entry -> readPrefix(ALLOWED, entry)).toList();
    for (String entry : mirrors) {
      String[] sides = entry.split("=", 2);
      if (sides.length < 2) {
        throw new IllegalArgumentException(MIRRORS + ": write each entry as FROM=TO");
      }
      this.mirrors.put(readPrefix(MIRRORS, sides[0]), readPrefix(MIRRORS, sides[1]));
    }
  }

  private static String readPrefix(String setting, String entry) {
    if (!entry.strip().matches("(https?|oci)://[\\w\\[][\\w.:~+/\\[\\]-]*")) {
      throw new IllegalArgumentException(
          setting
              + ": write each address as https://HOST/PATH or oci://HOST/PATH, without"
              + " credentials or wildcards");
    }
    return trim(entry.strip());
  }

  private static String trim(String url) {
    return url.replaceFirst("/$", "");
  }

  private static boolean isBelow(String url, String prefix) {
    return (url + "/").startsWith(prefix + "/");
  }

  /** The address to call for a user's repoURL. */
  String locate(String repository) {
    if (Stream.concat(allowed.stream(), mirrors.keySet().stream())
        .noneMatch(prefix -> isBelow(repository, prefix))) {
      throw ChartFailure.of(
          AddonReason.RepositoryNotAllowed,
          "spec.repoURL %s is not an allowed repository; ask an administrator to add it to the setting %s"
              .formatted(repository, ALLOWED));
    }
    return mirror(trim(repository));
  }

  String mirror(String url) {
    return mirrors.entrySet().stream()
        .filter(entry -> isBelow(url, entry.getKey()))
        .findFirst()
        .map(entry -> entry.getValue() + url.substring(entry.getKey().length()))
        .orElse(url);
  }

  /** Whether the operator has named this server. */
  boolean knows(URI url) {
    return Stream.concat(allowed.stream(), mirrors.values().stream())
        .anyMatch(prefix -> isSameServer(toHttp(prefix), url));
  }

  static URI toHttp(String url) {
    return URI.create(url.replaceFirst("^oci:", "https:"));
  }

  static boolean isSameServer(URI one, URI other) {
    return one.getScheme().equals(other.getScheme())
        && one.getAuthority().equalsIgnoreCase(other.getAuthority());
  }
}
