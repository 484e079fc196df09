package io.clusterapi.simulator.docker;

import static io.clusterapi.simulator.cloud.Documents.anyWhere;
import static io.clusterapi.simulator.cloud.Documents.object;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.simulator.cloud.Resource;

/** The engine's volumes. */
final class Volumes {
  static final String TYPE = "volume";

  private Volumes() {}

  /** As Docker does, it answers with the existing volume of that name, whoever created it. */
  static JsonNode create(Call call) {
    ObjectNode wanted = (ObjectNode) call.json();
    return call.find(TYPE, wanted.path("Name").asText())
        .orElseGet(() -> call.create(TYPE, wanted, object()))
        .shown();
  }

  static JsonNode remove(Call call) {
    Resource volume = call.require(TYPE, call.id());
    String name = volume.text("Name");
    if (call.all(Containers.TYPE).stream()
        .anyMatch(one -> anyWhere(one.shown().at("/HostConfig/Mounts"), "Source", name))) {
      throw new EngineError(409, "remove " + name + ": volume is in use");
    }
    call.remove(volume);
    return null;
  }
}
