package io.clusterapi.simulator.workload.api;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.simulator.workload.store.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The Pod Security Standards that a namespace enforces by its label. */
final class PodSecurity {
  private static final String LABEL = "pod-security.kubernetes.io/enforce";
  private static final Set<String> VOLUMES =
      Set.of(
          "name",
          "configMap",
          "csi",
          "downwardAPI",
          "emptyDir",
          "ephemeral",
          "persistentVolumeClaim",
          "projected",
          "secret");

  private final JsonNode spec;
  private final List<String> violations = new ArrayList<>();

  private PodSecurity(JsonNode spec) {
    this.spec = spec;
  }

  /**
   * @throws ApiException 403 when the namespace does not take such a Pod
   */
  static void check(JsonNode namespace, JsonNode pod) {
    String level = namespace.at("/metadata/labels").path(LABEL).asText("privileged");
    if (level.equals("privileged")) {
      return;
    }
    PodSecurity checks = new PodSecurity(pod.path("spec"));
    checks.baseline();
    if (level.equals("restricted")) {
      checks.restricted();
    }
    if (!checks.violations.isEmpty()) {
      throw ApiException.forbidden(
          "pods \"%s\" is forbidden: violates PodSecurity \"%s:latest\": %s"
              .formatted(
                  pod.at("/metadata/name").asText(), level, String.join(", ", checks.violations)));
    }
  }

  private Stream<JsonNode> containers() {
    return Stream.concat(
        Json.stream(spec.path("initContainers")), Json.stream(spec.path("containers")));
  }

  private void baseline() {
    for (String field : List.of("hostNetwork", "hostPID", "hostIPC")) {
      if (spec.path(field).asBoolean()) {
        violations.add("host namespaces (" + field + "=true)");
      }
    }
    containers().forEach(this::baseline);
    for (JsonNode volume : spec.path("volumes")) {
      if (volume.has("hostPath")) {
        violations.add("hostPath volumes (volume \"" + volume.path("name").asText() + "\")");
      }
    }
  }

  private void baseline(JsonNode container) {
    if (container.at("/securityContext/privileged").asBoolean()) {
      violation("privileged", container, "must not set securityContext.privileged=true");
    }
    if (Json.stream(container.path("ports")).anyMatch(port -> port.path("hostPort").asInt() > 0)) {
      violation("hostPort", container, "uses a hostPort");
    }
  }

  private void restricted() {
    containers().forEach(this::restricted);
    for (JsonNode volume : spec.path("volumes")) {
      volume
          .fieldNames()
          .forEachRemaining(type -> {
            if (!VOLUMES.contains(type) && !type.equals("hostPath")) {
              violations.add(
                  "restricted volume types (volume \"%s\" uses restricted volume type \"%s\")"
                      .formatted(volume.path("name").asText(), type));
            }
          });
    }
  }

  private void restricted(JsonNode container) {
    JsonNode own = container.path("securityContext");
    if (own.path("allowPrivilegeEscalation").asBoolean(true)) {
      violation(
          "allowPrivilegeEscalation != false",
          container,
          "must set securityContext.allowPrivilegeEscalation=false");
    }
    if (Json.stream(own.at("/capabilities/drop")).noneMatch(one -> one.asText().equals("ALL"))) {
      violation(
          "unrestricted capabilities",
          container,
          "must set securityContext.capabilities.drop=[\"ALL\"]");
    }
    if (!effective(container, "/runAsNonRoot").asBoolean()) {
      violation("runAsNonRoot != true", container, "must set securityContext.runAsNonRoot=true");
    }
    if (effective(container, "/runAsUser").asText().equals("0")) {
      violation("runAsUser=0", container, "must not set runAsUser=0");
    }
    String profile = effective(container, "/seccompProfile/type").asText();
    if (!profile.equals("RuntimeDefault") && !profile.equals("Localhost")) {
      violation(
          "seccompProfile",
          container,
          "must set securityContext.seccompProfile.type to \"RuntimeDefault\" or \"Localhost\"");
    }
  }

  /** What the container says, or the Pod for all of them. */
  private JsonNode effective(JsonNode container, String field) {
    JsonNode own = container.at("/securityContext" + field);
    return own.isMissingNode() ? spec.at("/securityContext" + field) : own;
  }

  private void violation(String what, JsonNode container, String why) {
    violations.add(
        "%s (container \"%s\" %s)".formatted(what, container.path("name").asText(), why));
  }
}
