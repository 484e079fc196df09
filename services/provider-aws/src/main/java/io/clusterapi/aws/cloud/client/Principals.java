package io.clusterapi.aws.cloud.client;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.clusterapi.aws.planning.AwsIdentity;
import io.clusterapi.loop.credential.Credential;
import io.clusterapi.loop.credential.Origin;
import io.clusterapi.loop.operation.OperationFailure;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.infrastructure.aws.AWSClusterRoleIdentitySpec;
import io.clusterapi.provider.driver.CloudException;
import io.clusterapi.provider.driver.CloudFailure.Category;
import io.clusterapi.provider.part.Account;
import io.clusterapi.provider.secret.KeptCredentials;
import io.clusterapi.provider.secret.SecretValues;
import io.smallrye.mutiny.Uni;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.identity.spi.AwsSessionCredentialsIdentity;
import software.amazon.awssdk.services.sts.StsAsyncClient;
import software.amazon.awssdk.services.sts.model.AssumeRoleRequest;
import software.amazon.awssdk.services.sts.model.AssumeRoleResponse;
import software.amazon.awssdk.services.sts.model.PolicyDescriptorType;

/**
 * Provides the credentials for each account: the provider's own, keys from a Secret, or a session
 * of an assumed role. The role's source identity assumes it. Concurrent calls share one request,
 * and a session is kept until shortly before it ends, or until its identity or its source changes.
 */
final class Principals {
  private static final Origin OWN =
      Origin.settings("provider-aws", "the provider's environment, such as AWS_ACCESS_KEY_ID");

  /** Sessions are renewed this early, since clocks differ and calls take time. */
  private static final Duration BEFORE_END = Duration.ofMinutes(5);

  private static final int LONGEST_SESSION_NAME = 64;

  /**
   * @param credential for a session, that of the keys which assumed the first role
   * @param declared the roles that lead to a session; empty for keys
   * @param fresh whether a session has time left
   */
  private record Principal(
      Credential credential, AwsCredentials keys, String declared, BooleanSupplier fresh)
      implements KeptCredentials.Kept {
    @Override
    public boolean lasts() {
      return fresh.getAsBoolean();
    }
  }

  private final AwsCredentialsProvider own;
  private final IdentitySource identities;
  private final Function<Account, StsAsyncClient> tokens;
  private final Clock clock;
  private final KeptCredentials kept;
  private final Map<Account, AwsCredentials> fetched = new ConcurrentHashMap<>();

  /**
   * @param own credentials of the provider itself
   * @param tokens clients of the Security Token Service
   */
  Principals(
      AwsCredentialsProvider own,
      IdentitySource identities,
      Function<Account, StsAsyncClient> tokens,
      KeptCredentials kept,
      Clock clock) {
    this.kept = kept;
    this.own = own;
    this.identities = identities;
    this.tokens = tokens;
    this.clock = clock;
  }

  /**
   * Credentials with which the clients of an account sign. The SDK waits for them on the thread
   * that makes the call, and that thread may be the one that reads identities. So this provider
   * only returns what {@link #prepare} has fetched.
   */
  AwsCredentialsProvider provider(Account account) {
    return isOwn(account)
        ? own
        : () ->
            Optional.ofNullable(fetched.get(account))
                .orElseThrow(() ->
                    new IllegalStateException(
                        "the credentials of %s have not been fetched".formatted(account)));
  }

  private static boolean isOwn(Account account) {
    return AwsIdentity.of(account).kind().equals(AwsIdentity.CONTROLLER);
  }

  /**
   * Fetches the credentials of an account. Must be called before each call of one of its clients.
   */
  Uni<Void> prepare(Account account) {
    return resolve(account).replaceWithVoid();
  }

  /** What decides the AWS account: the keys, and the roles that they assume. */
  record Caller(Credential credential, String roles) {}

  Uni<Caller> caller(Account account) {
    return resolve(account)
        .map(principal -> new Caller(principal.credential(), principal.declared()));
  }

  /** Prepares and makes a call, unless AWS has lately refused the account's keys. */
  <R> Uni<R> call(Account account, Supplier<Uni<R>> call) {
    return resolve(account).flatMap(principal -> call(account, principal, call));
  }

  private <R> Uni<R> call(Account account, Principal principal, Supplier<Uni<R>> call) {
    if (principal.declared().isEmpty()) {
      return kept.logins().call(principal.credential(), call, AwsFailures::findRefusal);
    }
    // A session that has ended says nothing of the keys behind it.
    return call.get().onFailure(AwsFailures::endsSession).invoke(() -> kept.drop(account));
  }

  private Uni<Principal> resolve(Account account) {
    if (isOwn(account)) {
      return Uni.createFrom().item(() -> principal(account, own.resolveCredentials(), OWN));
    }
    return kept.current(account, Principal.class, former -> fetch(account, former))
        .invoke(principal -> fetched.put(account, principal.keys()))
        .onFailure()
        .transform(thrown -> refusal(account, thrown));
  }

  private Uni<Principal> fetch(Account account, Optional<Principal> former) {
    AwsIdentity identity = AwsIdentity.of(account);
    return switch (identity.kind()) {
      case AwsIdentity.STATIC ->
          identities
              .keys(identity.name())
              .map(values -> principal(account, keys(values), values.origin()));
      case AwsIdentity.ROLE ->
          identities.role(identity.name()).flatMap(role -> session(account, role, former));
      default ->
          throw AwsFailures.exception(
              Category.UNAUTHORIZED,
              "Cannot get credentials from the unsupported identity kind " + identity.kind());
    };
  }

