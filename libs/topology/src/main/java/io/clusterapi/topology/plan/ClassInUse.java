package io.clusterapi.topology.plan;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.UsedObject;
import io.clusterapi.model.core.Cluster;
import io.clusterapi.model.core.ClusterClassSpec;
import io.clusterapi.model.usage.ObjectReferences;
import io.clusterapi.topology.patch.ClassPatches;
import io.clusterapi.topology.patch.TemplateUse;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * The part of a ClusterClass that one Cluster uses. A change of another part does not affect that
 * Cluster.
 */
public final class ClassInUse {
  private ClassInUse() {}

  /** The namespace of a Cluster's class and of the class's templates. */
  public static String namespace(Cluster cluster) {
    String named = cluster.getSpec().topology.classRef.namespace;
    return named == null ? cluster.getMetadata().getNamespace() : named;
  }

  /** Whether a stored Cluster uses this class. */
  public static boolean refersTo(JsonNode cluster, JsonNode clusterClass) {
    UsedObject used =
        new UsedObject(
            "ClusterClass",
            clusterClass.at("/metadata/namespace").asText(),
            clusterClass.at("/metadata/name").asText());
    return ObjectReferences.ofCluster(cluster).contains(used)
        && isOpenTo(
            Mapper.value(clusterClass.path("metadata"), ObjectMeta.class),
            cluster.at("/metadata/namespace").asText());
  }

  /**
   * Whether a namespace may use a class. The namespace gets copies of the templates, which may hold
   * keys.
   */
  public static boolean isOpenTo(ObjectMeta clusterClass, String namespace) {
    Map<String, String> annotations = clusterClass.getAnnotations();
    String allowed =
        annotations == null ? "" : annotations.getOrDefault(TopologyLabels.ALLOWED_NAMESPACES, "");
    return namespace.equals(clusterClass.getNamespace())
        || ObjectReferences.listsNamespace(allowed, namespace);
  }

  /** The message for a missing class. It does not reveal the contents of another namespace. */
  public static String describeMissing(Cluster cluster) {
    String clusterNamespace = cluster.getMetadata().getNamespace();
    String text = "ClusterClass " + cluster.getSpec().topology.classRef.name + " does not exist";
    return namespace(cluster).equals(clusterNamespace)
        ? text
        : "%s in namespace %s, or its annotation %s does not list namespace %s"
            .formatted(
                text, namespace(cluster), TopologyLabels.ALLOWED_NAMESPACES, clusterNamespace);
  }

  /** A copy without the worker classes that the Cluster does not use, and without their patches. */
  public static ClusterClassSpec of(Cluster cluster, ClusterClassSpec spec) {
    Set<TemplateUse> uses =
        new HashSet<>(Set.of(TemplateUse.INFRASTRUCTURE, TemplateUse.CONTROL_PLANE));
    var workers = cluster.getSpec().topology.workers;
    if (workers != null && workers.machineDeployments != null) {
      workers.machineDeployments.forEach(entry -> uses.add(TemplateUse.workers(entry.className)));
    }
    if (workers != null && workers.machinePools != null) {
      workers.machinePools.forEach(entry -> uses.add(TemplateUse.pool(entry.className)));
    }
    ClusterClassSpec used = Mapper.value(Mapper.valueToTree(spec), ClusterClassSpec.class);
    if (used.workers != null && used.workers.machineDeployments != null) {
      used.workers.machineDeployments.removeIf(
          workerClass -> !uses.contains(TemplateUse.workers(workerClass.className)));
    }
    if (used.workers != null && used.workers.machinePools != null) {
      used.workers.machinePools.removeIf(
          poolClass -> !uses.contains(TemplateUse.pool(poolClass.className)));
    }
    if (used.patches != null) {
      for (ClusterClassSpec.Patch patch : used.patches) {
        if (patch.external != null) {
          continue;
        }
        patch.definitions.removeIf(definition ->
            uses.stream()
                .noneMatch(use -> ClassPatches.concerns(definition.selector.matchResources, use)));
      }
      used.patches.removeIf(patch -> patch.external == null && patch.definitions.isEmpty());
    }
    return used;
  }
}
