package io.clusterapi.e2e.compatibility;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.ProviderPolicy;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Cloud permissions, from the tables behind {@code generate policy}. A manifest needs more if a
 * feature gains a permission, or if a released kind or field turns a further feature on.
 */
final class PermissionSurface {
  private PermissionSurface() {}

  /**
   * @param releasedFields a feature is opt-in if its field or enum value is not among these
   */
  static ObjectNode read(Map<Path, String> tables, JsonNode releasedFields) {
    Set<String> added = words(ApiSurface.fields());
    added.removeAll(words(releasedFields));
    ObjectNode policies = JsonNodeFactory.instance.objectNode();
    tables.forEach((file, table) -> {
      ProviderPolicy policy = new ProviderPolicy(table, (_, _) -> "");
      ObjectNode features = policies.putObject(LastRelease.baseName(file));
      for (String feature : policy.features()) {
        ArrayNode permissions = features.putObject(feature).putArray("required");
        for (ProviderPolicy.Right right : policy.rights(List.of(feature))) {
          String resource = right.resource().equals("*") ? "" : right.resource();
          permissions.add(String.join(" ", right.action(), resource, right.condition()).strip());
        }
        triggers(policy.signs(feature), added)
            .forEach(sign -> features.withArrayProperty("required").add(feature + " for " + sign));
      }
    });
    return policies;
  }

  /** The signs that a manifest of the release can show. */
  private static Stream<String> triggers(List<String> signs, Set<String> added) {
    int first = !signs.isEmpty() && signs.getFirst().startsWith("&") ? 1 : 0;
    String scope = first == 0 ? "" : " with " + signs.getFirst().substring(1);
    return (signs.size() == first ? Stream.of("any manifest") : signs.stream().skip(first))
        .filter(sign -> Stream.of(sign.split("=")).noneMatch(added::contains))
        .filter(sign -> !Character.isUpperCase(sign.charAt(0)) || isKind(sign))
        .map(sign -> sign + scope);
  }

  private static boolean isKind(String sign) {
    return Kinds.all().stream().anyMatch(kind -> kind.kind().matches(sign + "(Template)?"));
  }

  private static Set<String> words(JsonNode fields) {
    return new HashSet<>(List.of(fields.toString().split("[^\\w-]+")));
  }
}
