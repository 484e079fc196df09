package io.clusterapi.clusterctl.install;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.kustomize.Kustomization;
import io.clusterapi.model.LeftVersions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The objects of one version of the management plane, with the user's choices applied. */
public record Release(
    String version, Choices choices, DataFormat format, List<ObjectNode> objects) {
  public static final String NAMESPACE = "capi-system";

  /** The ConfigMap of the services' settings, without the hash of its contents. */
  public static final String SETTINGS = "capi-settings";

  /** Renders the manifests that were built into this program, whose version is given. */
  public static Release render(String version, Choices choices) {
    LeftVersions left = choices.leftVersions();
    List<ObjectNode> objects =
        Kustomization.render(choices.overlay(), file -> BuiltIn.text("manifests/" + file)).stream()
            .filter(object ->
                !(ObjectId.of(object).kind().equals("APIService")
                    && left.contains(readApiVersion(object))))
            .toList();
    Release release = new Release(version, choices, DataFormat.builtIn(), objects);
    if (choices.replicas() > 0 || choices.evaluationServers()) {
      release
          .ofKind("Deployment")
          .forEach(service ->
              service.withObjectProperty("spec").put("replicas", Math.max(1, choices.replicas())));
    }
    containers(objects).forEach(container -> chooseImage(container, choices));
    for (ObjectNode object : objects) {
      if (MonitoringCheck.KINDS.containsKey(ObjectId.of(object).kind())) {
        choices
            .monitoringLabels()
            .forEach((key, value) -> object.withObject("/metadata/labels").put(key, value));
      }
    }
    return release;
  }

  private static void chooseImage(ObjectNode container, Choices choices) {
    String named = container.path("image").asText();
    container.put("image", choices.image(named));
    if (choices.mustBePreloaded(named)) {
      container.put("imagePullPolicy", "Never");
    }
  }

  /**
   * This release with the versions of Kafka and PostgreSQL that are installed. Another version
   * would restart the only server, and its image may be missing from a mirror.
   */
  Release keepingServersOf(Release installed) {
    Release kept =
        new Release(version, choices, format, objects.stream().map(ObjectNode::deepCopy).toList());
    Map<String, String> tags = new HashMap<>();
    installed
        .serverContainers()
        .forEach(server ->
            tags.put(
                server.path("name").asText(),
                server.path("image").asText().replaceFirst(".*:", "")));
    for (ObjectNode server : kept.serverContainers()) {
      String tag = tags.get(server.path("name").asText());
      if (tag != null) {
        server.put("image", server.path("image").asText().replaceFirst("[^:]*$", tag));
      }
    }
    return kept;
  }

  private List<ObjectNode> serverContainers() {
    return containers(ofKind("StatefulSet")).toList();
  }

  /** The {@code group/version} of an APIService. */
  static String readApiVersion(JsonNode service) {
    return service.at("/spec/group").asText() + "/" + service.at("/spec/version").asText();
  }

  /** The images that the objects run. */
  public static List<String> images(List<ObjectNode> objects) {
    return containers(objects)
        .map(container -> container.path("image").asText())
        .distinct()
        .sorted()
        .toList();
  }

  private static Stream<ObjectNode> containers(List<ObjectNode> objects) {
    return objects.stream()
        .flatMap(object -> object.findValues("containers").stream())
        .flatMap(JsonNode::valueStream)
        .map(ObjectNode.class::cast);
  }

  /** All objects but the setup Job: clusterctl does its work itself. */
  List<ObjectNode> applied() {
    return objects.stream().filter(object -> !ObjectId.of(object).kind().equals("Job")).toList();
  }

  List<ObjectId> ids() {
    return applied().stream().map(ObjectId::of).toList();
  }

  List<ObjectNode> ofKind(String kind) {
    return objects.stream().filter(object -> ObjectId.of(object).kind().equals(kind)).toList();
  }

  /** For example {@code v0.7.0}, or {@code v0.7.0 (tag nightly)}. */
  String title() {
    return "v"
        + version
        + (choices.imageTag().isEmpty() ? "" : " (tag " + choices.imageTag() + ")");
  }

  /** Whether the services of both may run side by side. */
  boolean samePrograms(Release other) {
    return title().equals(other.title()) && format.equals(other.format);
  }
}
