package io.clusterapi.simulator.workload.kubeadm;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.simulator.machine.Machine;
import io.clusterapi.simulator.workload.controllers.StaticPods;
import io.clusterapi.simulator.workload.controllers.Writer;
import io.clusterapi.simulator.workload.etcd.EtcdFolder;
import io.clusterapi.simulator.workload.store.Json;
import io.clusterapi.simulator.workload.store.ObjectKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * A checked {@code kubeadm init}: everything known before anything is changed.
 *
 * @param document the ClusterConfiguration as written
 * @param cluster the same with arguments in one form
 * @param version the control plane's version
 * @param local the machine's part of the control plane
 * @param host the host of the control plane endpoint
 * @param port its port
 * @param kubelet the KubeletConfiguration, empty when none was given
 * @param init the InitConfiguration, empty when none was given
 */
public record InitPlan(
    ObjectNode document,
    JsonNode cluster,
    String version,
    ControlPlanePart local,
    String host,
    int port,
    ObjectNode kubelet,
    ObjectNode init) {

  /**
   * @throws KubeadmException when kubeadm would refuse the configuration or the machine
   */
  public static InitPlan read(Machine machine, String configPath) {
    KubeadmPreflight.check(machine, true);
    int minor = Versions.minor(machine.kubernetesVersion());
    ConfigDocuments documents = KubeadmPreflight.documents(machine, configPath, minor);
    ObjectNode cluster =
        documents
            .find("ClusterConfiguration")
            .orElseThrow(
                () -> new KubeadmException("no ClusterConfiguration found in " + configPath));
    String version = Versions.controlPlane(cluster, machine.kubernetesVersion());
    String endpoint = cluster.path("controlPlaneEndpoint").asText();
    if (endpoint.isEmpty()) {
      throw new KubeadmException(
          "controlPlaneEndpoint is not set; the simulated API server is reached through a load"
              + " balancer only");
    }
    int colon = endpoint.lastIndexOf(':');
    String host = colon < 0 ? endpoint : endpoint.substring(0, colon);
    int port = colon < 0 ? 6443 : KubeadmPreflight.port(endpoint.substring(colon + 1), endpoint);
    if (cluster.path("etcd").has("external")) {
      throw new KubeadmException(
          "etcd.external is set; the simulated control plane runs stacked etcd only");
    }
    ObjectNode init = documents.find("InitConfiguration").orElseGet(Json::object);
    ControlPlanePart local = ControlPlanePart.read(machine, cluster, init, init, host);
    ObjectNode kubelet = documents.find("KubeletConfiguration").orElseGet(Json::object);
    return new InitPlan(
        documents.written("ClusterConfiguration"),
        cluster,
        version,
        local,
        host,
        port,
        kubelet,
        init);
  }

  public int minor() {
    return Versions.minor(version);
  }

  public String endpoint() {
    return host + ":" + port;
  }

  public PkiFiles pki() {
    return local.pki();
  }

  public String clusterName() {
    return cluster.path("clusterName").asText("kubernetes");
  }

  String kubeletConfiguration() {
    ObjectNode config = kubelet.deepCopy();
    config.put("apiVersion", "kubelet.config.k8s.io/v1beta1").put("kind", "KubeletConfiguration");
    if (!config.has("cgroupDriver")) {
      config.put("cgroupDriver", "systemd");
    }
    return Json.yaml(config);
  }

  boolean skips(String phase) {
    return Json.stream(init.path("skipPhases")).anyMatch(one -> one.asText().equals(phase));
  }

  private String dataFolder() {
    return cluster.at("/etcd/local/dataDir").asText("/var/lib/etcd");
  }

  /** Does what {@code kubeadm init phase etcd local} does. */
  public void writeEtcdManifest() {
    local
        .machine()
        .files()
        .write(
            "/etc/kubernetes/manifests/etcd.yaml",
            """
            apiVersion: v1
            kind: Pod
            metadata:
              name: etcd
              namespace: kube-system
            spec:
              containers:
              - command:
                - etcd
                - --advertise-client-urls=%s
                - --data-dir=%s
                - --initial-advertise-peer-urls=%s
                - --name=%s
                image: %s
                name: etcd
            """
                .formatted(
                    local.clientUrl(),
                    dataFolder(),
                    local.peerUrl(),
                    local.node().name(),
                    StaticPods.etcdImage(cluster)));
  }

  /**
   * The data on which etcd starts; empty for a new cluster.
   *
   * @throws KubeadmException when there is data, and the configuration does not allow that
   */
  public Optional<EtcdFolder> findData() {
    Optional<EtcdFolder> data = EtcdFolder.read(local.machine().files(), dataFolder());
    String check = "DirAvailable-" + dataFolder().replace('/', '-');
    if (data.isPresent()
        && Json.stream(init.at("/nodeRegistration/ignorePreflightErrors"))
            .map(JsonNode::asText)
            .noneMatch(name -> name.equalsIgnoreCase(check) || name.equalsIgnoreCase("all"))) {
      throw KubeadmException.preflight(check, dataFolder() + " is not empty");
    }
    return data;
  }

  /** Uploads everything a new cluster holds, the node last. Restored data may have most of it. */
  public void upload(Writer writer) {
    ClusterObjects.create(writer, this);
    writer.store().remove(ObjectKey.core("nodes", "", local.node().name()));
    local.node().register(writer);
  }

  /** What kubeadm prints when it has finished. */
  public String success() {
    List<String> lines = new ArrayList<>();
    lines.add("[init] Using Kubernetes version: " + version);
    lines.add("[preflight] Running pre-flight checks");
    lines.add("[certs] Using existing ca certificate authority");
    lines.add("[control-plane-check] kube-apiserver is healthy");
    lines.add("[upload-config] Storing the configuration used in ConfigMap \"kubeadm-config\"");
    lines.add("[mark-control-plane] Marking the node " + local.node().name() + " as control-plane");
    for (String addon : List.of("CoreDNS", "kube-proxy")) {
      if (!skips("addon/" + addon.toLowerCase(Locale.ROOT))) {
        lines.add("[addons] Applied essential addon: " + addon);
      }
    }
    lines.add("");
    lines.add("Your Kubernetes control-plane has initialized successfully!");
    return String.join("\n", lines) + "\n";
  }
}
