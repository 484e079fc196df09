package io.clusterapi.cluster.operation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.cluster.planning.resourceset.ResourceSetPlanner;
import io.clusterapi.http.ServiceClient;
import io.clusterapi.loop.operation.OperationFailure;
import io.clusterapi.loop.operation.OperationHandler;
import io.clusterapi.loop.operation.OperationResult;
import io.clusterapi.loop.operation.OperationTry;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.manifest.Limits;
import io.clusterapi.model.manifest.ManifestInvalid;
import io.clusterapi.model.manifest.ManifestObject;
import io.clusterapi.model.manifest.Manifests;
import io.clusterapi.planning.ChildNames;
import io.clusterapi.workload.WorkloadConnection;
import io.clusterapi.workload.apply.Apply;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Secret;
import io.smallrye.mutiny.Uni;
import jakarta.enterprise.context.ApplicationScoped;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Applies the contents of one ConfigMap or Secret to a workload cluster: keys in order, objects in
 * creation order.
 */
@ApplicationScoped
class ApplyResource implements OperationHandler {
  /** The limit for one ConfigMap or Secret. Each object costs one to three requests. */
  private static final int MAX_OBJECTS = 2000;

  private static final int NAME_SUFFIX = 5;

  private final ServiceClient secrets;
  private final WorkloadAccess workloads;

  ApplyResource(ServiceClient secrets, WorkloadAccess workloads) {
    this.secrets = secrets;
    this.workloads = workloads;
  }

  @Override
  public String type() {
    return ResourceSetPlanner.OPERATION;
  }

  @Override
  public Uni<OperationResult> run(OperationTry attempt) {
    JsonNode request = read(attempt.intent().request());
    String namespace = request.path("namespace").asText();
    String cluster = request.path("cluster").asText();
    return contents(request)
        .flatMap(contents ->
            workloads.visit(
                namespace, cluster, connection -> apply(request, contents, connection)));
  }

  private Uni<Map<String, String>> contents(JsonNode request) {
    String namespace = request.path("namespace").asText();
    String name = request.path("name").asText();
    if (request.path("kind").asText().equals("Secret")) {
      return secrets.secret(namespace, name).map(secret -> ofSecret(secret, name));
    }
    return secrets.configMap(namespace, name).map(configMap -> ofConfigMap(configMap, name));
  }

  private OperationResult apply(
      JsonNode request, Map<String, String> contents, WorkloadConnection connection) {
    List<ObjectNode> objects = parseObjects(request, contents);
    List<Apply.Outcome> outcomes = connection.apply().apply(objects, mode(request));
    List<Apply.Outcome> failed =
        outcomes.stream().filter(outcome -> outcome.action() == Apply.Action.FAILED).toList();
    if (!failed.isEmpty()) {
      throw OperationFailure.transientProblem(
          "ApplyFailed",
          failed.size()
              + " of "
              + outcomes.size()
              + " objects of "
              + request.path("kind").asText()
              + " "
              + request.path("name").asText()
              + " were not applied; first error: "
              + failed.getFirst().object()
              + ": "
              + failed.getFirst().message(),
          null);
    }
    return OperationResult.of("{\"objects\":" + outcomes.size() + "}");
  }

  private static Apply.Mode mode(JsonNode request) {
    if (request.path("once").asBoolean()) {
      return Apply.Mode.CREATE_IF_ABSENT;
    }
    return request.path("again").asBoolean() ? Apply.Mode.APPLY_ANEW : Apply.Mode.APPLY;
  }

  /**
   * Parses all keys. The limits hold for their sum, because a source may have thousands of keys.
   */
  static List<ObjectNode> parseObjects(JsonNode request, Map<String, String> contents) {
    String source = request.path("kind").asText() + " " + request.path("name").asText();
    List<ObjectNode> objects = new ArrayList<>();
    long values = 0;
    for (Map.Entry<String, String> entry : contents.entrySet()) {
      try {
        for (ManifestObject object : Manifests.readAddOn(entry.getValue(), Limits.DEFAULT)) {
          ObjectNode tree = object.tree();
          objects.add(tree);
          values += countValues(tree);
        }
      } catch (ManifestInvalid e) {
        throw OperationFailure.terminal(
            "InvalidManifest", source + ", key " + entry.getKey() + ": " + e.withoutInput());
      }
      if (objects.size() > MAX_OBJECTS) {
        throw tooLarge(source, MAX_OBJECTS + " objects");
      }
      if (values > Limits.DEFAULT.maxNodes()) {
        throw tooLarge(source, Limits.DEFAULT.maxNodes() + " values");
      }
    }
    generateNames(source, objects);
    return objects;
  }

  /** The API server would choose a new name in each try, and so create the object many times. */
  private static void generateNames(String source, List<ObjectNode> objects) {
    Map<String, Integer> uses = new TreeMap<>();
    for (ObjectNode object : objects) {
      String prefix = object.at("/metadata/generateName").asText("");
      if (!prefix.isEmpty() && object.at("/metadata/name").asText("").isEmpty()) {
        String ordinal = uses.merge(prefix, 1, Integer::sum).toString();
        String head =
            prefix.substring(0, Math.min(prefix.length(), ChildNames.MAX_LENGTH - NAME_SUFFIX));
        object
            .withObject("/metadata")
            .put("name", head + ChildNames.suffix(NAME_SUFFIX, source, prefix, ordinal));
      }
    }
  }

  private static long countValues(JsonNode value) {
    return 1 + value.valueStream().mapToLong(ApplyResource::countValues).sum();
  }

  private static OperationFailure tooLarge(String source, String limit) {
    return OperationFailure.terminal(
        "InvalidManifest",
        source + " contains more than " + limit + "; split it into several resources");
  }

  private static Map<String, String> ofSecret(Optional<Secret> secret, String name) {
    return secret
        .map(found -> decodeValues(found.getData()))
        .orElseThrow(() -> missing("Secret", name));
  }

  private static Map<String, String> ofConfigMap(Optional<ConfigMap> configMap, String name) {
    return configMap
        .map(found -> {
          Map<String, String> contents = new TreeMap<>();
          if (found.getData() != null) {
            contents.putAll(found.getData());
          }
          contents.putAll(decodeValues(found.getBinaryData()));
          return contents;
        })
        .orElseThrow(() -> missing("ConfigMap", name));
  }

  private static OperationFailure missing(String kind, String name) {
    return OperationFailure.transientProblem(
        "SourceMissing", kind + " " + name + " no longer exists", null);
  }

  private static Map<String, String> decodeValues(Map<String, String> data) {
    Map<String, String> contents = new TreeMap<>();
    if (data != null) {
      data.forEach((key, value) ->
          contents.put(key, new String(Base64.getDecoder().decode(value), StandardCharsets.UTF_8)));
    }
    return contents;
  }

  static JsonNode read(String text) {
    try {
      return Mapper.json().readTree(text);
    } catch (IOException _) {
      throw OperationFailure.terminal(
          "BadRequest", "internal error: the stored parameters of this operation cannot be parsed");
    }
  }
}
