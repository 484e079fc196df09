package io.clusterapi.simulator.workload.kubeadm;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.simulator.machine.HostedCluster;
import io.clusterapi.simulator.workload.controllers.Writer;
import io.clusterapi.simulator.workload.store.Json;
import io.clusterapi.simulator.workload.store.ObjectKey;
import io.clusterapi.simulator.workload.store.ResourceType;
import io.clusterapi.simulator.workload.store.ResourceTypes;
import io.clusterapi.simulator.workload.store.StoredObject;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;

/** The objects kubeadm init leaves in a new cluster. */
public final class ClusterObjects {
  /** The name of the API server as a client of aggregated API servers. */
  static final String AGGREGATOR = "front-proxy-client";

  private static final String TEMPLATE = template();

  /** The phases that write the objects of these names, also over restored ones. */
  private static final Map<String, String> ADDONS =
      Map.of(
          "coredns", "addon/coredns",
          "kube-dns", "addon/coredns",
          "system:coredns", "addon/coredns",
          "kube-proxy", "addon/kube-proxy",
          "kubeadm:node-proxier", "addon/kube-proxy");

  // The CoreDNS version kubeadm installs, from the minor version on.
  private static final List<Map.Entry<Integer, String>> COREDNS =
      List.of(
          Map.entry(38, "v1.14.7"),
          Map.entry(37, "v1.14.6"),
          Map.entry(36, "v1.14.2"),
          Map.entry(35, "v1.13.1"),
          Map.entry(34, "v1.12.1"),
          Map.entry(33, "v1.12.0"),
          Map.entry(31, "v1.11.3"),
          Map.entry(29, "v1.11.1"),
          Map.entry(27, "v1.10.1"),
          Map.entry(25, "v1.9.3"),
          Map.entry(23, "v1.8.6"),
          Map.entry(0, "v1.8.4"));

  private ClusterObjects() {}

