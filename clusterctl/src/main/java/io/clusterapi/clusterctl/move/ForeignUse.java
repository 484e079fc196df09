package io.clusterapi.clusterctl.move;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.archive.Pages;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.move.MoveEntry;
import io.clusterapi.model.move.MoveItem;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Finds the clusters that use foreign providers. Their foreign objects are in the host, whose
 * garbage collector would delete them, and the machines with them, when the owners leave.
 */
final class ForeignUse {
  private static final Set<String> USERS =
      Set.of("Cluster", "Machine", "MachineDeployment", "MachinePool");

  private ForeignUse() {}

  /** Returns a refusal for each cluster of the plan that uses a foreign kind. */
  static List<String> problems(Plane source, MovePlan plan) {
    List<MoveEntry> users =
        plan.moved().stream()
            .filter(entry -> entry.type() == MoveEntry.Type.OBJECT && USERS.contains(entry.kind()))
            .toList();
    Map<String, String> kindByCluster = new TreeMap<>();
    for (List<MoveEntry> page : Pages.of(users)) {
      for (MoveItem item : source.read(page)) {
        String cluster = MoveEntry.key("Cluster", item.entry().namespace(), item.entry().cluster());
        streamForeignKinds(item.content())
            .forEach(kind -> kindByCluster.putIfAbsent(cluster, kind));
      }
    }
    return kindByCluster.entrySet().stream()
        .map(found ->
            ("%s uses %s, a kind of a foreign (third-party) provider.\nThat provider's objects are"
                    + " stored in the host cluster and cannot be moved. Choose other clusters with --cluster.")
                .formatted(found.getKey(), found.getValue()))
        .toList();
  }

  private static Stream<String> streamForeignKinds(JsonNode object) {
    JsonNode spec =
        object.at(object.path("spec").has("template") ? "/spec/template/spec" : "/spec");
    return Stream.of("/infrastructureRef", "/controlPlaneRef", "/bootstrap/configRef")
        .map(spec::at)
        .filter(reference -> reference.has("apiGroup"))
        .filter(reference ->
            Kinds.find(reference.path("apiGroup").asText(), reference.path("kind").asText())
                .isEmpty())
        .map(reference -> reference.path("kind").asText());
  }
}
