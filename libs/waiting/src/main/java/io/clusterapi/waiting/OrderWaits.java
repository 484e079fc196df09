package io.clusterapi.waiting;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Groups;
import io.clusterapi.model.operations.CredentialRotationSpec;
import io.clusterapi.model.operations.Progress;
import io.clusterapi.model.order.Orders;
import io.clusterapi.model.redaction.FieldRedaction;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/** The waits of a cluster's restores and rotations. */
record OrderWaits(Facts facts) {
  private static final String RESTORE = "EtcdRestore";
  private static final String ROTATION = "CredentialRotation";

  /** The newest restore that runs, because it takes over from older ones. */
  Optional<ObjectNode> findRestore() {
    return open(RESTORE).filter(order -> !isHeld(order)).reduce((_, newer) -> newer);
  }

  Wait ofRestore(ObjectNode restore) {
    String snapshot = restore.at("/spec/snapshotName").asText();
    String look = Facts.kubectl("describe", restore);
    Wait wait =
        isStalled(restore)
            ? new LastResorts(facts)
                .offerRestore(
                    Wait.of(
                            Cause.RestoreStalled,
                            "The restore of the snapshot " + snapshot + " is stuck")
                        .look("Fix the cause, and the restore continues", look),
                    "To begin another restore",
                    facts.clusterctl("snapshot restore") + " --take-over")
            : Wait.of(Cause.Restoring, "Restoring the snapshot " + snapshot).unattended(true, look);
    return wait.about(restore).because(state(restore)).since(Facts.created(restore));
  }

  Optional<Wait> findRotation() {
    return open(ROTATION)
        .filter(order -> order.path("status").has("phase") && !isHeld(order))
        .min(Comparator.comparing(order -> order.at("/status/step").isMissingNode()))
        .map(rotation -> ofRotation(rotation).about(rotation));
  }

  private Wait ofRotation(ObjectNode rotation) {
    String phase = rotation.at("/status/phase").asText();
    String rotate = facts.clusterctl("rotate cluster") + " --to ";
    String look = Facts.kubectl("describe", rotation);
    Reported state = state(rotation);
    if (isStalled(rotation)) {
      return Wait.of(Cause.RotationStalled, "The credential rotation is stuck in phase " + phase)
          .because(state)
          .look("Fix the cause, and the rotation continues", look);
    }
    if (state.isTrue()) {
      return Wait.of(Cause.RotationAtRest, "The credential rotation is paused after phase " + phase)
          .detail("The cluster still trusts its old credentials")
          .since(state.since())
          .fix(
              Fix.ContinueRotation,
              rotate + (phase.equals(CredentialRotationSpec.TRUST) ? "switch" : "retire"));
    }
    return Wait.of(Cause.Rotating, "The credential rotation is in phase " + phase)
        .because(state)
        .unattended(true, look);
  }

  Optional<Wait> findHeld() {
    return Stream.concat(open(RESTORE), open(ROTATION))
        .filter(OrderWaits::isHeld)
        .findFirst()
        .map(this::ofHeld);
  }

  private Wait ofHeld(ObjectNode order) {
    Wait wait =
        Wait.of(
                Cause.OrderHeld,
                Facts.title(order)
                    + " was imported from a file, and does not run until you allow it to")
            .about(order)
            .since(Facts.created(order))
            .fix(Fix.DiscardOrder, Facts.kubectl("delete", order));
    String release = Facts.kubectl("annotate", order) + " " + Orders.HELD + "-";
    return Facts.kind(order).equals(RESTORE)
        ? new LastResorts(facts).offerRestore(wait, "To let it run", release)
        : wait.fix(Fix.ReleaseOrder, release);
  }

  /** Orders outlive their Cluster, and do not concern another Cluster of the same name. */
  private Stream<ObjectNode> open(String kind) {
    String uid = facts.cluster().at("/metadata/uid").asText();
    return facts
        .own(
            Groups.OPERATIONS,
            kind,
            order -> Orders.stageOf(kind, order) != Orders.Stage.ENDED && isOf(order, uid))
        .stream();
  }

  /** Releases up to 0.5 hid this field in the history. */
  private static boolean isOf(ObjectNode order, String clusterUid) {
    JsonNode named = order.at("/spec/clusterUID");
    return named.equals(FieldRedaction.HIDDEN) || named.asText(clusterUid).equals(clusterUid);
  }

  private static boolean isHeld(ObjectNode order) {
    return Orders.isHeld(order) && Orders.canBeHeld(Facts.kind(order), order);
  }

  private static boolean isStalled(ObjectNode order) {
    return Reported.of(order, Progress.STALLED).isTrue();
  }

  private static Reported state(ObjectNode order) {
    return Reported.of(order, isStalled(order) ? Progress.STALLED : Progress.READY);
  }
}
