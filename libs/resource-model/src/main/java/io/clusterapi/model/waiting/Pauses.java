package io.clusterapi.model.waiting;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.model.recovery.DatabaseState;
import java.util.Optional;

/** The waits of paused objects. */
final class Pauses {
  static final String HELD_CLUSTERS = "clusterctl restore --status";

  private Pauses() {}

  static Optional<Wait> ofCluster(JsonNode cluster) {
    Reported paused = Reported.of(cluster, "Paused");
    if (paused.reason().equals(DatabaseState.REASON)) {
      return Optional.of(
          Wait.of(Cause.HeldAfterRestore, "All clusters are held, because the database went back")
              .about(cluster)
              .detail("Its latest changes may be lost, and no service changes or repairs it")
              .since(paused.since())
              .look(
                  "An administrator must run %s. To see what was found"
                      .formatted(DatabaseState.COMMAND),
                  HELD_CLUSTERS));
    }
    if (paused.cause() == Cause.HeldAfterRestore) {
      return Optional.of(
          Wait.of(Cause.HeldAfterRestore, "The restored management plane holds this cluster")
              .about(cluster)
              .detail("No service changes or repairs it, and its status is that of the backup")
              .since(paused.since())
              .look(
                  "An administrator must release it. To see how it differs from the backup",
                  HELD_CLUSTERS));
    }
    if (paused.cause() == Cause.ManagedElsewhere) {
      return Optional.of(
          Wait.of(Cause.ManagedElsewhere, "Another management plane manages this cluster")
              .about(cluster)
              .detail(paused.message() + ". No service here changes it, and its status is outdated")
              .since(paused.since())
              .look(
                  "Use that management plane. If it is gone, an administrator can run clusterctl"
                      + " restore --take-back. To list the held clusters",
                  HELD_CLUSTERS));
    }
    return find(
        cluster,
        Wait.of(Cause.Paused, "Paused").detail("No service changes or repairs this cluster"));
  }

  static Optional<Wait> ofObject(JsonNode object) {
    return find(object, Wait.of(Cause.ObjectPaused, Facts.title(object) + " is paused"));
  }

  private static Optional<Wait> find(JsonNode object, Wait wait) {
    Fix fix;
    String resume;
    if (object.at("/spec/paused").asBoolean()) {
      fix = Fix.ResumeBySpec;
      resume = Facts.kubectl("patch", object) + " --type=merge -p '{\"spec\":{\"paused\":false}}'";
    } else if (object.at("/metadata/annotations").has(Facts.PAUSED)) {
      fix = Fix.ResumeByAnnotation;
      resume = Facts.kubectl("annotate", object) + " " + Facts.PAUSED + "-";
    } else {
      return Optional.empty();
    }
    Reported paused = Reported.of(object, "Paused");
    return Optional.of(
        wait.about(object).since(paused.isTrue() ? paused.since() : "").fix(fix, resume));
  }
}
