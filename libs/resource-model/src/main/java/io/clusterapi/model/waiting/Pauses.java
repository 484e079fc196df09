package io.clusterapi.model.waiting;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Optional;

/** The waits of paused objects. */
final class Pauses {
  private Pauses() {}

  static Optional<Wait> ofCluster(JsonNode cluster) {
    return find(
        cluster,
        Wait.of(Cause.Paused, "Paused").detail("No service changes or repairs this cluster"));
  }

  static Optional<Wait> ofObject(JsonNode object) {
    return find(object, Wait.of(Cause.ObjectPaused, Facts.title(object) + " is paused"));
  }

  private static Optional<Wait> find(JsonNode object, Wait wait) {
    String resume;
    if (object.at("/spec/paused").asBoolean()) {
      resume = Facts.kubectl("patch", object) + " --type=merge -p '{\"spec\":{\"paused\":false}}'";
    } else if (object.at("/metadata/annotations").has(Facts.PAUSED)) {
      resume = Facts.kubectl("annotate", object) + " " + Facts.PAUSED + "-";
    } else {
      return Optional.empty();
    }
    Reported paused = Reported.of(object, "Paused");
    return Optional.of(
        wait.about(object)
            .since(paused.isTrue() ? paused.since() : "")
            .then("To resume it", resume));
  }
}
