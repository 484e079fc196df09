package io.clusterapi.provider.service;

import io.clusterapi.loop.move.Surveyor;
import io.clusterapi.loop.operation.OperationFailure;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.ServiceDefinition;
import io.clusterapi.model.move.CloudAccount;
import io.clusterapi.model.move.CloudSearch;
import io.clusterapi.model.move.ClusterComparison;
import io.clusterapi.provider.driver.CloudException;
import io.clusterapi.provider.driver.PartSurvey;
import io.clusterapi.provider.lifecycle.UpstreamObjects;
import io.clusterapi.provider.part.Account;
import io.clusterapi.provider.part.Parts;
import io.clusterapi.provider.part.UpstreamObject;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.smallrye.mutiny.TimeoutException;
import java.util.List;
import java.util.Optional;

/**
 * Finds the parts of the infrastructure clusters and machines that upstream has made, and compares
 * those of a backup with the cloud.
 */
public final class ProviderSurveyor implements Surveyor {
  private final ServiceDefinition service;
  private final PartDrivers drivers;

  public ProviderSurveyor(ServiceDefinition service, PartDrivers drivers) {
    this.service = service;
    this.drivers = drivers;
  }

  @Override
  public Survey survey(HasMetadata object, ClusterSnapshot snapshot) {
    try {
      return UpstreamObjects.of(object, service, snapshot)
          .map(upstreamObject -> survey(upstreamObject, snapshot))
          .orElse(Survey.NOTHING);
    } catch (UpstreamObjects.Unfit unfit) {
      return Survey.refusal(unfit.getMessage());
    }
  }

  /** Reuses stored parts, so a retry after a timeout is quick. */
  private Survey survey(UpstreamObject upstreamObject, ClusterSnapshot snapshot) {
    return snapshot
        .memory(upstreamObject.object(), Parts.class)
        .map(PartSurvey::describe)
        .orElseGet(() ->
            new PartSurvey(drivers.all(), drivers.inheritance(), upstreamObject, snapshot.now())
                .run());
  }

  @Override
  public ClusterComparison compare(ClusterSnapshot snapshot, boolean asksCloud) {
    return new PartComparison(service.controllers(), snapshot)
        .run(
            asksCloud ? drivers.all() : List.of(),
            account -> asksCloud ? findMismatch(snapshot, account) : Optional.empty());
  }

  /**
   * A rollout since the backup may have replaced every stored host. The new ones can be adopted.
   */
  private Optional<String> findMismatch(ClusterSnapshot snapshot, Account account) {
    return drivers
        .verifier(service)
        .findMismatch(snapshot, account)
        .filter(_ ->
            drivers.hostInventory().list(account).stream()
                .noneMatch(host -> host.cluster().name().equals(snapshot.cluster())));
  }

  @Override
  public List<CloudAccount> ownAccounts() {
    return drivers.hostInventory().ownAccounts().stream()
        .map(account -> new CloudAccount(account.scope(), account.identity()))
        .toList();
  }

  @Override
  public CloudSearch search(CloudAccount account) {
    try {
      return new CloudSearch(
          drivers.hostInventory().list(new Account(account.scope(), account.identity())), "");
    } catch (CloudException | OperationFailure | TimeoutException failure) {
      return new CloudSearch(List.of(), PartComparison.explain(failure));
    }
  }
}
