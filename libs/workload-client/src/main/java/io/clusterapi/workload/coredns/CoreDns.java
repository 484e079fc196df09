package io.clusterapi.workload.coredns;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.workload.api.ApiConnection;
import io.clusterapi.workload.api.WorkloadException;
import io.clusterapi.workload.api.WorkloadException.Problem;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.KeyToPath;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.rbac.ClusterRole;
import io.fabric8.kubernetes.api.model.rbac.PolicyRule;
import io.fabric8.kubernetes.api.model.rbac.PolicyRuleBuilder;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Upgrades the Deployment kube-system/coredns, which {@code kubeadm init} creates, and its
 * configuration. A cluster with another DNS server has no such Deployment.
 */
public final class CoreDns {
  private static final String NAME = "coredns";
  private static final String COREFILE = "Corefile";

  /** Holds the Corefile of the running version until the new version runs. */
  private static final String BACKUP = "Corefile-backup";

  private final ApiConnection connection;

  public CoreDns(ApiConnection connection) {
    this.connection = connection;
  }

  /**
   * Upgrades CoreDNS. Writes nothing if it is up to date or absent, or if it is the user's own and
   * no tag is wanted. Each step can be repeated, and leaves a Corefile that the running version can
   * read.
   *
   * @throws io.clusterapi.workload.coredns.CorefileException when the user has to resolve a problem
   */
  public void upgrade(CoreDnsImage.Wanted wanted) {
    Deployment deployment =
        connection.call("get Deployment kube-system/coredns", () -> deployment().get());
    Optional<CoreDnsImage> current = image(deployment);
    ConfigMap configMap =
        connection.call("get ConfigMap kube-system/coredns", () -> configMap().get());
    if (deployment != null
        && configMap != null
        && current.isEmpty()
        && !wanted.dnsTag().isEmpty()) {
      throw new CorefileException(
          "Deployment kube-system/coredns has no container named coredns; rename the CoreDNS"
              + " container to coredns, or remove clusterConfiguration.dns.imageTag");
    }
    if (current.isEmpty()
        || configMap == null
        || (wanted.dnsTag().isEmpty() && !isFromKubeadm(deployment))) {
      return;
    }
    CoreDnsImage next = current.get().upgraded(wanted);
    String volume = volumeWith(BACKUP, deployment);
    if (next.equals(current.get()) && volume.isEmpty()) {
      return;
    }
    String corefile = configMap.getData() == null ? null : configMap.getData().get(COREFILE);
    if (corefile == null) {
      throw new WorkloadException(
          Problem.OTHER,
          "ConfigMap kube-system/coredns of " + connection.cluster() + " has no key Corefile");
    }
    if (next.version().isPresent()) {
      String migrated =
          CorefileMigration.migrate(
              corefile, current.get().version().orElseThrow(), next.version().get());
      if (!migrated.equals(corefile)) {
        writeKey(configMap, BACKUP, corefile);
        String mounted = volumeWith(COREFILE, deployment);
        if (!mounted.isEmpty()) {
          patch(templatePatch(Optional.empty(), mounted, BACKUP));
          volume = mounted;
        }
        writeKey(null, COREFILE, migrated);
      }
    }
    permitEndpointSlices();
    patch(templatePatch(Optional.of(next), volume, COREFILE));
  }

  private static boolean isFromKubeadm(Deployment deployment) {
    Map<String, String> labels = deployment.getMetadata().getLabels();
    return "kube-dns".equals(labels.get("k8s-app"))
        && !labels.containsKey("app.kubernetes.io/managed-by");
  }

  private static Optional<CoreDnsImage> image(Deployment deployment) {
    return deployment == null
        ? Optional.empty()
        : deployment.getSpec().getTemplate().getSpec().getContainers().stream()
            .filter(container -> container.getName().equals(NAME))
            .map(Container::getImage)
            .map(CoreDnsImage::of)
            .findFirst();
  }

  /** Name of the volume that mounts this key of the ConfigMap; empty if no volume does. */
  private static String volumeWith(String key, Deployment deployment) {
    for (Volume volume : deployment.getSpec().getTemplate().getSpec().getVolumes()) {
      if (volume.getConfigMap() != null && NAME.equals(volume.getConfigMap().getName())) {
        List<KeyToPath> items = volume.getConfigMap().getItems();
        if (items != null && items.stream().anyMatch(item -> item.getKey().equals(key))) {
          return volume.getName();
        }
      }
    }
    return "";
  }

  private static ObjectNode templatePatch(Optional<CoreDnsImage> image, String volume, String key) {
    ObjectNode patch = JsonNodeFactory.instance.objectNode();
    ObjectNode pod = patch.putObject("spec").putObject("template").putObject("spec");
    image.ifPresent(next ->
        pod.putArray("containers").addObject().put("name", NAME).put("image", next.toString()));
    if (!volume.isEmpty()) {
      pod.putArray("volumes")
          .addObject()
          .put("name", volume)
          .putObject("configMap")
          .put("name", NAME)
          .putArray("items")
          .addObject()
          .put("key", key)
          .put("path", COREFILE);
    }
    return patch;
  }

  private void patch(ObjectNode patch) {
    // A strategic merge changes the named container and volume, and keeps the others.
    connection.call(
        "patch Deployment kube-system/coredns",
        () -> deployment().patch(PatchContext.of(PatchType.STRATEGIC_MERGE), patch.toString()));
  }

  /**
   * @param read the ConfigMap as it was read, so that a concurrent change causes a conflict; null
   *     to skip that check
   */
  private void writeKey(ConfigMap read, String key, String text) {
    ObjectNode patch = JsonNodeFactory.instance.objectNode();
    if (read != null) {
      patch.putObject("metadata").put("resourceVersion", read.getMetadata().getResourceVersion());
    }
    patch.putObject("data").put(key, text);
    connection.call(
        "patch ConfigMap kube-system/coredns",
        () -> configMap().patch(PatchContext.of(PatchType.JSON_MERGE), patch.toString()));
  }

  /** CoreDNS reads EndpointSlices since v1.8.4, and older clusters lack the permission. */
  private void permitEndpointSlices() {
    Resource<ClusterRole> role =
        connection.client().rbac().clusterRoles().withName("system:coredns");
    ClusterRole found = connection.call("get ClusterRole system:coredns", role::get);
    if (found == null
        || found.getRules().stream().anyMatch(rule -> covers(rule, "endpointslices"))) {
      return;
    }
    List<PolicyRule> rules = new ArrayList<>(found.getRules());
    rules.add(
        new PolicyRuleBuilder()
            .withApiGroups("discovery.k8s.io")
            .withResources("endpointslices")
            .withVerbs("list", "watch")
            .build());
    found.setRules(rules);
    connection.call(
        "update ClusterRole system:coredns", () -> connection.client().resource(found).update());
  }

  private static boolean covers(PolicyRule rule, String resource) {
    return rule.getResources() != null
        && (rule.getResources().contains(resource) || rule.getResources().contains("*"));
  }

  private Resource<ConfigMap> configMap() {
    return connection.client().configMaps().inNamespace("kube-system").withName(NAME);
  }

  private Resource<Deployment> deployment() {
    return connection.client().apps().deployments().inNamespace("kube-system").withName(NAME);
  }
}
