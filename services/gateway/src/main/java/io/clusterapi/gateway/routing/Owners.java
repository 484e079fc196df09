package io.clusterapi.gateway.routing;

import io.clusterapi.http.protocol.ApiFailure;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Owner;
import java.net.URI;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * The addresses of each service ({@code capi.services.OWNER.url}). Any replica serves all requests,
 * so the gateway stays with one until that fails.
 */
public final class Owners {
  private static final Set<String> SCHEMES = Set.of("http", "https");

  private final Map<Owner, List<URI>> urls = new TreeMap<>();
  private final Map<Owner, URI> chosen = new ConcurrentHashMap<>();

  /**
   * @param configured base URLs, separated by commas; an owner without a URL is not part of this
   *     installation
   * @throws IllegalStateException when a URL is not of the form {@code http://host:port} or {@code
   *     https://host:port}
   */
  public Owners(Map<Owner, String> configured) {
    configured.forEach((owner, text) -> {
      List<URI> all =
          Stream.of(text.split(",", -1)).map(url -> parse(owner, url.strip())).distinct().toList();
      urls.put(owner, all);
      chosen.put(owner, all.getFirst());
    });
  }

  private static URI parse(Owner owner, String text) {
    URI url;
    try {
      url = URI.create(text);
    } catch (IllegalArgumentException _) {
      throw invalidUrl(owner, text);
    }
    if (!SCHEMES.contains(String.valueOf(url.getScheme()))
        || url.getHost() == null
        || url.getPort() < 0) {
      throw invalidUrl(owner, text);
    }
    return url;
  }

  /** The configuration key of an owner's address. */
  public static String key(Owner owner) {
    return "capi.services." + owner.name().toLowerCase(Locale.ROOT) + ".url";
  }

  public boolean present(Kind kind) {
    return kind.owner() == Owner.GATEWAY || urls.containsKey(kind.owner());
  }

  public Set<Owner> present() {
    return urls.keySet();
  }

  /**
   * The address of a kind's owner.
   *
   * @throws ApiFailure 404 when it is not part of this installation
   */
  public URI of(Kind kind) {
    URI url = chosen.get(kind.owner());
    if (url == null) {
      throw ApiFailure.of(
          404,
          "NotFound",
          "%s is not available in this management plane: no service that owns it is configured (setting %s)"
              .formatted(kind.resourceName(), key(kind.owner())));
    }
    return url;
  }

  URI of(Owner owner) {
    return chosen.get(owner);
  }

  /** All addresses of an owner, beginning with the chosen one. */
  List<URI> replicas(Owner owner) {
    List<URI> all = new ArrayList<>(urls.get(owner));
    Collections.rotate(all, -all.indexOf(chosen.get(owner)));
    return all;
  }

  /** Sends the next requests to this address, which has answered. */
  void choose(Owner owner, URI url) {
    chosen.put(owner, url);
  }

  /** Sends the next requests to another address, if there is one: this one did not answer. */
  void avoid(Owner owner, URI url) {
    List<URI> all = urls.get(owner);
    if (all != null) {
      chosen.replace(owner, url, all.get((all.indexOf(url) + 1) % all.size()));
    }
  }

  private static IllegalStateException invalidUrl(Owner owner, String text) {
    return new IllegalStateException(
        key(owner) + ": expected http://HOST:PORT or https://HOST:PORT, found \"" + text + "\"");
  }
}
