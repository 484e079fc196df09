package io.clusterapi.provider.node;

import io.smallrye.mutiny.Uni;
import java.util.List;

/** Sets the providerID of Nodes in workload clusters. */
@FunctionalInterface
public interface NodeNaming {
  /**
   * Sets the Node's providerID, unless it has one.
   *
   * @param names possible names of the Node
   * @return fails with a classified {@link io.clusterapi.loop.operation.OperationFailure} while the
   *     Node is missing or the cluster does not answer
   */
  Uni<Void> setProviderId(String namespace, String cluster, List<String> names, String providerId);
}
