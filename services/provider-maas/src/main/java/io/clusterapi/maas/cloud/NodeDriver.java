package io.clusterapi.maas.cloud;

import io.clusterapi.maas.planning.MaasNames;
import io.clusterapi.maas.planning.Params;
import io.clusterapi.maas.planning.PartKinds;
import io.clusterapi.provider.driver.PartDriver;
import io.clusterapi.provider.driver.PartTry;
import io.clusterapi.provider.node.NodeNaming;
import io.clusterapi.provider.part.PartOutcome;
import io.smallrye.mutiny.Uni;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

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
    return Uni.createFrom()
        .item(Optional.of(attempt.inputAttribute(PartKinds.KEY_MACHINE, "hostname")));
  }

  @Override
  public Uni<String> create(PartTry attempt) {
    return find(attempt).map(Optional::orElseThrow);
  }

  @Override
  public Uni<PartOutcome> configure(PartTry attempt, String id) {
    String providerId =
        MaasNames.providerId(
            attempt.inputAttribute(PartKinds.KEY_MACHINE, "zone"),
            attempt.input(PartKinds.KEY_MACHINE));
    return nodes
        .setProviderId(
            attempt.owner().namespace(),
            attempt.parameters(Params.Node.class).cluster(),
            names(attempt),
            providerId)
        .map(_ -> PartOutcome.ready(id, Map.of()));
  }

  // The Node's name is the host's in lower case, as kubeadm writes it, while MAAS keeps the user's
  // spelling. The host's metadata contain the name with its domain, and some templates and systems
  // use that one.
  private static List<String> names(PartTry attempt) {
    return Stream.of("hostname", "fqdn")
        .map(name -> attempt.inputAttribute(PartKinds.KEY_MACHINE, name).toLowerCase(Locale.ROOT))
        .filter(name -> !name.isEmpty())
        .distinct()
        .toList();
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
