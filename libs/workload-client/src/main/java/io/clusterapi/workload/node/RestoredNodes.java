package io.clusterapi.workload.node;

import io.clusterapi.workload.api.ApiConnection;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.util.Set;
import java.util.stream.Collectors;

/** The Nodes of a restored cluster. All look as they did in the snapshot, dead or alive. */
public final class RestoredNodes {
  private final ApiConnection connection;

  public RestoredNodes(ApiConnection connection) {
    this.connection = connection;
  }

  /** Names of the Nodes whose kubelet has renewed its Lease after this revision of etcd. */
  public Set<String> listHeardAfter(long revision) {
    return connection
        .call(
            "list the leases of nodes",
            () -> connection.client().leases().inNamespace("kube-node-lease").list().getItems())
        .stream()
        .map(HasMetadata::getMetadata)
        .filter(lease -> Long.parseLong(lease.getResourceVersion()) > revision)
        .map(ObjectMeta::getName)
        .collect(Collectors.toSet());
  }

  /**
   * Deletes a Node whose host is gone, and its Pods. Kubernetes would collect them after a minute.
   * Until then Services lead to them, and a joining kubeadm takes them for members of etcd.
   */
  public void deleteWithPods(String node) {
    new Nodes(connection).delete(node);
    connection.call(
        "delete the pods of node " + node,
        () -> {
          var pods =
              connection
                  .client()
                  .pods()
                  .inAnyNamespace()
                  .withField("spec.nodeName", node)
                  .list()
                  .getItems();
          pods.forEach(pod -> connection.client().resource(pod).withGracePeriod(0).delete());
          return pods;
        });
  }
}
