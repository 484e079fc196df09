package io.clusterapi.clusterctl.generate;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.clusterctl.template.Template;
import io.clusterapi.clusterctl.template.TemplateError;
import io.clusterapi.clusterctl.template.Variable;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.manifest.Limits;
import io.clusterapi.model.manifest.ManifestInvalid;
import io.clusterapi.model.manifest.ManifestObject;
import io.clusterapi.model.manifest.Manifests;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Builds a cluster's manifest from a template. */
public final class ClusterManifest {
  // No API is asked, so cluster-scoped kinds must be known by name. The resource model has those of
  // Cluster API.
  private static final Set<String> CLUSTER_SCOPED =
      Set.of(
          "Namespace",
          "ClusterRole",
          "ClusterRoleBinding",
          "CustomResourceDefinition",
          "PersistentVolume",
          "PriorityClass",
          "StorageClass");

  private ClusterManifest() {}

  /**
   * The objects of the template for the cluster, all in its namespace.
   *
   * @param values values of the template's other variables
   * @throws Failure when the template or one of its values is invalid
   */
  public static List<ObjectNode> objects(
      String template, ClusterRequest request, Function<String, Optional<String>> values) {
    Map<String, String> own = request.variables(values);
    try {
      String filled =
          Template.fill(
              template, name -> Optional.ofNullable(own.get(name)).or(() -> values.apply(name)));
      List<ObjectNode> objects = new ArrayList<>();
      for (ManifestObject object : Manifests.read(filled, Limits.DEFAULT)) {
        if (namespaced(object)) {
          object.tree().withObjectProperty("metadata").put("namespace", request.namespace());
        }
        objects.add(object.tree());
      }
      if (objects.isEmpty()) {
        throw new Failure(
            "There is no object in the template.",
            "Check that you specified the right template file.");
      }
      return objects;
    } catch (TemplateError e) {
      throw new Failure("The template cannot be rendered: " + e.getMessage() + ".", "");
    } catch (ManifestInvalid e) {
      throw new Failure(
          "The rendered template is not a valid manifest: " + e.getMessage() + ".",
          "Check the values of the template's variables; --list-variables lists the variables.");
    }
  }

  private static boolean namespaced(ManifestObject object) {
    return Kinds.findByApiVersion(object.apiVersion(), object.kind())
        .map(Kind::namespaced)
        .orElse(!CLUSTER_SCOPED.contains(object.kind()));
  }

  /** The template's variables. Values that are already set become their defaults. */
  public static List<Variable> variables(
      String template, ClusterRequest request, Function<String, Optional<String>> values) {
    Map<String, String> own = request.variables(values);
    try {
      return Template.parse(template).variables().stream()
          .map(variable ->
              own.containsKey(variable.name())
                  ? new Variable(variable.name(), Optional.of(own.get(variable.name())))
                  : variable)
          .toList();
    } catch (TemplateError e) {
      throw new Failure("The template cannot be read: " + e.getMessage() + ".", "");
    }
  }
}
