package io.clusterapi.docker.cloud;

import io.smallrye.mutiny.Uni;

/** Sets the providerID of Nodes, since containers have no cloud controller that does. */
@FunctionalInterface
public interface NodeNaming {
  /** Fails with a classified failure while the Node is missing or its cluster does not answer. */
  Uni<Void> setProviderId(String namespace, String cluster, String node, String providerId);
}
