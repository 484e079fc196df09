package io.clusterapi.simulator.workload.api;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.simulator.machine.HostedCluster;
import io.clusterapi.simulator.workload.pki.Authority;
import io.clusterapi.simulator.workload.store.BootstrapToken;
import io.clusterapi.simulator.workload.store.Json;
import io.clusterapi.simulator.workload.store.ObjectStore;
import io.vertx.core.http.HttpServerRequest;
import java.security.GeneralSecurityException;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.Rdn;
import javax.net.ssl.SSLPeerUnverifiedException;

/** Tells the user of a request by client certificate or bootstrap token. */
final class Authenticator {
  private final ObjectStore store;
  private final ServedCluster cluster;

  private final Clock clock;
  private final Optional<ServiceAccountTokens> accounts;

  Authenticator(ServedCluster cluster, Clock clock, Optional<ServiceAccountTokens> accounts) {
    this.cluster = cluster;
    this.store = cluster.store();

    this.clock = clock;
    this.accounts = accounts;
  }

  /**
   * @return the anonymous user when the request carries no credentials
   * @throws ApiException 401 when it carries some that do not hold
   */
  User authenticate(HttpServerRequest request) {
    X509Certificate certificate = peer(request);
    if (certificate != null) {
      return byCertificate(certificate);
    }
    String authorization = request.getHeader("Authorization");
    if (authorization == null) {
      return User.ANONYMOUS;
    }
    if (!authorization.regionMatches(true, 0, "Bearer ", 0, 7)) {
      throw ApiException.unauthorized();
    }
    return byToken(authorization.substring(7).trim(), List.of())
        .orElseThrow(ApiException::unauthorized);
  }

  private static X509Certificate peer(HttpServerRequest request) {
    try {
      List<Certificate> chain = request.connection().peerCertificates();
      return chain == null || chain.isEmpty() ? null : (X509Certificate) chain.getFirst();
    } catch (SSLPeerUnverifiedException _) {
      return null;
    }
  }

  private User byCertificate(X509Certificate certificate) {
    if (!Authority.isSigned(certificate, cluster.clientAuthorities())) {
      throw ApiException.unauthorized();
    }
    try {
      certificate.checkValidity(java.util.Date.from(clock.instant()));
      List<String> uses = certificate.getExtendedKeyUsage();
      if (uses != null && !uses.contains("1.3.6.1.5.5.7.3.2")) {
        throw ApiException.unauthorized();
      }
    } catch (GeneralSecurityException _) {
      throw ApiException.unauthorized();
    }
    String name = "";
    Set<String> groups = new HashSet<>(Set.of(User.AUTHENTICATED));
    try {
      String subject = certificate.getSubjectX500Principal().getName();
      for (Rdn rdn : new LdapName(subject).getRdns()) {
        if (rdn.getType().equalsIgnoreCase("CN")) {
          name = rdn.getValue().toString();
        } else if (rdn.getType().equalsIgnoreCase("O")) {
          groups.add(rdn.getValue().toString());
        }
      }
    } catch (InvalidNameException _) {
      throw ApiException.unauthorized();
    }
    return new User(name, groups);
  }

  /**
   * The user of a bootstrap token or of a service account's.
   *
   * @param audiences for whom the token must be, the API server when empty
   */
  Optional<User> byToken(String text, List<String> audiences) {
    if (!BootstrapToken.wellFormed(text)) {
      return accounts
          .flatMap(tokens -> tokens.user(text, audiences))
          .or(() -> cluster.identify(text).map(Authenticator::user));
    }
    return BootstrapToken.find(store, text)
        .filter(found -> found.valid(clock.instant()) && found.authenticates())
        .map(Authenticator::user);
  }

  private static User user(HostedCluster.Identity identity) {
    Set<String> groups = new HashSet<>(identity.groups());
    groups.add(User.AUTHENTICATED);
    return new User(identity.name(), groups);
  }

  private static User user(BootstrapToken token) {
    Set<String> groups = new HashSet<>(Set.of(User.AUTHENTICATED, "system:bootstrappers"));
    groups.addAll(token.extraGroups());
    return new User("system:bootstrap:" + token.id(), groups);
  }

  /** The user as reviews describe it. */
  static JsonNode userInfo(User user) {
    var info = Json.object().put("username", user.name());
    if (!user.uid().isEmpty()) {
      info.put("uid", user.uid());
    }
    user.groups().stream().sorted().forEach(info.putArray("groups")::add);
    user.extra()
        .forEach((name, values) -> values.forEach(Json.child(info, "extra").withArray(name)::add));
    return info;
  }
}
