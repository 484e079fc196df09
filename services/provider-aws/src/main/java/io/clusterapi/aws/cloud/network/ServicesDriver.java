package io.clusterapi.aws.cloud.network;

import io.clusterapi.aws.cloud.client.AwsCalls;
import io.clusterapi.aws.planning.PartKinds;
import io.clusterapi.provider.driver.Collateral;
import io.clusterapi.provider.driver.PartDriver;
import io.clusterapi.provider.driver.PartTry;
import io.clusterapi.provider.part.PartOutcome;
import io.smallrye.mutiny.Uni;
import java.util.Map;
import java.util.Optional;

/**
 * Stands for what Services create in an existing network. The cluster creates it; this driver
 * removes what is left.
 */
public final class ServicesDriver implements PartDriver {
  private final AwsCalls calls;

  public ServicesDriver(AwsCalls calls) {
    this.calls = calls;
  }

  @Override
  public String kind() {
    return PartKinds.SERVICES;
  }

  @Override
  public Uniqueness uniqueness() {
    return Uniqueness.NAME;
  }

  @Override
  public Uni<Optional<String>> find(PartTry attempt) {
    return Uni.createFrom().item(Optional.of(attempt.input(PartKinds.KEY_VPC)));
  }

  @Override
  public Uni<String> create(PartTry attempt) {
    return Uni.createFrom().item(attempt.input(PartKinds.KEY_VPC));
  }

  @Override
  public Uni<PartOutcome> configure(PartTry attempt, String id) {
    return Uni.createFrom().item(PartOutcome.ready(id, Map.of()));
  }

  @Override
  public Uni<PartOutcome> delete(PartTry attempt, String id) {
    return new ServiceLeftovers(calls, attempt, id, false).removeAll().map(_ -> PartOutcome.gone());
  }

  @Override
  public Uni<Collateral> collateral(PartTry attempt, String id) {
    return new ServiceLeftovers(calls, attempt, id, false).preview();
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
