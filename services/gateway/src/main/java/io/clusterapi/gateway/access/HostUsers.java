package io.clusterapi.gateway.access;

import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;

/** Identifies the users of a host cluster. */
public interface HostUsers {
  /** Whether the gateway has read the host's authentication settings. */
  boolean isReady();

  /** The user that the host's API server names in the headers of a request that it passes on. */
  Optional<User> findByProxyHeaders(List<X509Certificate> chain, MultiMap headers);

  /** The user that a client certificate of the host names. */
  Optional<User> findByCertificate(List<X509Certificate> chain);

  /**
   * The owner of a token.
   *
   * @param hash the key under which the answer is cached
   * @return fails with 503 if the host does not answer
   */
  Future<Optional<User>> findByToken(String token, String hash);
}
