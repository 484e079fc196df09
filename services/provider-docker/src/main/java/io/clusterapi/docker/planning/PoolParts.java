package io.clusterapi.docker.planning;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.events.PoolInstancesDesired;
import io.clusterapi.events.PoolLaunch;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.infrastructure.docker.DevCluster;
import io.clusterapi.model.infrastructure.docker.DevMachinePool;
import io.clusterapi.model.infrastructure.docker.DevMachinePoolSpec;
import io.clusterapi.planning.ChildNames;
import io.clusterapi.provider.lifecycle.InfraPoolController.PoolContext;
import io.clusterapi.provider.part.DesiredParts;
import io.clusterapi.provider.part.PartSpec;
import io.clusterapi.provider.part.PartState;
import io.clusterapi.provider.part.Parts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The parts of a pool. An engine has no groups, so each instance has the parts of a machine, and
 * this class does a cloud's work: it starts instances until the pool has its size.
 */
public final class PoolParts {
  private final DevMachinePool pool;
  private final PoolInstancesDesired request;
  private final Optional<String> network;
  private final String revision;

  public PoolParts(DevMachinePool pool, PoolContext<DevCluster> context) {
    this.pool = pool;
    this.request = context.request();
    this.network = context.clusterParts().id(PartKinds.NETWORK);
    this.revision = revision(pool, request.getLaunch());
  }

  /**
   * @param mayStart false if the pool's declaration is refused. Released instances still end.
   */
  public DesiredParts desired(Parts known, boolean mayStart) {
    List<PoolMember> all = PoolMember.all(known);
    List<PoolMember> staying =
        all.stream()
            .filter(member -> !member.isEnding())
            .filter(member -> !request.getReleased().contains(member.providerId()))
            .toList();
    List<PoolMember> kept = new ArrayList<>(staying.stream().filter(PoolMember::isListed).toList());
    // An instance without a container has no Machine, so nobody would release it.
    staying.stream()
        .filter(member -> !member.isListed() && member.container().revision().equals(revision))
        .limit(Math.max(0, request.getCapacity() - kept.size()))
        .forEach(kept::add);
    List<PartSpec> parts = new ArrayList<>();
    String secret = request.getLaunch().getDataSecretName();
    for (PoolMember member : kept) {
      String own = member.dataSecret().orElse(secret);
      parts.addAll(parts(member.number(), member.container(), own, member.isListed()));
    }
    if (mayStart && network.isPresent()) {
      int number = all.isEmpty() ? 0 : all.getLast().number() + 1;
      for (int count = kept.size(); count < request.getCapacity(); count++, number++) {
        parts.addAll(parts(number, container(number, network.get()), secret, false));
      }
    }
    return DesiredParts.all(parts);
  }

  private List<PartSpec> parts(int number, Params.Container wanted, String secret, boolean made) {
    String volume = PartKinds.key(PartKinds.VOLUME, number);
    String container = PartKinds.key(PartKinds.CONTAINER, number);
    String boot = PartKinds.key(PartKinds.BOOT, number);
    PartSpec host = PartSpec.of(container, PartKinds.CONTAINER, wanted).dependsOn(volume).watched();
    Params.Boot data = new Params.Boot(secret, wanted.hostname());
    Params.Node node = new Params.Node(wanted.hostname(), DockerNames.providerId(wanted.name()));
    return List.of(
        PartSpec.of(volume, PartKinds.VOLUME, new Params.Named(wanted.name())),
        // A refused creation is tried again. A stopped container stays until it is released.
        made ? host.irreplaceable() : host,
        PartSpec.of(boot, PartKinds.BOOT, data).dependsOn(container).irreplaceable(),
        PartSpec.of(PartKinds.key(PartKinds.NODE, number), PartKinds.NODE, node).after(boot));
  }

  private Params.Container container(int number, String networkId) {
    String name = DockerNames.ofInstance(pool, number);
    return new Params.Container(
        name,
        name,
        image(pool),
        request.getLaunch().getVersion(),
        false,
        networkId,
        mounts(pool),
        revision);
  }

  /** Changes with everything that makes an instance outdated. A new join token does not. */
  public static String revision(DevMachinePool pool, PoolLaunch launch) {
    JsonNode inputs =
        Mapper.json().valueToTree(List.of(image(pool), mounts(pool), launch.getVersion()));
    return ChildNames.suffix(16, inputs.toString(), launch.getBootstrapRevision());
  }

  /** The paths of the host that a pool asks for. */
  public static List<Params.Mount> mounts(DevMachinePool pool) {
    return MachineParts.mounts(docker(pool).extraMounts);
  }

  private static String image(DevMachinePool pool) {
    return Objects.requireNonNullElse(docker(pool).customImage, "");
  }

  private static DevMachinePoolSpec.Docker docker(DevMachinePool pool) {
    return Optional.ofNullable(pool.getSpec())
        .map(spec -> spec.backend)
        .map(backend -> backend.docker)
        .orElseGet(DevMachinePoolSpec.Docker::new);
  }

  /** The parts without those of ended instances. The last stays, so no number is used twice. */
  public static Parts withoutEnded(Parts parts) {
    List<PoolMember> all = PoolMember.all(parts);
    Map<String, PartState> rest = new TreeMap<>(parts.parts());
    all.stream()
        .limit(Math.max(0, all.size() - 1))
        .filter(PoolMember::hasEnded)
        .forEach(member -> rest.keySet().removeAll(member.parts().parts().keySet()));
    return new Parts(rest);
  }
}
