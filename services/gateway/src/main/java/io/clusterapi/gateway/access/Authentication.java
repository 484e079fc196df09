package io.clusterapi.gateway.access;

import io.clusterapi.certificates.ReloadedFiles;
import io.clusterapi.http.outbound.OutboundSettings;
import io.clusterapi.http.protocol.ApiFailure;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;

/**
 * Identifies the user of a request, as Kubernetes does. It accepts client certificates (the common
 * name is the user, the organizations are the groups), tokens of the tokens file and of
 * ServiceAccounts, tokens of an OpenID Connect issuer, the identities of a host cluster, and the
 * sessions of the page and the command line.
 */
public final class Authentication {
  public static final String AUTHENTICATED = "system:authenticated";

  /** Users by the SHA-256 of their token, so that the time of a look-up reveals no token. */
  private final Supplier<Map<String, User>> byTokenHash;

  private Supplier<Authorities> clients = () -> Authorities.NONE;
  private Vertx vertx;
  private Optional<OidcTokens> oidc = Optional.empty();
  private Optional<AccountTokens> accounts = Optional.empty();
  private Optional<HostUsers> host = Optional.empty();
  private Optional<SessionUsers> sessions = Optional.empty();
  private Optional<LoginTokens> logins = Optional.empty();
  private Consumer<User> issuerListener = _ -> {};

  private Authentication(Supplier<Map<String, User>> byTokenHash) {
    this.byTokenHash = byTokenHash;
  }

  /** Accepts client certificates of these authorities too. */
  public Authentication withClients(Supplier<Authorities> clients) {
    this.clients = clients;
    return this;
  }

  /** Accepts the tokens of an OpenID Connect issuer too. */
  public Authentication withIssuer(Vertx vertx, OidcSettings settings) {
    this.vertx = vertx;
    IssuerClient issuer = new IssuerClient(vertx, OutboundSettings.current().forOidc(), settings);
    this.oidc = Optional.of(new OidcTokens(settings, issuer, Clock.systemUTC()));
    return this;
  }

  /** Accepts the tokens of the plane's ServiceAccounts too. */
  public Authentication withAccounts(AccountTokens accounts) {
    this.accounts = Optional.of(accounts);
    return this;
  }

  /** Accepts the identities of a host cluster too. */
  public Authentication withHost(HostUsers host) {
    this.host = Optional.of(host);
    return this;
  }

  /** Accepts the sessions of the page too. */
  public Authentication withSessions(SessionUsers sessions) {
    this.sessions = Optional.of(sessions);
    return this;
  }

  /** Accepts the tokens of {@code clusterctl login} too. */
  public Authentication withLogins(LoginTokens logins) {
    this.logins = Optional.of(logins);
    return this;
  }

  /** Tells a listener of the user of each ID token that was checked. */
  public Authentication withIssuerListener(Consumer<User> listener) {
    this.issuerListener = listener;
    return this;
  }

  /**
   * Reads the tokens file ({@code capi.gateway.tokens-file}): lines {@code
   * token,user,uid,"group1,group2"}; empty lines and lines that begin with # are skipped. It is
   * read again when it changes.
   *
   * @throws IllegalStateException with the number of the wrong line, never with its token
   */
  public static Authentication read(Optional<String> tokensFile) {
    if (tokensFile.isEmpty() || tokensFile.get().isBlank()) {
      return new Authentication(Map::of);
    }
    return new Authentication(
        new ReloadedFiles<>(
            "capi.gateway.tokens-file",
            List.of(Path.of(tokensFile.get())),
            texts -> parse(tokensFile.get(), texts.getFirst().lines().toList())));
  }

  static Map<String, User> parse(String file, List<String> lines) {
    Map<String, User> users = new HashMap<>();
    for (int i = 0; i < lines.size(); i++) {
      String line = lines.get(i).strip();
      if (line.isEmpty() || line.startsWith("#")) {
        continue;
      }
      String[] parts = line.split(",", 4);
      if (parts.length < 3 || parts[0].isBlank() || parts[1].isBlank()) {
        throw new IllegalStateException(
            "%s line %d: expected token,user,uid,\"group1,group2\"".formatted(file, i + 1));
      }
      List<String> groups = new ArrayList<>();
      if (parts.length == 4) {
        for (String group : parts[3].strip().replaceAll("^\"|\"$", "").split(",")) {
          if (!group.isBlank()) {
            groups.add(group.strip());
          }
        }
      }
      groups.add(AUTHENTICATED);
      users.put(
          hash(parts[0].strip()),
          new User(parts[1].strip(), parts[2].strip(), List.copyOf(groups)));
    }
    return users;
  }

