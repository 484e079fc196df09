package io.clusterapi.model.admission.operations;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.admission.Problems;
import io.clusterapi.model.admission.Rules;
import io.clusterapi.model.admission.Selectors;
import io.clusterapi.model.admission.Trees;
import java.time.Duration;
import java.util.Optional;

/** A schedule needs a valid selector and interval, and must not erase snapshots by accident. */
public final class EtcdSnapshotScheduleRules implements Rules {
  @Override
  public void validate(ObjectNode object, Optional<ObjectNode> existing, Problems problems) {
    Selectors.check(Trees.at(object, "spec.clusterSelector"), "spec.clusterSelector", problems);
    OperationFields.checkNames(object, problems, "spec.storeName");
    OperationFields.checkDuration(object, "spec.every", Duration.ofMinutes(1), problems);
    JsonNode keep = Trees.at(object, "spec.keep");
    if (!keep.isEmpty()
        && keep.valueStream().allMatch(count -> count.asInt() == 0)
        && !existing.map(stored -> Trees.at(stored, "spec.keep")).equals(Optional.of(keep))) {
      problems.invalid(
          "spec.keep",
          keep,
          "would keep no snapshots, because every count is 0 or omitted; set at least one count"
              + " above 0, such as last: 1 to keep only the newest snapshot");
    }
  }
}
