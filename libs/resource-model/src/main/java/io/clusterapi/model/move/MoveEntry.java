package io.clusterapi.model.move;

import io.clusterapi.model.Owner;

/**
 * Describes one thing that a service stores, without its content.
 *
 * @param topic of a record; empty for others
 * @param kind of an object or a record, or the type of an operation
 * @param cluster empty for what belongs to none
 * @param name of an object or a record, or the id of an operation
 * @param uid of an object or of an operation's owner; empty for a record
 * @param bytes about the size of its content
 * @param blocks whether it has the annotation {@link #BLOCK_MOVE}
 * @param arrived whether the open move brought it here
 */
public record MoveEntry(
    Owner service,
    Type type,
    String topic,
    String kind,
    String namespace,
    String cluster,
    String name,
    String uid,
    int bytes,
    boolean blocks,
    boolean arrived) {
  /** Upstream's annotation for an object that must not move yet. */
  public static final String BLOCK_MOVE = "clusterctl.cluster.x-k8s.io/block-move";

  /** What a service stores of a cluster, besides the states of other services. */
  public enum Type {
    /** An object of the API, with what its planner remembers. */
    OBJECT,
    /** A published state that is no object, such as that of a Node. */
    RECORD,
    /** An act on the outside that was decided and is not known to be done. */
    OPERATION
  }

  /** Unique in a management plane. */
  public String key() {
    return type == Type.OBJECT
        ? key(kind, namespace, name)
        : String.join(" ", service.name(), type.name(), topic, kind, namespace, cluster, name);
  }

  /** The key of an object, for example "Machine team/web-0". */
  public static String key(String kind, String namespace, String name) {
    return kind + " " + (namespace.isEmpty() ? name : namespace + "/" + name);
  }

  public boolean isObject(String ofKind) {
    return type == Type.OBJECT && kind.equals(ofKind);
  }

  public MoveEntry asArrived() {
    return new MoveEntry(
        service, type, topic, kind, namespace, cluster, name, uid, bytes, blocks, true);
  }
}
