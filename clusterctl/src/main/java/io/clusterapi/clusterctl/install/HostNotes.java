package io.clusterapi.clusterctl.install;

import io.clusterapi.clusterctl.Failure;
import java.util.List;
import java.util.Set;

/** Tells the administrator where the installation and its host cluster do not fit together. */
final class HostNotes {
  private static final String ADMISSION =
      """
      Note: the cluster's admission webhooks, ValidatingAdmissionPolicies and quotas
      apply to the kinds of Cluster API, with these limits:
        - Objects that the services or clusterctl move write, such as Machines, skip
          admission. Quotas count them but do not block them.
        - MutatingAdmissionPolicies do not apply.
        - Policies that use the CEL libraries url, ip, cidr, quantity, semver or
          format, or lists.range, follow their failurePolicy.
        - The gateway's Pod calls the webhooks, without a client certificate.
        - Params other than ConfigMaps, Secrets and Namespaces need a role for the
          ServiceAccount capi-system/gateway.\
      """;

  private HostNotes() {}

  static void nameAdmissionLimits(Host host) {
    host.say(ADMISSION);
  }

  /**
   * The host deletes a namespace without the clusters in it while the services are not installed.
   */
  static void nameClustersWithoutNamespace(Host host) {
    List<ObjectId> clusters;
    Set<String> namespaces;
    try {
      clusters =
          host.list("cluster.x-k8s.io/v1beta2", "Cluster", "").stream().map(ObjectId::of).toList();
      namespaces = Set.copyOf(host.api().names("v1", "Namespace", ""));
    } catch (Failure failure) {
      host.say(
          "Warning: cannot tell whether the namespace of every cluster still exists: "
              + failure.getMessage());
      return;
    }
    List<String> lost =
        clusters.stream()
            .filter(cluster -> !namespaces.contains(cluster.namespace()))
            .map(cluster -> cluster.namespace() + "/" + cluster.name())
            .toList();
    if (!lost.isEmpty()) {
      host.say(
          ("Warning: these clusters are still running, but their namespace no longer exists: %s."
                  + " Create the namespace again, with its Secrets and ConfigMaps.")
              .formatted(Text.some(lost)));
    }
  }
}
