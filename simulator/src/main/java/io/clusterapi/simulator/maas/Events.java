package io.clusterapi.simulator.maas;

import static io.clusterapi.simulator.cloud.Documents.array;
import static io.clusterapi.simulator.cloud.Documents.object;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import io.clusterapi.simulator.cloud.Resource;
import io.clusterapi.simulator.machine.MachineRegistry;

/** The events of a machine's latest deployment, the newest first, as MAAS lists them. */
final class Events {
  private final MachineRegistry registry;

  Events(MachineRegistry registry) {
    this.registry = registry;
  }

  JsonNode query(Call call) {
    ArrayNode events =
        call.view()
            .find(Inventory.SCOPE, Inventory.MACHINE, call.form().text("id"))
            .map(this::list)
            .orElse(array());
    return object("count", events.size(), "events", events);
  }

  private ArrayNode list(Resource machine) {
    Status status = Status.of(machine);
    ArrayNode events = array();
    if (status == Status.FAILED_DEPLOYMENT) {
      events.add(event(machine, "ERROR", "Marking node failed", machine.text("status_message")));
    } else if (status == Status.DEPLOYED) {
      if (registry.bootFailed(MachineLife.system(machine))) {
        events.add(
            event(
                machine,
                "ERROR",
                "Node post-installation failure",
                "'cloudinit' running config-scripts_user with frequency once-per-instance"));
      }
      events.add(event(machine, "INFO", "Deployed", ""));
    }
    if (machine.hidden().path("deployments").asInt() > 0) {
      events.add(event(machine, "INFO", "Deploying", ""));
    }
    return events;
  }

  private static JsonNode event(Resource machine, String level, String type, String description) {
    return object("node", machine.id(), "level", level, "type", type, "description", description);
  }
}
