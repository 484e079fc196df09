package io.clusterapi.topology.plan;

import io.clusterapi.model.Groups;
import io.clusterapi.model.NameTemplate;
import io.clusterapi.model.core.Cluster;
import io.clusterapi.model.core.ClusterClassSpec;
import io.clusterapi.model.core.ContractVersionedObjectReference;
import io.clusterapi.model.core.MachineHealthCheckSpec.TemplateRef;
import io.clusterapi.model.core.WorkerKind;
import io.clusterapi.planning.ChildNames;
import java.util.HashMap;
import java.util.Map;

/**
 * The names of the objects of a topology. Upstream's random suffixes derive from the Cluster's UID
 * here. So the Cluster can refer to its objects before they exist, and no object is created twice.
 */
public final class TopologyNames {
  private static final String CLUSTER = "cluster.name";
  private static final String RANDOM = "random";

  private TopologyNames() {}

  /** Labels a Cluster and sets its references to the infrastructure and the control plane. */
  public static void setReferences(Cluster cluster, ClusterClassSpec spec) {
    Map<String, String> labels = new HashMap<>();
    if (cluster.getMetadata().getLabels() != null) {
      labels.putAll(cluster.getMetadata().getLabels());
    }
    labels.put(Groups.CLUSTER_NAME_LABEL, cluster.getMetadata().getName());
    labels.put(TopologyLabels.OWNED, "");
    cluster.getMetadata().setLabels(labels);
    if (cluster.getSpec().infrastructureRef == null) {
      cluster.getSpec().infrastructureRef = infrastructure(cluster, spec);
    }
    if (cluster.getSpec().controlPlaneRef == null) {
      cluster.getSpec().controlPlaneRef = controlPlane(cluster, spec);
    }
  }

  /** The infrastructure of a Cluster of this class. */
  public static ContractVersionedObjectReference infrastructure(
      Cluster cluster, ClusterClassSpec spec) {
    return reference(cluster, spec.infrastructure.source(), spec.infrastructure.naming);
  }

  /** The control plane of a Cluster of this class. */
  public static ContractVersionedObjectReference controlPlane(
      Cluster cluster, ClusterClassSpec spec) {
    return reference(cluster, spec.controlPlane.source(), spec.controlPlane.naming);
  }

  private static ContractVersionedObjectReference reference(
      Cluster cluster, TemplateRef template, ClusterClassSpec.Naming naming) {
    ContractVersionedObjectReference reference = instanceOf(template, "");
    reference.name =
        name(naming, "{{ .cluster.name }}-{{ .random }}", cluster, Map.of(), reference.kind);
    return reference;
  }

  /** A reference to an object that is made from the template. */
  static ContractVersionedObjectReference instanceOf(TemplateRef template, String name) {
    ContractVersionedObjectReference reference = new ContractVersionedObjectReference();
    reference.apiGroup = template.apiVersion.substring(0, template.apiVersion.indexOf('/'));
    reference.kind = template.kind.substring(0, template.kind.length() - "Template".length());
    reference.name = name;
    return reference;
  }

  static String workers(
      Cluster cluster, WorkerKind kind, ClusterClassSpec.Naming naming, String topologyName) {
    String variable = kind.field() + ".topologyName";
    return name(
        naming,
        "{{ .cluster.name }}-{{ ." + variable + " }}-{{ .random }}",
        cluster,
        Map.of(variable, topologyName),
        kind.kind() + "/" + topologyName);
  }

  private static String name(
      ClusterClassSpec.Naming naming,
      String defaultTemplate,
      Cluster cluster,
      Map<String, String> extraValues,
      String ordinal) {
    String uid = cluster.getMetadata().getUid();
    Map<String, String> values = new HashMap<>(extraValues);
    values.put(CLUSTER, cluster.getMetadata().getName());
    values.put(RANDOM, ChildNames.suffix(5, uid, ordinal));
    String template = naming == null || naming.template == null ? defaultTemplate : naming.template;
    String name = NameTemplate.parse(template, values.keySet()).render(values);
    return name.length() <= ChildNames.MAX_LENGTH ? name : ChildNames.child(name, uid, ordinal);
  }
}
