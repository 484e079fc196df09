package io.clusterapi.workload.apply;

import io.clusterapi.workload.api.ApiConnection;
import io.clusterapi.workload.api.WorkloadException;
import io.clusterapi.workload.api.WorkloadException.Problem;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.client.dsl.MixedOperation;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.util.Map;

/**
 * Creates objects from templates of any kind. A clone's kind is the template's without "Template".
 */
public final class ClonedObjects {
  private static final String SUFFIX = "Template";

  private final ApiConnection connection;

  public ClonedObjects(ApiConnection connection) {
    this.connection = connection;
  }

  /**
   * A reference to a template.
   *
   * @param kind kind of the template, such as {@code Metal3RemediationTemplate}
   * @param name name of the template
   */
  public record Template(String apiVersion, String kind, String namespace, String name) {
    String clonedKind() {
      return kind.endsWith(SUFFIX) ? kind.substring(0, kind.length() - SUFFIX.length()) : kind;
    }
  }

  /**
   * Creates an object from the template's {@code spec.template}; does nothing if it exists.
   *
   * @throws WorkloadException NOT_FOUND when there is no such template
   */
  public void create(
      Template template, String name, Map<String, String> labels, OwnerReference owner) {
    GenericKubernetesResource source =
        connection.call(
            "get " + template.kind() + " " + template.name(),
            () ->
                objects(template, template.kind())
                    .inNamespace(template.namespace())
                    .withName(template.name())
                    .get());
    if (source == null) {
      throw new WorkloadException(
          Problem.NOT_FOUND,
          template.kind() + " " + template.namespace() + "/" + template.name() + " does not exist");
    }
    GenericKubernetesResource clone = new GenericKubernetesResource();
    clone.setApiVersion(template.apiVersion());
    clone.setKind(template.clonedKind());
    clone.setMetadata(
        new ObjectMetaBuilder(metadata(source))
            .withName(name)
            .withNamespace(template.namespace())
            .addToLabels(labels)
            .addToAnnotations("cluster.x-k8s.io/cloned-from-name", template.name())
            .addToAnnotations(
                "cluster.x-k8s.io/cloned-from-groupkind",
                template.kind() + "." + template.apiVersion().replaceAll("/.*", ""))
            .withOwnerReferences(owner)
            .build());
    Object spec = source.get("spec", "template", "spec");
    if (spec != null) {
      clone.setAdditionalProperty("spec", spec);
    }
    try {
      connection.call(
          "create " + template.clonedKind() + " " + name,
          () ->
              objects(template, template.clonedKind())
                  .inNamespace(template.namespace())
                  .resource(clone)
                  .create());
    } catch (WorkloadException e) {
      if (e.problem() != Problem.CONFLICT) {
        throw e;
      }
    }
  }

  /** Deletes a clone; does nothing if it is gone. */
  public void delete(Template template, String name) {
    connection.call(
        "delete " + template.clonedKind() + " " + name,
        () ->
            objects(template, template.clonedKind())
                .inNamespace(template.namespace())
                .withName(name)
                .delete());
  }

  /** Labels and annotations of {@code spec.template.metadata}. */
  private static ObjectMeta metadata(GenericKubernetesResource template) {
    ObjectMeta metadata = new ObjectMeta();
    metadata.setLabels(template.get("spec", "template", "metadata", "labels"));
    metadata.setAnnotations(template.get("spec", "template", "metadata", "annotations"));
    return metadata;
  }

  private MixedOperation<GenericKubernetesResource, ?, Resource<GenericKubernetesResource>> objects(
      Template template, String kind) {
    return connection.client().genericKubernetesResources(template.apiVersion(), kind);
  }
}
