package io.clusterapi.clusterctl.foreign;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.clusterctl.template.MissingVariables;
import io.clusterapi.clusterctl.template.Template;
import io.clusterapi.clusterctl.template.TemplateError;
import io.clusterapi.clusterctl.template.Variable;
import io.clusterapi.model.manifest.Limits;
import io.clusterapi.model.manifest.ManifestInvalid;
import io.clusterapi.model.manifest.ManifestObject;
import io.clusterapi.model.manifest.Manifests;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The objects of a foreign provider, with variables filled in and with upstream's labels. They may
 * hold credentials, so nothing stores them but the host.
 *
 * @param version empty if the location names none
 * @param variables the names of the file's variables
 */
public record Components(
    ProviderRequest request, String version, List<String> variables, List<ObjectNode> objects) {
  public static final String DEFINITION = "CustomResourceDefinition";

  private static final String PROVIDER_LABEL = "cluster.x-k8s.io/provider";
  private static final String CERT_MANAGER = "cert-manager.io/";
  private static final Limits LIMITS = new Limits(ComponentsFile.MAX_BYTES, 128, 4_000_000, 20_000);

  /** Reads the components. Every variable needs a value or a default. */
  public static Components read(ProviderRequest request, ClusterctlConfig config) {
    return read(request, config, config::findVariable);
  }

  /** Reads the components for their images and variables, so a variable needs no value. */
  public static Components preview(ProviderRequest request, ClusterctlConfig config) {
    return read(request, config, name -> config.findVariable(name).or(() -> Optional.of("")));
  }

  private static Components read(
      ProviderRequest request, ClusterctlConfig config, Function<String, Optional<String>> values) {
    ComponentsFile file = ComponentsFile.find(request, config);
    try {
      Template template = Template.parse(file.text());
      List<ObjectNode> objects =
          Manifests.read(template.fill(values), LIMITS).stream().map(ManifestObject::tree).toList();
      for (ObjectNode object : objects) {
        object.remove("status");
        object.withObject("/metadata").remove("creationTimestamp");
        ObjectNode labels = object.withObject("/metadata/labels");
        labels.put("clusterctl.cluster.x-k8s.io", "");
        // Providers may share their namespace, and would take its label from each other.
        if (!object.path("kind").asText().equals("Namespace")) {
          labels.put(PROVIDER_LABEL, request.label());
        }
        streamContainers(object)
            .forEach(container ->
                container.put(
                    "image",
                    config.overrideImage(request.label(), container.path("image").asText())));
      }
      return new Components(
          request,
          file.version(),
          template.variables().stream().map(Variable::name).toList(),
          objects);
    } catch (MissingVariables e) {
      throw new Failure(
          "%s needs variables that are not set:\n%s."
              .formatted(request.label(), String.join(", ", e.names())),
          "Set the missing variables in the environment or in clusterctl.yaml.");
    } catch (TemplateError | ManifestInvalid e) {
      throw new Failure(
          "The components of %s are unreadable:\n%s.".formatted(request.label(), e.getMessage()),
          "Check the provider's components file and the values of its variables.");
    }
  }

  private static Stream<ObjectNode> streamContainers(ObjectNode object) {
    return Stream.of("initContainers", "containers")
        .flatMap(field -> object.at("/spec/template/spec/" + field).valueStream())
        .filter(container -> container.has("image"))
        .map(ObjectNode.class::cast);
  }

  /** For example {@code infrastructure-proxmox v0.7.0}. */
  public String title() {
    return (request.label() + " " + version).strip();
  }

  public List<ObjectNode> ofKind(String kind) {
    return objects.stream().filter(object -> object.path("kind").asText().equals(kind)).toList();
  }

  public List<String> images() {
    return objects.stream()
        .flatMap(Components::streamContainers)
        .map(container -> container.path("image").asText())
        .distinct()
        .toList();
  }

  /** Whether cert-manager must issue a certificate for the provider's webhooks. */
  public boolean needsCertManager() {
    return objects.stream()
        .anyMatch(object -> object.path("apiVersion").asText().startsWith(CERT_MANAGER));
  }

  /** The {@code group/version}s that a CRD serves. */
  public static List<String> listServed(JsonNode definition) {
    return definition
        .at("/spec/versions")
        .valueStream()
        .filter(version -> version.path("served").asBoolean())
        .map(version -> definition.at("/spec/group").asText() + "/" + version.path("name").asText())
        .toList();
  }

  @Override
  public String toString() {
    return title();
  }
}
