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
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes a policy document of IAM. A condition in the table is {@code OPERATOR/KEY=VALUE}. IAM
 * limits a document's length, so rights share a statement wherever they can.
 */
final class IamPolicy {
  /**
   * @param test {@code OPERATOR/KEY}; empty for none
   */
  private record Scope(String resource, String test, Set<String> values) {}

  private record Statement(Set<String> actions, String test, Set<String> values) {}

  /** A role's name or ARN, without wildcards and variables. */
  private static final Pattern ROLE = Pattern.compile("[\\w+=,.@:/-]+");

  /** The role of clusterawsadm that has the provider's own permissions. */
  private static final Pattern CONTROLLERS =
      Pattern.compile("(?i)(.*/)?controllers\\.cluster-api-provider-aws\\.sigs\\.k8s\\.io");

  private IamPolicy() {}

  /** Adds the right to pass the roles that the objects name. */
  static String writeWithRoles(List<Right> rights, List<? extends JsonNode> objects) {
    Stream<Right> passed =
        objects.stream()
            .flatMap(AwsGrants.ROLE::findUses)
            .map(use -> use.field().value())
            .filter(ROLE.asMatchPredicate().and(CONTROLLERS.asMatchPredicate().negate()))
            .flatMap(IamPolicy::toArns)
            .map(role -> new Right("iam:PassRole", role, "", ""));
    return write(Stream.concat(rights.stream(), passed).toList());
  }

  /** A role's ARN contains its path, which its name does not show. */
  private static Stream<String> toArns(String role) {
    return role.startsWith("arn:")
        ? Stream.of(role)
        : Stream.of("arn:*:iam::*:role/" + role, "arn:*:iam::*:role/*/" + role);
  }

  static String write(List<Right> rights) {
    Map<Scope, List<Right>> byScope =
        rights.stream()
            .collect(
                Collectors.groupingBy(
                    right -> scope(right, rights), LinkedHashMap::new, Collectors.toList()));
    Map<Statement, Set<String>> resources = new LinkedHashMap<>();
    byScope.forEach((scope, shared) ->
        resources
            .computeIfAbsent(
                new Statement(ProviderPolicy.actions(shared), scope.test(), scope.values()),
                _ -> new TreeSet<>())
            .add(scope.resource()));
    ObjectNode document = Mapper.json().createObjectNode().put("Version", "2012-10-17");
    ArrayNode all = document.putArray("Statement");
    resources.forEach((shared, names) -> {
      ObjectNode statement = all.addObject().put("Effect", "Allow");
      statement.set("Action", oneOrMore(shared.actions()));
      statement.set("Resource", oneOrMore(names));
      if (!shared.test().isEmpty()) {
        String[] test = shared.test().split("/", 2);
        statement
            .putObject("Condition")
            .putObject(test[0])
            .set(test[1], oneOrMore(shared.values()));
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
