package io.clusterapi.model.admission.kubeadm;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.semver4j.Semver;

/**
 * Finds flags and feature gates in a kubeadm configuration that a Kubernetes version has removed. A
 * component does not start with such an option. The sources are the changelogs of Kubernetes 1.33,
 * 1.37 and 1.38 (up to beta.0), and of etcd 3.7.
 */
public final class RemovedOptions {
  private static final Set<String> KUBELET_FLAGS_1_37 =
      Set.of(
          "application-metrics-count-limit",
          "boot-id-file",
          "container-hints",
          "containerd",
          "containerd-namespace",
          "enable-load-reader",
          "event-storage-age-limit",
          "event-storage-event-limit",
          "global-housekeeping-interval",
          "log-cadvisor-usage",
          "machine-id-file",
          "storage-driver-buffer-duration",
          "storage-driver-db",
          "storage-driver-host",
          "storage-driver-password",
          "storage-driver-secure",
          "storage-driver-table",
          "storage-driver-user");
  private static final Set<String> COMPONENT_GATES_1_37 =
      Set.of(
          "APIServerTracing",
          "AnyVolumeDataSource",
          "BtreeWatchCache",
          "ConsistentListFromCache",
          "GangScheduling",
          "OrderedNamespaceDeletion",
          "PreventStaticPodAPIReferences",
          "RelaxedDNSSearchValidation",
          "ResilientWatchCacheInitialization",
          "RetryGenerateName",
          "SidecarContainers",
          "StreamingCollectionEncodingToJSON",
          "StreamingCollectionEncodingToProtobuf",
          "WorkloadAwarePreemption");
  private static final List<String> KUBEADM_GATES_1_37 =
      List.of("NodeLocalCRISocket", "PublicKeysECDSA");
  private static final Set<String> COMPONENT_GATES_1_38 =
      Set.of(
          "AggregatedDiscoveryRemoveBetaType",
          "AllowOverwriteTerminationGracePeriodSeconds",
          "CRDValidationRatcheting",
          "CustomResourceFieldSelectors",
          "DynamicResourceAllocation",
          "ExecProbeTimeout",
          "KubeletTracing",
          "MatchLabelKeysInPodAffinity",
          "PodSchedulingReadiness",
          "SeparateTaintEvictionController",
          "ServiceAccountTokenPodNodeInfo",
          "SystemdWatchdog",
          "WindowsHostNetwork");

  private static final Component API_SERVER =
      new Component("the API server", "clusterConfiguration.apiServer.extraArgs", false);
  private static final Component CONTROLLER_MANAGER =
      new Component(
          "the controller manager", "clusterConfiguration.controllerManager.extraArgs", false);
  private static final Component SCHEDULER =
      new Component("the scheduler", "clusterConfiguration.scheduler.extraArgs", false);
  private static final Component ETCD =
      new Component("etcd", "clusterConfiguration.etcd.local.extraArgs", false);
  private static final Component INIT_KUBELET =
      new Component("the kubelet", "initConfiguration.nodeRegistration.kubeletExtraArgs", true);
  private static final Component JOIN_KUBELET =
      new Component("the kubelet", "joinConfiguration.nodeRegistration.kubeletExtraArgs", false);
  private static final List<Component> WITH_GATES =
      List.of(API_SERVER, CONTROLLER_MANAGER, SCHEDULER, INIT_KUBELET, JOIN_KUBELET);

  /**
   * One use of a removed option. It omits the value, which may be a password.
   *
   * @param field relative to the KubeadmConfig's spec
   * @param element selects the option in the field, such as {@code [2]}
   * @param onlyInit whether only {@code kubeadm init} fails, as for a new or restored cluster
   */
  public record Use(String field, String element, String name, String reason, boolean onlyInit) {
    public String message() {
      return "found %s, but %s; remove it".formatted(name, reason);
    }

    /** Whether a worker reads it too. */
    public boolean isOfJoiningKubelet() {
      return field.equals(JOIN_KUBELET.field());
    }
  }

  private record Component(String name, String field, boolean onlyInit) {}

  private final JsonNode spec;
  private final List<Use> uses = new ArrayList<>();

  private RemovedOptions(JsonNode spec) {
    this.spec = spec;
  }

  /** Empty if the version cannot be parsed. */
  public static List<Use> find(JsonNode kubeadmConfigSpec, String kubernetesVersion) {
    RemovedOptions search = new RemovedOptions(kubeadmConfigSpec);
    int minor = minor(kubernetesVersion);
    if (minor >= 33) {
      search.findFlags(API_SERVER, 33, Set.of("cloud-provider", "cloud-config")::contains);
    }
    if (minor >= 37) {
      search.findRemovedIn37();
    }
    if (minor >= 38) {
      WITH_GATES.forEach(component -> search.findGates(component, 38, COMPONENT_GATES_1_38));
    }
    return search.uses;
  }

  private void findRemovedIn37() {
    findFlags(CONTROLLER_MANAGER, 37, "concurrent-service-syncs"::equals);
    findFlags(INIT_KUBELET, 37, KUBELET_FLAGS_1_37::contains);
    findFlags(JOIN_KUBELET, 37, KUBELET_FLAGS_1_37::contains);
    String etcd = at("clusterConfiguration.etcd.local.imageTag").asText();
    if (etcd.isEmpty() || minor(etcd) >= 7) {
      findFlags(ETCD, 37, flag -> flag.startsWith("experimental-"));
    }
    WITH_GATES.forEach(component -> findGates(component, 37, COMPONENT_GATES_1_37));
    Component kubeadm = new Component("kubeadm", "clusterConfiguration.featureGates", true);
    KUBEADM_GATES_1_37.stream()
        .filter(at(kubeadm.field())::has)
        .forEach(gate -> add(kubeadm, "." + gate, gate, "feature gate", 37));
  }

  private void findFlags(Component component, int since, Predicate<String> removed) {
    JsonNode args = at(component.field());
    for (int i = 0; i < args.size(); i++) {
      String flag = args.path(i).path("name").asText();
      if (removed.test(flag)) {
        add(component, "[" + i + "]", flag, "flag", since);
      }
    }
  }

  private void findGates(Component component, int since, Set<String> removed) {
    JsonNode args = at(component.field());
    for (int i = 0; i < args.size(); i++) {
      if (args.path(i).path("name").asText().equals("feature-gates")) {
        for (String setting : args.path(i).path("value").asText().split(",", -1)) {
          String gate = setting.replaceAll("kube:|=.*", "").strip();
          if (removed.contains(gate)) {
            add(component, "[" + i + "]", gate, "feature gate", since);
          }
        }
      }
    }
  }

  private void add(Component component, String element, String name, String type, int since) {
    String reason =
        "%s has no such %s since Kubernetes v1.%d".formatted(component.name(), type, since);
    uses.add(new Use(component.field(), element, name, reason, component.onlyInit()));
  }

  private JsonNode at(String field) {
    return spec.at("/" + field.replace('.', '/'));
  }

  private static int minor(String version) {
    Semver parsed = Semver.coerce(version);
    return parsed == null ? 0 : parsed.getMinor();
  }
}