  /** Keys count by region, since a region that is not enabled refuses keys that work elsewhere. */
  private static Principal principal(Account account, AwsCredentials keys, Origin origin) {
    String token =
        keys instanceof AwsSessionCredentialsIdentity session ? session.sessionToken() : "";
    Credential credential =
        Credential.key(
            "AWS",
            account.scope(),
            keys.accessKeyId(),
            keys.secretAccessKey() + " " + token,
            origin);
    return new Principal(credential, keys, "", () -> true);
  }

  private static AwsCredentials keys(SecretValues.Values values) {
    String access = values.text(IdentitySource.ACCESS_KEY).orElse("");
    String secret = values.text(IdentitySource.SECRET_KEY).orElse("");
    Optional<String> session =
        values.text(IdentitySource.SESSION_TOKEN).filter(token -> !token.isEmpty());
    return session.isPresent()
        ? AwsSessionCredentials.create(access, secret, session.get())
        : AwsBasicCredentials.create(access, secret);
  }

  // ---------------------------------------------------------------- roles

  private Uni<Principal> session(
      Account account, AWSClusterRoleIdentitySpec role, Optional<Principal> former) {
    AwsIdentity identity = AwsIdentity.of(account);
    Account from = AwsIdentity.of(role.sourceIdentityRef).in(account.scope());
    return ends(role, new HashSet<>(Set.of(identity.name())))
        .chain(() -> resolve(from))
        .flatMap(source -> {
          String declared = source.declared() + json(role);
          if (former.isPresent()
              && former.get().declared().equals(declared)
              && former.get().credential().equals(source.credential())) {
            return Uni.createFrom().item(former.get());
          }
          return call(from, source, () -> assume(from, identity, role))
              .map(answer -> session(source, declared, answer));
        });
  }

  private Principal session(Principal source, String declared, AssumeRoleResponse answer) {
    Instant end = answer.credentials().expiration();
    Duration third = Duration.between(clock.instant(), end).dividedBy(3);
    Instant renewAt = end.minus(third.compareTo(BEFORE_END) < 0 ? third : BEFORE_END);
    return new Principal(
        source.credential(),
        AwsSessionCredentials.builder()
            .accessKeyId(answer.credentials().accessKeyId())
            .secretAccessKey(answer.credentials().secretAccessKey())
            .sessionToken(answer.credentials().sessionToken())
            .expirationTime(end)
            .build(),
        declared,
        () -> clock.instant().isBefore(renewAt));
  }

  /** Fails if the chain of source identities never ends. */
  private Uni<Void> ends(AWSClusterRoleIdentitySpec role, Set<String> seen) {
    AwsIdentity source = AwsIdentity.of(role.sourceIdentityRef);
    if (!source.kind().equals(AwsIdentity.ROLE)) {
      return Uni.createFrom().voidItem();
    }
    if (!seen.add(source.name())) {
      throw AwsFailures.exception(
          Category.UNAUTHORIZED,
          "spec.sourceIdentityRef of the AWSClusterRoleIdentities %s forms a cycle"
              .formatted(String.join(", ", seen.stream().sorted().toList())));
    }
    return identities.role(source.name()).flatMap(next -> ends(next, seen));
  }

  private Uni<AssumeRoleResponse> assume(
      Account source, AwsIdentity identity, AWSClusterRoleIdentitySpec role) {
    AssumeRoleRequest.Builder request =
        AssumeRoleRequest.builder()
            .roleArn(role.roleARN)
            .roleSessionName(sessionName(identity, role))
            .durationSeconds(role.durationSeconds)
            .externalId(given(role.externalID))
            .policy(given(role.inlinePolicy));
    if (role.policyARNs != null && !role.policyARNs.isEmpty()) {
      request.policyArns(
          role.policyARNs.stream()
              .map(arn -> PolicyDescriptorType.builder().arn(arn).build())
              .toList());
    }
    AssumeRoleRequest built = request.build();
    return Uni.createFrom().completionStage(() -> tokens.apply(source).assumeRole(built));
  }

  /** The session's name in CloudTrail: 2 to 64 characters of a limited set. */
  static String sessionName(AwsIdentity identity, AWSClusterRoleIdentitySpec role) {
    String name =
        role.sessionName == null || role.sessionName.isEmpty()
            ? "capi-" + identity.name()
            : role.sessionName;
    String allowed = name.replaceAll("[^\\w+=,.@-]", "-");
    return allowed.length() <= LONGEST_SESSION_NAME
        ? allowed
        : allowed.substring(0, LONGEST_SESSION_NAME);
  }

  private static String given(String text) {
    return text == null || text.isEmpty() ? null : text;
  }

  private static String json(AWSClusterRoleIdentitySpec role) {
    try {
      return Mapper.json().writeValueAsString(role);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("a role identity could not be written as JSON", e);
    }
  }

  // ---------------------------------------------------------------- failures

  /** The failure to get credentials, which also means that the actual call was not made. */
  private static CloudException refusal(Account account, Throwable thrown) {
    Optional<CloudException> refused = CloudException.findRefusal(thrown);
    if (refused.isPresent()) {
      return refused.get();
    }
    AwsIdentity identity = AwsIdentity.of(account);
    if (thrown instanceof OperationFailure failure) {
      return AwsFailures.exception(
          Category.UNAUTHORIZED,
          "",
          identity + ": " + failure.getMessage(),
          failure.retryAfter(),
          failure);
    }
    CloudException known = AwsFailures.of("AssumeRole for " + identity, thrown);
    Category category =
        switch (known.failure().category()) {
          case THROTTLED -> Category.THROTTLED;
          case UNKNOWN_OUTCOME -> Category.NOT_YET;
          default -> Category.UNAUTHORIZED;
        };
    return AwsFailures.exception(
        category,
        known.failure().code(),
        known.failure().diagnosis(),
        known.failure().retryAfter(),
        known);
  }
}
