package io.clusterapi.model.infrastructure.aws.descriptor;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.ProviderPolicy;
import io.clusterapi.model.ProviderPolicy.Right;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Writes a policy document of IAM. A condition in the table is {@code OPERATOR/KEY=VALUE}. IAM
 * limits a document's length, so rights share a statement wherever they can.
 */
final class IamPolicy {
  /**
   * @param test {@code OPERATOR/KEY}; empty for none
   */
  private record Scope(String resource, String test, Set<String> values) {}

  private IamPolicy() {}

  static String write(List<Right> rights) {
    Map<Scope, List<Right>> statements =
        rights.stream()
            .collect(
                Collectors.groupingBy(
                    right -> scope(right, rights), LinkedHashMap::new, Collectors.toList()));
    ObjectNode document = Mapper.json().createObjectNode().put("Version", "2012-10-17");
    ArrayNode all = document.putArray("Statement");
    statements.forEach((scope, shared) -> {
      ObjectNode statement = all.addObject().put("Effect", "Allow");
      statement.set("Action", oneOrMore(ProviderPolicy.actions(shared)));
      statement.put("Resource", scope.resource());
      if (!scope.test().isEmpty()) {
        String[] test = scope.test().split("/", 2);
        statement.putObject("Condition").putObject(test[0]).set(test[1], oneOrMore(scope.values()));
      }
    });
    return ProviderPolicy.print(document);
  }

  /** Has the values of all rights that differ from this one only in the condition's value. */
  private static Scope scope(Right right, List<Right> all) {
    Set<String> values =
        all.stream()
            .filter(other -> other.action().equals(right.action()))
            .filter(other -> other.resource().equals(right.resource()))
            .filter(other -> test(other).equals(test(right)))
            .map(other -> other.condition().replaceFirst("[^=]*=", ""))
            .collect(Collectors.toCollection(TreeSet::new));
    return new Scope(right.resource(), test(right), values);
  }

  private static String test(Right right) {
    return right.condition().replaceFirst("=.*", "");
  }

  private static JsonNode oneOrMore(Set<String> texts) {
    ArrayNode list = Mapper.json().createArrayNode();
    texts.forEach(list::add);
    return list.size() == 1 ? list.get(0) : list;
  }
}
