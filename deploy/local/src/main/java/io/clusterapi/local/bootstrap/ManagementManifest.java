package io.clusterapi.local.bootstrap;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.local.cluster.Bundle;
import io.clusterapi.model.ProviderCatalog;
import io.clusterapi.model.core.InlineTemplate;
import io.clusterapi.model.infrastructure.docker.descriptor.DockerDescriptor;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The manifest of a management cluster.
 *
 * @param infrastructures the providers that its objects need
 */
public record ManagementManifest(
    Bundle bundle, String namespace, String name, Set<String> infrastructures) {
  private static final String NAME = "[a-z0-9]([-a-z0-9.]{0,61}[a-z0-9])?";

  /** Refuses a manifest that cannot become a management cluster. */
  public static ManagementManifest of(Bundle bundle) {
    List<ObjectNode> clusters = ofKind(bundle, "Cluster").toList();
    if (clusters.size() != 1) {
      throw new Failure(
          "The manifest has %d Clusters, but bootstrap needs exactly one."
              .formatted(clusters.size()),
          "Define only the management cluster in the manifest, and apply any other clusters after"
              + " the bootstrap.");
    }
    ObjectNode cluster = clusters.getFirst();
    String name = checked(cluster, "name", "");
    if (cluster.at("/spec/paused").asBoolean()) {
      throw new Failure("Cluster %s is paused.".formatted(name), "Remove its spec.paused.");
    }
    if (Stream.concat(
            ofKind(bundle, "MachineDeployment").map(object -> object.path("spec")),
            cluster.at("/spec/topology/workers/machineDeployments").valueStream())
        .noneMatch(workers -> workers.path("replicas").asInt(1) > 0)) {
      throw new Failure(
          "Cluster %s has no workers, but the management plane's services must run on workers."
              .formatted(name),
          "Add a MachineDeployment with at least 1 replica to the manifest.");
    }
    Set<String> infrastructures = new TreeSet<>();
    bundle.objects().stream()
        .flatMap(object -> InlineTemplate.kindsIn(object).stream())
        .flatMap(kind -> ProviderCatalog.ofKind(kind).stream())
        .forEach(provider -> infrastructures.add(provider.name()));
    if (infrastructures.isEmpty()) {
      throw new Failure(
          "The manifest has no infrastructure provider objects.",
          "Add the infrastructure objects of Cluster %s, or its ClusterClass and templates, to the manifest."
              .formatted(name));
    }
    return new ManagementManifest(
        bundle, checked(cluster, "namespace", "default"), name, infrastructures);
  }

  private static Stream<ObjectNode> ofKind(Bundle bundle, String kind) {
    return bundle.objects().stream().filter(object -> object.path("kind").asText().equals(kind));
  }

  /** Validates a name, because it becomes a file name before any API has checked it. */
  private static String checked(ObjectNode cluster, String field, String absent) {
    String value = cluster.path("metadata").path(field).asText(absent);
    if (!value.matches(NAME)) {
      throw new Failure(
          "The Cluster's metadata.%s is \"%s\", which is not valid.".formatted(field, value),
          "Use up to 63 lower-case letters, digits and hyphens.");
    }
    return value;
  }

  /** Whether the machines are containers on this machine. */
  boolean inContainers() {
    return infrastructures.contains(DockerDescriptor.NAME);
  }

  boolean hasCharts() {
    return ofKind(bundle, "HelmChartProxy").findAny().isPresent();
  }

  String id() {
    return namespace + "/" + name;
  }
}
