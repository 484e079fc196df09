package io.clusterapi.azure.cloud.aks;

import io.clusterapi.azure.cloud.ArmCalls;
import io.clusterapi.azure.cloud.AzureFailures;
import io.clusterapi.azure.cloud.Credentials;
import io.clusterapi.azure.planning.ArmType;
import io.clusterapi.azure.planning.CloudConfig;
import io.clusterapi.azure.planning.CredentialSecret;
import io.clusterapi.azure.planning.aks.AksParams;
import io.clusterapi.http.ServiceClient;
import io.clusterapi.loop.credential.CredentialChanges;
import io.clusterapi.loop.operation.OperationFailure;
import io.clusterapi.provider.driver.CloudFailure.Category;
import io.clusterapi.provider.driver.PartTry;
import io.clusterapi.provider.managed.KubeconfigDriver;
import io.clusterapi.provider.part.Account;
import io.clusterapi.provider.part.PartWatchRequest;
import io.clusterapi.provider.part.Sighting;
import io.clusterapi.provider.part.Sighting.Presence;
import io.clusterapi.provider.secret.SecretStore;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A Secret with kubeconfigs of an AKS cluster. Only the cluster's owner gets them. */
final class AksKubeconfigDriver extends KubeconfigDriver {
  /** Entra's application for the API servers of all AKS clusters. */
  private static final String AUDIENCE = "6dae42f8-4368-4678-94ff-3960e28e3630";

  private static final Duration SHORTEST_RENEWAL = Duration.ofSeconds(30);

  private final ArmCalls calls;
  private final Credentials credentials;
  private final SecretStore secrets;
  private final Clock clock;

  AksKubeconfigDriver(ArmCalls calls, Credentials credentials, SecretStore secrets, Clock clock) {
    super(secrets);
    this.calls = calls;
    this.credentials = credentials;
    this.secrets = secrets;
    this.clock = clock;
  }

  @Override
  public String kind() {
    return AksParams.KUBECONFIG_KIND;
  }

  @Override
  protected String name(PartTry attempt) {
    return attempt.parameters(AksParams.Kubeconfig.class).secret();
  }

  @Override
  protected Uni<Contents> generate(PartTry attempt) {
    AksParams.Kubeconfig wanted = attempt.parameters(AksParams.Kubeconfig.class);
    return calls
        .find(attempt.account(), ArmType.MANAGED_CLUSTER, wanted.cluster())
        .flatMap(found -> {
          if (found == null || !EmbeddedDriver.hasMark(found, attempt.owner().mark())) {
            throw AzureFailures.exception(
                Category.NOT_YET,
                "",
                ("%s does not exist in Azure or lacks this object's ownership tag, so the"
                        + " provider cannot fetch its kubeconfig")
                    .formatted(wanted.cluster()));
          }
          return Multi.createFrom()
              .iterable(wanted.keys().keySet())
              .onItem()
              .transformToUniAndConcatenate(key ->
                  generate(
                      attempt.account(), wanted, key, ManagedClusterDriver.hasLocalAccounts(found)))
              .collect()
              .in(
                  () -> new Contents(new HashMap<>(), new HashMap<>()),
                  (all, next) -> {
                    all.values().putAll(next.values());
                    all.attributes().putAll(next.attributes());
                  });
        });
  }

  private Uni<Contents> generate(
      Account account, AksParams.Kubeconfig wanted, String key, boolean localAccounts) {
    AksParams.Access access = wanted.keys().get(key);
    if (access != AksParams.Access.SERVICES) {
      return fetch(account, wanted, access == AksParams.Access.ADMIN)
          .map(issued -> new Contents(Map.of(key, issued.text()), Map.of()));
    }
    return fetch(account, wanted, localAccounts)
        .flatMap(issued ->
            localAccounts
                ? Uni.createFrom()
                    .item(
                        new Contents(
                            Map.of(key, issued.text()),
                            attributes(issued, AksParams.LONGEST_RENEWAL)))
                : requireLent(account, wanted.namespace())
                    .chain(() -> calls.issueToken(account, AUDIENCE))
                    .map(token ->
                        new Contents(
                            Map.of(
                                key,
                                render(
                                    issued.cluster(),
                                    issued.server(),
                                    issued.authority(),
                                    issued.cluster() + "-capi-admin",
                                    user -> user.put("token", token.text()))),
                            attributes(issued, token.life().dividedBy(2)))));
  }

