package io.clusterapi.topology.plan;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.core.Cluster;
import io.clusterapi.model.core.ClusterSpec;
import io.clusterapi.model.core.ClusterTopology;
import io.clusterapi.model.core.ClusterTopology.Overrides;
import io.clusterapi.model.core.ClusterTopology.VariableValue;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The variables that patches see: those of the Cluster, and {@code builtin}. */
final class Builtins {
  private static final Set<String> BOOKKEEPING =
      Set.of(
          "kubectl.kubernetes.io/last-applied-configuration",
          "cluster.x-k8s.io/conversion-data",
          TopologyLabels.REVISION);

  private Builtins() {}

  /** Those that all templates see. */
  static ObjectNode global(Cluster cluster) {
    ObjectNode variables = JsonNodeFactory.instance.objectNode();
    ClusterTopology topology = cluster.getSpec().topology;
    add(variables, topology.variables);
    ObjectNode known = variables.putObject("builtin").putObject("cluster");
    known.put("name", cluster.getMetadata().getName());
    known.put("namespace", cluster.getMetadata().getNamespace());
    known.put("uid", cluster.getMetadata().getUid());
    metadata(known, cluster.getMetadata().getLabels(), cluster.getMetadata().getAnnotations());
    String namespace = ClassInUse.namespace(cluster);
    ObjectNode about = known.putObject("topology");
    about.put("version", topology.version);
    about.put("class", topology.classRef.name).put("classNamespace", namespace);
    about.putObject("classRef").put("name", topology.classRef.name).put("namespace", namespace);
    network(known, cluster.getSpec().clusterNetwork);
    return variables;
  }

  private static void network(ObjectNode cluster, ClusterSpec.ClusterNetwork network) {
    if (network == null) {
      return;
    }
    ObjectNode known = cluster.putObject("network");
    if (network.serviceDomain != null) {
      known.put("serviceDomain", network.serviceDomain);
    }
    if (network.services != null) {
      known.set("services", Mapper.json().valueToTree(network.services.cidrBlocks));
    }
    if (network.pods != null) {
      known.set("pods", Mapper.json().valueToTree(network.pods.cidrBlocks));
    }
  }

  /** A copy with other values for some variables. */
  static ObjectNode overridden(ObjectNode global, Overrides overrides) {
    ObjectNode variables = global.deepCopy();
    if (overrides != null) {
      add(variables, overrides.overrides);
    }
    return variables;
  }

  private static void add(ObjectNode variables, List<VariableValue> values) {
    if (values != null) {
      values.forEach(value -> variables.set(value.name, value.value));
    }
  }

  static void metadata(
      ObjectNode holder, Map<String, String> labels, Map<String, String> annotations) {
    ObjectNode metadata = JsonNodeFactory.instance.objectNode();
    if (labels != null && !labels.isEmpty()) {
      metadata.set("labels", Mapper.json().valueToTree(new TreeMap<>(labels)));
    }
    Map<String, String> shown = new TreeMap<>(annotations == null ? Map.of() : annotations);
    shown.keySet().removeAll(BOOKKEEPING);
    if (!shown.isEmpty()) {
      metadata.set("annotations", Mapper.json().valueToTree(shown));
    }
    if (!metadata.isEmpty()) {
      holder.set("metadata", metadata);
    }
  }
}
