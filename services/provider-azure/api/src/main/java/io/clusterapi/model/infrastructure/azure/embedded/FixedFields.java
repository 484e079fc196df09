package io.clusterapi.model.infrastructure.azure.embedded;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.clusterapi.model.admission.Problems;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/** Compares the fields that Azure cannot change. */
record FixedFields(EmbeddedResource resource, Problems problems) {

  static void check(EmbeddedResource before, EmbeddedResource after, Problems problems) {
    FixedFields fields = new FixedFields(after, problems);
    if (!before.azureName().equals(after.azureName())) {
      fields.refuse(
          after.azureNameField(),
          TextNode.valueOf(before.azureName()),
          TextNode.valueOf(after.azureName()));
    }
    fields.compare(FieldTable.spec(after.kind()), "spec", before.spec(), after.spec());
  }

  private void compare(Field field, String path, JsonNode before, JsonNode after) {
    if (!field.has("fixed")) {
      field
          .children()
          .forEach((name, child) ->
              compare(child, path + "." + name, before.path(name), after.path(name)));
    } else if (!meaning(field, before).equals(meaning(field, after))) {
      refuse(resource.field(path), before, after);
    }
  }

  /** The plain values with their paths. Azure ignores their case, and the order of these lists. */
  private static Set<String> meaning(Field field, JsonNode node) {
    JsonNode meant = node.isMissingNode() ? TextNode.valueOf(field.marks().get("fixed")) : node;
    return field
        .values("", meant)
        .filter(value -> !value.node().asText().isEmpty())
        .map(value -> value.path().replaceAll("\\[\\d+]", "") + "=" + text(value.node()))
        .collect(Collectors.toSet());
  }

  private static String text(JsonNode node) {
    return node.isNumber()
        ? node.asText().replaceFirst("\\.0+$", "")
        : node.asText().toLowerCase(Locale.ROOT);
  }

  private void refuse(String path, JsonNode before, JsonNode after) {
    String advice =
        switch (resource.kind()) {
          case AGENT_POOL -> "add a MachinePool with the new value, and then delete this pool";
          case MANAGED_CLUSTER -> "create a new cluster";
          default -> "to use another value, declare another resource under a new name";
        };
    problems.immutable(path, after, before, advice);
  }
}
