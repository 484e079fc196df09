package io.clusterapi.model.admission.operations;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.admission.Problems;
import io.clusterapi.model.admission.Rules;
import io.clusterapi.model.admission.Trees;
import io.clusterapi.model.admission.Versions;
import java.util.Optional;

/** A restore needs its confirmation, and keeps its Cluster and its snapshot. */
public final class EtcdRestoreRules implements Rules {
  @Override
  public void validate(ObjectNode object, Optional<ObjectNode> existing, Problems problems) {
    OperationFields.checkNames(object, problems, "spec.clusterName", "spec.snapshotName");
    Versions.check(object, "spec.version", problems);
    OperationFields.checkSpecUnchanged(
        object, existing, "create another EtcdRestore", problems, "useDeclaredSpec");
    JsonNode confirmed = Trees.at(object, "spec.destroyControlPlane");
    if (!confirmed.asBoolean(true)) {
      problems.invalid(
          "spec.destroyControlPlane",
          confirmed,
          "must be true, to confirm that the restore deletes all control-plane Machines");
    }
    checkOriginal(object.path("spec"), problems);
  }

  private static void checkOriginal(JsonNode spec, Problems problems) {
    JsonNode original = spec.path("originalClusterUID");
    if (original.isTextual() && original.equals(spec.path("clusterUID"))) {
      problems.invalid(
          "spec.originalClusterUID",
          original,
          "must differ from spec.clusterUID; omit it to restore the Cluster's own snapshot");
    }
    if (spec.hasNonNull("originalEndpoint") && !original.isTextual()) {
      problems.forbidden("spec.originalEndpoint", "needs spec.originalClusterUID");
    }
  }
}
