package io.clusterapi.bridge.planning;

import io.clusterapi.events.Reference;

/** The name of an object in the host. A reference never leaves the namespace of its holder. */
public record ObjectName(String group, String kind, String namespace, String name) {
  public static ObjectName of(String namespace, Reference reference) {
    return new ObjectName(
        reference.getApiGroup(), reference.getKind(), namespace, reference.getName());
  }

  /** The kind and its group, as in {@code ProxmoxMachine.infrastructure.cluster.x-k8s.io}. */
  public String groupKind() {
    return kind + "." + group;
  }

  @Override
  public String toString() {
    return kind + " " + name;
  }
}
