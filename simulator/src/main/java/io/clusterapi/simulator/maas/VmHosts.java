package io.clusterapi.simulator.maas;

import static io.clusterapi.simulator.cloud.Documents.array;
import static io.clusterapi.simulator.cloud.Documents.object;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.simulator.cloud.Resource;
import java.util.Optional;

/**
 * Hosts on which MAAS composes a machine when no ready one fits. There are none at first. Unlike
 * real ones they are never full, and a released machine stays.
 */
final class VmHosts {
  private static final String TYPE = "vm-host";

  private VmHosts() {}

  static JsonNode list(Call call) {
    ArrayNode all = JsonNodeFactory.instance.arrayNode();
    call.view().list(Inventory.SCOPE, TYPE).forEach(host -> all.add(host.shown()));
    return all;
  }

  static JsonNode create(Call call) {
    int id = list(call).size() + 1;
    String zone = call.form().has("zone") ? call.form().text("zone") : Inventory.ZONES.getFirst();
    ObjectNode shown =
        object("id", id, "type", call.form().text("type"), "zone", object("name", zone));
    return call.transaction().create(Inventory.SCOPE, TYPE, "host-" + id, shown, object()).shown();
  }

  /**
   * A new ready machine as the allocation asks for it; empty without a host in its zone.
   *
   * @param number one that no machine has
   */
  static Optional<Resource> compose(Call call, int number, int diskGigabytes) {
    Form form = call.form();
    return call.view().list(Inventory.SCOPE, TYPE).stream()
        .map(host -> host.shown().path("zone"))
        .filter(zone ->
            form.text("zone").isEmpty() || form.text("zone").equals(zone.path("name").asText()))
        .findFirst()
        .map(zone -> {
          long bytes = Math.max(8, diskGigabytes) * 1_000_000_000L;
          ObjectNode shown = Inventory.machine(number, Inventory.WORKER);
          shown.put("cpu_count", form.number("cpu_count")).put("memory", form.number("mem"));
          shown.put("storage", bytes / 1e6);
          shown.set("blockdevice_set", array(Inventory.disk("sda", bytes, "/")));
          shown.set("zone", zone.deepCopy());
          return call.transaction()
              .create(
                  Inventory.SCOPE,
                  Inventory.MACHINE,
                  Inventory.systemId(number),
                  shown,
                  object("deployments", 0));
        });
  }
}
