package io.clusterapi.waiting;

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
          Wait.of(
                  Cause.HeldAfterRestore,
                  "All clusters are on hold, because the management plane's database went back to an earlier state")
              .about(cluster)
              .detail(
                  "The latest changes to objects may be lost, and the management plane does not change or"
                      + " repair this cluster while it is on hold")
              .since(paused.since())
              .look(
                  "An administrator must run %s. To see why the clusters are on hold"
                      .formatted(DatabaseState.COMMAND),
                  HELD_CLUSTERS));
    }
    if (paused.cause() == Cause.HeldAfterRestore) {
      return Optional.of(
          Wait.of(
                  Cause.HeldAfterRestore,
                  "This cluster is on hold after a restore of the management plane")
              .about(cluster)
              .detail(
                  "While the cluster is on hold, the management plane does not change or repair it, and"
                      + " the status shown comes from the backup")
              .since(paused.since())
              .look(
                  "An administrator must release the cluster from its hold."
                      + " To see how the cluster differs from the backup",
                  HELD_CLUSTERS));
    }
    if (paused.cause() == Cause.ManagedElsewhere) {
      return Optional.of(
          Wait.of(Cause.ManagedElsewhere, "Another management plane manages this cluster")
              .about(cluster)
              .detail(
                  paused.message()
                      + ". This management plane does not change the cluster, and the status shown is outdated")
              .since(paused.since())
              .look(
                  "Use the other management plane."
                      + " If it no longer exists, an administrator can run clusterctl restore --take-back."
                      + " To list the clusters that are on hold",
                  HELD_CLUSTERS));
    }
    return find(
        cluster,
        Wait.of(Cause.Paused, "Paused")
            .detail(
                "The management plane does not change or repair this cluster while it is paused"));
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
