package io.clusterapi.model.schema.generation;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Column;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.ProviderCatalog;
import io.fabric8.crdv2.generator.CRDGenerator;
import io.fabric8.crdv2.generator.CRDPostProcessor;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceColumnDefinition;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceColumnDefinitionBuilder;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinitionBuilder;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinitionVersion;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinitionVersionBuilder;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceSubresources;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceSubresourcesBuilder;
import io.fabric8.kubernetes.api.model.apiextensions.v1.JSONSchemaProps;
import io.fabric8.kubernetes.api.model.apiextensions.v1.JSONSchemaPropsBuilder;
import io.fabric8.kubernetes.client.CustomResource;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;

/** Builds the CRD of a kind from its Java type and its row in the table of kinds. */
public final class CustomResourceDefinitions {

  private CustomResourceDefinitions() {}

  public static CustomResourceDefinition of(Kind kind) {
    JSONSchemaProps schema = schema(kind);
    List<CustomResourceDefinitionVersion> versions = new ArrayList<>();
    for (String version : kind.servedVersions()) {
      boolean storage = version.equals(kind.storageVersion());
      versions.add(
          new CustomResourceDefinitionVersionBuilder()
              .withName(version)
              .withServed(true)
              .withStorage(storage)
              .withDeprecated(storage ? null : Boolean.TRUE)
              .withNewSchema()
              .withOpenAPIV3Schema(storage ? schema : anything())
              .endSchema()
              .withSubresources(subresources(kind))
              .withAdditionalPrinterColumns(storage ? columns(kind) : List.of())
              .build());
    }
    return new CustomResourceDefinitionBuilder()
        .withNewMetadata()
        .withName(kind.resourceName())
        .addToLabels(labels(kind))
        .endMetadata()
        .withNewSpec()
        .withGroup(kind.group())
        .withScope(kind.namespaced() ? "Namespaced" : "Cluster")
        .withNewNames()
        .withKind(kind.kind())
        .withListKind(kind.listKind())
        .withPlural(kind.plural())
        .withSingular(kind.singular())
        .withShortNames(kind.shortNames())
        .withCategories(kind.categories())
        .endNames()
        .withVersions(versions)
        .endSpec()
        .build();
  }

  /** The CRD as it is kept in {@code deploy/kubernetes/crds}. */
  public static String yaml(Kind kind) {
    ObjectNode tree = Mapper.toTree(of(kind));
    // Java writes a large double as 1.2E7, which YAML 1.1 reads as text.
    tree.findParents("maximum").stream()
        .filter(field -> field.get("maximum").asDouble() >= 1e7)
        .forEach(field -> ((ObjectNode) field).put("maximum", field.get("maximum").asLong()));
    return Mapper.toYaml(tree);
  }

  /** {@code <plural>.<group>.yaml}. */
  public static String fileName(Kind kind) {
    return kind.resourceName() + ".yaml";
  }

  private static Map<String, String> labels(Kind kind) {
    return new TreeMap<>(
        ProviderCatalog.of(kind.owner())
            .map(provider -> provider.definitionLabels(kind))
            .orElseGet(kind::contractLabels));
  }

  private static JSONSchemaProps schema(Kind kind) {
    AtomicReference<JSONSchemaProps> found = new AtomicReference<>();
    new CRDGenerator()
        .forCRDVersions("v1")
        .customResourceClasses(kind.type().asSubclass(CustomResource.class))
        .withParallelGenerationEnabled(false)
        .withOutput(new Nowhere())
        .withPostProcessor(
            new CRDPostProcessor() {
              @Override
              public HasMetadata process(HasMetadata crd, String crdVersion) {
                found.set(
                    ((CustomResourceDefinition) crd)
                        .getSpec()
                        .getVersions()
                        .getFirst()
                        .getSchema()
                        .getOpenAPIV3Schema());
                return crd;
              }
            })
        .generate();
    JSONSchemaProps schema = found.get();
    SchemaRefinement.refine(schema, kind);
    return schema;
  }

  /** v1beta1 objects are checked after their conversion, so this schema accepts everything. */
  private static JSONSchemaProps anything() {
    return new JSONSchemaPropsBuilder()
        .withType("object")
        .withXKubernetesPreserveUnknownFields(true)
        .build();
  }

  private static CustomResourceSubresources subresources(Kind kind) {
    if (!kind.statusSubresource() && kind.scale().isEmpty()) {
      return null;
    }
    var builder = new CustomResourceSubresourcesBuilder();
    if (kind.statusSubresource()) {
      builder.withNewStatus().endStatus();
    }
    kind.scale()
        .ifPresent(scale ->
            builder
                .withNewScale()
                .withSpecReplicasPath(scale.specReplicasPath())
                .withStatusReplicasPath(scale.statusReplicasPath())
                .withLabelSelectorPath(scale.labelSelectorPath())
                .endScale());
    return builder.build();
  }

  private static List<CustomResourceColumnDefinition> columns(Kind kind) {
    List<CustomResourceColumnDefinition> columns = new ArrayList<>();
    for (Column column : kind.columns()) {
      columns.add(
          new CustomResourceColumnDefinitionBuilder()
              .withName(column.name())
              .withType(column.type())
              .withJsonPath(column.jsonPath())
              .withPriority(column.priority() == 0 ? null : column.priority())
              .build());
    }
    return columns;
  }

  /**
   * The generator only writes files, but the build needs the model that it passes to the
   * post-processor. So this output discards everything.
   */
  private static final class Nowhere implements CRDGenerator.CRDOutput<OutputStream> {
    @Override
    public OutputStream outputFor(String crdName) {
      return new ByteArrayOutputStream();
    }

    @Override
    public URI crdURI(String crdName) {
      return URI.create("file:///" + crdName);
    }

    @Override
    public void close() throws IOException {}
  }
}
