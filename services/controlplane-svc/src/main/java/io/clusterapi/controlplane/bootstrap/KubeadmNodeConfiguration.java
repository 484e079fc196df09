package io.clusterapi.controlplane.bootstrap;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.bootstrap.InitConfiguration;
import io.clusterapi.model.bootstrap.JoinConfiguration;
import io.clusterapi.model.bootstrap.JoinConfiguration.BootstrapTokenDiscovery;
import io.fabric8.kubernetes.api.model.Taint;
import io.fabric8.kubernetes.api.model.TaintBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** kubeadm's InitConfiguration and JoinConfiguration, which each concern one machine. */
public final class KubeadmNodeConfiguration {
  /**
   * Keeps Pods off a worker until its Node has the labels and taints of its Machine. machine-svc
   * removes the taint then.
   */
  public static final Taint UNINITIALIZED =
      new TaintBuilder()
          .withKey("node.cluster.x-k8s.io/uninitialized")
          .withEffect("NoSchedule")
          .build();

  private static final String COMPONENT_TIMEOUT = "controlPlaneComponentHealthCheck";

  private KubeadmNodeConfiguration() {}

  /**
   * InitConfiguration of the first control-plane machine.
   *
   * @param spec may be null
   */
  public static ObjectNode init(InitConfiguration spec, String kubernetesVersion) {
    InitConfiguration given = spec == null ? new InitConfiguration() : spec;
    KubeadmParts parts = new KubeadmParts(kubernetesVersion);
    ObjectNode tree = parts.kind("InitConfiguration");
    if (given.bootstrapTokens != null && !given.bootstrapTokens.isEmpty()) {
      ArrayNode tokens = tree.putArray("bootstrapTokens");
      given.bootstrapTokens.forEach(token -> tokens.add(token(token)));
    }
    Fields.put(
        tree,
        "nodeRegistration",
        parts.nodeRegistration(given.nodeRegistration, "initConfiguration"));
    Fields.put(tree, "localAPIEndpoint", KubeadmParts.endpoint(given.localAPIEndpoint));
    Fields.put(tree, "skipPhases", given.skipPhases);
    Fields.put(tree, "patches", KubeadmParts.patches(given.patches));
    Fields.put(
        tree,
        "timeouts",
        parts.timeouts(given.timeouts, "initConfiguration", Set.of(COMPONENT_TIMEOUT)));
    return tree;
  }

  /** JoinConfiguration of a further control-plane machine. */
  public static ObjectNode joinControlPlane(
      JoinConfiguration spec,
      ClusterSummary cluster,
      Discovery discovery,
      String kubernetesVersion) {
    JoinConfiguration given = spec == null ? new JoinConfiguration() : spec;
    ObjectNode tree = join(given, cluster, discovery, kubernetesVersion, null);
    // This field makes the machine join the control plane, even when it is empty.
    ObjectNode controlPlane = tree.putObject("controlPlane");
    if (given.controlPlane != null) {
      Fields.put(
          controlPlane,
          "localAPIEndpoint",
          KubeadmParts.endpoint(given.controlPlane.localAPIEndpoint));
    }
    return tree;
  }

  /**
   * JoinConfiguration of a worker, which registers with {@link #UNINITIALIZED}.
   *
   * @throws BootstrapException when the spec is that of a control-plane machine
   */
  public static ObjectNode joinWorker(
      JoinConfiguration spec,
      ClusterSummary cluster,
      Discovery discovery,
      String kubernetesVersion) {
    JoinConfiguration given = spec == null ? new JoinConfiguration() : spec;
    if (given.controlPlane != null) {
      throw new BootstrapException(
          "joinConfiguration.controlPlane: is set, but the Machine is a worker; remove this field"
              + " from the worker's joinConfiguration");
    }
    List<Taint> taints = new ArrayList<>();
    if (given.nodeRegistration != null && given.nodeRegistration.taints != null) {
      taints.addAll(given.nodeRegistration.taints);
    }
    boolean present =
        taints.stream()
            .anyMatch(t ->
                UNINITIALIZED.getKey().equals(t.getKey())
                    && UNINITIALIZED.getEffect().equals(t.getEffect()));
    if (!present) {
      taints.add(UNINITIALIZED);
    }
    return join(given, cluster, discovery, kubernetesVersion, taints);
  }

