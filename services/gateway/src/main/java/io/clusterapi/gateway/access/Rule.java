package io.clusterapi.gateway.access;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.model.Kind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Some rights, as in a rule of Kubernetes' RBAC. Roles and the roles file both become such rules.
 *
 * @param names empty for all objects
 * @param except the kinds that the rule leaves out; only built-in roles have some
 */
record Rule(
    Set<String> verbs,
    Set<String> groups,
    Set<String> resources,
    Set<String> names,
    List<Kind> except) {
  static final String ANY = "*";

  static Rule of(Collection<String> verbs, String group, String resource, Set<String> names) {
    return new Rule(new TreeSet<>(verbs), Set.of(group), Set.of(resource), names, List.of());
  }

  static Rule ofAllBut(Collection<String> verbs, List<Kind> except) {
    return new Rule(new TreeSet<>(verbs), Set.of(ANY), Set.of(ANY), Set.of(), except);
  }

  /** The rules of a Role. */
  static List<Rule> readAll(JsonNode role) {
    return role.path("rules")
        .valueStream()
        .map(rule ->
            new Rule(
                read(rule, "verbs"),
                read(rule, "apiGroups"),
                read(rule, "resources"),
                read(rule, "resourceNames"),
                List.of()))
        .toList();
  }

  private static Set<String> read(JsonNode rule, String field) {
    return rule.path(field)
        .valueStream()
        .map(JsonNode::asText)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  static boolean anyAllows(List<Rule> rules, Right right) {
    return rules.stream().anyMatch(rule -> rule.covers(right, List.of()));
  }

  /**
   * Whether this rule has a right. A wildcard in the right needs a wildcard here, and a right
   * without a name needs a rule without names.
   *
   * @param unwanted the kinds that the right's wildcards leave out
   */
  boolean covers(Right right, List<Kind> unwanted) {
    return has(verbs, right.verb())
        && has(groups, right.group())
        && (has(resources, right.target())
            || (!right.subresource().isEmpty() && resources.contains("*/" + right.subresource())))
        && (names.isEmpty() || (!right.name().isEmpty() && names.contains(right.name())))
        && except.stream().noneMatch(kind -> reaches(right, kind) && !unwanted.contains(kind));
  }

  /** Each combination of verb, group, resource and name. */
  List<Right> split(String namespace) {
    List<Right> rights = new ArrayList<>();
    for (String resource : resources) {
      int slash = resource.indexOf('/');
      boolean whole = slash < 0 || slash == resource.length() - 1;
      String plural = whole ? resource : resource.substring(0, slash);
      String subresource = whole ? "" : resource.substring(slash + 1);
      for (String group : groups) {
        for (String name : names.isEmpty() ? Set.of("") : names) {
          verbs.forEach(
              verb -> rights.add(new Right(verb, group, plural, subresource, namespace, name)));
        }
      }
    }
    return rights;
  }

  private static boolean has(Set<String> values, String value) {
    return values.contains(value) || values.contains(ANY);
  }

  private static boolean reaches(Right right, Kind kind) {
    return (right.group().equals(ANY) || right.group().equals(kind.group()))
        && (right.resource().equals(ANY) || right.resource().equals(kind.plural()));
  }
}
