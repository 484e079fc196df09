package io.clusterapi.controlplane.planning.addons;

import io.clusterapi.controlplane.planning.machines.ControlPlaneScope;
import java.util.List;
import java.util.TreeSet;

/**
 * A part of an add-on's image that the spec can set. Without such a field the image stays, because
 * the user may have chosen it in the cluster. So the removal of a field must be remembered until
 * the add-on has kubeadm's value again. The names are stored.
 */
enum ImageOverride {
  KUBE_PROXY_REPOSITORY,
  COREDNS_REPOSITORY,
  COREDNS_TAG;

  static final String KUBEADM_REPOSITORY = "registry.k8s.io";

  /**
   * Updates the memory, and returns whether the add-on must return to kubeadm's value.
   *
   * @param declared the spec's value; empty if it has none
   * @param settled whether the add-on needs no update, and none is running
   */
  boolean trackRemoval(String declared, boolean settled, ControlPlaneScope scope) {
    TreeSet<String> overrides = new TreeSet<>(scope.memory().imageOverrides());
    if (!declared.isEmpty()) {
      overrides.add(name());
    } else if (settled) {
      overrides.remove(name());
    }
    scope.remember(scope.memory().withImageOverrides(List.copyOf(overrides)));
    return declared.isEmpty() && overrides.contains(name());
  }
}
