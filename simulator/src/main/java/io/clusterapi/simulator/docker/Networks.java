package io.clusterapi.simulator.docker;

import static io.clusterapi.simulator.cloud.Documents.object;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.simulator.cloud.Resource;
import java.util.List;

/** The engine's networks. */
final class Networks {
  static final String TYPE = "network";

  private Networks() {}

  static JsonNode create(Call call) {
    ObjectNode wanted = (ObjectNode) call.json();
    String name = wanted.path("Name").asText();
    if (wanted.path("CheckDuplicate").asBoolean() && call.find(TYPE, name).isPresent()) {
      throw new EngineError(409, "network with name " + name + " already exists");
    }
    List<String> subnets = wanted.findValuesAsText("Subnet");
    if (call.all(TYPE).stream()
        .flatMap(other -> other.shown().findValuesAsText("Subnet").stream())
        .anyMatch(subnets::contains)) {
      throw new EngineError(403, "Pool overlaps with other one on this address space");
    }
    return object("Id", call.create(TYPE, wanted, object()).id());
  }

  static JsonNode remove(Call call) {
    Resource network = call.require(TYPE, call.id());
    if (call.all(Containers.TYPE).stream()
        .anyMatch(one -> Containers.isRunning(one) && Containers.isAttached(one, network))) {
      throw new EngineError(403, "network " + network.text("Name") + " has active endpoints");
    }
    call.remove(network);
    return null;
  }
}
