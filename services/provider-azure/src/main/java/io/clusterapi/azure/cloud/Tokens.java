package io.clusterapi.azure.cloud;

import io.clusterapi.azure.planning.CredentialSecret;
import io.clusterapi.loop.credential.Credential;
import io.clusterapi.loop.credential.Origin;
import io.clusterapi.model.check.Diagnosis;
import io.clusterapi.model.infrastructure.azure.AzureClusterIdentity;
import io.clusterapi.model.infrastructure.azure.AzureClusterIdentitySpec;
import io.clusterapi.provider.driver.CloudException;
import io.clusterapi.provider.driver.CloudFailure.Category;
import io.clusterapi.provider.limit.SteadyClock;
import io.clusterapi.provider.part.Account;
import io.clusterapi.provider.secret.KeptCredentials;
import io.clusterapi.text.TextFiles;
import io.smallrye.mutiny.Uni;
import java.io.CharConversionException;
import java.io.IOException;
import java.io.InputStream;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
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

  private static final int MAX_CERTIFICATE_BYTES = 1 << 20;

  private record Token(Credential credential, String text, Instant end, SteadyClock clock)
      implements KeptCredentials.Kept {
    @Override
    public boolean lasts() {
      return clock.instant().isBefore(end.minus(BEFORE_END));
    }
  }

  /** A token and its remaining time. */
  public record Issued(String text, Duration life) {
    @Override
    public String toString() {
      return "a token for " + life;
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
    return current(account).map(Token::text);
  }

  /** The credential behind the account's token. */
  Uni<Credential> credential(Account account) {
    return current(account).map(Token::credential);
  }

  private Uni<Token> current(Account account) {
    return kept.current(
        account,
        Token.class,
        former ->
            fetch(account, AzureSettings.audience(ArmCalls.environment(account)) + "/", former));
  }

  /** Drops a token that Azure refused. */
  void refused(Account account) {
    kept.drop(account);
  }

  /** A new token for another audience. It is not kept. */
  Uni<Issued> issue(Account account, String audience) {
    return fetch(account, audience, Optional.empty())
        .map(token -> new Issued(token.text(), Duration.between(steady.instant(), token.end())));
  }

  private Uni<Token> fetch(Account account, String audience, Optional<Token> former) {
    return read(account)
        .map(login -> proof(account, login, audience))
        .flatMap(proof ->
            former
                .filter(token -> token.credential().equals(proof.credential()))
                .map(token -> Uni.createFrom().item(token))
                .orElseGet(() -> request(proof)))
        .onFailure(ArmFailure.class)
        .transform(failure ->
            AzureFailures.exception(
                Category.UNAUTHORIZED,
                ((ArmFailure) failure).code(),
                "Azure rejected the token request of %s: %s"
                    .formatted(
                        CredentialSecret.describe(account), firstLine(failure.getMessage()))));
  }

  private static String firstLine(String text) {
    return text == null ? "" : text.lines().findFirst().orElse("");
  }

  private Uni<Token> request(Proof proof) {
    return kept.logins()
        .call(proof.credential(), proof.request(), Tokens::refusal)
        .map(answer ->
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

  private Uni<Login> read(Account account) {
    String[] name = account.identity().split("/", 2);
    return CredentialSecret.of(account)
        .map(secret -> SecretLogin.read(credentials, secret))
        .orElseGet(() -> credentials.identity(name[0], name[1]).flatMap(this::read));
  }

  private Uni<Login> read(AzureClusterIdentity identity) {
    AzureClusterIdentitySpec spec = identity.getSpec();
    Uni<String> secret =
        switch (spec.type) {
          case "ServicePrincipal", "ManualServicePrincipal" -> secret(identity);
          case "ServicePrincipalCertificate" -> certificate(identity);
          case "WorkloadIdentity", "UserAssignedMSI" -> Uni.createFrom().item("");
          default -> throw missing("Credentials of type %s are not supported".formatted(spec.type));
        };
    return secret.map(text -> new Login(spec, text, origin(identity)));
  }

  /** Entra's smart lockout guards the passwords of users, which an application does not have. */
  private Proof proof(Account account, Login login, String audience) {
    AzureClusterIdentitySpec spec = login.spec();
    String endpoint = endpoint(ArmCalls.environment(account), spec);
    return new Proof(
        Credential.key(
            "Azure", endpoint, spec.clientID, spec.type + " " + login.secret(), login.origin()),
        () ->
            switch (spec.type) {
              case "UserAssignedMSI" -> managed(audience, spec);
              case "WorkloadIdentity" -> login(endpoint, audience, spec, asserted(federated()));
              case "ServicePrincipalCertificate" ->
                  login(endpoint, audience, spec, asserted(signed(account, endpoint, login)));
              default -> login(endpoint, audience, spec, Map.of("client_secret", login.secret()));
            });
  }

  private static Origin origin(AzureClusterIdentity identity) {
    AzureClusterIdentitySpec spec = identity.getSpec();
    Origin origin =
        Origin.identity(
            "AzureClusterIdentity",
            identity.getMetadata().getNamespace(),
            identity.getMetadata().getName());
    boolean inFile = spec.type.equals("ServicePrincipalCertificate") && hasFile(spec);
    return spec.type.contains("ServicePrincipal") && !inFile
        ? Origin.secret(secretNamespace(identity), spec.clientSecret.name).of(origin.words())
        : origin;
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
        .item(() -> {
          try {
            return readCertificate(Path.of(path));
          } catch (CharConversionException e) {
            throw missing(
                "The certificate at spec.certPath %s cannot be read: %s"
                    .formatted(path, e.getMessage()));
          } catch (IOException | InvalidPathException _) {
            throw missing("The certificate at spec.certPath %s cannot be read".formatted(path));
          }
        });
  }

  /** A pipe would block the provider, and a device or a large file would fill its memory. */
  private static String readCertificate(Path file) throws IOException {
    if (!Files.readAttributes(file, BasicFileAttributes.class).isRegularFile()) {
      throw missing(
          "spec.certPath %s is not a regular file: name a file with the certificate and its key"
              .formatted(file));
    }
    try (InputStream content = Files.newInputStream(file)) {
      byte[] bytes = content.readNBytes(MAX_CERTIFICATE_BYTES + 1);
      if (bytes.length > MAX_CERTIFICATE_BYTES) {
        throw missing(
            "spec.certPath %s is larger than 1 MiB: name a file with only the certificate and its key"
                .formatted(file));
      }
      return TextFiles.decode(bytes);
    }
  }

  private String signed(Account account, String endpoint, Login login) {
    try {
      return ClientCertificate.read(login.secret())
          .assertion(login.spec().clientID, endpoint, wall.instant());
    } catch (IllegalArgumentException e) {
      throw missing(
          "The certificate of %s cannot be used: %s"
              .formatted(CredentialSecret.describe(account), e.getMessage()));
    }
  }

  private String endpoint(String environment, AzureClusterIdentitySpec spec) {
    return settings.login(environment) + "/" + spec.tenantID + "/oauth2/v2.0/token";
  }

  private String federated() {
    Path file =
        settings
            .federatedToken()
            .orElseThrow(() ->
                CloudException.of(
                    Category.UNAUTHORIZED,
                    Diagnosis.of(
                            "An identity of type WorkloadIdentity needs a federated token file, but none is"
                                + " configured for the provider")
                        .fix("set AZURE_FEDERATED_TOKEN_FILE or capi.azure.federated-token-file")));
    try {
      return TextFiles.read(file).strip();
    } catch (CharConversionException e) {
      throw missing("The federated token in %s cannot be read: %s".formatted(file, e.getMessage()));
    } catch (IOException _) {
      throw missing("The federated token in %s cannot be read".formatted(file));
    }
  }

  private static CloudException missing(String message) {
    return AzureFailures.exception(Category.UNAUTHORIZED, "", message);
  }

  private Uni<ArmAnswer> login(
      String endpoint, String audience, AzureClusterIdentitySpec spec, Map<String, String> proof) {
    Map<String, String> form = new LinkedHashMap<>(proof);
    form.put("grant_type", "client_credentials");
    form.put("client_id", spec.clientID);
    form.put("scope", audience.replaceFirst("/?$", "/.default"));
    return http.send(
        "POST",
        endpoint,
        Map.of("Content-Type", "application/x-www-form-urlencoded"),
        encoded(form));
  }

  private Uni<ArmAnswer> managed(String audience, AzureClusterIdentitySpec spec) {
    Map<String, String> query = new LinkedHashMap<>();
    query.put("api-version", "2018-02-01");
    query.put("resource", audience);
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
            .map(entry ->
                entry.getKey() + "=" + URLEncoder.encode(entry.getValue(), StandardCharsets.UTF_8))
            .toList());
  }
}
