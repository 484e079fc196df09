package io.clusterapi.simulator.workload.kubeadm;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.simulator.machine.HostedCluster;
import io.clusterapi.simulator.machine.Machine;
import io.clusterapi.simulator.workload.store.Json;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;

/** The configuration of nodeadm on one machine. */
public final class NodeConfig {
  private final Machine machine;
  private final ObjectNode cluster = Json.object();
  private final ObjectNode arguments = Json.object();
  private boolean namedByInstance;

  /**
   * @throws KubeadmException when nodeadm would refuse the documents
   */
  public NodeConfig(Machine machine, List<String> documents) {
    this.machine = machine;
    if (!machine.kubernetesVersion().contains("-eks-")) {
      throw new KubeadmException("the image has no nodeadm");
    }
    documents.forEach(this::merge);
    for (String field : List.of("name", "apiServerEndpoint", "certificateAuthority", "cidr")) {
      if (cluster.path(field).asText().isEmpty()) {
        throw new KubeadmException("spec.cluster." + field + " is missing in the NodeConfig");
      }
    }
  }

  private void merge(String text) {
    JsonNode document;
    try {
      document = Json.read(text.getBytes(StandardCharsets.UTF_8), true);
    } catch (IOException _) {
      throw new KubeadmException("the NodeConfig is not YAML");
    }
    if (!document.path("apiVersion").asText().equals("node.eks.aws/v1alpha1")
        || !document.path("kind").asText().equals("NodeConfig")) {
      throw new KubeadmException("the part is no NodeConfig of node.eks.aws/v1alpha1");
    }
    if (document.at("/spec/cluster") instanceof ObjectNode more) {
      cluster.setAll(more);
    }
    namedByInstance |= document.at("/spec/featureGates/InstanceIdNodeName").asBoolean();
    for (JsonNode flag : document.at("/spec/kubelet/flags")) {
      String[] pair = flag.asText().replaceFirst("^--", "").split("=", 2);
      addArgument(pair[0], pair.length < 2 ? "" : pair[1]);
    }
  }

  private void addArgument(String name, String value) {
    arguments.put(name, arguments.has(name) ? arguments.get(name).asText() + "," + value : value);
  }

  /** Host and port of the API server. */
  public String endpoint() {
    return cluster.path("apiServerEndpoint").asText().replaceFirst("^https://", "");
  }

  /**
   * @throws KubeadmException when the configuration describes another cluster
   */
  public void check(HostedCluster hosted) {
    String authority =
        Base64.getEncoder().encodeToString(hosted.authority().getBytes(StandardCharsets.UTF_8));
    Map.of("name", hosted.name(), "certificateAuthority", authority, "cidr", hosted.serviceRange())
        .forEach((field, wanted) -> {
          if (!cluster.path(field).asText().equals(wanted)) {
            throw new KubeadmException(
                "spec.cluster." + field + " does not fit the cluster at " + endpoint());
          }
        });
  }

  /**
   * The cloud's controller manager is part of the control plane, so the Node is complete at once.
   */
  public NodeObject node() {
    ObjectNode registration = Json.object().put("name", namedByInstance ? machine.id() : "");
    registration.set(
        "kubeletExtraArgs",
        arguments
            .deepCopy()
            .put("provider-id", machine.providerId())
            .put(
                "node-labels",
                "%s,node.kubernetes.io/instance-type=%s,topology.kubernetes.io/region=%s,topology.kubernetes.io/zone=%s"
                    .formatted(
                        arguments.path("node-labels").asText(),
                        machine.instanceType(),
                        machine.region(),
                        machine.zone())));
    return new NodeObject(machine, registration, false);
  }
}
