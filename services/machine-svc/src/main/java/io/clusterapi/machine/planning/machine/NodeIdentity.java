package io.clusterapi.machine.planning.machine;

import io.clusterapi.events.NodeObserved;

/**
 * Tells a Machine's Node from the Node of the host's next Machine. On a reused host, both have the
 * same name and providerID. A kubelet that finds the old Node even keeps its UID.
 *
 * @param bootId empty if the Node does not report it
 */
public record NodeIdentity(String uid, String bootId) {
  static NodeIdentity of(NodeObserved node) {
    return new NodeIdentity(node.getMeta().getUid(), node.getNodeInfo().getOrDefault("bootID", ""));
  }
}
