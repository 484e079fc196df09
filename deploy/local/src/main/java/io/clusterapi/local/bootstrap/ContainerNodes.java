package io.clusterapi.local.bootstrap;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.local.cluster.Bundle;
import io.clusterapi.local.cluster.ContainerEngine;
import io.clusterapi.local.image.ImageBuild;
import io.clusterapi.model.infrastructure.docker.descriptor.EngineHost;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Prepares a management cluster whose machines are containers on this machine. Its nodes get the
 * engine's socket for the provider's Pod, and a folder of images in place of a registry.
 */
final class ContainerNodes {
  private static final String KEYS = "capi.docker.";
  private static final String VARIABLES = "CAPI_DOCKER_";
  private static final String HOST = KEYS + "host";
  private static final String ALLOWED_MOUNTS = KEYS + "allowed-mounts";
  private static final String UNIX = "unix://";

  /** The provider's Pod mounts this path of its node. */
  private static final String SOCKET_IN_NODE = "/var/run/docker.sock";

  private static final String IMAGES_IN_NODE = "/opt/capi/images";
  private static final String IMPORT_IMAGES =
      "find %s -name 'capi-*.tar' -print0 | xargs -0 -r -n 1 ctr --namespace k8s.io images import --no-unpack"
          .formatted(IMAGES_IN_NODE);

  private final Map<String, String> settings = new TreeMap<>();
  private final Map<String, String> environment;
  private final Path images;
  private final String socket;

  /**
   * @param fileSettings the keys of {@code capi.properties} for the services
   * @param images the folder for the images of the installation
   */
  ContainerNodes(Map<String, String> fileSettings, Map<String, String> environment, Path images) {
    this.environment = environment;
    this.images = images.toAbsolutePath().normalize();
    // Pods do not inherit this process's variables, so these become settings.
    environment.forEach((name, value) -> {
      if (name.startsWith(VARIABLES)) {
        String key = name.substring(VARIABLES.length()).toLowerCase(Locale.ROOT);
        settings.put(KEYS + key.replace('_', '-'), value);
      }
    });
    settings.putAll(fileSettings);
    String host = settings.computeIfAbsent(HOST, _ -> EngineHost.find(environment));
    if (!host.startsWith(UNIX)) {
      throw new Failure(
          "The container engine is at %s, but the cluster needs the engine's local Unix socket."
              .formatted(host),
          "Run bootstrap on the engine's machine, with DOCKER_HOST=unix:///PATH.");
    }
    socket = host.substring(UNIX.length());
    Set<String> mounts = new LinkedHashSet<>();
    Stream.of(settings.getOrDefault(ALLOWED_MOUNTS, "").split(","))
        .filter(path -> !path.isBlank())
        .forEach(mounts::add);
    mounts.addAll(List.of(socket, this.images.toString()));
    settings.put(ALLOWED_MOUNTS, String.join(",", mounts));
  }

  void requireEngine() {
    ContainerEngine.requireVisibleContainers(settings.get(HOST));
  }

  CloudAccess accessFromThisMachine() {
    return access(settings.get(HOST));
  }

  CloudAccess accessFromPods() {
    return access(UNIX + SOCKET_IN_NODE);
  }

  private CloudAccess access(String host) {
    Map<String, String> withHost = new TreeMap<>(settings);
    withHost.put(HOST, host);
    Map<String, String> withoutHost = new TreeMap<>(environment);
    withoutHost.keySet().removeAll(Set.of("DOCKER_HOST", VARIABLES + "HOST"));
    return new CloudAccess(false, withHost, withoutHost);
  }

  /** Options of init. If the engine may not pull, the nodes cannot either. */
  List<String> initOptions(List<String> userOptions) {
    String option = "--server-image-repository";
    boolean standIns =
        settings.getOrDefault(KEYS + "pull", "true").equalsIgnoreCase("false")
            && userOptions.stream().noneMatch(given -> given.startsWith(option));
    return standIns
        ? Stream.concat(
                Stream.of(option + "=" + ImageBuild.STAND_IN_REPOSITORY), userOptions.stream())
            .toList()
        : userOptions;
  }

  /** The names for {@link ImageBuild} of those images that no registry has. */
  static List<String> chooseImages(List<String> installed, String version) {
    Stream<String> programs =
        ImageBuild.programs().stream()
            .filter(name -> installed.contains("clusterapi/capi-" + name + ":" + version));
    Stream<String> standIns =
        ImageBuild.STAND_INS.stream()
            .filter(name ->
                installed.stream()
                    .anyMatch(image ->
                        image.startsWith(ImageBuild.STAND_IN_REPOSITORY + "/")
                            && image.contains("/" + name + ":")));
    return Stream.concat(programs, standIns).toList();
  }

  /** Returns a copy in which the machines have both mounts, and workers import the images. */
  Bundle equip(Bundle bundle) {
    List<ObjectNode> objects = bundle.objects().stream().map(ObjectNode::deepCopy).toList();
    for (ObjectNode object : objects) {
      switch (object.path("kind").asText()) {
        case "DevMachineTemplate" -> {
          ArrayNode mounts = object.withArray("/spec/template/spec/backend/docker/extraMounts");
          addMount(mounts, socket, SOCKET_IN_NODE, false);
          addMount(mounts, images.toString(), IMAGES_IN_NODE, true);
        }
        case "KubeadmConfigTemplate" ->
            object.withArray("/spec/template/spec/preKubeadmCommands").add(IMPORT_IMAGES);
        default -> {}
      }
    }
    return new Bundle(objects);
  }

  /** Upstream's templates mount the socket themselves. */
  private static void addMount(ArrayNode mounts, String source, String target, boolean readOnly) {
    if (mounts
        .valueStream()
        .noneMatch(mount -> mount.path("containerPath").asText().equals(target))) {
      ObjectNode mount = mounts.addObject().put("hostPath", source).put("containerPath", target);
      if (readOnly) {
        mount.put("readOnly", true);
      }
    }
  }
}
