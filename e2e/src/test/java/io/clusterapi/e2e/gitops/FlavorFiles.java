package io.clusterapi.e2e.gitops;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.e2e.stack.ClassCluster;
import io.clusterapi.local.cluster.Recipe;
import io.clusterapi.planning.ChildNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The commits of one cluster of a built-in flavor. Its namespace has the cluster's name. */
record FlavorFiles(String provider, String flavor, String name) {
  static final String UPGRADE = "v1.36.1";

  /**
   * The file with other values. A machine template is immutable, so a changed one gets a new name.
   */
  List<ObjectNode> render(String version, Map<String, String> values) {
    List<ObjectNode> first = generate(Recipe.KUBERNETES, Map.of());
    List<ObjectNode> file = generate(version, values);
    for (ObjectNode object : file) {
      if (object.path("kind").asText().endsWith("MachineTemplate") && !first.contains(object)) {
        renameWithReferences(file, object, "-" + ChildNames.suffix(5, object.toString()));
      }
    }
    return file;
  }

  private List<ObjectNode> generate(String version, Map<String, String> values) {
    boolean sharesCharts = flavor.equals(SharedCharts.FLAVOR);
    List<ObjectNode> file =
        new ArrayList<>(
            new Recipe(provider, name, name, version, 1, 1)
                .bundle(sharesCharts ? SharedCharts.BASE_FLAVOR : flavor, List.of(values))
                .objects());
    clusterIn(file).withObject("/metadata/labels").put("ring", "production");
    if (sharesCharts) {
      SharedCharts.addTo(file);
    }
    return file;
  }

  ObjectNode window(boolean closed) {
    return ClassCluster.yaml(
        """
        apiVersion: operations.clusterapi.io/v1alpha1
        kind: MaintenanceWindow
        metadata: {name: freeze, namespace: %s}
        spec:
          clusterSelector: {matchLabels: {ring: production}}
          exclusions: [{from: '2020-01-01T00:00:00Z', to: '%d-01-01T00:00:00Z'}]
        """
            .formatted(name, closed ? 2100 : 2021));
  }

  static ObjectNode clusterIn(List<ObjectNode> file) {
    return file.stream()
        .filter(object -> object.path("kind").asText().equals("Cluster"))
        .findFirst()
        .orElseThrow();
  }

  static void renameWithReferences(List<ObjectNode> file, ObjectNode object, String suffix) {
    String old = object.at("/metadata/name").asText();
    object.withObject("/metadata").put("name", old + suffix);
    for (JsonNode reference :
        file.stream().flatMap(other -> other.findParents("name").stream()).toList()) {
      String named = reference.path("name").asText();
      if (named.equals(old) && reference.path("kind").equals(object.path("kind"))) {
        ((ObjectNode) reference).put("name", old + suffix);
      } else if (named.equals(old + "-azure-json")
          && object.path("kind").asText().equals("AzureMachineTemplate")) {
        ((ObjectNode) reference).put("name", old + suffix + "-azure-json");
      }
    }
  }
}
