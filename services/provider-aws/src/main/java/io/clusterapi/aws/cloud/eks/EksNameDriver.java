package io.clusterapi.aws.cloud.eks;

import io.clusterapi.aws.cloud.client.AwsCalls;
import io.clusterapi.aws.planning.EksKinds;
import io.clusterapi.aws.planning.Params;
import io.clusterapi.aws.planning.Regions;
import io.clusterapi.model.check.Diagnosis;
import io.clusterapi.provider.driver.CloudException;
import io.clusterapi.provider.driver.CloudFailure.Category;
import io.clusterapi.provider.driver.LimitedCalls;
import io.clusterapi.provider.driver.LookedUpDriver;
import io.clusterapi.provider.driver.PartTry;
import io.clusterapi.provider.part.Account;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import java.util.Optional;

/**
 * Fails while the name of a new EKS cluster is taken. A token for EKS names a cluster, but no
 * region. So the name must also be free in each region where another namespace declares it.
 */
public final class EksNameDriver extends LookedUpDriver {
  private final AwsCalls calls;
  private final EksNamesakes namesakes;

  public EksNameDriver(AwsCalls calls, EksNamesakes namesakes) {
    this.calls = calls;
    this.namesakes = namesakes;
  }

  @Override
  public String kind() {
    return EksKinds.FREE_NAME;
  }

  @Override
  public Uni<Optional<String>> find(PartTry attempt) {
    String name = attempt.parameters(Params.FreeName.class).name();
    return exists(attempt.account(), name)
        .invoke(exists -> {
          if (exists) {
            throw taken(name);
          }
        })
        .chain(() -> refuseNamesakes(attempt, name))
        .replaceWith(Optional.of(name));
  }

  static CloudException taken(String name) {
    return CloudException.of(
        Category.ALREADY_EXISTS,
        Diagnosis.at(
                "spec.eksClusterName",
                "EKS already has a cluster named %s, which does not belong to this object"
                    .formatted(name))
            .fix("create the AWSManagedControlPlane with another name"));
  }

  /**
   * Asks with the owner's own credentials, so only clusters of its account count. Credentials that
   * may not look into a region have made no cluster there.
   */
  Uni<Void> refuseNamesakes(PartTry attempt, String name) {
    Account own = attempt.account();
    return namesakes
        .findRegions(name, attempt.owner().namespace())
        .onItem()
        .transformToMulti(regions -> Multi.createFrom().iterable(regions))
        .filter(region -> !region.equals(own.scope()))
        .filter(region -> Regions.partition(region).equals(Regions.partition(own.scope())))
        .onItem()
        .transformToUniAndConcatenate(region ->
            exists(new Account(region, own.identity()), name)
                .onFailure(failure -> CloudException.is(failure, Category.UNAUTHORIZED))
                .recoverWithItem(false))
        .invoke(exists -> {
          if (exists) {
            throw CloudException.of(
                Category.ALREADY_EXISTS,
                Diagnosis.at(
                        "spec.eksClusterName",
                        ("a Cluster in another namespace already uses the EKS cluster name %s in this AWS account."
                                + " EKS tokens are tied to the name and not to the region, so one token would give access"
                                + " to both clusters")
                            .formatted(name))
                    .fix("create the AWSManagedControlPlane with another name"));
          }
        })
        .onItem()
        .ignoreAsUni();
  }

  private Uni<Boolean> exists(Account account, String name) {
    return LimitedCalls.absentIfUnknown(
            calls.eks(
                account,
                AwsCalls.READ,
                "DescribeCluster " + name,
                eks -> eks.describeCluster(r -> r.name(name))))
        .map(answer -> answer != null);
  }
}