  /**
   * The user of a request. The host's API server may pass on any header of its clients, so the user
   * that it names outranks all other credentials.
   *
   * @return complete at once unless a token is seen for the first time; fails with {@link
   *     ApiFailure} 401 when there are no valid credentials, 503 when they cannot be checked now
   * @throws ApiFailure 403 for a change that a page of another site asks for
   */
  public Future<User> authenticate(HttpServerRequest request) {
    List<X509Certificate> chain = peerCertificates(request);
    Optional<User> passedOn =
        host.flatMap(known -> known.findByProxyHeaders(chain, request.headers()));
    if (passedOn.isPresent()) {
      return Future.succeededFuture(passedOn.get());
    }
    if (request.headers().contains("Authorization")) {
      return readBearerToken(request)
          .map(this::findByToken)
          .orElseGet(() -> Future.failedFuture(ApiFailure.unauthorized()));
    }
    SameOrigin.check(request);
    if (sessions.isPresent() && request.headers().contains(SessionUsers.HEADER)) {
      return sessions.get().findUser(request);
    }
    return findByCertificate(chain)
        .or(() -> host.flatMap(known -> known.findByCertificate(chain)))
        .map(Future::succeededFuture)
        .orElseGet(() -> Future.failedFuture(refuseUnknownUser()));
  }

  /** Authenticates an open stream again. An OIDC token gets no allowance for clock skew here. */
  public Future<User> confirm(HttpServerRequest request) {
    return authenticate(request)
        .compose(user ->
            oidc.flatMap(issuer ->
                    readBearerToken(request).map(Authentication::hash).filter(issuer::hasExpired))
                    .isPresent()
                ? Future.failedFuture(ApiFailure.unauthorized())
                : Future.succeededFuture(user));
  }

  /** The token in a request's Authorization header. */
  public static Optional<String> readBearerToken(HttpServerRequest request) {
    return Optional.ofNullable(request.getHeader("Authorization"))
        .map(header -> header.split(" ", 2))
        .filter(parts -> parts.length == 2 && parts[0].equalsIgnoreCase("Bearer"))
        .map(parts -> parts[1].strip());
  }

  /**
   * The user of an ID token; fails with 401 or 503.
   *
   * @param nonce the value that the token must have in this claim
   */
  public Future<User> findByIdToken(String token, Optional<String> nonce) {
    return vertx
        .executeBlocking(() -> oidc.orElseThrow().check(token, hash(token), nonce), false)
        .onSuccess(issuerListener::accept);
  }

  /** 401, or 503 while the gateway has not read the host's settings yet. */
  private ApiFailure refuseUnknownUser() {
    return host.map(HostUsers::isReady).orElse(true)
        ? ApiFailure.unauthorized()
        : ApiFailure.unavailable(
            1,
            "the gateway has just started and cannot authenticate the host cluster's"
                + " users yet");
  }

  /** The user of a bearer token; fails with 401, or 503 if it cannot be checked now. */
  public Future<User> findByToken(String token) {
    String hash = hash(token);
    User user = byTokenHash.get().get(hash);
    if (user != null) {
      return Future.succeededFuture(user);
    }
    if (logins.isPresent() && token.startsWith(LoginTokens.PREFIX)) {
      return logins.get().findUser(token);
    }
    if (!OidcTokens.isJwt(token)) {
      return findByHostToken(token, hash, ApiFailure.unauthorized());
    }
    Optional<Future<User>> account = accounts.flatMap(known -> known.findUser(token));
    if (account.isPresent()) {
      return account.get();
    }
    if (oidc.isEmpty()) {
      return findByHostToken(token, hash, refuseForeignToken());
    }
    // Tokens of the host's service accounts look the same.
    return oidc.get()
        .findCached(hash)
        .map(Future::succeededFuture)
        .orElseGet(() -> findByIdToken(token, Optional.empty()))
        .recover(refused -> findByHostToken(token, hash, refused));
  }

  static ApiFailure refuseForeignToken() {
    return AccountTokens.refuse(
        "the token is not from an issuer that this management plane trusts, or it is not valid");
  }

  private Future<User> findByHostToken(String token, String hash, Throwable otherwise) {
    return host.map(known ->
            known
                .findByToken(token, hash)
                .compose(user ->
                    user.map(Future::succeededFuture)
                        .orElseGet(() -> Future.failedFuture(otherwise))))
        .orElseGet(() -> Future.failedFuture(otherwise));
  }

  /** The client's certificates. Their signatures are not checked yet. */
  private static List<X509Certificate> peerCertificates(HttpServerRequest request) {
    SSLSession session = request.sslSession();
    if (session == null) {
      return List.of();
    }
    try {
      List<X509Certificate> chain = new ArrayList<>();
      for (Certificate certificate : session.getPeerCertificates()) {
        if (certificate instanceof X509Certificate known) {
          chain.add(known);
        }
      }
      return Collections.unmodifiableList(chain);
    } catch (SSLPeerUnverifiedException _) {
      // The client sent no certificate.
      return List.of();
    }
  }

  private Optional<User> findByCertificate(List<X509Certificate> chain) {
    if (!clients.get().vouchFor(chain)) {
      return Optional.empty();
    }
    Subject subject = Subject.of(chain.getFirst());
    if (subject.name().isBlank()) {
      return Optional.empty();
    }
    List<String> groups = new ArrayList<>(subject.organizations());
    groups.add(AUTHENTICATED);
    return Optional.of(new User(subject.name(), "", List.copyOf(groups)));
  }

  private static String hash(String token) {
    try {
      byte[] digest =
          MessageDigest.getInstance("SHA-256").digest(token.getBytes(StandardCharsets.UTF_8));
      return java.util.HexFormat.of().formatHex(digest);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java has SHA-256", e);
    }
  }
}
