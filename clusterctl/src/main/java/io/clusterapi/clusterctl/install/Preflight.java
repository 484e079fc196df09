package io.clusterapi.clusterctl.install;

import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What a cluster must offer. These checks come before the first change. */
final class Preflight {
  private static final int OLDEST_MINOR = 29;
  private static final Pattern MINOR = Pattern.compile("v1\\.(\\d{1,4})\\b.*");
  private static final ObjectId UPSTREAM =
      new ObjectId(
          "apiextensions.k8s.io/v1", "CustomResourceDefinition", "", "clusters.cluster.x-k8s.io");
  private static final Map<String, String> OPERATORS =
      Map.of(
          "kafka.strimzi.io", "Install Strimzi first, or choose another --kafka.",
          "postgresql.cnpg.io", "Install CloudNativePG first, or choose another --postgres.",
          "monitoring.coreos.com",
              "Install the Prometheus Operator first, or use --monitoring=false.");

  private Preflight() {}

  static void requireKubernetes(Host host) {
    if (host.api().type("apps/v1", "Deployment").isEmpty()) {
      throw Text.failure(
          "The API at "
              + host.api().server()
              + " runs no Deployments, so it is no Kubernetes cluster.",
          "Name a cluster with --kubeconfig.\nFor the local stack, use ./capi up, ./capi upgrade and ./capi down.");
    }
  }

  static void check(Host host, Release release) {
    Matcher version = MINOR.matcher(host.api().serverVersion());
    if (version.matches() && Integer.parseInt(version.group(1)) < OLDEST_MINOR) {
      throw Text.failure(
          "The cluster runs Kubernetes " + version.group() + ".",
          "Upgrade it to v1." + OLDEST_MINOR + " or newer first.");
    }
    if (host.get(UPSTREAM).isPresent()) {
      throw Text.failure(
          "The cluster has the "
              + UPSTREAM
              + " of upstream's Cluster API. This installation would hide its objects.",
          "Use another cluster, or remove upstream's Cluster API with its CRDs first.");
    }
    for (ObjectId id : release.ids()) {
      if (!host.serves(id)) {
        throw Text.failure(
            "The cluster lacks the kind %s of %s.".formatted(id.kind(), id.apiVersion()),
            OPERATORS.getOrDefault(id.group(), "Enable this API in the cluster first."));
      }
      if (id.kind().equals("Namespace")
          && host.get(id)
              .filter(found -> found.path("metadata").hasNonNull("deletionTimestamp"))
              .isPresent()) {
        throw Text.failure(
            id + " is being deleted.", "Wait until it is gone, then run the command again.");
      }
    }
  }
}
