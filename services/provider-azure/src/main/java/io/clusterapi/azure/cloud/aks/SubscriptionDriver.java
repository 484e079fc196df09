package io.clusterapi.azure.cloud.aks;

import io.clusterapi.azure.cloud.Credentials;
import io.clusterapi.azure.cloud.SecretLogin;
import io.clusterapi.azure.planning.CredentialSecret;
import io.clusterapi.azure.planning.aks.AksParams;
import io.clusterapi.provider.driver.LookedUpDriver;
import io.clusterapi.provider.driver.PartTry;
import io.clusterapi.provider.part.Account;
import io.clusterapi.provider.part.PartOutcome;
import io.clusterapi.provider.part.PartWatchRequest;
import io.clusterapi.provider.part.Sighting;
import io.clusterapi.provider.part.Sighting.Presence;
import io.smallrye.mutiny.Uni;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads the subscription from the Secret with the credentials, which no planner may read. */
public final class SubscriptionDriver extends LookedUpDriver {
  private final Credentials credentials;

  public SubscriptionDriver(Credentials credentials) {
    this.credentials = credentials;
  }

  @Override
  public String kind() {
    return AksParams.SUBSCRIPTION_KIND;
  }

  @Override
  public Uni<Optional<String>> find(PartTry attempt) {
    return Uni.createFrom()
        .item(CredentialSecret.of(attempt.account()).map(CredentialSecret::name));
  }

  @Override
  public Uni<PartOutcome> configure(PartTry attempt, String id) {
    return read(attempt.account()).map(found -> PartOutcome.ready(id, found));
  }

  @Override
  public Uni<List<Sighting>> observe(Account account, List<PartWatchRequest> parts) {
    return read(account)
        .map(found ->
            parts.stream().map(part -> Sighting.of(part.id(), Presence.READY, found)).toList());
  }

  /** A change of the Secret has it read at once. */
  @Override
  public int intervalsPerObservation() {
    return 10;
  }

  private Uni<Map<String, String>> read(Account account) {
    return SecretLogin.readSubscription(credentials, CredentialSecret.of(account).orElseThrow())
        .map(id -> Map.of(AksParams.SUBSCRIPTION, id));
  }
}
