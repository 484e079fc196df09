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
import java.util.Optional;

/**
 * The Deployment kube-system/coredns that {@code kubeadm init} makes, and its configuration. A
 * cluster with another DNS server has none.
 */
public final class CoreDns {
  private static final String NAME = "coredns";
  private static final String COREFILE = "Corefile";

  /** Holds the configuration of the running version until the new one runs. */
  private static final String BACKUP = "Corefile-backup";

  private final ApiConnection connection;

  public CoreDns(ApiConnection connection) {
    this.connection = connection;
  }

  /**
   * Upgrades it. Nothing is sent when it is as wanted or not there. Each step leaves CoreDNS with a
   * configuration that its version reads, and can be repeated.
   *
   * @throws io.clusterapi.workload.coredns.CorefileException when its user has to decide
   */
  public void upgrade(CoreDnsImage.Wanted wanted) {
    Deployment deployment =
        connection.call("get Deployment kube-system/coredns", () -> deployment().get());
    Optional<CoreDnsImage> now = image(deployment);
    ConfigMap configMap =
        connection.call("get ConfigMap kube-system/coredns", () -> configMap().get());
    if (now.isEmpty() || configMap == null) {
      return;
    }
    CoreDnsImage next = now.get().upgraded(wanted);
    String volume = volumeWith(BACKUP, deployment);
    if (next.equals(now.get()) && volume.isEmpty()) {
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
              corefile, now.get().version().orElseThrow(), next.version().get());
      if (!migrated.equals(corefile)) {
        write(configMap, BACKUP, corefile);
        String mounted = volumeWith(COREFILE, deployment);
        if (!mounted.isEmpty()) {
          patch(template(Optional.empty(), mounted, BACKUP));
          volume = mounted;
        }
        write(null, COREFILE, migrated);
      }
    }
    permitEndpointSlices();
    patch(template(Optional.of(next), volume, COREFILE));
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

  /** Name of the volume that mounts this key of the ConfigMap; empty when none does. */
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

  private static ObjectNode template(Optional<CoreDnsImage> image, String volume, String key) {
    ObjectNode patch = JsonNodeFactory.instance.objectNode();
    ObjectNode pod = patch.putObject("spec").putObject("template").putObject("spec");
    image.ifPresent(
        next ->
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
    // Strategic: the container and the volume of these names are changed, the others stay.
    connection.call(
        "patch Deployment kube-system/coredns",
        () -> deployment().patch(PatchContext.of(PatchType.STRATEGIC_MERGE), patch.toString()));
  }

  /**
   * @param read refuses the change if somebody else wrote since; null for the second of two changes
   */
  private void write(ConfigMap read, String key, String text) {
    ObjectNode patch = JsonNodeFactory.instance.objectNode();
    if (read != null) {
      patch.putObject("metadata").put("resourceVersion", read.getMetadata().getResourceVersion());
    }
    patch.putObject("data").put(key, text);
    connection.call(
        "patch ConfigMap kube-system/coredns",
        () -> configMap().patch(PatchContext.of(PatchType.JSON_MERGE), patch.toString()));
  }

  /** CoreDNS reads them since v1.8.4, and clusters made before have no such rule. */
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
