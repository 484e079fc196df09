package io.clusterapi.e2e.gitops;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.e2e.stack.RawApi;
import io.clusterapi.model.Kinds;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Sends the requests of a Kustomization with {@code prune: true}: dry runs, applies of what has
 * drifted, and deletions.
 */
final class FluxSync {
  private static final String MANAGER = "?fieldManager=kustomize-controller&force=true";
  private final RawApi http;
  private final Set<String> inventory = new TreeSet<>();

  FluxSync(RawApi http) {
    this.http = http;
  }

  /**
   * Returns the API's rejections by path. After a rejected dry run, nothing is applied or pruned.
   */
  Map<String, String> reconcile(List<ObjectNode> commit) throws IOException, InterruptedException {
    Map<String, ObjectNode> drifted = new TreeMap<>();
    for (ObjectNode object : commit) {
      String path = pathOf(object);
      RawApi.Answer tried = apply(path + MANAGER + "&dryRun=All", object);
      if (tried.code() >= 300) {
        return Map.of(path, tried.json().path("message").asText());
      }
      if (!comparedFields(tried).equals(comparedFields(http.get(path)))) {
        drifted.put(path, object);
      }
    }
    List<String> declared = commit.stream().map(FluxSync::pathOf).toList();
    inventory.addAll(declared);
    for (Map.Entry<String, ObjectNode> object : drifted.entrySet()) {
      RawApi.Answer applied = apply(object.getKey() + MANAGER, object.getValue());
      if (applied.code() >= 300) {
        return Map.of(object.getKey(), applied.json().path("message").asText());
      }
    }
    return prune(declared);
  }

  private Map<String, String> prune(List<String> declared)
      throws IOException, InterruptedException {
    Map<String, String> rejected = new TreeMap<>();
    for (String path :
        inventory.stream()
            .filter(one -> !declared.contains(one))
            .sorted(Comparator.reverseOrder())
            .toList()) {
      RawApi.Answer deleted =
          http.send("DELETE", path, "application/json", "{\"propagationPolicy\":\"Background\"}");
      if (deleted.code() < 300 || deleted.code() == 404) {
        inventory.remove(path);
      } else {
        rejected.put(path, deleted.json().path("message").asText());
      }
    }
    return rejected;
  }

  private RawApi.Answer apply(String path, ObjectNode object)
      throws IOException, InterruptedException {
    ObjectNode labeled = object.deepCopy();
    labeled
        .withObject("/metadata/labels")
        .put("kustomize.toolkit.fluxcd.io/name", "clusters")
        .put("kustomize.toolkit.fluxcd.io/namespace", "flux-system");
    return http.send("PATCH", path, "application/apply-patch+yaml", labeled.toString());
  }

  private static List<JsonNode> comparedFields(RawApi.Answer answer) {
    return Stream.of("/metadata/labels", "/metadata/annotations", "/spec", "/data")
        .map(answer.json()::at)
        .toList();
  }

  static String pathOf(ObjectNode object) {
    String version = object.path("apiVersion").asText();
    return "/%s/%s/namespaces/%s/%s/%s"
        .formatted(
            version.contains("/") ? "apis" : "api",
            version,
            object.at("/metadata/namespace").asText(),
            Kinds.findByApiVersion(version, object.path("kind").asText()).orElseThrow().plural(),
            object.at("/metadata/name").asText());
  }
}
