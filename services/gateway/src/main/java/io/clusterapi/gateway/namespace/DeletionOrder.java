package io.clusterapi.gateway.namespace;

import io.clusterapi.model.Groups;
import io.clusterapi.model.Kind;
import io.clusterapi.model.operations.SnapshotStore;
import io.clusterapi.model.usage.Usage;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;

/**
 * The order in which a namespace is emptied. Each stage begins when the previous stage has no
 * objects left. A Cluster deletes its own dependants, and needs its templates, identities and
 * Secrets until its last machine is gone. A snapshot needs its store to delete its files.
 */
final class DeletionOrder {
  private DeletionOrder() {}

  /** The stages, each with the kinds that are deleted together. */
  static List<List<Kind>> stages(Collection<Kind> kinds) {
    Predicate<Kind> cluster =
        kind -> kind.group().equals(Groups.CLUSTER) && kind.kind().equals("Cluster");
    Predicate<Kind> needed =
        kind ->
            kind.ofKubernetes()
                || kind.type() == SnapshotStore.class
                || Usage.isTemplate(kind)
                || Usage.isIdentity(kind);
    List<Kind> all = kinds.stream().filter(Kind::namespaced).toList();
    return List.of(
        all.stream().filter(cluster).toList(),
        all.stream().filter(cluster.negate().and(needed.negate())).toList(),
        all.stream().filter(needed).toList());
  }
}