  private static ObjectNode join(
      JoinConfiguration given,
      ClusterSummary cluster,
      Discovery discovery,
      String kubernetesVersion,
      List<Taint> taints) {
    KubeadmParts parts = new KubeadmParts(kubernetesVersion);
    ObjectNode tree = parts.kind("JoinConfiguration");
    ObjectNode registration = parts.nodeRegistration(given.nodeRegistration, "joinConfiguration");
    if (taints != null) {
      KubeadmParts.putTaints(registration, taints);
    }
    Fields.put(tree, "nodeRegistration", registration);
    Fields.put(tree, "caCertPath", given.caCertPath);
    ObjectNode found = discovery(given, cluster, discovery);
    if (parts.api() == KubeadmApi.V1BETA3 && given.timeouts != null) {
      Fields.putSeconds(found, "timeout", given.timeouts.tlsBootstrapSeconds);
    }
    tree.set("discovery", found);
    Fields.put(tree, "skipPhases", given.skipPhases);
    Fields.put(tree, "patches", KubeadmParts.patches(given.patches));
    // With v1beta3, a joining machine reads the components' timeout from the cluster, where init
    // has put it. So a control plane has to declare the same value for init and join.
    Fields.put(
        tree,
        "timeouts",
        parts.timeouts(
            given.timeouts, "joinConfiguration", Set.of("tlsBootstrap", COMPONENT_TIMEOUT)));
    return tree;
  }

  private static ObjectNode discovery(
      JoinConfiguration given, ClusterSummary cluster, Discovery defaults) {
    ObjectNode node = Fields.object();
    JoinConfiguration.Discovery own = given.discovery;
    if (own != null) {
      Fields.put(node, "tlsBootstrapToken", own.tlsBootstrapToken);
      if (own.file != null) {
        if (own.bootstrapToken != null) {
          throw new BootstrapException(
              "joinConfiguration.discovery: both file and bootstrapToken are set; keep one");
        }
        node.putObject("file").put("kubeConfigPath", own.file.kubeConfigPath);
        return node;
      }
    }
    BootstrapTokenDiscovery token =
        own == null || own.bootstrapToken == null
            ? new BootstrapTokenDiscovery()
            : own.bootstrapToken;
    ObjectNode target = node.putObject("bootstrapToken");
    target.put("token", required(token.token, defaults.token(), "token"));
    target.put(
        "apiServerEndpoint",
        required(token.apiServerEndpoint, cluster.endpoint(), "apiServerEndpoint"));
    List<String> hashes =
        token.caCertHashes == null || token.caCertHashes.isEmpty()
            ? defaults.caCertHashes()
            : token.caCertHashes;
    Fields.put(target, "caCertHashes", hashes);
    if (hashes.isEmpty() && !Boolean.TRUE.equals(token.unsafeSkipCAVerification)) {
      // Upstream would join without verifying the server. Here every cluster has its hashes.
      throw new BootstrapException(
          "joinConfiguration.discovery.bootstrapToken.caCertHashes: the hash cannot be computed,"
              + " because the cluster's CA is missing; restore the CA, or set unsafeSkipCAVerification"
              + " to join without verification");
    }
    Fields.put(target, "unsafeSkipCAVerification", token.unsafeSkipCAVerification);
    return node;
  }

  private static String required(String own, String otherwise, String field) {
    String value = own == null || own.isEmpty() ? otherwise : own;
    if (value.isEmpty()) {
      throw new BootstrapException(
          "joinConfiguration.discovery.bootstrapToken."
              + field
              + ": not set, and cannot be filled in automatically until the cluster has its endpoint and"
              + " a bootstrap token; wait until both exist");
    }
    return value;
  }

  private static ObjectNode token(InitConfiguration.BootstrapToken token) {
    ObjectNode node = Fields.object();
    Fields.put(node, "token", token.token);
    Fields.put(node, "description", token.description);
    Fields.putSeconds(node, "ttl", token.ttlSeconds);
    Fields.put(node, "expires", token.expires);
    Fields.put(node, "usages", token.usages);
    Fields.put(node, "groups", token.groups);
    return node;
  }
}
