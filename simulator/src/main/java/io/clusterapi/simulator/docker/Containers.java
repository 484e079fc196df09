package io.clusterapi.simulator.docker;

import static io.clusterapi.simulator.cloud.Documents.array;
import static io.clusterapi.simulator.cloud.Documents.arrayOf;
import static io.clusterapi.simulator.cloud.Documents.object;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.simulator.cloud.Resource;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The engine's containers. No program runs in them: a start only leaves the files that HAProxy or a
 * node's boot would leave. A container's hidden document holds its files by path.
 */
final class Containers {
  static final String TYPE = "container";

  private static final String BOOT_UNIT =
      "/etc/systemd/system/multi-user.target.wants/capi-boot.service";
  private static final String BOOT_RESULT = "/var/log/capi-boot-result";
  private static final String FAILED_BOOT =
      """
      failure
      [preflight] Running pre-flight checks
      error execution phase preflight: [preflight] Some fatal errors occurred:
      \t[ERROR CRI]: container runtime is not running
      """;

  private Containers() {}

  static JsonNode create(Call call) {
    ObjectNode wanted = (ObjectNode) call.json();
    String name = call.parameter("name");
    String image = wanted.path("Image").asText();
    Images.require(call, image);
    if (call.find(TYPE, name).isPresent()) {
      throw new EngineError(409, "Conflict. The container name /" + name + " is already in use");
    }
    ObjectNode files = image.contains("cloud-init") ? object("/usr/bin/cloud-init", "") : object();
    wanted.put("Name", name).put("State", "created");
    return object("Id", call.create(TYPE, wanted, files).id());
  }

  static JsonNode list(Call call) {
    ArrayNode list = array();
    for (Resource one : call.filtered(TYPE)) {
      if (isRunning(one) || !call.parameter("all").isEmpty()) {
        ObjectNode entry = one.shown().deepCopy().retain("Id", "Image", "Labels", "State");
        entry.set(
            "Ports", arrayOf(published(one).map(port -> object("PublicPort", port)).toList()));
        list.add(entry.set("Names", array("/" + one.text("Name"))));
      }
    }
    return list;
  }

  static JsonNode inspect(Call call) {
    Resource one = call.require(TYPE, call.id());
    ObjectNode answer = one.shown().deepCopy().retain("Id", "HostConfig");
    answer.set("Config", one.shown().deepCopy().retain("Image", "Hostname", "Labels"));
    answer.putObject("State").put("Status", one.text("State")).put("Running", isRunning(one));
    return answer;
  }

  static JsonNode start(Call call) {
    Resource container = call.require(TYPE, call.id());
    if (isRunning(container)) {
      throw new EngineError(304, "");
    }
    Resource network =
        call.require(Networks.TYPE, container.shown().at("/HostConfig/NetworkMode").asText());
    if (call.all(TYPE).stream()
        .filter(other -> isRunning(other) && isAttached(other, network))
        .anyMatch(other -> address(other).equals(address(container)))) {
      throw new EngineError(403, "Address already in use");
    }
    List<Integer> taken = call.all(TYPE).stream().flatMap(Containers::published).toList();
    Optional<Integer> conflict = bound(container).filter(taken::contains).findFirst();
    if (conflict.isPresent()) {
      throw new EngineError(
          500, "Bind for 127.0.0.1:" + conflict.get() + " failed: port is already allocated");
    }
    boolean stays = !container.hidden().has(HaProxy.CONFIG) || loads(container);
    run(call, container.with(shown -> shown.put("State", stays ? "running" : "exited")));
    return null;
  }

  static JsonNode signal(Call call) {
    Resource container = call.require(TYPE, call.id());
    if (!isRunning(container)) {
      throw new EngineError(409, "Container " + call.id() + " is not running");
    }
    if (call.parameter("signal").equals("SIGHUP")) {
      run(call, container);
    } else {
      call.transaction().put(container.with(shown -> shown.put("State", "exited")));
    }
    return null;
  }

  private static boolean loads(Resource container) {
    return !container.text("Image").contains("faulty")
        && HaProxy.accepts(container.hidden().path(HaProxy.CONFIG).asText());
  }

  private static void run(Call call, Resource container) {
    boolean faulty = container.text("Image").contains("faulty");
    call.transaction()
        .put(
            container.withHidden(files -> {
              if (loads(container)) {
                HaProxy.findSocket(files.path(HaProxy.CONFIG).asText())
                    .ifPresent(socket -> files.put(socket, ""));
              }
              if (files.has(BOOT_UNIT)) {
                files.put(BOOT_RESULT, faulty ? FAILED_BOOT : "success\n");
              }
            }));
  }

  static JsonNode remove(Call call) {
    Resource container = call.require(TYPE, call.id());
    if (isRunning(container) && call.parameter("force").isEmpty()) {
      throw new EngineError(409, "You cannot remove a running container");
    }
    call.remove(container);
    return null;
  }

  static boolean isRunning(Resource container) {
    return container.text("State").equals("running");
  }

  static boolean isAttached(Resource container, Resource network) {
    return container.shown().at("/HostConfig/NetworkMode").asText().equals(network.text("Name"));
  }

  private static Stream<Integer> published(Resource container) {
    return isRunning(container) ? bound(container) : Stream.empty();
  }

  /** Its ports of the host. Docker ignores the binding of a port that is not exposed. */
  private static Stream<Integer> bound(Resource container) {
    return container.shown().at("/HostConfig/PortBindings").properties().stream()
        .filter(binding -> container.shown().path("ExposedPorts").has(binding.getKey()))
        .map(binding -> binding.getValue().at("/0/HostPort").asInt());
  }

  private static String address(Resource container) {
    return container.shown().findPath("IPv4Address").asText(container.id());
  }
}
