package io.clusterapi.simulator.azure.aks;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.simulator.azure.ArmError;
import io.clusterapi.simulator.azure.ArmId;
import java.util.List;

/** Refuses requests in AKS' form. */
final class Refusals {
  static final String NOT_ALLOWED = "OperationNotAllowed";

  private Refusals() {}

  static void require(boolean holds, String code, String message) {
    if (!holds) {
      throw ArmError.flat(400, code, message);
    }
  }

  static void requireParameter(boolean valid, String name) {
    require(valid, "InvalidParameter", "The value of parameter " + name + " is invalid.");
  }

  /** An absent field equals {@code false}. Case does not count. */
  static void requireUnchanged(JsonNode before, JsonNode after, List<String> fields) {
    for (String field : fields) {
      String path = "/" + field.replace('.', '/');
      require(
          text(before.at(path)).equalsIgnoreCase(text(after.at(path)))
              || before.at(path).equals(after.at(path)),
          "PropertyChangeNotAllowed",
          "Changing property 'properties." + field + "' is not allowed.");
    }
  }

  private static String text(JsonNode value) {
    if (value.isNumber()) {
      return Double.toString(value.asDouble());
    }
    return value.isMissingNode() ? "false" : value.toString();
  }

  static ArmError notFound(ArmId id) {
    return ArmError.flat(
        404,
        "NotFound",
        "Could not find %s in cluster %s.".formatted(id.name(), id.names().getFirst()));
  }
}
