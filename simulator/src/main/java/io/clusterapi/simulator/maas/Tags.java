package io.clusterapi.simulator.maas;

import static io.clusterapi.simulator.cloud.Documents.object;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.simulator.cloud.Resource;
import io.clusterapi.simulator.cloud.View;
import java.util.List;
import java.util.stream.Stream;

/** The tags that machines can have. */
final class Tags {
  private static final String TYPE = "tag";

  private Tags() {}

  static List<String> names(View view) {
    return Stream.concat(
            Inventory.TAGS.stream(), view.list(Inventory.SCOPE, TYPE).stream().map(Resource::id))
        .toList();
  }

  static JsonNode create(Call call) {
    String name = call.form().text("name");
    if (names(call.view()).contains(name)) {
      throw MaasError.field("name", "Tag with this Name already exists.");
    }
    return call.transaction()
        .create(Inventory.SCOPE, TYPE, name, object("name", name), object())
        .shown();
  }

  static JsonNode updateMachines(Call call) {
    if (!names(call.view()).contains(call.id())) {
      throw MaasError.notFound();
    }
    List<Resource> machines = Machines.findAll(call.view(), call.form().all("add"));
    for (Resource machine : machines) {
      call.transaction()
          .put(machine.with(shown -> shown.withArrayProperty("tag_names").add(call.id())));
    }
    List<Resource> untagged = Machines.findAll(call.view(), call.form().all("remove"));
    for (Resource machine : untagged) {
      call.transaction()
          .put(
              machine.with(shown ->
                  shown
                      .withArrayProperty("tag_names")
                      .removeIf(tag -> tag.asText().equals(call.id()))));
    }
    return object("added", machines.size(), "removed", untagged.size());
  }
}