  /**
   * The token opens every cluster of the identity, so it is lent no more freely than the password.
   */
  private Uni<?> requireLent(Account account, String namespace) {
    String[] name = account.identity().split("/", 2);
    if (CredentialSecret.of(account).isPresent() || name[0].equals(namespace)) {
      return Uni.createFrom().voidItem();
    }
    return credentials
        .identity(name[0], name[1])
        .map(identity -> identity.getSpec().allowedNamespaces)
        .invoke(allowed -> {
          if (allowed == null || allowed.list == null || !allowed.list.contains(namespace)) {
            throw OperationFailure.throttled(
                    CloudConfig.PASSWORD_NOT_LENT,
                    ("Local accounts are disabled, so the kubeconfig must contain a token of"
                            + " AzureClusterIdentity %s, but only namespaces in the identity's"
                            + " spec.allowedNamespaces.list can receive that token: have the namespace %s added to"
                            + " that list, or enable local accounts")
                        .formatted(account.identity(), namespace),
                    Duration.ofMinutes(1))
                .untilChangeOf(CredentialChanges.identity(name[1]));
          }
        });
  }

  private Map<String, String> attributes(IssuedKubeconfig issued, Duration renewAfter) {
    long seconds =
        Math.max(
            SHORTEST_RENEWAL.toSeconds(),
            Math.min(renewAfter.toSeconds(), AksParams.LONGEST_RENEWAL.toSeconds()));
    Map<String, String> all = new HashMap<>(renewAt(clock.instant().plusSeconds(seconds)));
    all.put(AksParams.AUTHORITY, issued.digest());
    return all;
  }

  private Uni<IssuedKubeconfig> fetch(Account account, AksParams.Kubeconfig wanted, boolean admin) {
    return calls
        .post(
            account,
            ArmType.MANAGED_CLUSTER,
            wanted.cluster()
                + (admin ? "/listClusterAdminCredential" : "/listClusterUserCredential"),
            null)
        .map(answer -> IssuedKubeconfig.read(answer.body()));
  }

  @Override
  public int batch() {
    return 1;
  }

  @Override
  public int intervalsPerObservation() {
    return 10;
  }

  /** The observer takes an answer for the end of a refusal, so each answer needs a login. */
  @Override
  public Uni<List<Sighting>> observe(Account account, List<PartWatchRequest> parts) {
    return Multi.createFrom()
        .iterable(parts)
        .onItem()
        .transformToUniAndConcatenate(part ->
            calls
                .logIn(account)
                .chain(() -> isCurrent(part))
                .map(current ->
                    current
                        ? Sighting.of(part.id(), Presence.READY, Map.of())
                        : Sighting.drift(
                            part.id(),
                            Map.of(),
                            "Secret %s is missing or outdated".formatted(part.id()))))
        .collect()
        .asList();
  }

  /** Only a kubeconfig shows a rotation. One Secret asks for it, and the others follow. */
  private Uni<Boolean> isCurrent(PartWatchRequest part) {
    String authority = part.attributes().get(AksParams.AUTHORITY);
    return AksParams.read(part.parameters(), AksParams.Kubeconfig.class)
        .map(wanted ->
            secrets
                .secret(wanted.namespace(), wanted.secret())
                .map(Optional::isPresent)
                .onFailure(ServiceClient.Failure.class)
                .recoverWithItem(true)
                .flatMap(exists ->
                    !exists || authority == null
                        ? Uni.createFrom().item(exists)
                        : fetch(part.account(), wanted, false)
                            .map(issued -> issued.digest().equals(authority))))
        .orElseGet(() -> Uni.createFrom().item(false));
  }
}
