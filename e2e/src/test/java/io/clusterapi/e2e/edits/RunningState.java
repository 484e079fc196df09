package io.clusterapi.e2e.edits;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * What a cluster consists of, as a set of facts: its cloud resources, the objects and Secrets that
 * the services derive from its manifest, its Nodes, its add-ons and kubeadm-config. IDs, addresses,
 * times and keys are masked, so that clusters with the same spec have the same facts.
 */
final class RunningState {
  private static final List<String> DERIVED =
      List.of(
          "Machine",
          "MachineSet",
          "MachineDeployment",
          "MachinePool",
          "MachineHealthCheck",
          "KubeadmControlPlane");

  private static final Pattern PEM = Pattern.compile("(?s)-----BEGIN.*?-----END[A-Z ]*-----");
  private static final Pattern GENERATED =
      Pattern.compile(
          String.join(
              "|",
              "[A-Za-z0-9+/]{60,}=*",
              "\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}",
              "\\d{4}-\\d\\d-\\d\\dT[\\d:.]+Z",
              "\\b[a-z0-9]{6}\\.[a-z0-9]{16}\\b",
              "\\b(ip|ec2)(-\\d+){4}",
              "\\b\\d+(\\.\\d+){3}(?!\\d|/[0-2])",
              "(\\p{XDigit}{2}:){5}\\p{XDigit}{2}",
              "\\b\\p{XDigit}{7,}\\b",
              "AIPA\\w+",
              "(?<=VersionNumber=)\\d+",
              "(?<=[-=])[bcdfghjklmnpqrstvwxz24-9]{5,}(?![a-z0-9])"));

  /** Our annotations record history, such as revisions. */
  private static final Pattern HISTORY = Pattern.compile("x-k8s\\.io/|clusterapi\\.io/");

  /** kubeadm init writes them, an update omits them, and kubeadm join assumes them. */
  private static final List<String> KUBEADM_DEFAULTS =
      List.of("etcd:", "local:", "dataDir: /var/lib/etcd", "imageRepository: registry.k8s.io");

  private static final String UNREACHABLE = "node.kubernetes.io/unreachable";

  private final Set<String> facts = new TreeSet<>();
  private final Map<String, Integer> counts = new HashMap<>();

  private RunningState() {}

  static Set<String> read(
      ApiClient api, List<ObjectNode> manifest, JsonNode resources, KubernetesClient inside)
      throws IOException {
    RunningState state = new RunningState();
    resources.forEach(one -> state.addItem(one.path("type").asText(), one.path("shown")));
    state.addObjects(api, manifest);
    state.addSecrets(api);
    state.addWorkload(inside);
    // vCenter chooses the host, and its label may arrive a minute after the Machine is ready.
    state.facts.removeIf(fact -> fact.contains("esxi-host"));
    KUBEADM_DEFAULTS.forEach(line -> state.facts.remove("kubeadm-config:" + line));
    return state.facts;
  }

  /** The facts that only one side has. */
  static List<String> differences(Set<String> expected, Set<String> found) {
    List<String> lines = new ArrayList<>();
    expected.stream().filter(one -> !found.contains(one)).forEach(one -> lines.add("- " + one));
    found.stream().filter(one -> !expected.contains(one)).forEach(one -> lines.add("+ " + one));
    return lines;
  }

  private void addObjects(ApiClient api, List<ObjectNode> manifest) {
    for (String name : DERIVED) {
      Kind kind = Kinds.findByArgument(name).orElseThrow();
      if (manifest.stream().anyMatch(object -> object.path("kind").asText().equals(name))) {
        continue;
      }
      for (ObjectNode object : api.list(kind.apiVersion(), name, Subject.NAME).items()) {
        if (object.at("/spec/replicas").asInt(1) > 0) {
          String label = name + " " + mask(object.at("/metadata/name").asText());
          addItem(label, object.path("spec"));
          addMetadata(label, object);
        }
      }
    }
  }

  private void addSecrets(ApiClient api) {
    for (ObjectNode secret : api.list("v1", "Secret", Subject.NAME).items()) {
      String label = "Secret " + mask(secret.at("/metadata/name").asText());
      for (JsonNode value : secret.path("data")) {
        addLines(label, new String(Base64.getDecoder().decode(value.asText()), UTF_8));
      }
    }
  }

  private void addWorkload(KubernetesClient inside) throws IOException {
    for (JsonNode node : get(inside, "/api/v1/nodes").path("items")) {
      if (isAbandoned(node)) {
        continue;
      }
      addItem("Node", node.at("/spec/taints"));
      add("Node kubelet", node.at("/status/nodeInfo/kubeletVersion"));
      addMetadata("Node", node);
    }
    for (String plural : List.of("daemonsets", "deployments")) {
      for (JsonNode addon : get(inside, "/apis/apps/v1/" + plural).path("items")) {
        addon.findValues("image").forEach(image -> add(plural, image));
      }
    }
    JsonNode config = get(inside, "/api/v1/namespaces/kube-system/configmaps/kubeadm-config");
    addLines("kubeadm-config", config.at("/data/ClusterConfiguration").asText());
  }

  /** Without a valid providerID, nothing proves to which Machine a Node belonged. So it stays. */
  private static boolean isAbandoned(JsonNode node) {
    return !node.at("/spec/providerID").asText().contains("://")
        && node.at("/spec/taints").findValuesAsText("key").contains(UNREACHABLE);
  }

  private static JsonNode get(KubernetesClient inside, String path) throws IOException {
    return Mapper.json().readTree(inside.raw(path));
  }

  private void addMetadata(String label, JsonNode object) {
    add(label + " label", object.at("/metadata/labels"));
    object
        .at("/metadata/annotations")
        .forEachEntry((key, value) -> {
          if (!HISTORY.matcher(key).find()) {
            add(label + " annotation." + key, value);
          }
        });
  }

  private void addItem(String label, JsonNode document) {
    facts.add(label + " number " + counts.merge(label, 1, Integer::sum));
    add(label, document);
  }

  private void addLines(String label, String text) {
    PEM.matcher(text)
        .replaceAll("")
        .lines()
        .filter(line -> !line.endsWith(": {}"))
        .map(line -> line.replaceAll("^[- ]+|\"|,$", ""))
        .forEach(line -> facts.add(label + ":" + mask(line)));
  }

  private void add(String path, JsonNode value) {
    if (value.isObject()) {
      value.forEachEntry((name, inner) -> add(path + "." + name, inner));
    } else if (value.isArray()) {
      value.forEach(entry -> add(path, entry));
    } else if (!value.isMissingNode()) {
      facts.add(mask(path + "=" + value.asText()));
    }
  }

  private static String mask(String text) {
    return GENERATED.matcher(text).replaceAll("*");
  }
}
