package io.clusterapi.docker.cloud;

import io.clusterapi.docker.planning.Params;
import io.clusterapi.docker.planning.PartKinds;
import io.clusterapi.provider.driver.PartDriver;
import io.clusterapi.provider.driver.PartTry;
import io.clusterapi.provider.node.NodeNaming;
import io.clusterapi.provider.part.PartOutcome;
import io.smallrye.mutiny.Uni;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Sets the providerID of a machine's Node. Setting it again changes nothing. */
final class NodeDriver implements PartDriver {
  private final NodeNaming nodes;

  NodeDriver(NodeNaming nodes) {
    this.nodes = nodes;
  }

  @Override
  public String kind() {
    return PartKinds.NODE;
  }

  @Override
  public Uniqueness uniqueness() {
    return Uniqueness.NAME;
  }

  @Override
  public Uni<Optional<String>> find(PartTry attempt) {
    return create(attempt).map(Optional::of);
  }

  @Override
  public Uni<String> create(PartTry attempt) {
    return Uni.createFrom().item(attempt.parameters(Params.Node.class).name());
  }

  @Override
  public Uni<PartOutcome> configure(PartTry attempt, String id) {
    return nodes
        .setProviderId(
            attempt.owner().namespace(),
            attempt.owner().cluster(),
            List.of(id),
            attempt.parameters(Params.Node.class).providerId())
        .replaceWith(PartOutcome.ready(id, Map.of()));
  }

  /** Does nothing: the Machine's deletion removes the Node. */
  @Override
  public Uni<PartOutcome> delete(PartTry attempt, String id) {
    return Uni.createFrom().item(PartOutcome.gone());
  }

  @Override
  public boolean isResource() {
    return false;
  }
}
