package io.clusterapi.model.admission.operations;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.admission.Problems;
import io.clusterapi.model.admission.Rules;
import io.clusterapi.model.admission.Trees;
import io.clusterapi.model.operations.CredentialRotationSpec;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/** A rotation keeps its Cluster and its targets, and cannot go back once it drops the old keys. */
public final class CredentialRotationRules implements Rules {
  private static final String ADVANCE = "spec.advanceTo";
  private static final Set<String> FINAL_PHASES =
      Set.of(CredentialRotationSpec.RETIRE, "Completed");
  private static final Set<String> UNDOING_PHASES = Set.of("SwitchBack", "DropNew", "Undone");

  @Override
  public void validate(ObjectNode object, Optional<ObjectNode> existing, Problems problems) {
    OperationFields.checkNames(object, problems, "spec.clusterName");
    OperationFields.checkSpecUnchanged(
        object,
        existing,
        "create another CredentialRotation",
        problems,
        "advanceTo",
        "ignoreTokenSecrets");
    checkTargets(object, problems);
    existing.ifPresent(stored -> checkDirection(object, stored, problems));
  }

  private static void checkTargets(ObjectNode object, Problems problems) {
    Set<String> targets = new HashSet<>();
    JsonNode listed = object.at("/spec/targets");
    for (int i = 0; i < listed.size(); i++) {
      if (!targets.add(listed.path(i).asText())) {
        problems.invalid(
            "spec.targets[%d]".formatted(i), listed.path(i).asText(), "must be listed only once");
      }
    }
    JsonNode replacements = object.at("/spec/replacements");
    for (int i = 0; i < replacements.size(); i++) {
      String target = replacements.path(i).path("target").asText();
      if (!targets.remove(target)) {
        problems.invalid(
            "spec.replacements[%d].target".formatted(i),
            target,
            "must be one of spec.targets, and be listed only once");
      }
    }
  }

  private static void checkDirection(ObjectNode object, ObjectNode stored, Problems problems) {
    String wanted = Trees.text(object, ADVANCE);
    String phase = Trees.text(stored, "status.phase");
    if (wanted.equals(Trees.text(stored, ADVANCE))) {
      return;
    }
    if (FINAL_PHASES.contains(phase) && wanted.equals(CredentialRotationSpec.UNDO)) {
      problems.invalid(
          ADVANCE,
          wanted,
          "the rotation can no longer be undone, because the old keys have been erased");
    } else if (UNDOING_PHASES.contains(phase) && !wanted.equals(CredentialRotationSpec.UNDO)) {
      problems.invalid(
          ADVANCE,
          wanted,
          "must remain Undo while the rotation is being undone: to rotate again, create another"
              + " CredentialRotation");
    } else if (phase.equals(CredentialRotationSpec.SWITCH)
        && wanted.equals(CredentialRotationSpec.TRUST)) {
      problems.invalid(
          ADVANCE,
          wanted,
          "cannot be set back to Trust, because the Switch phase has begun: to roll back, set this"
              + " field to Undo");
    }
  }
}
