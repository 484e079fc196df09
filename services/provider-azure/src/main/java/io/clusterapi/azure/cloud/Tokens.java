package io.clusterapi.azure.cloud;

import io.clusterapi.loop.credential.Credential;
import io.clusterapi.loop.credential.Origin;
import io.clusterapi.model.infrastructure.azure.AzureClusterIdentity;
import io.clusterapi.model.infrastructure.azure.AzureClusterIdentitySpec;
import io.clusterapi.provider.driver.CloudException;
import io.clusterapi.provider.driver.CloudFailure.Category;
import io.clusterapi.provider.limit.SteadyClock;
import io.clusterapi.provider.part.Account;
import io.clusterapi.provider.secret.KeptCredentials;
import io.smallrye.mutiny.Uni;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Access tokens, one for each account. Concurrent calls share one request, and a token is kept
 * until shortly before it ends, or until its identity or Secret changes.
 */
public final class Tokens {
  /** Tokens are renewed this early, since clocks differ and calls take time. */
  private static final Duration BEFORE_END = Duration.ofMinutes(5);

  private static final String ASSERTION = "urn:ietf:params:oauth:client-assertion-type:jwt-bearer";

  /** The errors by which Entra refuses an application or its secret. */
  private static final Set<String> REFUSALS = Set.of("invalid_client", "unauthorized_client");

  /** An assertion is outside its time: a clock is wrong, or a federated token has expired. */
  private static final String OUT_OF_TIME = "AADSTS700024";

  private static final String NO_TENANT = "AADSTS90002:";

  private record Token(Credential credential, String text, Instant end, SteadyClock clock)
      implements KeptCredentials.Kept {
    @Override
    public boolean lasts() {
      return clock.instant().isBefore(end.minus(BEFORE_END));
    }
  }

  /** A credential, and the request that gets a token for it. */
  private record Proof(Credential credential, Supplier<Uni<ArmAnswer>> request) {}

  private final AzureHttp http;
  private final AzureSettings settings;
  private final Credentials credentials;
  private final Clock wall;
  private final SteadyClock steady;
  private final KeptCredentials kept;

  public Tokens(
      AzureHttp http,
      AzureSettings settings,
      Credentials credentials,
      KeptCredentials kept,
      Clock wall) {
    this(http, settings, credentials, kept, wall, new SteadyClock(wall));
  }

  /**
   * @param steady measures the remaining time of tokens
   */
  Tokens(
      AzureHttp http,
      AzureSettings settings,
      Credentials credentials,
      KeptCredentials kept,
      Clock wall,
      SteadyClock steady) {
    this.http = http;
    this.settings = settings;
    this.credentials = credentials;
    this.kept = kept;
    this.wall = wall;
    this.steady = steady;
  }

  /** A token that is still valid. */
  Uni<String> token(Account account) {
    return kept.current(account, Token.class, former -> fetch(account, former)).map(Token::text);
  }

  /** Drops a token that Azure refused. */
  void refused(Account account) {
    kept.drop(account);
  }

  private Uni<Token> fetch(Account account, Optional<Token> former) {
    String[] name = account.identity().split("/", 2);
    return credentials
        .identity(name[0], name[1])
        .flatMap(identity -> proof(ArmCalls.environment(account), identity))
        .flatMap(
            proof ->
                former
                    .filter(token -> token.credential().equals(proof.credential()))
                    .map(token -> Uni.createFrom().item(token))
                    .orElseGet(() -> request(proof)))
        .onFailure(ArmFailure.class)
        .transform(
            failure ->
                AzureFailures.exception(
                    Category.UNAUTHORIZED,
                    ((ArmFailure) failure).code(),
                    "Azure refused AzureClusterIdentity %s a token: %s"
                        .formatted(account.identity(), firstLine(failure.getMessage()))));
  }

  private static String firstLine(String text) {
    return text == null ? "" : text.lines().findFirst().orElse("");
  }

  private Uni<Token> request(Proof proof) {
    return kept.logins()
        .call(proof.credential(), proof.request(), Tokens::refusal)
        .map(
            answer ->
                new Token(
                    proof.credential(),
                    answer.body().path("access_token").asText(),
                    steady.instant().plusSeconds(answer.body().path("expires_in").asLong()),
                    steady));
  }

  /** Entra's first sentence. Advice and the identifiers of the request follow it. */
  private static Optional<String> refusal(Throwable failure) {
    if (!(failure instanceof ArmFailure arm)) {
      return Optional.empty();
    }
    String said = firstLine(arm.getMessage());
    return (REFUSALS.contains(arm.code()) && !said.startsWith(OUT_OF_TIME))
            || said.startsWith(NO_TENANT)
        ? Optional.of(said.replaceFirst("\\.( .*)?$", ""))
        : Optional.empty();
  }

