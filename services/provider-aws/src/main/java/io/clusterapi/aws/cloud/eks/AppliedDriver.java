package io.clusterapi.aws.cloud.eks;

import io.clusterapi.aws.planning.EksKinds;
import io.clusterapi.provider.driver.PartDriver;
import io.clusterapi.provider.driver.PartDriver.Uniqueness;
import io.clusterapi.provider.driver.PartTry;
import io.clusterapi.provider.part.PartOutcome;
import io.smallrye.mutiny.Uni;
import java.util.Map;
import java.util.Optional;

/**
 * A part that is a change of an EKS cluster and no resource. It has the cluster's identifier, and
 * ends with the cluster.
 */
abstract class AppliedDriver implements PartDriver {
  /** Makes the change. It may be repeated. */
  protected abstract Uni<?> apply(PartTry attempt, String cluster);

  @Override
  public final Uniqueness uniqueness() {
    return Uniqueness.NAME;
  }

  @Override
  public final Uni<Optional<String>> find(PartTry attempt) {
    return create(attempt).map(Optional::of);
  }

  @Override
  public final Uni<String> create(PartTry attempt) {
    return Uni.createFrom().item(attempt.input(EksKinds.KEY_CLUSTER));
  }

  @Override
  public final Uni<PartOutcome> configure(PartTry attempt, String cluster) {
    return apply(attempt, cluster).replaceWith(PartOutcome.ready(cluster, Map.of()));
  }

  @Override
  public final Uni<PartOutcome> delete(PartTry attempt, String cluster) {
    return Uni.createFrom().item(PartOutcome.gone());
  }

  @Override
  public boolean createsInConfigure() {
    return true;
  }

  @Override
  public boolean isResource() {
    return false;
  }
}
