package io.clusterapi.local.cluster;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.local.StateFolder;
import io.clusterapi.local.terminal.ShellWord;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Optional;

/**
 * A workload cluster's kubeconfig in the state folder.
 *
 * @param file its path
 * @param hiddenName the server's name, if this system cannot resolve it and the file has its
 *     address instead
 */
public record ClusterKubeconfig(Path file, Optional<String> hiddenName) {

  /**
   * Writes the file from the cluster's Secret.
   *
   * @param dns address of a simulated cloud's DNS server, {@code address:port}; empty to leave
   *     names as they are
   * @throws Failure when there is no such cluster, or it has no kubeconfig yet
   */
  public static ClusterKubeconfig write(
      ApiClient api, StateFolder state, String namespace, String name, Optional<String> dns) {
    String given = text(api, state, namespace, name, Optional.empty());
    String written = reachable(given, dns);
    Path file = state.clusterKubeconfig(namespace, name);
    StateFolder.writePrivately(file, written);
    return new ClusterKubeconfig(
        file, written.equals(given) ? Optional.empty() : ReachableKubeconfig.host(given));
  }

  /** The text that {@link #write} writes. */
  public static String text(
      ApiClient api, StateFolder state, String namespace, String name, Optional<String> dns) {
    Optional<ObjectNode> secret = api.get("v1", "Secret", namespace, name + "-kubeconfig");
    if (secret.isEmpty()) {
      throw api.get("cluster.x-k8s.io/v1beta2", "Cluster", namespace, name).isEmpty()
          ? new Failure(
              "There is no cluster %s/%s.".formatted(namespace, name),
              "List the clusters: kubectl --kubeconfig %s get clusters -A"
                  .formatted(ShellWord.of(state.adminKubeconfig())))
          : new Failure(
              "The cluster %s/%s has no kubeconfig yet: its control plane is still being prepared."
                  .formatted(namespace, name),
              "Check its progress: kubectl --kubeconfig %s describe cluster -n %s %s"
                  .formatted(ShellWord.of(state.adminKubeconfig()), namespace, name));
    }
    String given =
        new String(
            Base64.getDecoder().decode(secret.get().at("/data/value").asText("")),
            StandardCharsets.UTF_8);
    return reachable(given, dns);
  }

  private static String reachable(String kubeconfig, Optional<String> dns) {
    return dns.map(server -> ReachableKubeconfig.of(kubeconfig, server)).orElse(kubeconfig);
  }
}
