package io.clusterapi.docker.planning;

import io.clusterapi.model.infrastructure.docker.DevCluster;
import io.clusterapi.model.infrastructure.docker.DevMachine;
import io.clusterapi.model.infrastructure.docker.DevMachineSpec;
import io.clusterapi.provider.lifecycle.InfraMachineController.HostContext;
import io.clusterapi.provider.part.DesiredParts;
import io.clusterapi.provider.part.PartSpec;
import io.clusterapi.provider.part.PartState;
import io.clusterapi.provider.part.Parts;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** The parts of a machine: a volume, a container, its boot, and the providerID of its Node. */
public final class MachineParts {
  private MachineParts() {}

  public static DesiredParts desired(
      DevMachine machine, HostContext<DevCluster> context, Parts known) {
    String hostname = DockerNames.hostname(machine);
    List<PartSpec> parts = new ArrayList<>();
    parts.add(
        PartSpec.of(PartKinds.VOLUME, PartKinds.VOLUME, new Params.Named(DockerNames.of(machine))));
    context
        .clusterParts()
        .id(PartKinds.NETWORK)
        .ifPresent(network ->
            parts.add(
                PartSpec.of(
                        PartKinds.CONTAINER,
                        PartKinds.CONTAINER,
                        container(machine, context, network))
                    .dependsOn(PartKinds.VOLUME)
                    .watched()
                    .irreplaceable()));
    if (known.part(PartKinds.CONTAINER).filter(MachineParts::isLost).isPresent()) {
      // Otherwise the provider would wait for this container's boot and Node for ever.
      return DesiredParts.all(parts);
    }
    // kubeadm calls the first API server through the load balancer.
    boolean waits =
        context.request().controlPlane()
            && known.part(PartKinds.BOOT).isEmpty()
            && !isBehindLoadBalancer(known, context.clusterParts());
    if (!waits) {
      parts.add(
          PartSpec.of(
                  PartKinds.BOOT,
                  PartKinds.BOOT,
                  new Params.Boot(context.request().dataSecret(), hostname))
              .dependsOn(PartKinds.CONTAINER)
              .irreplaceable());
      parts.add(
          PartSpec.of(
                  PartKinds.NODE,
                  PartKinds.NODE,
                  new Params.Node(hostname, DockerNames.providerId(machine)))
              .after(PartKinds.BOOT));
    }
    return DesiredParts.soFar(parts);
  }

  private static boolean isLost(PartState container) {
    return !container.exists() && container.incarnation() > 0;
  }

  private static boolean isBehindLoadBalancer(Parts machine, Parts cluster) {
    String address =
        machine
            .ready(PartKinds.CONTAINER)
            .map(part -> part.attribute(PartKinds.ADDRESS))
            .orElse("");
    return cluster
        .ready(PartKinds.LOAD_BALANCER)
        .filter(balancer -> servers(balancer).contains(address))
        .isPresent();
  }

  /** The addresses that a load balancer has loaded. */
  public static List<String> servers(PartState balancer) {
    String servers = balancer.attribute(PartKinds.SERVERS);
    return servers.isEmpty() ? List.of() : List.of(servers.split(","));
  }

  private static Params.Container container(
      DevMachine machine, HostContext<DevCluster> context, String network) {
    DevMachineSpec.Docker docker = machine.getSpec().backend.docker;
    return new Params.Container(
        DockerNames.of(machine),
        DockerNames.hostname(machine),
        Objects.requireNonNullElse(docker.customImage, ""),
        context.request().version(),
        context.request().controlPlane(),
        network,
        mounts(machine),
        null);
  }

  /** The paths of the host that a machine asks for. */
  public static List<Params.Mount> mounts(DevMachine machine) {
    return mounts(machine.getSpec().backend.docker.extraMounts);
  }

  static List<Params.Mount> mounts(List<DevMachineSpec.Mount> mounts) {
    return mounts == null
        ? List.of()
        : mounts.stream()
            .map(mount ->
                new Params.Mount(
                    mount.hostPath, mount.containerPath, Boolean.TRUE.equals(mount.readOnly)))
            .toList();
  }
}
