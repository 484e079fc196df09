package io.clusterapi.topology.plan;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Groups;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.bootstrap.KubeadmConfigTemplate;
import io.clusterapi.model.controlplane.KubeadmControlPlane;
import io.clusterapi.model.core.Cluster;
import io.clusterapi.model.core.ClusterClassSpec;
import io.clusterapi.model.core.MachineDeployment;
import io.clusterapi.model.core.MachineHealthCheck;
import io.clusterapi.model.core.MachineSet;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What exists of a Cluster's topology.
 *
 * @param controlPlane the control plane the Cluster refers to
 * @param deployments its MachineDeployments
 * @param sets its MachineSets: they tell which versions run and which templates are in use
 * @param templates its own templates, as stored
 * @param healthChecks names of its MachineHealthChecks
 */
public record CurrentTopology(
    Optional<KubeadmControlPlane> controlPlane,
    List<MachineDeployment> deployments,
    List<MachineSet> sets,
    List<ObjectNode> templates,
    List<String> healthChecks) {
  public static final CurrentTopology NOTHING =
      new CurrentTopology(Optional.empty(), List.of(), List.of(), List.of(), List.of());

  /** From the stored objects: those that the Cluster refers to, and those of {@link #listed}. */
  public static CurrentTopology of(List<ObjectNode> objects) {
    return new CurrentTopology(
        all(objects, KubeadmControlPlane.class).stream().findFirst(),
        all(objects, MachineDeployment.class),
        all(objects, MachineSet.class),
        objects.stream().filter(one -> one.path("kind").asText().endsWith("Template")).toList(),
        all(objects, MachineHealthCheck.class).stream()
            .map(one -> one.getMetadata().getName())
            .toList());
  }

  /** The kinds of which a Cluster of this class may have several objects. */
  public static Set<Kind> listed(ClusterClassSpec spec) {
    Set<Kind> kinds =
        new LinkedHashSet<>(
            List.of(
                Kinds.of(MachineDeployment.class),
                Kinds.of(MachineSet.class),
                Kinds.of(MachineHealthCheck.class),
                Kinds.of(KubeadmConfigTemplate.class)));
    TemplateKey.all(spec).stream()
        .filter(key -> key.kind().endsWith("MachineTemplate"))
        .forEach(
            key -> kinds.add(Kinds.findByApiVersion(key.apiVersion(), key.kind()).orElseThrow()));
    return kinds;
  }

  /** The label selector of the objects of a Cluster's topology. */
  public static String selector(Cluster cluster) {
    return "%s=%s,%s="
        .formatted(
            Groups.CLUSTER_NAME_LABEL, cluster.getMetadata().getName(), TopologyLabels.OWNED);
  }

  /** The kind of an object of a topology, by its name. */
  public static Kind kind(String name) {
    return Kinds.all().stream()
        .filter(one -> one.kind().equals(name))
        .findFirst()
        .orElseThrow(() -> new TopologyFailure("there is no kind " + name));
  }

  private static <T extends HasMetadata> List<T> all(List<ObjectNode> objects, Class<T> type) {
    return objects.stream()
        .filter(one -> one.path("kind").asText().equals(type.getSimpleName()))
        .map(one -> Mapper.fromTree(one, type))
        .toList();
  }
}
