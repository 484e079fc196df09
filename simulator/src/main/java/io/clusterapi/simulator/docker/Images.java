package io.clusterapi.simulator.docker;

import static io.clusterapi.simulator.cloud.Documents.object;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;

/**
 * The engine's images. It has every image except those with {@code remote} in their name, which a
 * pull brings, and those with {@code missing}, which no registry has.
 */
final class Images {
  private static final String TYPE = "image";

  private Images() {}

  static JsonNode require(Call call, String image) {
    boolean local = !image.contains("remote") && !image.contains("missing");
    if (!local && call.find(TYPE, image).isEmpty()) {
      throw new EngineError(404, "No such image: " + image);
    }
    return object("Id", image);
  }

  /** As Docker does, it reports a failure in the stream of a successful answer. */
  static JsonNode pull(Call call) {
    String image = call.parameter("fromImage");
    String progress = object("status", "Pulling from " + image) + "\n";
    if (image.contains("missing")) {
      JsonNode failure = object("errorDetail", object("message", "manifest unknown"));
      return TextNode.valueOf(progress + failure + "\n");
    }
    if (call.find(TYPE, image).isEmpty()) {
      call.create(TYPE, object("Name", image), object());
    }
    return TextNode.valueOf(progress);
  }
}