  private Uni<Proof> proof(String environment, AzureClusterIdentity identity) {
    AzureClusterIdentitySpec spec = identity.getSpec();
    return switch (spec.type) {
      case "ServicePrincipal", "ManualServicePrincipal" ->
          secret(identity)
              .map(
                  password ->
                      new Proof(
                          credential(environment, identity, password),
                          () -> login(environment, spec, Map.of("client_secret", password))));
      case "ServicePrincipalCertificate" ->
          certificate(identity)
              .map(
                  pem ->
                      new Proof(
                          credential(environment, identity, pem),
                          () ->
                              login(
                                  environment,
                                  spec,
                                  asserted(signed(environment, identity, pem)))));
      case "WorkloadIdentity" ->
          Uni.createFrom()
              .item(
                  new Proof(
                      credential(environment, identity, ""),
                      () -> login(environment, spec, asserted(federated()))));
      case "UserAssignedMSI" ->
          Uni.createFrom()
              .item(
                  new Proof(
                      credential(environment, identity, ""), () -> managed(environment, spec)));
      default ->
          Uni.createFrom()
              .failure(
                  AzureFailures.exception(
                      Category.UNAUTHORIZED,
                      "",
                      "Credentials of type %s are not supported".formatted(spec.type)));
    };
  }

  /**
   * Entra's smart lockout guards the passwords of users, which an application does not have.
   *
   * @param secret empty if the host proves the identity
   */
  private Credential credential(String environment, AzureClusterIdentity identity, String secret) {
    AzureClusterIdentitySpec spec = identity.getSpec();
    Origin origin =
        Origin.identity(
            "AzureClusterIdentity",
            identity.getMetadata().getNamespace(),
            identity.getMetadata().getName());
    boolean inFile = spec.type.equals("ServicePrincipalCertificate") && hasFile(spec);
    if (spec.type.contains("ServicePrincipal") && !inFile) {
      origin = Origin.secret(secretNamespace(identity), spec.clientSecret.name).of(origin.words());
    }
    return Credential.key(
        "Azure", endpoint(environment, spec), spec.clientID, spec.type + " " + secret, origin);
  }

  private static boolean hasFile(AzureClusterIdentitySpec spec) {
    return spec.certPath != null && !spec.certPath.isEmpty();
  }

  private static Map<String, String> asserted(String assertion) {
    return Map.of("client_assertion", assertion, "client_assertion_type", ASSERTION);
  }

  private Uni<String> secret(AzureClusterIdentity identity) {
    return credentials.password(secretNamespace(identity), identity.getSpec().clientSecret.name);
  }

  private static String secretNamespace(AzureClusterIdentity identity) {
    String named = identity.getSpec().clientSecret.namespace;
    return named == null || named.isEmpty() ? identity.getMetadata().getNamespace() : named;
  }

  private Uni<String> certificate(AzureClusterIdentity identity) {
    String path = identity.getSpec().certPath;
    if (!hasFile(identity.getSpec())) {
      return secret(identity);
    }
    return Uni.createFrom()
        .item(
            () -> {
              try {
                return Files.readString(Path.of(path));
              } catch (IOException e) {
                throw missing("The certificate of spec.certPath %s cannot be read".formatted(path));
              }
            });
  }

  private String signed(String environment, AzureClusterIdentity identity, String pem) {
    AzureClusterIdentitySpec spec = identity.getSpec();
    try {
      return ClientCertificate.read(pem)
          .assertion(spec.clientID, endpoint(environment, spec), wall.instant());
    } catch (IllegalArgumentException e) {
      throw missing(
          "The certificate of AzureClusterIdentity %s/%s cannot be used: %s"
              .formatted(
                  identity.getMetadata().getNamespace(),
                  identity.getMetadata().getName(),
                  e.getMessage()));
    }
  }

  private String endpoint(String environment, AzureClusterIdentitySpec spec) {
    return settings.login(environment) + "/" + spec.tenantID + "/oauth2/v2.0/token";
  }

  private String federated() {
    Path file =
        settings
            .federatedToken()
            .orElseThrow(
                () ->
                    missing(
                        "WorkloadIdentity needs the file with the federated token: set "
                            + "AZURE_FEDERATED_TOKEN_FILE or capi.azure.federated-token-file"));
    try {
      return Files.readString(file).strip();
    } catch (IOException e) {
      throw missing("The federated token in %s cannot be read".formatted(file));
    }
  }

  private static CloudException missing(String message) {
    return AzureFailures.exception(Category.UNAUTHORIZED, "", message);
  }

  private Uni<ArmAnswer> login(
      String environment, AzureClusterIdentitySpec spec, Map<String, String> proof) {
    Map<String, String> form = new LinkedHashMap<>(proof);
    form.put("grant_type", "client_credentials");
    form.put("client_id", spec.clientID);
    form.put("scope", AzureSettings.audience(environment) + "/.default");
    return http.send(
        "POST",
        endpoint(environment, spec),
        Map.of("Content-Type", "application/x-www-form-urlencoded"),
        encoded(form));
  }

  private Uni<ArmAnswer> managed(String environment, AzureClusterIdentitySpec spec) {
    Map<String, String> query = new LinkedHashMap<>();
    query.put("api-version", "2018-02-01");
    query.put("resource", AzureSettings.audience(environment) + "/");
    query.put("client_id", spec.clientID);
    return http.getFromHost(
        settings.metadata().toString().replaceAll("/+$", "")
            + "/metadata/identity/oauth2/token?"
            + encoded(query),
        Map.of("Metadata", "true"));
  }

  private static String encoded(Map<String, String> form) {
    return String.join(
        "&",
        form.entrySet().stream()
            .map(
                entry ->
                    entry.getKey()
                        + "="
                        + URLEncoder.encode(entry.getValue(), StandardCharsets.UTF_8))
            .toList());
  }
}
