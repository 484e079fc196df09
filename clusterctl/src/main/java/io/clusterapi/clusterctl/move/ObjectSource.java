package io.clusterapi.clusterctl.move;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Owner;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The objects of a management plane, upstream's or ours, in their storage versions. */
interface ObjectSource {
  /**
   * All objects of the namespaces, the cluster-scoped ones, and at least those of other namespaces
   * for which {@link #mattersEverywhere} holds.
   *
   * @param namespaces empty for all
   */
  List<ObjectNode> read(List<String> namespaces);

  /** A Secret of another namespace. */
  Optional<ObjectNode> findSecret(String namespace, String name);

  /** The namespace in which each provider reads the Secrets of cluster-scoped identities. */
  Map<Owner, String> identityNamespaces();

  /** Whether objects of a kind may use, or be used by, those of another namespace. */
  static boolean mattersEverywhere(String kind) {
    return Set.of("Cluster", "ClusterClass", "IPAddress", "RolloutPolicy").contains(kind)
        || kind.endsWith("Template")
        || kind.endsWith("Identity");
  }
}
