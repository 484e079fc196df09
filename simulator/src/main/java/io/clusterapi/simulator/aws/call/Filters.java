package io.clusterapi.simulator.aws.call;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.simulator.cloud.Resource;
import io.clusterapi.simulator.cloud.View;
import io.clusterapi.simulator.cloud.WildcardPattern;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * The filters of one EC2 describe action: filter name to the place in the document. All filters of
 * a call must hold; a filter holds when any of its values matches any value at its place. {@code
 * tag:<key>} and {@code tag-key} are known to every action.
 */
public final class Filters {
  private final Map<String, List<String>> paths = new HashMap<>();

  private Filters() {}

  /** Alternating filter names and dotted paths; lists on the way are walked through. */
  public static Filters of(String... namesAndPaths) {
    Filters filters = new Filters();
    for (int i = 0; i < namesAndPaths.length; i += 2) {
      filters.paths.put(namesAndPaths[i], List.of(namesAndPaths[i + 1].split("\\.")));
    }
    return filters;
  }

  public List<Resource> apply(Call call, List<Resource> resources) {
    return apply(call, resources, Resource::shown);
  }

  /** What {@link #apply} can leave over of all resources of a type, and often little more. */
  Collection<Resource> candidates(Call call, ResourceType type) {
    return call.mentioningAny(type, rarest(call, type), _ -> true);
  }

  /**
   * The values of the filter that the fewest resources mention; none if no filter has only IDs. To
   * compare all subnets with the hundred values of one call took 14 ms of CPU among 1,500.
   */
  public static List<String> rarest(Call call, ResourceType type) {
    List<String> rarest = List.of();
    long fewest = Long.MAX_VALUE;
    for (Parameters filter : call.parameters().groups("Filter")) {
      List<String> values = filter.list("Value");
      if (!values.isEmpty()
          && values.stream()
              .allMatch(value -> View.isIndexed(value) && !WildcardPattern.isOne(value))) {
        long count = values.stream().mapToLong(value -> call.countMentioning(type, value)).sum();
        if (count < fewest) {
          fewest = count;
          rarest = values;
        }
      }
    }
    return rarest;
  }

  /** Filters items by the documents they are shown as. */
  public <T> List<T> apply(Call call, List<T> items, Function<T, ? extends JsonNode> document) {
    List<Parameters> wanted = call.parameters().groups("Filter");
    if (wanted.isEmpty()) {
      return items;
    }
    Stream<T> left = items.stream();
    for (Parameters filter : wanted) {
      String name = filter.require("Name");
      Set<String> exact = new HashSet<>(filter.list("Value"));
      List<WildcardPattern> values =
          exact.stream().filter(WildcardPattern::isOne).map(WildcardPattern::new).toList();
      checkKnown(name);
      left =
          left.filter(item ->
              values(document.apply(item), name)
                  .anyMatch(found ->
                      exact.contains(found) || values.stream().anyMatch(v -> v.matches(found))));
    }
    return left.toList();
  }

  private void checkKnown(String name) {
    if (!name.startsWith("tag:") && !name.equals("tag-key") && !paths.containsKey(name)) {
      throw AwsError.invalid("The filter '" + name + "' is invalid");
    }
  }

  private Stream<String> values(JsonNode shown, String name) {
    if (name.startsWith("tag:")) {
      String key = name.substring("tag:".length());
      return children(shown.path("tagSet"))
          .filter(tag -> tag.path("key").asText().equals(key))
          .map(tag -> tag.path("value").asText());
    }
    if (name.equals("tag-key")) {
      return children(shown.path("tagSet")).map(tag -> tag.path("key").asText());
    }
    Stream<JsonNode> nodes = Stream.of(shown);
    for (String step : paths.get(name)) {
      nodes = nodes.flatMap(node -> children(node.path(step)));
    }
    return nodes.map(JsonNode::asText);
  }

  private static Stream<JsonNode> children(JsonNode node) {
    if (node.isMissingNode()) {
      return Stream.of();
    }
    return node.isArray() ? StreamSupport.stream(node.spliterator(), false) : Stream.of(node);
  }
}
