package io.clusterapi.controlplane.bootstrap;

import io.clusterapi.model.bootstrap.Arg;
import io.clusterapi.model.bootstrap.NodeRegistrationOptions;
import java.util.List;
import java.util.Map;

/**
 * Refuses cloud providers that Kubernetes has removed. The host would run and never get its Node.
 */
final class InTreeCloudProviders {
  /** The first minor version of Kubernetes that lacks each provider. */
  private static final Map<String, Integer> REMOVED_IN =
      Map.of("openstack", 26, "aws", 27, "azure", 30, "vsphere", 30, "gce", 31);

  private InTreeCloudProviders() {}

  /**
   * @param parent the field that holds {@code nodeRegistration}
   */
  static void check(String parent, NodeRegistrationOptions node, String kubernetesVersion) {
    List<Arg> args =
        node == null || node.kubeletExtraArgs == null ? List.of() : node.kubeletExtraArgs;
    // Of repeated flags, the kubelet takes the last.
    String provider =
        args.stream()
            .filter(arg -> "cloud-provider".equals(arg.name) && arg.value != null)
            .map(arg -> arg.value)
            .reduce("", (_, later) -> later);
    Integer removed = REMOVED_IN.get(provider);
    if (removed != null && KubeadmApi.parse(kubernetesVersion).getMinor() >= removed) {
      throw new BootstrapException(
          ("%s.nodeRegistration.kubeletExtraArgs: found cloud-provider %s, which is not supported since"
                  + " Kubernetes v1.%d: set it to external, and install the cloud controller"
                  + " manager")
              .formatted(parent, provider, removed));
    }
  }
}
