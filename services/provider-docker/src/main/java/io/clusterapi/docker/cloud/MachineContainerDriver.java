package io.clusterapi.docker.cloud;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.docker.engine.Engine;
import io.clusterapi.docker.engine.EngineFailures;
import io.clusterapi.docker.planning.Params;
import io.clusterapi.docker.planning.PartKinds;
import io.clusterapi.model.infrastructure.docker.descriptor.EngineInfo;
import io.clusterapi.provider.driver.CloudFailure.Category;
import io.clusterapi.provider.driver.PartTry;
import io.clusterapi.provider.part.PartOutcome;
import io.clusterapi.provider.part.Sighting;
import io.clusterapi.provider.part.Sighting.Presence;
import io.smallrye.mutiny.Uni;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Creates the container of a machine; {@link BootDriver} starts it. It gets a fixed address, so the
 * load balancer knows it before it boots, and its certificates stay valid after a restart.
 */
final class MachineContainerDriver extends ContainerDriver {
  private static final Set<String> STOPPED = Set.of("exited", "stopped", "dead", "paused");
  private static final int REMEMBERED = 200;

  private final Images images;

  /**
   * The latest addresses that this process chose, by owner. The engine lists an address only when
   * its container exists, and would notice a duplicate only at the start.
   */
  private final Map<String, String> chosen = new LinkedHashMap<>();

  MachineContainerDriver(Engine engine, Images images) {
    super(engine);
    this.images = images;
  }

  @Override
  public String kind() {
    return PartKinds.CONTAINER;
  }

  @Override
  public Uni<String> create(PartTry attempt) {
    return engine.readInfo().flatMap(info -> create(attempt, info));
  }

  private Uni<String> create(PartTry attempt, JsonNode info) {
    Params.Container wanted = attempt.parameters(Params.Container.class);
    String image = images.of(wanted);
    return images
        .require(image)
        .chain(() -> engine.inspectNetwork(wanted.network()))
        .flatMap(network ->
            engine
                .listContainers(Labels.ADDRESS)
                .map(others -> attach(Labels.hostId(attempt), network, others)))
        .flatMap(where -> {
          Map<String, Object> request =
              request(
                  attempt,
                  image,
                  wanted.controlPlane() ? "control-plane" : "worker",
                  where,
                  hostConfig(
                      info,
                      wanted.mounts(),
                      attempt.input(PartKinds.sibling(attempt.key(), PartKinds.VOLUME))));
          request.put("Hostname", wanted.hostname());
          // systemd writes its progress to the container's log only through a terminal.
          request.put("Tty", true);
          return engine.createContainer(wanted.name(), request);
        });
  }

  private synchronized Attachment attach(String owner, JsonNode network, List<JsonNode> others) {
    chosen.remove(owner);
    Set<String> taken = new HashSet<>(chosen.values());
    others.forEach(container -> taken.add(Labels.read(container, Labels.ADDRESS)));
    Subnet subnet = NetworkDriver.subnet(network);
    String address =
        subnet
            .addressesFor(owner)
            .filter(candidate -> !taken.contains(candidate))
            .findFirst()
            .orElseThrow(() ->
                EngineFailures.of(
                    Category.QUOTA,
                    "The cluster's network %s has no free address: use fewer machines"
                        .formatted(subnet)));
    chosen.put(owner, address);
    if (chosen.size() > REMEMBERED) {
      chosen.remove(chosen.keySet().iterator().next());
    }
    return new Attachment(network.path("Name").asText(), address);
  }

  static Map<String, Object> hostConfig(
      JsonNode info, List<Params.Mount> extraMounts, String volume) {
    List<Map<String, Object>> mounts = new ArrayList<>();
    mounts.add(Map.of("Type", "volume", "Source", volume, "Target", "/var"));
    // With Binds instead of Mounts, Docker would create a missing path on the host.
    for (Params.Mount mount : extraMounts) {
      mounts.add(
          Map.of(
              "Type", "bind",
              "Source", mount.hostPath(),
              "Target", mount.containerPath(),
              "ReadOnly", mount.readOnly()));
    }
    Map<String, Object> host =
        new HashMap<>(
            Map.of(
                "Privileged",
                true,
                "SecurityOpt",
                List.of("seccomp=unconfined", "apparmor=unconfined"),
                "CgroupnsMode",
                "private",
                "Init",
                false,
                "Tmpfs",
                Map.of("/run", "exec", "/tmp", "exec"),
                "Mounts",
                mounts));
    if (EngineInfo.needsDeviceMapper(info)
        && extraMounts.stream()
            .noneMatch(mount -> mount.containerPath().matches("/dev/mapper/?"))) {
      // A host without this folder must not fail, so it is no entry of Mounts.
      host.put("Binds", List.of("/dev/mapper:/dev/mapper:ro"));
    }
    if (EngineInfo.isRootless(info)) {
      // The node's containerd may need fuse-overlayfs.
      host.put(
          "Devices",
          List.of(
              Map.of(
                  "PathOnHost",
                  "/dev/fuse",
                  "PathInContainer",
                  "/dev/fuse",
                  "CgroupPermissions",
                  "rw")));
    }
    if (EngineInfo.remapsUsers(info)) {
      // Docker refuses a privileged container in a remapped namespace.
      host.put("UsernsMode", "host");
    }
    return host;
  }

  @Override
  public Uni<PartOutcome> configure(PartTry attempt, String id) {
    return engine
        .inspectContainer(id)
        .map(container -> Labels.read(container.path("Config"), Labels.ADDRESS))
        .map(address -> PartOutcome.ready(id, Map.of(PartKinds.ADDRESS, address)));
  }

  @Override
  protected Sighting judge(String id, JsonNode container) {
    String state = container.path("State").asText();
    if (!STOPPED.contains(state)) {
      return Sighting.of(
          id, Presence.READY, Map.of(PartKinds.ADDRESS, Labels.read(container, Labels.ADDRESS)));
    }
    return Sighting.broken(
        id,
        "ContainerStopped",
        "Container %s is %s: %s"
            .formatted(
                container.path("Names").path(0).asText().replaceFirst("^/", ""),
                state,
                remedy(state)));
  }

  /** An engine starts neither a paused nor a dead container. */
  private static String remedy(String state) {
    return switch (state) {
      case "paused" -> "unpause the container, or delete the Machine";
      case "dead" -> "delete the Machine";
      default -> "start the container again, or delete the Machine";
    };
  }
}
