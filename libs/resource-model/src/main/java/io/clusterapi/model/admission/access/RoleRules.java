package io.clusterapi.model.admission.access;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.admission.Problems;
import io.clusterapi.model.admission.Rules;
import java.util.Optional;

/** Bounds a Role. The gateway compares each of its rights with those of its writer. */
public final class RoleRules implements Rules {
  private static final int MOST_RIGHTS = 10_000;

  @Override
  public void validate(ObjectNode object, Optional<ObjectNode> existing, Problems problems) {
    double rights = 0;
    for (JsonNode rule : object.path("rules")) {
      rights +=
          rule.valueStream()
              .mapToDouble(list -> Math.max(1, list.size()))
              .reduce(1, (left, right) -> left * right);
    }
    if (rights > MOST_RIGHTS) {
      problems.forbidden(
          "rules",
          ("the rules expand to %.0f combinations of verb, group, resource and name, but at most %d"
                  + " are allowed; split the Role")
              .formatted(rights, MOST_RIGHTS));
    }
  }
}