  private static String template() {
    try (InputStream in = ClusterObjects.class.getResourceAsStream("cluster-objects.yaml")) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static void create(Writer writer, InitPlan plan) {
    JsonNode config = plan.cluster();
    String serviceSubnet =
        config.at("/networking/serviceSubnet").asText("10.96.0.0/12").split(",")[0];
    String repository = config.path("imageRepository").asText("registry.k8s.io");
    Map<String, String> values =
        Map.of(
            "apiServiceIp", addressIn(serviceSubnet, 1),
            "dnsServiceIp", addressIn(serviceSubnet, 10),
            "dnsDomain", config.at("/networking/dnsDomain").asText("cluster.local"),
            "podSubnet", config.at("/networking/podSubnet").asText(),
            "imageRepository", repository,
            "corednsImage", corednsImage(config, repository, plan.minor()),
            "version", plan.version(),
            "endpoint", plan.endpoint());
    for (JsonNode document : fill(values)) {
      String addon = ADDONS.get(document.at("/metadata/name").asText());
      if (addon == null) {
        create(writer, (ObjectNode) document);
      } else if (!plan.skips(addon)) {
        writer.store().remove(key(document));
        create(writer, (ObjectNode) document);
      }
    }
    configMap(writer, "kube-system", "kubeadm-config", "ClusterConfiguration", uploaded(plan));
    configMap(writer, "kube-system", "kubelet-config", "kubelet", plan.kubeletConfiguration());
    configMap(writer, "kube-public", "cluster-info", "kubeconfig", clusterInfo(plan));
    authentication(writer, plan.pki());
    for (StoredObject namespace : writer.store().list("", "namespaces", null)) {
      writer.update(
          ObjectKey.core("configmaps", namespace.key().name(), "kube-root-ca.crt"),
          restored -> Json.child(restored, "data").put("ca.crt", plan.pki().caPem()));
    }
  }

  /**
   * The objects of a new hosted cluster: kubeadm's without its own, and the cloud's network
   * plug-in.
   */
  public static void createHosted(Writer writer, HostedCluster cluster) {
    Map<String, String> values =
        Map.of(
            "apiServiceIp",
            addressIn(cluster.serviceRange(), 1),
            "dnsServiceIp",
            addressIn(cluster.serviceRange(), 10),
            "dnsDomain",
            "cluster.local",
            "podSubnet",
            "",
            "imageRepository",
            cluster.addons().repository(),
            "corednsImage",
            cluster.addons().repository() + "/coredns:" + COREDNS.getFirst().getValue(),
            "version",
            cluster.version(),
            "endpoint",
            cluster.endpoint());
    for (JsonNode document : fill(values)) {
      boolean addon = document.path("apiVersion").asText().equals("apps/v1");
      if (!document.at("/metadata/name").asText().startsWith("kubeadm:")
          && (cluster.addons().proxyAndDns() || !addon)) {
        create(writer, (ObjectNode) document);
      }
    }
    cluster.addons().networkPlugin().ifPresent(text -> create(writer, Json.template(text)));
  }

  private static List<JsonNode> fill(Map<String, String> values) {
    String text = TEMPLATE;
    for (var value : values.entrySet()) {
      text = text.replace("${" + value.getKey() + "}", value.getValue());
    }
    try {
      return Json.documents(text);
    } catch (IOException e) {
      throw new KubeadmException(
          "error execution phase addon: the networking configuration cannot be used: "
              + e.getMessage());
    }
  }

  private static void create(Writer writer, ObjectNode object) {
    ObjectKey key = key(object);
    writer.create(key.group(), key.plural(), key.namespace(), object);
  }

  private static ObjectKey key(JsonNode object) {
    String apiVersion = object.path("apiVersion").asText();
    String kind = object.path("kind").asText();
    ResourceType type =
        ResourceTypes.builtIn().stream()
            .filter(one -> one.kind().equals(kind) && one.apiVersion().equals(apiVersion))
            .findFirst()
            .orElseThrow();
    String namespace = object.at("/metadata/namespace").asText();
    return ObjectKey.of(
        type.group(), type.plural(), namespace, object.at("/metadata/name").asText());
  }

  private static void configMap(
      Writer writer, String namespace, String name, String key, String text) {
    ObjectNode map = Json.object();
    map.putObject("metadata").put("name", name);
    map.putObject("data").put(key, text);
    writer.create("", "configmaps", namespace, map);
    writer.update(
        ObjectKey.core("configmaps", namespace, name),
        restored -> Json.child(restored, "data").put(key, text));
  }

  /** By what an aggregated API server knows the API server, and its users, again. */
  private static void authentication(Writer writer, PkiFiles pki) {
    ObjectNode map = Json.object();
    map.putObject("metadata").put("name", "extension-apiserver-authentication");
    map.putObject("data")
        .put("client-ca-file", pki.caPem())
        .put("requestheader-client-ca-file", pki.frontProxy().certificatePem())
        .put("requestheader-allowed-names", "[\"" + AGGREGATOR + "\"]")
        .put("requestheader-username-headers", "[\"X-Remote-User\"]")
        .put("requestheader-uid-headers", "[\"X-Remote-Uid\"]")
        .put("requestheader-group-headers", "[\"X-Remote-Group\"]")
        .put("requestheader-extra-headers-prefix", "[\"X-Remote-Extra-\"]");
    writer.create("", "configmaps", "kube-system", map);
  }

  private static String uploaded(InitPlan plan) {
    ObjectNode config = plan.document().deepCopy();
    config.put("kubernetesVersion", plan.version());
    if (!config.hasNonNull("clusterName")) {
      config.put("clusterName", "kubernetes");
    }
    if (!config.hasNonNull("imageRepository")) {
      config.put("imageRepository", "registry.k8s.io");
    }
    if (!config.hasNonNull("certificatesDir")) {
      config.put("certificatesDir", "/etc/kubernetes/pki");
    }
    ObjectNode networking = Json.child(config, "networking");
    if (!networking.hasNonNull("dnsDomain")) {
      networking.put("dnsDomain", "cluster.local");
    }
    if (!networking.hasNonNull("serviceSubnet")) {
      networking.put("serviceSubnet", "10.96.0.0/12");
    }
    ObjectNode etcd = Json.child(config, "etcd");
    Json.child(etcd, "local").put("dataDir", etcd.at("/local/dataDir").asText("/var/lib/etcd"));
    return Json.yaml(config);
  }

  private static String clusterInfo(InitPlan plan) {
    ObjectNode kubeconfig = Json.object().put("apiVersion", "v1").put("kind", "Config");
    ObjectNode cluster = kubeconfig.putArray("clusters").addObject().put("name", "");
    byte[] authority = plan.pki().caPem().getBytes(StandardCharsets.UTF_8);
    cluster
        .putObject("cluster")
        .put("certificate-authority-data", Base64.getEncoder().encodeToString(authority))
        .put("server", "https://" + plan.endpoint());
    kubeconfig.putArray("contexts");
    kubeconfig.put("current-context", "");
    kubeconfig.putObject("preferences");
    kubeconfig.putArray("users");
    return Json.yaml(kubeconfig);
  }

  /** Only the official registry has the image one folder deeper. */
  private static String corednsImage(JsonNode config, String images, int minor) {
    String repository = config.at("/dns/imageRepository").asText(images);
    return repository
        + (repository.equals("registry.k8s.io") ? "/coredns/coredns:" : "/coredns:")
        + config.at("/dns/imageTag").asText(coredns(minor));
  }

  private static String coredns(int minor) {
    return COREDNS.stream()
        .filter(entry -> minor >= entry.getKey())
        .findFirst()
        .orElseThrow()
        .getValue();
  }

  /** The address of the number in an IPv4 or IPv6 subnet; the service network's well-known ones. */
  static String addressIn(String subnet, int number) {
    String network = subnet.split("/")[0];
    int cut = network.lastIndexOf(network.contains(":") ? ':' : '.') + 1;
    String last = network.substring(cut);
    if (network.contains(":")) {
      return network.substring(0, cut) + Integer.toHexString(number);
    }
    return network.substring(0, cut) + (Integer.parseInt(last) + number);
  }
}
