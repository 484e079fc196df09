package io.clusterapi.clusterctl.topology;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.core.Cluster;
import io.clusterapi.topology.explain.FieldValues;
import io.clusterapi.topology.explain.Origins;
import io.clusterapi.topology.explain.TopologyChange;
import io.clusterapi.topology.proposal.PlannedCluster;
import io.clusterapi.topology.proposal.Proposal;
import io.clusterapi.topology.proposal.StoredObjects;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The text of {@code describe cluster --explain}. */
public final class Explanation {
  private static final Pattern OF_KIND = Pattern.compile("([A-Za-z]+)/(.+)");

  private Explanation() {}

  /**
   * Every value of the Cluster's objects whose path has the field, and where it comes from.
   *
   * @param query {@code [KIND/]FIELD}; the field is one or more parts of a path
   * @throws Failure when the Cluster has no class, or no object has the field
   */
  public static List<String> of(StoredObjects stored, ObjectNode cluster, String query) {
    String name = cluster.at("/metadata/name").asText();
    if (!cluster.path("spec").has("topology")) {
      throw new Failure(
          "The cluster "
              + name
              + " has no ClusterClass, so each value is set directly in its object.",
          "To see who set a value, run kubectl get KIND NAME -o yaml --show-managed-fields.");
    }
    Matcher parts = OF_KIND.matcher(query);
    String kind = parts.matches() ? parts.group(1) : "";
    String field = (parts.matches() ? parts.group(2) : query).replaceFirst("^\\.", "");
    Pattern wanted = Pattern.compile("(^|[.\\[])" + Pattern.quote(field) + "($|[.\\[\\]])");
    PlannedCluster planned =
        new Proposal(stored, List.of(), "").plan(Mapper.fromTree(cluster, Cluster.class));
    Lines lines = new Lines();
    for (ObjectNode object : planned.plan().apply()) {
      if (kind.isEmpty() || kind.equalsIgnoreCase(object.path("kind").asText())) {
        explain(planned, object, wanted, lines);
      }
    }
    planned
        .plan()
        .upgrade()
        .workers()
        .forEach((workers, step) -> {
          if (step.waits()) {
            lines.add(
                0,
                workers
                    + " is omitted from this explanation, because that worker group is still at version "
                    + step.version()
                    + ", waiting to be upgraded.");
          }
        });
    if (lines.all().isEmpty()) {
      throw new Failure(
          "No object of the cluster " + name + " has a value for " + query + ".",
          "Pass a field name such as replicas to --explain, or use --explain spec to see all fields.");
    }
    return lines.all();
  }

  private static void explain(
      PlannedCluster planned, ObjectNode object, Pattern wanted, Lines lines) {
    Map<String, JsonNode> live =
        TopologyChange.same(planned.before(), object).map(FieldValues::declared).orElse(Map.of());
    Map<String, JsonNode> values = new TreeMap<>(live);
    values.putAll(FieldValues.declared(object));
    values.keySet().removeIf(path -> !wanted.matcher(path).find());
    if (values.isEmpty()) {
      return;
    }
    Origins origins =
        new Origins(planned.cluster(), planned.clusterClass(), planned.plan(), object);
    lines.add(0, object.path("kind").asText() + " " + object.at("/metadata/name").asText());
    values.forEach((path, value) -> {
      JsonNode now = live.getOrDefault(path, MissingNode.getInstance());
      boolean same = now.toString().equals(value.toString());
      lines.add(
          2,
          path
              + ": "
              + Lines.value(value, now)
              + (same ? "" : "; the stored value is " + Lines.value(now, value)));
      origins
          .of(path)
          .forEach(one -> lines.add(4, "%-8s  %s".formatted(one.source(), one.detail())));
    });
  }
}
