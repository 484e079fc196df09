package io.clusterapi.model.admission.operations;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Groups;
import io.clusterapi.model.admission.Names;
import io.clusterapi.model.admission.Problems;
import io.clusterapi.model.admission.Trees;
import io.clusterapi.model.conversion.Durations;
import io.clusterapi.model.operations.ProgressStatus;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Defaults and checks that the kinds of {@code operations.clusterapi.io} share. */
public final class OperationFields {
  private OperationFields() {}

  /** Clients find the objects of a cluster by its label, as they find its Machines. */
  public static void applyDefaults(ObjectNode object) {
    Trees.setDefault(object, "status.observedGeneration", ProgressStatus.NOT_OBSERVED);
    JsonNode cluster = Trees.at(object, "spec.clusterName");
    ObjectNode labels = cluster.isTextual() ? Trees.objectAt(object, "metadata.labels") : null;
    if (labels != null) {
      labels.set(Groups.CLUSTER_NAME_LABEL, cluster);
    }
  }

  /** Fields that name an object of the same namespace. */
  static void checkNames(ObjectNode object, Problems problems, String... paths) {
    for (String path : paths) {
      String name = Trees.text(object, path);
      if (!name.isEmpty()) {
        Names.dnsSubdomain(name).ifPresent(why -> problems.invalid(path, name, why));
      }
    }
  }

  static void checkDuration(ObjectNode object, String path, Duration least, Problems problems) {
    checkDuration(Trees.text(object, path), path, least, problems);
  }

  static void checkDuration(String text, String path, Duration least, Problems problems) {
    if (!text.isEmpty()
        && Durations.parse(text).filter(seconds -> seconds >= least.toSeconds()).isEmpty()) {
      problems.invalid(
          path,
          text,
          "must be a duration such as 30m, 24h or 7d, of at least " + least.toSeconds() + "s");
    }
  }

  /** Refuses each changed field of the spec, except the editable fields. */
  static void checkSpecUnchanged(
      ObjectNode object,
      Optional<ObjectNode> existing,
      String advice,
      Problems problems,
      String... editable) {
    JsonNode spec = object.path("spec");
    JsonNode stored = existing.orElse(object).path("spec");
    Set<String> fields = new TreeSet<>();
    spec.fieldNames().forEachRemaining(fields::add);
    stored.fieldNames().forEachRemaining(fields::add);
    fields.removeAll(Set.of(editable));
    for (String field : fields) {
      if (!spec.path(field).equals(stored.path(field))) {
        problems.forbidden("spec." + field, "cannot be changed: " + advice);
      }
    }
  }
}
