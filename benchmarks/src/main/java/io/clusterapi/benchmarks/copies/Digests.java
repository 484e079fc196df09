package io.clusterapi.benchmarks.copies;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.machine.planning.machine.NodeSync;
import io.clusterapi.model.Mapper;
import io.clusterapi.planning.ChildNames;
import java.util.Map;
import java.util.TreeMap;

/**
 * The digests by which planners remember finished work. A copy with a wrong digest still works, but
 * its first plan repeats that work.
 */
final class Digests {
  private Digests() {}

  /** The digest that controlplane-svc's {@code SecretAdoption} keeps of a Secret. */
  static String ofSecret(JsonNode secret) {
    Map<String, String> data = new TreeMap<>();
    secret
        .path("data")
        .properties()
        .forEach(each -> data.put(each.getKey(), each.getValue().asText()));
    return ChildNames.token(secret.at("/metadata/uid").asText(), data.toString());
  }

  /** The digest that {@link NodeSync} keeps of its write to a plain control-plane Node. */
  static String ofNodeWrite(JsonNode machine, String nodeUid) {
    JsonNode namespace = machine.at("/metadata/namespace");
    JsonNode cluster = machine.at("/spec/clusterName");
    ObjectNode write = Mapper.json().createObjectNode();
    write.set("namespace", namespace);
    write.set("cluster", cluster);
    write.set("node", machine.at("/status/nodeRef/name"));
    write.put("nodeUid", nodeUid).putObject("labels");
    write
        .putObject("annotations")
        .put("cluster.x-k8s.io/cluster-name", cluster.asText())
        .put("cluster.x-k8s.io/cluster-namespace", namespace.asText())
        .put("cluster.x-k8s.io/machine", machine.at("/metadata/name").asText())
        .put("cluster.x-k8s.io/owner-kind", machine.at("/metadata/ownerReferences/0/kind").asText())
        .put("cluster.x-k8s.io/owner-name", machine.at("/metadata/ownerReferences/0/name").asText())
        .put(NodeSync.LABELS_FROM_MACHINE, "")
        .put(NodeSync.ANNOTATIONS_FROM_MACHINE, "");
    return ChildNames.token(write.toString());
  }
}
