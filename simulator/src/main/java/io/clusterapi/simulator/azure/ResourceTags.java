package io.clusterapi.simulator.azure;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.simulator.cloud.Resource;

/** Resource Manager's API for the tags of any resource. It merges tags, and begins no operation. */
final class ResourceTags {
  static final String PATH = "/providers/Microsoft.Resources/tags/default";
  private static final int MOST = 50;

  private ResourceTags() {}

  static ArmAnswer merge(ArmCall call) {
    if (!call.body().path("operation").asText().equals("Merge")
        || !(call.body().at("/properties/tags") instanceof ObjectNode more)) {
      throw ArmError.invalid(
          "InvalidRequestContent", "Only the operation Merge with properties.tags is simulated.");
    }
    Resource tagged =
        ArmStore.existing(call).with(shown -> shown.withObjectProperty("tags").setAll(more));
    JsonNode tags = tagged.shown().path("tags");
    if (tags.size() > MOST) {
      throw ArmError.invalid("InvalidTag", "A resource takes at most " + MOST + " tags.");
    }
    call.transaction().put(tagged);
    ObjectNode answer =
        call.body().objectNode().put("id", call.id().text() + PATH).put("name", "default");
    answer.putObject("properties").set("tags", tags);
    return ArmAnswer.ok(answer);
  }
}
