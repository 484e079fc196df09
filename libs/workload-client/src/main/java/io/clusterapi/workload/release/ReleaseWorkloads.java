package io.clusterapi.workload.release;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.clusterapi.workload.api.ApiConnection;
import io.clusterapi.workload.api.WorkloadException;
import io.clusterapi.workload.api.WorkloadException.Problem;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import java.io.IOException;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Tells whether the workloads in the manifest of a release are ready. */
record ReleaseWorkloads(ApiConnection api, String namespace, boolean jobs) {
  private static final YAMLMapper YAML = new YAMLMapper();
  private static final Pattern DOCUMENTS = Pattern.compile("(?m)^---");
  private static final Pattern MAY_BE_WORKLOAD =
      Pattern.compile("kind\"?: *[\"']?(Deployment|DaemonSet|StatefulSet|Job)\\b");
  private static final Map<String, String> GROUPS =
      Map.of("Deployment", "apps", "DaemonSet", "apps", "StatefulSet", "apps", "Job", "batch");

  Optional<String> findUnready(String manifest) {
    return DOCUMENTS
        .splitAsStream(manifest)
        .filter(MAY_BE_WORKLOAD.asPredicate())
        .map(ReleaseWorkloads::parse)
        .flatMap(object -> check(object).stream())
        .findFirst();
  }

  private static JsonNode parse(String document) {
    try {
      return YAML.readTree(document);
    } catch (IOException _) {
      throw new WorkloadException(
          Problem.OTHER,
          "the manifest of a workload in the Helm release cannot be parsed, so its readiness"
              + " cannot be checked; set spec.options.wait to false");
    }
  }

  private Optional<String> check(JsonNode declared) {
    String kind = declared.path("kind").asText();
    if (!declared.path("apiVersion").asText().equals(GROUPS.get(kind) + "/v1")
        || (kind.equals("Job") && !jobs)) {
      return Optional.empty();
    }
    String named = declared.at("/metadata/namespace").asText("");
    String home = named.isEmpty() ? namespace : named;
    String name = declared.at("/metadata/name").asText();
    ResourceDefinitionContext type =
        new ResourceDefinitionContext.Builder()
            .withGroup(GROUPS.get(kind))
            .withVersion("v1")
            .withKind(kind)
            .withPlural(kind.toLowerCase(Locale.ROOT) + "s")
            .withNamespaced(true)
            .build();
    GenericKubernetesResource live =
        api.call(
            "read a " + kind + " of the release",
            () ->
                api.client()
                    .genericKubernetesResources(type)
                    .inNamespace(home)
                    .withName(name)
                    .get());
    // A finished Job may delete itself.
    boolean ready =
        live == null
            ? declared.path("spec").has("ttlSecondsAfterFinished")
            : isReady(YAML.valueToTree(live));
    return ready ? Optional.empty() : Optional.of(kind + " " + home + "/" + name);
  }

  static boolean isReady(JsonNode live) {
    JsonNode spec = live.path("spec");
    JsonNode status = live.path("status");
    String kind = live.path("kind").asText();
    if (kind.equals("Job")) {
      return status.path("succeeded").asInt() >= spec.path("completions").asInt(1);
    }
    boolean daemons = kind.equals("DaemonSet");
    int wanted =
        daemons ? status.path("desiredNumberScheduled").asInt() : spec.path("replicas").asInt(1);
    int spared =
        spec.at("/updateStrategy/type").asText().equals("OnDelete")
            ? wanted
            : spec.at("/updateStrategy/rollingUpdate/partition").asInt();
    return status.path("observedGeneration").asLong() >= live.at("/metadata/generation").asLong()
        && status.path("replicas").asInt() <= wanted
        && status.path(daemons ? "updatedNumberScheduled" : "updatedReplicas").asInt()
            >= wanted - spared
        && status.path(daemons ? "numberReady" : "readyReplicas").asInt() >= wanted;
  }
}
